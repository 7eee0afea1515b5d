# Values of 0.7.0, which never change. With the other files of 07c42814 they name each one.
replicas: 4
global: {imageRegistry: kept-registry.example, imagePullSecrets: [kept-global-pull]}
image: {repository: kept.example/barnabas, tag: kept-tag, pullPolicy: Always, pullSecrets: [kept-pull]}
config: {num.partitions: 6, remote.backup.max.lag.ms: 60000}
storage: {size: 21Gi, className: kept-class}
resources: {requests: {cpu: 501m, memory: 2001Mi}, limits: {memory: 2002Mi}}
controllers:
  replicas: 3
  storage: {size: 6Gi, className: kept-controller-class}
  resources: {requests: {cpu: 101m, memory: 1001Mi}, limits: {memory: 1002Mi}}
rackLabel: kept.example/rack
tls: {secret: kept-tls}
auth: {adminSecret: kept-admin, superUsers: [kept-root]}
allowRemoving: [ssl.client.auth, users.kept-gone]
allowDowntime: true
replaceBrokenPods: true
topics:
  kept-orders: {partitions: 2, replicationFactor: 3, config: {retention.ms: 2592000000}}
users:
  kept-shop:
    secret: kept-shop-secret
    acls:
      - {type: Topic, name: kept-, prefixed: true, operations: [Read, Write], host: 10.0.0.1}
      - {type: TransactionalId, name: '*', deny: true, operations: [All]}
  kept-former: {deleted: true}
external:
  type: LoadBalancer
  host: kept-{id}.example.com
  annotations: {example.com/name: 'kept-service-{id}'}
  sourceRanges: [10.244.0.0/16]
portForward: {firstPort: 19192}
console:
  oidc: {issuer: 'https://kept-issuer.example.com', clientId: kept-client, secret: kept-oidc-secret}
  ingress: {host: kept-console.example.com, className: kept-ingress, tlsSecret: kept-console-tls, annotations: {a: kept-ingress-note}}
registry: {enabled: true}
tieredStorage: {url: 's3://kept-bucket/kafka', endpoint: 'https://kept-store.example.com', region: kept-region, secret: kept-bucket-secret}
backup: {keySecret: kept-backup-key}
monitoring: {serviceMonitor: true, alertRules: true, labels: {release: kept-prometheus}, loginSecret: kept-login, caKey: tls.crt}
hookTimeoutSeconds: 1234
clusterDomain: kept.local
serviceAccountAnnotations: {a: kept-account-note}
jobs: {labels: {a: kept-job-label}, annotations: {a: kept-job-note}}
pod:
  labels: {a: kept-label}
  annotations: {a: kept-pod-note}
  securityContext: {runAsUser: 1001, runAsGroup: 1002, fsGroup: 1003}
  assignedUser: false
  nodeSelector: {a: kept-node}
  tolerations: [{key: kept-taint, operator: Exists}]
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kept-affinity, operator: Exists}]}]}}}
  topologySpreadConstraints: [{maxSkew: 1, topologyKey: kept-spread, whenUnsatisfiable: ScheduleAnyway}]
  priorityClassName: kept-priority
  terminationGracePeriodSeconds: 181
  env: [{name: KEPT, value: kept-variable}]
  volumes: [{name: kept-volume, emptyDir: {}}]
  volumeMounts: [{name: kept-volume, mountPath: /kept-mount}]
