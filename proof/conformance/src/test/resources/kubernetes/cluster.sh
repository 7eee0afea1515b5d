#!/bin/bash
# Runs Kubernetes with one node, in a box (proof/conformance/box) and until that ends: cluster.sh IMAGES.tar...
# Its files go to /data; logs/ keeps the output of all pods. CONTROLLER_GATES has feature gates for the controllers.
set -euo pipefail
[ "$(hostname)" = box ] || { echo 'This changes the firewall, so it runs only in a box.' >&2; exit 1; }
here=$(dirname "$(readlink -f "$0")")
node=10.244.0.1
cd /data
mkdir -p cluster/settings logs pods volumes ~/.kube /etc/cni/net.d
cd cluster

ip link add cni0 address 02:00:00:00:00:01 type bridge
ip address add $node/24 dev cni0
ip link set cni0 up
ip route add 10.96.0.0/24 dev cni0
echo 1 > /proc/sys/net/ipv4/ip_forward
printf '%s\n' "nameserver $node" 'search cluster.local' 'options ndots:5' > /etc/resolv.conf
# The kubelet insists on these settings of the whole machine, and on the kernel's log. It gets plain files instead.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=settings/${setting//\//.}
  echo "${setting#*=}" > "$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done
mkfifo /dev/kmsg
exec 3<> /dev/kmsg

cat > /etc/cni/net.d/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "10.244.0.0/24", "routes": [{"dst": "10.96.0.0/24"}]}}]}
END
cat > containerd.toml <<END
version = 2
root = "$PWD/containerd"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "pause:latest"
  restrict_oom_score_adj = true
  disable_apparmor = true
  cni = { bin_dir = "/usr/lib/cni" }
END
cat > kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
clusterDNS: [$node]
clusterDomain: cluster.local
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: 100Mi}
maxOpenFiles: 20000
oomScoreAdj: 0
podLogsDir: /data/pods
resolvConf: ''
# Shorter than the defaults of one and five minutes.
syncFrequency: 10s
featureGates: {KubeletCrashLoopBackOffMax: true}
crashLoopBackOff: {maxContainerRestartPeriod: 10s}
END
cat > Corefile <<END
.:53 {
  bind $node
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $HOME/.kube/config test
  }
}
END
cat > ~/.kube/config <<END
clusters: [{name: test, cluster: {server: 'https://$node:6443', certificate-authority: $PWD/api/apiserver.crt}}]
users: [{name: test, user: {token: test}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
END
chmod 600 ~/.kube/config
openssl genrsa -out accounts.key 2048
echo 'test,admin,1,system:masters' > tokens.csv

containerd --config containerd.toml &> containerd.log &
etcd --data-dir /run/etcd &> etcd.log &
# This etcd is too old for WatchList.
kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=api --token-auth-file=tokens.csv --authorization-mode=RBAC \
  --advertise-address=$node --kubelet-preferred-address-types=InternalIP --service-cluster-ip-range=10.96.0.0/24 \
  --service-account-{,signing-}key-file=accounts.key --service-account-issuer=test \
  --feature-gates=PodTopologyLabelsAdmission=true,MutatingAdmissionPolicy=true,WatchList=false \
  --runtime-config=admissionregistration.k8s.io/v1beta1=true &> apiserver.log &
api=$!
until ctr version &> /dev/null; do sleep 0.2; done
for images; do
  ctr -n k8s.io images import "$images"
done
until kubectl label --overwrite namespace default pod-security.kubernetes.io/enforce=restricted &> /dev/null; do
  kill -0 $api
  sleep 1
done

access=--kubeconfig=$HOME/.kube/config
kube-controller-manager "$access" --secure-port=0 --leader-elect=false --feature-gates="${CONTROLLER_GATES:-}" \
  --root-ca-file=api/apiserver.crt --service-account-private-key-file=accounts.key --pvclaimbinder-sync-period=2s &> controllers.log &
kube-scheduler "$access" --secure-port=0 --leader-elect=false &> scheduler.log &
kubelet "$access" --config kubelet.yaml --node-ip $node --node-labels topology.kubernetes.io/zone=a &> kubelet.log &
kube-proxy "$access" --cluster-cidr 10.244.0.0/24 --conntrack-max-per-core=0 --oom-score-adj=0 &> proxy.log &
coredns -conf Corefile &> dns.log &

kubectl create -f "$here/small-machine.yaml"
# There is no storage driver. A deleted claim's volume is not used again.
for number in {1..16}; do
  mkdir "/data/volumes/$number"
  cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$number}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 20Gi}
  storageClassName: local
  local: {path: /data/volumes/$number}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
done | kubectl create -f -
# kubectl waits for one missing resource, but fails at once for two.
kubectl wait --for=create --timeout=3m node/box
kubectl wait --for=create --timeout=3m serviceaccount/default
kubectl wait --for=condition=Ready --timeout=3m node/box
echo 'The cluster runs.'

# The kubelet deletes a pod's output with the pod.
while sleep 1; do cp -aln /data/pods/. /data/logs 2> /dev/null || :; done
