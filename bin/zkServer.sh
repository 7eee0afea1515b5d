#!/bin/sh
# Starts and stops a ZooKeeper server as ZooKeeper's script of this name does. Each configuration is one server.
here=$(dirname "$(readlink -f "$0")")
. "$here/launch"
. "$here/stop"
# shellcheck source=bin/properties
. "$here/properties"

# As in ZooKeeper, the file is conf/zoo.cfg, and a bare name is looked for beside it.
folder=${ZOOCFGDIR:-}
if [ "${1:-}" = --config ]; then
  folder=${2:?--config needs a folder}
  shift 2
fi
config=${folder:-$root/conf}/${2:-${ZOOCFG:-zoo.cfg}}
if [ $# -gt 1 ]; then
  if [ -e "$2" ] || [ ! -e "$config" ]; then config=$2; fi
elif [ ! -e "$config" ] && [ -z "$folder${ZOOCFG:-}" ]; then
  config=$root/config/zookeeper.properties
fi
config=$(readlink -f "$config" || echo "$config")

runs_on_copy() {
  [ "${1##*QuorumPeerMain }" = "$(clean_copy_of "$config")" ]
}

is_meant() {
  [ "${1##*QuorumPeerMain }" = "$config" ] || runs_on_copy "$1"
}

# signal SIGNAL [CHOICE]
signal() {
  SIGNAL=$1 stop_servers org.apache.zookeeper.server.quorum.QuorumPeerMain "${2:-is_meant}" 2> /dev/null
}

start() {
  if signal 0; then
    echo "Starting zookeeper ... already running with $config"
    exit 1
  fi
  "$here/zookeeper-server-start.sh" -daemon "$config" || exit 1
  # A wrong setting or a taken port ends it within a moment.
  sleep 1
  if ! signal 0; then
    echo "Starting zookeeper ... FAILED TO START. The reason is in ${LOG_DIR:-$root/logs}."
    exit 1
  fi
  echo "Starting zookeeper ... STARTED"
}

stop() {
  if signal TERM; then
    while signal 0; do sleep 0.2; done
    echo "Stopping zookeeper ... STOPPED"
  else
    echo "Stopping zookeeper ... no zookeeper to stop with $config"
  fi
}

# Says whether it leads, follows, or is alone.
status() {
  port=$(setting "$config" clientPort)
  host=$(setting "$config" clientPortAddress)
  if signal 0 runs_on_copy; then
    host=$(setting "$(clean_copy_of "$config")" clientPortAddress)
  fi
  [ "$host" != 0.0.0.0 ] || host=127.0.0.1
  echo "Using config: $config"
  answer=$(launch_zookeeper_client org.apache.zookeeper.client.FourLetterWordMain "${host:-localhost}" "${port:-2181}" srvr 2> /dev/null)
  echo "$answer" | grep '^Mode: ' || {
    echo "Error contacting service. It is probably not running."
    exit 1
  }
}

case ${1:-} in
  start | stop | status) "$1" ;;
  start-foreground) exec "$here/zookeeper-server-start.sh" "$config" ;;
  restart) stop && start ;;
  *) echo "Usage: zkServer.sh [--config FOLDER] {start|start-foreground|stop|restart|status} [zoo.cfg]" >&2; exit 1 ;;
esac
