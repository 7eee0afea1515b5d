# shellcheck shell=bash disable=SC2153,SC2154
# Adds what differs from pod to pod to the settings, and becomes the node.
id=$((FIRST_ID + ${POD_NAME##*-}))
host=$POD_NAME.$DOMAIN
data=/var/lib/barnabas/data
read -ra voters <<< "$VOTERS"

quorum_exists() {
  for voter in "${voters[@]}"; do
    if [ "$voter" != "$host" ] && listens "$voter" 9093; then return; fi
  done
  return 1
}

# The first voter founds the quorum only when all others say, by port 9095, that their volumes are empty too.
# Otherwise the loss of its volume would make a second cluster.
found_or_join() {
  echo "The volume is empty. Waiting for a quorum, or for all of these to be empty: $VOTERS"
  until quorum_exists; do
    if [ "$host" != "${voters[0]}" ]; then
      timeout 1 nc -l -p 9095 < /dev/null > /dev/null || :
      continue
    fi
    for voter in "${voters[@]:1}"; do
      listens "$voter" 9095 || { sleep 0.5; continue 2; }
    done
    KAFKA_INITIAL_CONTROLLERS=$id@$host:9093:$(tool kafka-storage.sh random-uuid)
    export KAFKA_INITIAL_CONTROLLERS
    return
  done
}

# The node's JVM options may start an agent that takes a port.
tool() {
  KAFKA_OPTS='' KAFKA_HEAP_OPTS='' "$@"
}

# The node reloads a key store that is one file; a Secret has two.
join_key_and_certificate() {
  { cat "$tls/tls.key" && echo && cat "$tls/tls.crt"; } > "$run/next.pem" &&
    { cmp -s "$run/next.pem" "$run/node.pem" || mv "$run/next.pem" "$run/node.pem"; }
}

roles='' listeners='' advertised=''
listen() {
  listeners+=,$1://$2 advertised+=,$1://$3
}

trap 'exit 143' TERM
if [ "$COMPONENT" = broker ]; then
  roles=,broker
  listen CLIENT :9092 "$host:9092"
  listen INTERNAL :9091 "$host:9091"
  listen FORWARDED "127.0.0.1:$((FIRST_FORWARDED_PORT + id))" "localhost:$((FIRST_FORWARDED_PORT + id))"
  if [ -n "${EXTERNAL_HOST:-}" ]; then
    outside=${EXTERNAL_HOST//'{id}'/$id}
    [[ $outside != *:* ]] || outside=[$outside]
    listen EXTERNAL :9094 "$outside:$((${FIRST_NODE_PORT:-0} ? FIRST_NODE_PORT + id : 9094))"
  fi
  [ -n "${RACK-unwanted}" ] || echo 'This broker has no rack: its pod lacks the label that rackLabel names.'
fi
if [[ " $VOTERS " == *" $host "* ]]; then
  roles+=,controller
  listen CONTROLLER :9093 "$host:9093"
  SETTINGS+=$'\ncontroller.quorum.auto.join.enable=true'
  [ -e "$data/meta.properties" ] || found_or_join
fi
if [[ $PROTOCOL == *SSL ]]; then
  join_key_and_certificate
  while sleep 10; do join_key_and_certificate || :; done &
fi
if [ -v CONSOLE_PASSWORD ]; then
  mkdir -p "$data"
  tool barnabas password --log-dir "$data" <<< "$CONSOLE_PASSWORD"
fi

printf '%s\n' "$SETTINGS" "node.id=$id" "process.roles=${roles#,}" "log.dirs=$data" ${RACK:+"broker.rack=$RACK"} \
  "listeners=${listeners#,}" "advertised.listeners=${advertised#,}" > "$run/server.properties"
exec container-entrypoint "$run/server.properties"
