#!/bin/sh
# Starts a ZooKeeper server: zookeeper-server-start.sh [-daemon] zookeeper.properties
. "$(dirname "$(readlink -f "$0")")/launch"

daemon=
if [ "${1:-}" = -daemon ]; then
  daemon=-daemon
  shift
fi
if [ $# != 1 ]; then
  echo "Usage: zookeeper-server-start.sh [-daemon] zookeeper.properties" >&2
  exit 1
elif [ ! -r "$1" ]; then
  echo "zookeeper-server-start.sh: there is no file $1 to read the configuration from" >&2
  exit 1
fi
config=$(readlink -f "$1")

# A dataDir without a slash in front is in the installation, wherever the script is called from.
cd "$root" || exit 1
data=$(sed -n 's/^dataDir *= *//p' "$config" | tail -n 1)
if grep -q '^server\.' "$config"; then
  id=$(cat "$data/myid" 2> /dev/null)
  if ! grep -q "^server\.${id:-none} *=" "$config"; then
    echo "$data/myid says '$id', and $config has no line server.$id=. Change one of the two." >&2
    exit 1
  fi
fi
output=zookeeper${id:+-$id}
launch_zookeeper org.apache.zookeeper.server.quorum.QuorumPeerMain $daemon "$config"
