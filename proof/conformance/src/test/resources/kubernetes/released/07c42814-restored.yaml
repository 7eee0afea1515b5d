# The values of 0.7.0 for a restore. Its options decide the cluster's id.
replicas: 3
fullnameOverride: kafka-kept-full-name
tieredStorage: {url: 's3://kept-bucket/kafka'}
backup: {keySecret: kept-backup-key}
restore: {id: kept-restore, at: '2026-05-04T09:30:00Z', allowGaps: true, takeOver: true, without: [kept-a, kept-b]}
external: {type: NodePort, allowAnonymous: true}
