#!/bin/sh
# Asks the brokers that run from this folder to shut down cleanly. Does not wait for them.
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=bin/stop
. "$here/stop"
# shellcheck source=bin/properties
. "$here/properties"

usage() {
  cat <<'TEXT'
Usage: kafka-server-stop.sh [--node-id=ID] [--process-role=ROLES]

Without an option every broker that was started from this folder is stopped.
  --node-id=ID          only the node with this node.id (or broker.id)
  --process-role=ROLES  only the nodes with exactly these process.roles: broker, controller or broker,controller.
                        As in Kafka, --node-id counts where both are given.

Read from the environment: SIGNAL, the signal to send instead of TERM.
TEXT
}

# Prints a setting of the process $pid: an override's value, else the file's. Fails if the file can't be read.
# setting_of COMMAND_LINE REGULAR_EXPRESSION
setting_of() {
  arguments=${1##* kafka.Kafka }
  if echo "$arguments" | sed -nE "s/.*--override[ =]($2)=([^ ]+).*/\2/p" | grep .; then
    return 0
  fi
  file=${arguments%% --override*}
  case $file in
    /*) ;;
    *) [ ! -d "/proc/$pid" ] || file=/proc/$pid/cwd/$file ;;
  esac
  if [ ! -r "$file" ]; then
    echo "Process $pid is left running: $file can't be read" >&2
    return 1
  fi
  setting "$file" "$2"
}

sorted() {
  echo "$1" | tr -d ' ' | tr , '\n' | sort
}

# Whether the node with the command line $1 is meant. Without settings it is broker 1.
is_meant() {
  if [ -n "$node" ]; then
    found=$(setting_of "$1" 'node[.]id|broker[.]id') && [ "$node" = "${found:-1}" ]
  elif [ -n "$roles" ]; then
    found=$(setting_of "$1" 'process[.]roles') && [ "$(sorted "$roles")" = "$(sorted "${found:-broker}")" ]
  fi
}

node='' roles=''
while [ $# -gt 0 ]; do
  case $1 in
    --node-id=?*) node=${1#*=} ;;
    --node-id) node=${2:?--node-id needs a number}; shift ;;
    --process-role=?*) roles=${1#*=} ;;
    --process-role) roles=${2:?--process-role needs a role}; shift ;;
    -h | --help) usage; exit 0 ;;
    -*) usage >&2; exit 1 ;;
    # Guides give the configuration too. Kafka stops every broker all the same.
    *) ;;
  esac
  shift
done

if ! stop_servers kafka.Kafka is_meant; then
  echo "No kafka server to stop"
  exit 1
fi
