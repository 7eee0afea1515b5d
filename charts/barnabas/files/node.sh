# shellcheck shell=bash disable=SC2153,SC2154
# Adds the per-pod settings to the shared settings, and starts the node.
id=$((FIRST_ID + ${POD_NAME##*-}))
host=$POD_NAME.$DOMAIN
volume=/var/lib/barnabas
data=$volume/data
settings=$run/server.properties
# A release and its restores share a cluster id prefix. While restore.id is set, the whole id must match.
prefix=${CLUSTER_ID:0:11}
[ ! -v RESTORE ] || prefix=$CLUSTER_ID

# Runs a tool without the node's JVM options, which may start an agent that binds a port.
tool() {
  KAFKA_OPTS='' KAFKA_HEAP_OPTS='' "$@"
}

# Serves the probes until let_go is called. Uses minimal settings, since the node's settings may be invalid.
hold() {
  {
    echo "listeners=${PROTOCOL#SASL_}://:9092"
    echo "inter.broker.listener.name=${PROTOCOL#SASL_}"
    grep -E '^(metrics\.(host|port|tls)|ssl\.keystore\.(type|location))=' "$settings"
  } > "$run/hold.properties"
  KAFKA_OPTS='' KAFKA_HEAP_OPTS='' barnabas pod "${cluster[@]}" hold --config "$run/hold.properties" --host "$host" &
  holder=$!
}

let_go() {
  kill "$holder"
  wait "$holder" || :
}

# Succeeds if a kubectl exec command is running. Such a process has no parent in the container.
has_guest() {
  local status
  for status in /proc/[0-9]*/status; do
    if [ "$status" != "/proc/$node/status" ] && grep -qsx 'PPid:[[:space:]]*0' "$status"; then return; fi
  done
  return 1
}

is_paused() {
  grep -qsxF "$host" "$release/maintenance"
}

found_or_join() {
  local step answer options brokers nodes
  brokers=$(< "$release/BROKERS")
  nodes=$VOTERS$(seq -f " $NAME-%.0f.$DOMAIN" 0 $((brokers - 1)) | tr -d '\n')
  in_turn tool barnabas pod "${cluster[@]}" join --config "$settings" --host "$host" --cluster-id-prefix "$prefix" \
    --voter "${VOTERS// /:9093,}:9093" --node "${nodes// /,}" ${RESTORE+--restoring} > "$run/step"
  read -r step answer < "$run/step"
  if [ "$step" = join ]; then CLUSTER_ID=$answer; fi
  # Set aside a directory that was formatted for a cluster that never formed.
  if [ -e "$data/meta.properties" ] && [[ $step == found || $stored != "$CLUSTER_ID" ]]; then
    mv -T "$data" "$(mktemp -d "$data.unused.XXXXXX")"
  fi
  if [[ $step == found && -v RESTORE ]]; then
    read -ra options <<< "$RESTORE"
    hold
    in_turn tool barnabas restore --config "$settings" --standalone --cluster-id "$CLUSTER_ID" \
      --brokers "$(seq -s , 0 $((brokers - 1)))" "${options[@]}" ||
      fail 'The restore has failed. Where it asks for a new cluster id, uninstall, and install with another restore.id.'
    let_go
  elif [ "$step" = found ]; then
    export KAFKA_INITIAL_CONTROLLERS=$id@$host:9093:$answer
  fi
}

roles='' listeners='' advertised=''
listen() {
  listeners+=,$1://$2 advertised+=,$1://$3
}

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
fi
if [[ $PROTOCOL == *SSL ]]; then
  SETTINGS=${SETTINGS/"$tls/ca.crt"/$trusted}
  join_key_and_certificate
  while sleep 10; do join_key_and_certificate || :; done &
fi
if [ -v OIDC_CLIENT_SECRET ]; then
  printf %s "$OIDC_CLIENT_SECRET" > "$run/oidc-secret"
  unset OIDC_CLIENT_SECRET
fi
if [ -v BACKUP_KEY ]; then
  printf %s "$BACKUP_KEY" > "$run/backup-key"
fi
printf '%s\n' "$SETTINGS" "node.id=$id" "process.roles=${roles#,}" "log.dirs=$data" ${RACK:+"broker.rack=$RACK"} \
  "listeners=${listeners#,}" "advertised.listeners=${advertised#,}" > "$settings"

node=$BASHPID
if is_paused; then
  echo 'This pod is paused until the value maintenance no longer lists it, and no command runs in it.'
  hold
  while is_paused || has_guest; do in_turn sleep 1; done
  let_go
fi
while sleep 2; do if is_paused; then kill "$node"; fi; done &

mkdir -p "$data"
stored=$(sed -n 's/^cluster.id=//p' "$data/meta.properties" 2> /dev/null || :)
written=$(find "$data" -mindepth 2 -size +0 '(' -name '*.log' -o -name '*.checkpoint' ')' -print -quit)

# Check the safeguards here too: the volume outlives the release, and a rollback or --no-hooks skips the hook's check.
had=''
if [ -e "$volume/protection" ]; then
  had=$(< "$volume/protection")
elif [ -n "$written" ]; then
  had=$(tool barnabas pod "${cluster[@]}" protection --config "$settings") || {
    echo "The volume's metadata can't be read, so it counts as having had logins and TLS." >&2
    had='logins tls'
  }
fi
allowed=$(cat "$release/ALLOW_REMOVING" 2> /dev/null || :)
require_protection "$had" "$allowed"
# The broker has a coarser check of its own.
for word in $allowed; do
  [[ $word == users.* ]] || { echo security.downgrade.enable=true >> "$settings"; break; }
done

if [[ $stored == "$prefix"* && $written ]]; then
  CLUSTER_ID=$stored
elif [[ $written && -v RESTORE ]]; then
  fail 'A restore needs empty volumes, and this one has data. Delete its claim, or leave out restore.id.'
elif [ -z "$written" ]; then
  found_or_join
fi
# Record the safeguards only once the node listens, so that a rollback can remove one that never took effect.
{
  until { : < /dev/tcp/127.0.0.1/9093 || : < /dev/tcp/127.0.0.1/9091; } 2> /dev/null; do sleep 1; done
  echo "$PROTECTION" > "$volume/protection.new" && mv "$volume/protection.new" "$volume/protection"
} &
if [ -v CONSOLE_PASSWORD ]; then
  mkdir -p "$data"
  tool barnabas password --log-dir "$data" <<< "$CONSOLE_PASSWORD"
fi
exec container-entrypoint "$settings"
