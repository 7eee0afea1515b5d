#!/bin/sh
# Runs the web console by itself, for clusters elsewhere. It takes the words and the settings of Kafka Eagle's script.
here=$(dirname "$(readlink -f "$0")")
. "$here/stop"
. "$here/launch"

main_class=io.barnabas.cli.eagle.ConsoleCommand
log=${LOG_DIR:-$root/logs}/ke.out
config=${KE_HOME:-$root}/conf/system-config.properties
[ -e "$config" ] || config=$root/config/system-config.properties
config=${2:-$config}

is_running() {
  (SIGNAL=0 && stop_servers "$main_class" 2> /dev/null)
}

status() {
  if ! is_running; then
    echo "The console is not running."
    return 3
  fi
  grep '^The console is at ' "$log" 2> /dev/null || echo "The console is running."
}

start() {
  if is_running; then
    status
    return
  fi
  prepare
  add_zookeeper_client
  add_plugins
  [ ! -f "$log" ] || mv -f "$log" "$log.1"
  launch_server "${KAFKA_HEAP_OPTS:--Xmx320m}" -XX:+ExitOnOutOfMemoryError "$class_path" "$main_class" -daemon "$config"
  until grep -qs '^The console is at ' "$log"; do
    if ! kill -0 $! 2> /dev/null; then
      cat "$log" >&2
      exit 1
    fi
    sleep 0.1
  done
  grep '^The' "$log"
}

stop() {
  stop_servers "$main_class"
  for _ in $(seq 300); do
    is_running || return 0
    sleep 0.1
  done
  echo "ke.sh: the console has not stopped in 30 seconds. SIGNAL=KILL ke.sh stop ends it." >&2
  exit 1
}

case ${1:-} in
  start | status) "$1" ;;
  stop) stop && echo "The console is stopped." ;;
  restart) stop && start ;;
  *)
    echo "Usage: ke.sh {start|stop|restart|status} [system-config.properties]" >&2
    exit 1
    ;;
esac
