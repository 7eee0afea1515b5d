# Alert rules for Prometheus: list this file under rule_files. They expect one cluster in a job, and
# BarnabasNodeDown expects the job name barnabas. See docs/operations/monitoring.md.
groups:
  - name: barnabas
    interval: 10s
    rules:
      - alert: BarnabasNodeDown
        expr: up{job="barnabas"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Prometheus cannot scrape {{ $labels.instance }}'
      - alert: BarnabasQuorumLost
        expr: barnabas_quorum_controllerreachable == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} reaches no active controller; leader elections and ISR changes have stopped'
      - alert: BarnabasNoActiveController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) < 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: 'No node is the active controller'
      - alert: BarnabasOfflinePartitions
        expr: max by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions have no leader'
      - alert: BarnabasUnderMinIsr
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions led by {{ $labels.instance }} refuse acks=all'
      - alert: BarnabasUncleanLeaderElection
        expr: max by (job) (increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: 'An out-of-sync replica became leader; records may be lost'
      - alert: BarnabasOfflineLogDirectory
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: {severity: critical}
        annotations:
          summary: 'A log directory of {{ $labels.instance }} has failed'
      - alert: BarnabasLogDirectoryFull
        expr: barnabas_logdirectory_full > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.logDirectory }} on {{ $labels.instance }} is full and refuses writes'
      - alert: BarnabasLogDirectorySlow
        expr: barnabas_logdirectory_slow > 0
        labels: {severity: warning}
        annotations:
          summary: 'Syncs in {{ $labels.logDirectory }} on {{ $labels.instance }} take 200 ms or more'
      - alert: BarnabasDiskAtLimit
        expr: avg_over_time(barnabas_logdirectory_atlimit[2m]) >= 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of {{ $labels.logDirectory }} on {{ $labels.instance }} is at its {{ $labels.limit }} limit'
      - alert: BarnabasLogDirectoryLowOnSpace
        expr: barnabas_logdirectory_usablebytes / barnabas_logdirectory_totalbytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.logDirectory }} on {{ $labels.instance }} has less than 10 % free'
      - alert: BarnabasFencedBrokers
        expr: max by (job) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} brokers are down or unreachable'
      - alert: BarnabasUnderReplicatedPartitions
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} partitions led by {{ $labels.instance }} have replicas out of sync'
      - alert: BarnabasIsrShrinking
        expr: increase(kafka_server_replicamanager_isrshrinks_total[5m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Followers keep leaving the ISR of partitions led by {{ $labels.instance }}'
      - alert: BarnabasReplicaLag
        expr: kafka_server_replicafetchermanager_maxlag > 10000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'A follower on {{ $labels.instance }} is {{ $value }} records behind'
      - alert: BarnabasCorruptReplica
        expr: barnabas_repair_corruptreplicacount > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has a corrupt replica that is not repaired'
      - alert: BarnabasProduceFailures
        expr: rate(kafka_server_brokertopicmetrics_failedproducerequests_total{topic=""}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} keeps refusing produce requests'
      - alert: BarnabasConsumerLag
        expr: max by (job, consumergroup) (kafka_consumergroup_lag_seconds) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Group {{ $labels.consumergroup }} is more than ten minutes behind'
      - alert: BarnabasDeadLettersBlocked
        expr: barnabas_sharegroupmetrics_deadletterblockedpartitioncount > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot write dead letters; its log says why'
      - alert: BarnabasRemoteStorage
        expr: barnabas_remotestorage_bucketunusable + barnabas_remotestorage_failingreplicacount > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Remote storage fails on {{ $labels.instance }}; barnabas doctor says why'
      - alert: BarnabasBackupLag
        expr: barnabas_remotestorage_backuplagms > barnabas_remotestorage_backupmaxlagms
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The backup of {{ $labels.instance }} is behind; barnabas doctor says why'
      - alert: BarnabasMirrorFailed
        expr: sum by (job, mirror) (barnabas_mirror_failedpartitioncount) > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions of link {{ $labels.mirror }} have stopped; kafka-cluster-mirrors.sh --describe says why'
      - alert: BarnabasMirrorLink
        expr: max by (job, mirror) (barnabas_mirror_linkproblem) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Link {{ $labels.mirror }} has a problem; kafka-cluster-mirrors.sh --describe says why'
      - alert: BarnabasMirrorLag
        expr: max by (job, mirror) (barnabas_mirror_maxlagms) > 300000
        labels: {severity: warning}
        annotations:
          summary: 'Link {{ $labels.mirror }} is more than five minutes behind its source'
      - alert: BarnabasScheduleBlocked
        expr: barnabas_schedule_blockedpartitions > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'Scheduled records of {{ $labels.topic }} are not being delivered; the console names the cause'
      - alert: BarnabasNearLimit
        expr: barnabas_limit_usedpercent >= 80
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has used {{ $value }}% of its limit on {{ $labels.limit }}'
      - alert: BarnabasCertificateExpiring
        expr: barnabas_certificate_expiring > 0
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of listener {{ $labels.listener }} on {{ $labels.instance }} expires soon, or has expired'
      - alert: BarnabasUnexpectedFailure
        expr: barnabas_tasks_recentlyfailedcount > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has had an unexpected failure; its log has the stack'
      - alert: BarnabasLogLinesDropped
        expr: increase(barnabas_logging_droppedlines_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has dropped log or audit lines; their disk is full, failing or too slow'
      - alert: BarnabasTaskFailing
        expr: barnabas_tasks_failingcount + barnabas_tasks_stoppedcount > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'A background task of {{ $labels.instance }} keeps failing or has stopped; barnabas doctor names it'
