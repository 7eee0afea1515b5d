# shellcheck shell=bash disable=SC2154
# Runs after an install, upgrade or rollback.
trap 'exit 143' TERM
for ((id = 0; id < BROKERS; id++)); do
  echo "Waiting for broker $id."
  until listens "$NAME-$id.$DOMAIN" 9092; do sleep 1; done
done
cluster=(--bootstrap-server "$BOOTSTRAP" --command-config "$client")
# Unregisters drained brokers that have stopped, and ends the drain of those that are wanted again.
barnabas cluster drain "${cluster[@]}" --keep "$(seq -s , 0 $((BROKERS - 1)))" --timeout "$TIMEOUT"
exec barnabas provision "${cluster[@]}" /etc/barnabas/release/declared.json
