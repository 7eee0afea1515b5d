# docs/kubernetes.md shows how these go together.

# Brokers: 1, or 3 and more. The first three are controllers too, unless there are dedicated ones.
replicas: 1

# The name of the Service, which the others begin with. It is fixed at the install.
fullnameOverride: ''  # the release's name if empty; in a subchart, with the chart's name or nameOverride behind it
nameOverride: ''

# global.imageRegistry replaces the registry, and global.imagePullSecrets are added.
image:
  repository: barnabas
  tag: ''  # the chart's appVersion if empty
  pullPolicy: IfNotPresent
  pullSecrets: []  # names of Secrets

# Settings of all nodes, such as "num.partitions: 6". A change rolls the pods.
config: {}

# One volume for each broker. The class is fixed at the install.
storage:
  size: 20Gi
  className: ''  # the default class if empty

# The heap follows the memory limit.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

# Dedicated controllers: 0, 1, 3 or 5. Whether there are any is fixed at the install.
controllers:
  replicas: 0
  storage:
    size: 5Gi
    className: ''
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}

# The pod label that becomes broker.rack; empty for none. Kubernetes 1.35 copies this one from the node.
rackLabel: topology.kubernetes.io/zone

tls:
  secret: ''  # a Secret with tls.crt, tls.key and usually ca.crt; turns on TLS for all listeners

auth:
  adminSecret: ''  # a Secret with the key "password", for the user admin; turns on SCRAM-SHA-512 and ACLs
  superUsers: []  # names besides admin

# What an upgrade may turn off: tls, logins, authorizer, or the name of an ssl.client.auth setting.
# users.NAME lets a user leave the values and keep its password and ACLs.
allowRemoving: []

# Whether an upgrade may restart a pod while another is down, as when the upgrade is to repair that one.
allowDowntime: false

# Whether a pod of the chart deletes a broken pod that blocks a roll. It gets a Role for this release's pods.
replaceBrokenPods: auto  # on Kubernetes 1.35.0 to 1.35.3, which never replace such a pod

# NAME: {partitions, replicationFactor, config}
topics: {}
# NAME: {secret, acls: [{type, name, operations, prefixed, deny, host}]}, or NAME: {deleted: true}
users: {}

# A Service for each broker. {id} in the host and the annotations stands for the broker's id.
external:
  type: ''  # NodePort or LoadBalancer
  host: ''  # what clients dial; with NodePort, the node's address if empty
  firstNodePort: 30092  # broker N gets this plus N
  annotations: {}
  sourceRanges: []  # who may reach a LoadBalancer
  allowAnonymous: false  # needed without auth.adminSecret

portForward:
  firstPort: 19092  # broker N listens on the pod's loopback at this plus N

console:
  passwordSecret: ''  # a Secret with the key "password", for a cluster without auth.adminSecret
  oidc:
    issuer: ''  # turns single sign-on on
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
  url: ''  # such as s3://bucket/prefix; turns it on
  endpoint: ''  # for a store other than Amazon's
  region: ''
  secret: ''  # a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; the pod's own identity if empty

backup:
  keySecret: ''  # a Secret with the key "key"; turns on the online backup to tieredStorage.url

# For an install on empty volumes. The others are the options of barnabas restore.
restore:
  id: ''  # any word that no earlier restore had; turns it on
  at: ''  # such as 2026-05-04T09:30:00Z; the newest complete point if empty
  allowGaps: false
  takeOver: false
  without: []

# Pods that run no node, so that the offline tools can work on their volumes: names, or "all".
maintenance: []

# For the Prometheus Operator.
monitoring:
  serviceMonitor: false
  alertRules: false
  labels: {}  # by which your Prometheus selects the two
  loginSecret: ''  # a Secret with "username" and "password"; needed with auth.adminSecret
  caKey: ca.crt  # the key of tls.secret that Prometheus trusts

# How long a drain, or the wait for the brokers after a change, may take. Helm's --timeout must allow it too.
hookTimeoutSeconds: 3600

clusterDomain: cluster.local
serviceAccountAnnotations: {}

# Of the jobs' pods, besides what pod has for Istio and Linkerd.
jobs:
  labels: {}
  annotations: {}

# Fields of the nodes' pods. The jobs share securityContext, nodeSelector and tolerations.
pod:
  labels: {}
  annotations: {}
  securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
  assignedUser: auto  # true leaves these three ids to the platform; auto does on OpenShift, unless you change them
  nodeSelector: {}
  tolerations: []
  affinity: {}  # if empty, pods prefer different zones and machines
  topologySpreadConstraints: []
  priorityClassName: ''
  terminationGracePeriodSeconds: 180
  env: []
  volumes: []
  volumeMounts: []
