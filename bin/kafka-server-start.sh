#!/bin/sh
# Starts a broker; the process becomes the broker's JVM, and SIGTERM or bin/kafka-server-stop.sh shuts it down cleanly.
. "$(dirname "$(readlink -f "$0")")/launch"

usage() {
  cat <<'TEXT'
Usage: kafka-server-start.sh [-daemon] [server.properties] [--override name=value]...

  -daemon               run in the background; output goes to $LOG_DIR/kafkaServer.out (LOG_DIR is logs/ by default)
  server.properties     the configuration; config/server.properties when left out
  --override name=value a configuration that wins over the file's; may be repeated

Example:
  bin/kafka-server-start.sh --override listeners=PLAINTEXT://:9093 --override log.dirs=/tmp/barnabas

Read from the environment: KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_OPTS (options for the JVM), LOG_DIR,
JMX_PORT (where Kafka's MBeans can be read) and KAFKA_JMX_OPTS.
TEXT
}

daemon=
case ${1:-} in
  -h | --help) usage; exit 0 ;;
  -daemon) daemon=-daemon; shift ;;
esac
case ${1:---override} in
  --override) set -- "$root/config/server.properties" "$@" ;;
  -*) echo "kafka-server-start.sh: unknown option $1" >&2; usage >&2; exit 1 ;;
esac

# This heap holds the state of some 100,000 partitions. Memory beside it is bounded by the same figure.
# Guides add JMX_PORT to this block, so it comes before that is read.
if [ "x${KAFKA_HEAP_OPTS:-}" = "x" ]; then
  export KAFKA_HEAP_OPTS="-Xmx320m -Xms48m"
fi

# As in Kafka: JMX_PORT opens the port, and without KAFKA_JMX_OPTS whoever reaches it may read.
jmx=
if [ -n "${JMX_PORT:-}" ]; then
  jmx="${KAFKA_JMX_OPTS:--Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false}
    -Dcom.sun.management.jmxremote.port=$JMX_PORT -Dcom.sun.management.jmxremote.rmi.port=$JMX_PORT"
fi
# An agent, such as jmx_exporter, reads them inside the process.
case "$jmx ${KAFKA_OPTS:-}" in
  *jmxremote* | *-javaagent:*) jmx="$jmx -Dbarnabas.jmx=true" ;;
esac

prepare
# Only a broker with zookeeper.connect has ZooKeeper's classes.
settings="$*"
if [ -f "$1" ] && [ -r "$1" ]; then
  while read -r line || [ -n "$line" ]; do
    settings="$settings ${line%%#*}"
  done < "$1"
fi
case $settings in
  *zookeeper.connect*) add_zookeeper_client ;;
esac
choose_cache "$broker_cache"
# A JVM that has run out of memory would go on without what it could not do. So it ends and says why; the next start
# recovers. The heap grows only when needed, and shrinks again. What the compiler has freed goes back to the system.
output=kafkaServer
become "$daemon" -XX:+ExitOnOutOfMemoryError -XX:TrimNativeHeapInterval=2000 \
  -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 $KAFKA_HEAP_OPTS ${KAFKA_OPTS:-} $jmx \
  "-XX:AOTCache=$cache" "-Dbarnabas.home=$root" -cp "$class_path" kafka.Kafka "$@"
