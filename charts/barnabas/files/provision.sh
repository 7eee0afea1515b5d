# shellcheck shell=bash disable=SC2154
# Runs beside the roll, since the hook waits for a parent chart's pods, which may wait for topics and users.
barnabas pod "${cluster[@]}" await --brokers "$BROKERS"
barnabas provision "${cluster[@]}" --partitions "$PARTITIONS" --replication-factor "$REPLICATION_FACTOR" \
  "$release/declared.json"
