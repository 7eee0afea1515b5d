# shellcheck shell=bash disable=SC2154
# Runs after an install, upgrade or rollback.
mapfile -t paused < "$release/maintenance"
if ((${#paused[@]} > 0)); then
  in_turn barnabas pod "${cluster[@]}" await "${paused[@]}"
  echo 'The pods have paused. Topics and users are applied when the maintenance ends.'
  exit 0
fi
in_turn barnabas pod "${cluster[@]}" await --brokers "$BROKERS"
# Unregisters drained brokers that have stopped, and cancels the drain of brokers that are needed again.
in_turn barnabas cluster drain "${cluster[@]}" --keep "$(seq -s , 0 $((BROKERS - 1)))" --timeout "$TIMEOUT"
# Only a rollback deletes the users that another revision declared. An install may just have forgotten its values.
if [ "$JOB" = after-rollback ]; then
  provision --earlier-users delete
else
  provision --earlier-users forget
fi
