# shellcheck shell=bash
# The beginning of each pod's script: writes the settings with which tools reach this cluster.
set -euo pipefail
run=/run/barnabas
tls=/etc/barnabas/tls
client=$run/client.properties

fail() {
  echo "$*" >&2
  exit 1
}

listens() {
  timeout 3 bash -c ": < /dev/tcp/$1/$2" 2> /dev/null
}

echo "security.protocol=$PROTOCOL" > "$client"
if [[ $PROTOCOL == *SSL ]]; then
  printf '%s\n' ssl.truststore.type=PEM "ssl.truststore.location=$tls/ca.crt" >> "$client"
fi
if [[ $PROTOCOL == SASL* ]]; then
  password=$(sed 's/\r$//; s/[\\"]/\\&/g' <<< "$ADMIN_PASSWORD")
  [[ $password && $password != *$'\n'* ]] || fail 'The password in auth.adminSecret must be one line of text.'
  printf '%s required username="admin" password="%s" bootstrapUser=true;' \
    org.apache.kafka.common.security.scram.ScramLoginModule "$password" > "$run/login"
  printf '%s\n' sasl.mechanism=SCRAM-SHA-512 config.providers=dir "sasl.jaas.config=\${dir:$run:login}" >> "$client"
fi
