# shellcheck shell=bash disable=SC2034
# The common start of the pods' scripts. Writes the client config that tools use to reach this cluster.
set -euo pipefail
trap 'exit 143' TERM
run=/run/barnabas
tls=/etc/barnabas/tls
release=/etc/barnabas/release
client=$run/client.properties
cluster=(--bootstrap-server "$BOOTSTRAP" --command-config "$client")

fail() {
  echo "$*" >&2
  exit 1
}

# Runs a command in the background and waits, because Bash defers signals while a foreground command runs.
in_turn() {
  "$@" &
  wait $!
}

# Fails if a safeguard would be turned off without permission: require_protection PREVIOUS ALLOW_REMOVING
require_protection() {
  local word lost=''
  for word in $1; do
    [[ " $PROTECTION $2 " == *" $word "* ]] || lost+=,$word
  done
  [ -z "$lost" ] ||
    fail "These values would turn off: ${lost#,}. Go back to the earlier ones, or upgrade with allowRemoving={${lost#,}}."
}

# A PEM key store must be one file, but a Secret has the key and the certificate in two.
join_key_and_certificate() {
  { cat "$tls/tls.key" && echo && cat "$tls/tls.crt"; } > "$run/next.pem" &&
    { cmp -s "$run/next.pem" "$run/node.pem" || mv "$run/next.pem" "$run/node.pem"; }
}

echo "security.protocol=$PROTOCOL" > "$client"
if [[ $PROTOCOL == *SSL ]]; then
  [ -s "$tls/tls.crt" ] || fail 'The Secret that tls.secret names is missing, or has no tls.crt.'
  trusted=$tls/ca.crt
  if [ ! -s "$trusted" ]; then
    # Do not trust tls.crt for client authentication: its chain may end at a CA that also signs for outsiders.
    [[ $PROTECTION != *ssl.client.auth* ]] || fail 'With ssl.client.auth, tls.secret needs a ca.crt.'
    trusted=$tls/tls.crt
  fi
  printf '%s\n' ssl.truststore.type=PEM "ssl.truststore.location=$trusted" >> "$client"
  if [[ $PROTECTION == *ssl.client.auth* ]]; then
    join_key_and_certificate
    printf '%s\n' ssl.keystore.type=PEM "ssl.keystore.location=$run/node.pem" >> "$client"
  fi
fi
if [[ $PROTOCOL == SASL* ]]; then
  password=$(sed 's/\r$//; s/[\\"]/\\&/g' <<< "$ADMIN_PASSWORD")
  [[ $password && $password != *$'\n'* ]] || fail 'The password in auth.adminSecret must be one line of text.'
  printf '%s required username="admin" password="%s" bootstrapUser=true;' \
    org.apache.kafka.common.security.scram.ScramLoginModule "$password" > "$run/login"
  printf '%s\n' sasl.mechanism=SCRAM-SHA-512 config.providers=dir "sasl.jaas.config=\${dir:$run:login}" >> "$client"
fi
