# shellcheck shell=bash disable=SC2154
# Creates topics and users during the rollout. The hook waits for a parent chart's pods, which may need them to start.
# Runs as a Deployment, because Helm can neither change a Job nor roll one back.
in_turn barnabas pod "${cluster[@]}" await --brokers "$BROKERS" --fenced-wait 30
for ((pause = 5; pause <= 320; pause *= 2)); do
  if provision --earlier-users keep --partitions "$PARTITIONS" --replication-factor "$REPLICATION_FACTOR"; then break; fi
  in_turn sleep "$pause"
done
in_turn sleep infinity
