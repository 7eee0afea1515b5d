# See docs/kubernetes.md for how to combine these values.

# The number of brokers: 1, or at least 3. The first three are also controllers, unless controllers.replicas is set.
replicas: 1

# The name of the Service, and the prefix of all other resource names. It cannot change after the install.
fullnameOverride: ''  # defaults to the release name, followed by nameOverride or, in a subchart, the chart name
nameOverride: ''

# global.imageRegistry replaces the registry, and global.imagePullSecrets are added.
image:
  repository: barnabas
  tag: ''  # the chart's appVersion if empty
  pullPolicy: IfNotPresent
  pullSecrets: []  # names of Secrets

# Settings of all nodes, such as "num.partitions: 6". A change rolls the pods.
config: {}

# One volume for each broker. The storage class cannot change after the install.
# Choose one with at least 3,000 IOPS: on many classes, a small volume gets only about 100.
storage:
  size: 20Gi
  className: ''  # the default class if empty

# The heap is sized from the memory limit.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

# The number of dedicated controllers: 0, 1, 3 or 5. It cannot change from or to 0 after the install.
controllers:
  replicas: 0
  storage:
    size: 5Gi
    className: ''
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}

# The pod label that becomes broker.rack; empty for none. Kubernetes 1.35 copies the zone label from the node to the pod.
rackLabel: topology.kubernetes.io/zone

tls:
  secret: ''  # a Secret with tls.crt, tls.key and usually ca.crt; turns on TLS for all listeners

auth:
  adminSecret: ''  # a Secret with the key "password", for the user admin; turns on SCRAM-SHA-512 and ACLs
  nodeSecret: ''  # a Secret with the key "passwords", for the nodes' own login; without it the chart makes one
  superUsers: []  # user names in addition to admin

# The safeguards that an upgrade may turn off: tls, logins, authorizer, or the name of an ssl.client.auth setting.
# List users.NAME to remove a user from these values while keeping its password and ACLs.
allowRemoving: []

# Whether an upgrade may restart a pod while another pod is down, for example to repair the failed pod.
allowDowntime: false

# Whether to run a helper that deletes a broken pod that blocks a rolling restart. It gets a Role for this release's pods.
replaceBrokenPods: auto  # auto enables it on Kubernetes 1.35.0 to 1.35.3, which never replace such a pod

# NAME: {partitions, replicationFactor, config}
topics: {}
# NAME: {secret, acls: [{type, name, operations, prefixed, deny, host}]}, or NAME: {deleted: true}
users: {}

# A Service for each broker. {id} in the host and the annotations stands for the broker's id.
external:
  type: ''  # NodePort or LoadBalancer
  host: ''  # the advertised host; with NodePort, defaults to the Kubernetes node's address
  firstNodePort: 30092  # broker N uses this port plus N
  annotations: {}
  sourceRanges: []  # the address ranges that may reach a LoadBalancer
  allowAnonymous: false  # must be true if auth.adminSecret is not set

portForward:
  firstPort: 19092  # broker N listens on the pod's loopback at this port plus N

console:
  passwordSecret: ''  # a Secret with the key "password", for a cluster without auth.adminSecret
  oidc:
    issuer: ''  # enables single sign-on
    clientId: ''
    secret: ''  # a Secret with the key "client-secret"
  ingress:
    host: ''  # turns the Ingress on
    className: ''
    tlsSecret: ''
    annotations: {}

registry:
  enabled: false

tieredStorage:
  url: ''  # such as s3://bucket/prefix; enables tiered storage
  endpoint: ''  # for a store other than Amazon's
  region: ''
  secret: ''  # a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; the pod's own identity if empty

backup:
  keySecret: ''  # a Secret with the key "key"; turns on the online backup to tieredStorage.url

# Restores a backup during an install on empty volumes. All keys except id are options of barnabas restore.
restore:
  id: ''  # any name that no earlier restore has used; enables the restore
  at: ''  # such as 2026-05-04T09:30:00Z; the newest complete restore point if empty
  allowGaps: false
  takeOver: false
  without: []

# Pod names, or "all". These pods stop their node, so that offline tools can work on their volumes.
maintenance: []

# For the Prometheus Operator.
monitoring:
  serviceMonitor: false
  alertRules: false
  labels: {}  # the labels by which your Prometheus selects the ServiceMonitor and the alert rules
  loginSecret: ''  # a Secret with "username" and "password"; needed with auth.adminSecret
  caKey: ca.crt  # the key of tls.secret that Prometheus trusts

# The time limit for a drain, or for waiting for the brokers after a change. Helm's --timeout must be long enough too.
hookTimeoutSeconds: 3600

clusterDomain: cluster.local
serviceAccountAnnotations: {}

# Metadata for the jobs' pods. They also inherit the Istio and Linkerd entries of pod.labels and pod.annotations.
jobs:
  labels: {}
  annotations: {}

# Fields of the nodes' pods. The jobs share securityContext, nodeSelector and tolerations.
pod:
  labels: {}
  annotations: {}
  securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
  assignedUser: auto  # true lets the platform assign these three ids; auto does so on OpenShift if they are unchanged
  nodeSelector: {}
  tolerations: []
  affinity: {}  # if empty, pods prefer different zones and machines
  topologySpreadConstraints: []
  priorityClassName: ''
  terminationGracePeriodSeconds: 180
  env: []
  volumes: []
  volumeMounts: []
