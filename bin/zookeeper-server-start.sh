#!/bin/sh
# Starts a ZooKeeper server: zookeeper-server-start.sh [-daemon] zookeeper.properties
. "$(dirname "$(readlink -f "$0")")/launch"
# shellcheck source=bin/properties
. "$root/bin/properties"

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
case $(first_bytes "$config") in
  ??00 | 00??)
    echo "$config: UTF-16 without a byte order mark; save it as UTF-8, or with the mark." >&2
    exit 1
    ;;
esac

# A dataDir without a slash in front is in the installation, wherever the script is called from.
cd "$root" || exit 1
data=$(setting "$config" dataDir)
opened=
if [ -n "$(setting "$config" 'server[.][0-9]+')" ]; then
  id=$(text_of "$data/myid" 2> /dev/null | awk 'NF { print $1; exit }')
  if [ -z "$(setting "$config" "server[.]${id:-none}")" ]; then
    echo "$data/myid says '$id', and $config has no line server.$id=. Change one of the two." >&2
    exit 1
  fi
  own=$(setting "$config" "server[.]$id")
  if [ "$(setting "$config" clientPortAddress)" = 127.0.0.1 ] && ! echo "$own" | grep -Eiq '^(localhost|127\.0\.0\.1):'; then
    opened=$(setting "$config" ensembleClientPortAddress)
    loopback=$(echo "$own" | sed -nE 's/^(127[.0-9]+|\[::1]):.*/\1/p')
    if [ -z "$opened" ]; then
      echo "Note: only this machine reaches this server. For brokers elsewhere, remove clientPortAddress from $config." >&2
    elif [ -n "$loopback" ]; then
      opened=$loopback
    else
      echo "Note: as a member of an ensemble, this server accepts clients at $opened. It asks them for no password." >&2
    fi
  fi
  # ZooKeeper takes nothing but digits there.
  if [ "$(head -n 1 "$data/myid" | tr -d '\r' | tr '\000' ' ')" != "$id" ]; then
    echo "$id" > "$data/myid" || exit 1
  fi
fi
# ZooKeeper takes the address from its file only, so it gets a copy. With reconfiguration it would save its changes there.
if [ -n "$opened" ]; then
  if [ "$(setting "$config" reconfigEnabled)" = true ] ||
    ! (umask 077 && { text_of "$config" && printf '\nclientPortAddress=%s\n' "$opened"; } > "$(clean_copy_of "$config")"); then
    echo "ensembleClientPortAddress needs a writable folder, and no reconfigEnabled. Remove clientPortAddress from $config." >&2
    exit 1
  fi
  config=$(clean_copy_of "$config")
fi
# ZooKeeper would miss the first line behind a byte order mark, and all of UTF-16.
case $(first_bytes "$config") in
  efbb | fffe | feff)
    if ! (umask 077 && text_of "$config" > "$(clean_copy_of "$config")"); then
      echo "$config, line 1: ZooKeeper can't read this encoding. Save it as UTF-8 without a byte order mark." >&2
      exit 1
    fi
    config=$(clean_copy_of "$config")
    ;;
esac
# Its files hold the SCRAM credentials.
umask o-rwx
output=zookeeper${id:+-$id}
launch_zookeeper org.apache.zookeeper.server.quorum.QuorumPeerMain $daemon "$config"
