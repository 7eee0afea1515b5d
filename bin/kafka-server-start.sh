#!/bin/sh
# Starts a broker; the process becomes the broker's JVM, and SIGTERM or bin/kafka-server-stop.sh shuts it down cleanly.
. "$(dirname "$(readlink -f "$0")")/launch"
. "$root/bin/size-jvm"

usage() {
  cat <<'TEXT'
Usage: kafka-server-start.sh [-daemon] [server.properties] [--override name=value]...

  -daemon               run in the background, and fail if the start does;
                        output goes to $LOG_DIR/kafkaServer.out, the last run's to kafkaServer.out.1
  server.properties     the configuration; config/server.properties when left out
  --override name=value a configuration that wins over the file's; may be repeated

Example:
  bin/kafka-server-start.sh --override listeners=PLAINTEXT://:9093 --override log.dirs=/tmp/barnabas

Read from the environment: KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS, KAFKA_OPTS, EXTRA_ARGS (options for the JVM),
LOG_DIR (for server.log and audit.log; logs/ by default), JMX_PORT (where Kafka's MBeans can be read) and KAFKA_JMX_OPTS.
TEXT
}

daemon=
case ${1:-} in
  -h | --help) usage; exit 0 ;;
  -daemon) daemon=-daemon; shift ;;
esac
case ${1:---override} in
  --override | --override=*) set -- "$root/config/server.properties" "$@" ;;
  -*) echo "kafka-server-start.sh: unknown option $1" >&2; usage >&2; exit 1 ;;
esac

# Without -Xmx the heap follows the machine or container; docs/operations/sizing.md says how.
# Guides add JMX_PORT to this block, so it comes before that is read.
if [ "x${KAFKA_HEAP_OPTS:-}" = "x" ]; then
  export KAFKA_HEAP_OPTS="-Xms48m"
fi

# JMX_PORT alone opens a port without a login, so only on loopback. The operator ends that with any JMX option in
# KAFKA_JMX_OPTS, or with a host or a login elsewhere.
jmx=${KAFKA_JMX_OPTS:-}
if [ -n "${JMX_PORT:-}" ]; then
  case "$jmx | ${KAFKA_OPTS:-} ${EXTRA_ARGS:-}" in
    *jmxremote*' | '* | *jmxremote.host=* | *jmxremote.authenticate=true* | *java.rmi.server.hostname*) loopback= ;;
    *) loopback='-Dcom.sun.management.jmxremote.host=127.0.0.1 -Djava.rmi.server.hostname=127.0.0.1' ;;
  esac
  jmx="-Dcom.sun.management.jmxremote.rmi.port=$JMX_PORT $loopback
    ${jmx:--Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false}
    -Dcom.sun.management.jmxremote.port=$JMX_PORT"
fi

# As in Kafka, EXTRA_ARGS holds the options of kafka-run-class.sh, and others for the JVM.
output=kafkaServer extra='' previous='' gc_log=''
for word in ${EXTRA_ARGS:-}; do
  case "$previous $word" in
    "-name "*) output=$word ;;
    *" -name") ;;
    *" -daemon") daemon=-daemon ;;
    *" -loggc") gc_log=${LOG_DIR:-$root/logs} ;;
    *) extra="$extra $word" ;;
  esac
  previous=$word
done
if [ -n "$gc_log" ] && [ -z "${KAFKA_GC_LOG_OPTS:-}" ] && mkdir -p "$gc_log" && [ -w "$gc_log" ]; then
  gc_log="-Xlog:gc*:file=$gc_log/$output-gc.log:time,tags:filecount=10,filesize=100M"
else
  gc_log=
fi

# An agent, such as jmx_exporter, reads them inside the process.
case "$jmx ${KAFKA_OPTS:-} $extra" in
  *jmxremote* | *-javaagent:*) jmx="$jmx -Dbarnabas.jmx=true" ;;
esac

# An installation that can't be written, as in a container or under systemd, logs to its terminal alone.
log_dir=${LOG_DIR:-}
if [ -z "$log_dir" ] && { [ -w "$root/logs" ] || { [ ! -e "$root/logs" ] && [ -w "$root" ]; }; }; then
  log_dir=$root/logs
fi

prepare
# Only a broker with zookeeper.connect has ZooKeeper's classes.
settings="$*"
if [ -f "$1" ] && [ -r "$1" ]; then
  # The file may be in UTF-16, or end its lines with CR.
  # Not with read, which makes a system call for each byte.
  settings="$settings $(
    set -f
    IFS='
'
    for line in $(LC_ALL=C tr -d '\000' < "$1" | LC_ALL=C tr '\r' '\n'); do
      printf '%s ' "${line%%#*}"
    done
  )"
fi
case $settings in
  *zookeeper.connect*) add_zookeeper_client ;;
esac
add_plugins
choose_cache "$broker_cache"
options="$KAFKA_HEAP_OPTS ${KAFKA_GC_LOG_OPTS:-} $jmx ${KAFKA_OPTS:-} $extra"
given="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${KAFKA_JVM_PERFORMANCE_OPTS:-} $options"
size_jvm $given
limit_inlining $given
# Other users get no records or logs. A systemd unit has its own UMask, and a container's volume its own owners.
case "${NOTIFY_SOCKET:+unit} $options" in
  unit* | *-Dbarnabas.container=true* | *-Dbarnabas.strimzi=true*) ;;
  *) umask o-rwx ;;
esac
# A JVM that has run out of memory would go on without what it could not do. So it ends and says why; the next start
# recovers. The heap grows only when needed, and shrinks again. What the compiler has freed goes back to the system.
become "$daemon" -XX:+ExitOnOutOfMemoryError -XX:TrimNativeHeapInterval=2000 \
  -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 $sizing $inlining ${gc_log:+"$gc_log"} \
  "-Dbarnabas.logs.dir=$log_dir" ${daemon:+-Dbarnabas.daemon=true} $options \
  "-XX:AOTCache=$cache" "-Dbarnabas.home=$root" -cp "$class_path" kafka.Kafka "$@"
# A node of a cluster may be waiting for the one that its operator starts next.
case $settings in
  *zookeeper.connect* | *controller.quorum.*) await_daemon 10 'Barnabas is ready' ;;
  *) await_daemon 120 'Barnabas is ready' ;;
esac
