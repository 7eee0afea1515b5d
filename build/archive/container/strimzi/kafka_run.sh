#!/bin/bash
# Starts a node from the files and variables that Strimzi's operator gives a Kafka pod.
set -euo pipefail
given=/opt/kafka/custom-config
settings=/tmp/strimzi.properties

fail() {
  echo "Barnabas can't start: $*" >&2
  exit 1
}

setting() {
  sed -n "s/^$1=//p" "$settings" | tail -n 1
}

# The broker itself would only warn of the reporters and the storage plugin, and can't name Strimzi's fields.
refuse_plugins() {
  case $(setting metric.reporters) in
    *CruiseControlMetricsReporter*)
      fail "Cruise Control's reporter needs Apache Kafka. Remove spec.cruiseControl, and set balancer.enable: true in spec.kafka.config." ;;
    *io.strimzi.kafka.metrics.*)
      fail "Strimzi's metrics reporter needs Apache Kafka. Set spec.kafka.metricsConfig.type to jmxPrometheusExporter." ;;
  esac
  [[ $(setting client.quota.callback.class) != io.strimzi.* ]] ||
    fail "Strimzi's quota plugin needs Apache Kafka. Remove spec.kafka.quotas, or set its type to kafka."
  [[ $(setting authorizer.class.name) != io.strimzi.*Keycloak* ]] ||
    fail "The Keycloak authorizer needs Apache Kafka. Set spec.kafka.authorization.type to simple, and give the users ACLs."
  [ -z "$(setting remote.log.storage.manager.class.name)" ] ||
    fail "Only Apache Kafka can read what its storage plugin has tiered. Keep Kafka's image while a topic is tiered. If none is, remove spec.kafka.tieredStorage."
}

# Strimzi's User Operator deletes what the console would give a user.
write_defaults() {
  echo console.users.pattern=
}

# Lets the tools in this pod reach the brokers as this node does.
write_client_settings() {
  echo security.protocol=SSL
  sed -n -e '/^config\.providers/p' -e '/ssl\.client\.auth=/d' -e 's/^listener\.name\.controlplane-9090\.//p' "$settings"
}

# Strimzi does not tell a dedicated controller how to reach the brokers. Ours probes them, and reads their disk use.
write_replication_settings() {
  echo
  echo inter.broker.listener.name=REPLICATION-9091
  sed -n 's/^listener\.name\.controlplane-9090\./listener.name.replication-9091./p' "$given/server.config"
}

# Follows kraftMetadata: shared to another volume. The log is moved, because a controller must not forget its vote.
move_metadata_log() {
  local wanted old
  wanted=$(setting metadata.log.dir)/__cluster_metadata-0
  for old in "${directories[@]/%//__cluster_metadata-0}"; do
    [[ -d $old && $old != "$wanted" ]] || continue
    if [ ! -d "$wanted" ]; then
      echo "Moving the metadata log from $old to $wanted"
      rm -rf "$wanted.part"
      mkdir -p "${wanted%/*}"
      cp -a "$old" "$wanted.part"
      sync -f "$wanted.part"
      mv -T "$wanted.part" "$wanted"
      sync -f "$wanted"
    fi
    rm -rf "$old"
  done
}

format_new_directories() {
  local id directory
  id=$(< "$given/cluster.id")
  for directory in "${directories[@]}"; do
    grep -qsxF "cluster.id=$id" "$directory/meta.properties" && continue
    # Without the node's JVM options, which may start an agent that binds a port.
    KAFKA_HEAP_OPTS='' KAFKA_OPTS=${STRIMZI_JAVA_SYSTEM_PROPERTIES:-} kafka-storage.sh format --ignore-formatted \
      --config "$settings" --cluster-id="$id" --release-version "$(< "$given/metadata.version")"
    return
  done
}

# The next image may be Kafka's, which has to compact our logs anew (see the limits in docs/migration/rollback.md).
# So our progress is set aside while the node is down. Kafka creates the file when it starts.
set_compaction_aside() {
  local file
  for file in "${directories[@]/%//cleaner-offset-checkpoint}"; do
    [ ! -e "$file" ] || mv "$file" "$file.barnabas"
  done
}

resume_compaction() {
  local file
  for file in "${directories[@]/%//cleaner-offset-checkpoint}"; do
    [[ -e $file || ! -e $file.barnabas ]] || mv "$file.barnabas" "$file"
    rm -f "$file.barnabas"
  done
}

open_jmx_port() {
  local jmx=-Dcom.sun.management.jmxremote address
  read -r address _ < <(hostname -I)
  export JMX_PORT=9999 KAFKA_JMX_OPTS="$jmx.ssl=false -Djava.rmi.server.hostname=$address"
  if [ -z "${STRIMZI_JMX_USERNAME:-}" ]; then
    KAFKA_JMX_OPTS+=" $jmx.authenticate=false"
    return
  fi
  install -m 600 /dev/stdin /tmp/jmx.access <<< "$STRIMZI_JMX_USERNAME readonly"
  install -m 600 /dev/stdin /tmp/jmx.password <<< "$STRIMZI_JMX_USERNAME $STRIMZI_JMX_PASSWORD"
  KAFKA_JMX_OPTS+=" $jmx.access.file=/tmp/jmx.access $jmx.password.file=/tmp/jmx.password"
}

follow_logging() {
  local level
  level=$(sed -En 's/^rootLogger\.level *= *([A-Za-z]+) *$/\1/p' "$given/log4j2.properties" | tail -n 1)
  case ${level^^} in
    TRACE | DEBUG | INFO | WARN | ERROR | FATAL | OFF) KAFKA_OPTS+=" -Dtinylog.level=$level" ;;
  esac
  echo 'Of spec.kafka.logging, only the root level applies, at a start. Set the logging.* settings in spec.kafka.config.'
}

# Process 1 ignores a signal without a trap. The node would then start in a pod that is being deleted, and be killed.
trap 'exit 0' TERM INT
# The process of a container that has crashed may have left files here. Those of other users have to stay.
rm -rf /tmp/hsperfdata_* 2> /dev/null || :
install -m 600 /dev/null "$settings"
{ write_defaults; cat "$given/server.config"; } >> "$settings"
IFS=, read -ra directories < <(setting log.dirs)
refuse_plugins
[ "$(setting process.roles)" != controller ] || write_replication_settings >> "$settings"
write_client_settings > /tmp/client.properties
move_metadata_log
format_new_directories

export KAFKA_OPTS="${KAFKA_OPTS:-} ${STRIMZI_JAVA_SYSTEM_PROPERTIES:-} -Dbarnabas.strimzi=true"
follow_logging
[ "${STRIMZI_JMX_ENABLED:-}" != true ] || open_jmx_port
[ "${STRIMZI_KAFKA_GC_LOG_ENABLED:-}" != true ] || export KAFKA_GC_LOG_OPTS='-Xlog:gc*:stdout:time'
[ "${KAFKA_JMX_EXPORTER_ENABLED:-}" != true ] || KAFKA_OPTS+=" -javaagent:/opt/kafka/jmx-exporter.jar=9404:$given/metrics-config.json"

resume_compaction
kafka-server-start.sh "$settings" &
node=$!
trap 'kill "$node"' TERM INT
status=0
# A signal interrupts the wait.
while [ -d "/proc/$node" ]; do wait "$node" || status=$?; done
set_compaction_aside
exit $((status == 143 ? 0 : status))
