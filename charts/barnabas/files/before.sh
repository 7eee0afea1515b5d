# shellcheck shell=bash disable=SC2154
# Runs before an upgrade or rollback. OLD_* describe what is installed. Only a scale-down needs a working cluster,
# so that an upgrade can repair a broken one.
[ -v OLD_BROKERS ] || exit 0 # Argo CD runs this hook before an install too

# A user that is no longer listed would keep its password and ACLs. Helm sorts the keys of the installed declaration.
require_users() {
  local user
  while read -r user; do
    [[ " $USERS " == *" $user "* || " $ALLOW_REMOVING " == *" users.$user "* ]] ||
      fail "users.$user is gone from the values, but could still log in. Give it deleted: true, or keep it with allowRemoving={users.$user}."
  done < <(grep -soE '("deleted":true,)?"name":"[^"]+","passwordVariable"' "$release/declared.json" |
    grep -v '^"deleted"' | cut -d '"' -f 4)
}

# A roll begins with the highest pod of each StatefulSet, even if a lower one is down.
require_running_pods() {
  local id down='' staying=$((BROKERS < OLD_BROKERS ? BROKERS : OLD_BROKERS))
  ((staying > 1 || OLD_CONTROLLERS > 1)) || return 0
  in_turn barnabas pod "${cluster[@]}" down > "$run/down"
  while read -r id; do
    if ((id < staying - 1)); then
      down+=" $NAME-$id"
    elif ((id >= 1000 && id - 1000 < OLD_CONTROLLERS - 1)); then
      down+=" $NAME-controller-$((id - 1000))"
    fi
  done < "$run/down"
  [ -z "$down" ] ||
    fail "These values would restart another pod while these are down:$down. Wait for them, or upgrade with allowDowntime=true."
}

if ((CONTROLLERS < OLD_CONTROLLERS || (CONTROLLERS > 0 && OLD_CONTROLLERS == 0))); then
  fail "controllers.replicas cannot change from $OLD_CONTROLLERS to $CONTROLLERS: the metadata would lose its quorum."
fi
if [ "$PROTOCOL" != "$OLD_PROTOCOL" ] && ((OLD_BROKERS + OLD_CONTROLLERS > 1 || BROKERS > 1)); then
  fail "Nodes with $PROTOCOL cannot talk to nodes with $OLD_PROTOCOL. Pass the values again, or uninstall and install: the volumes are kept."
fi
if [[ $PAUSED && $PODS != "${OLD_PODS:-}" ]]; then
  fail 'These values would restart or scale pods during the maintenance. Change only maintenance, as with --reuse-values.'
fi
# A rollback takes no values, and may undo a safeguard that never started. The pods know that.
if [ "$JOB" = before ]; then
  # The chart of 0.3.0 noted only the protocol.
  had=${OLD_PROTECTION:-}
  [[ -v OLD_PROTECTION || $OLD_PROTOCOL != *SSL ]] || had+=' tls'
  [[ -v OLD_PROTECTION || $OLD_PROTOCOL != SASL* ]] || had+=' logins'
  require_protection "$had" "$ALLOW_REMOVING"
  [[ $PROTOCOL != SASL* ]] || require_users
  [[ $ALLOW_DOWNTIME || $POD_SPECS == "${OLD_POD_SPECS:-}" ]] || require_running_pods
fi
# Where no broker tells the id, the pods refuse.
if [[ $RESTORED && $RESTORED != "${OLD_RESTORED:-}" ]] &&
  running=$(kafka-cluster.sh cluster-id --bootstrap-server "$BOOTSTRAP" --config "$client") &&
  [[ $running != *"$RESTORED"* ]]; then
  fail 'A restore needs a new install on empty volumes. The running cluster was not restored with these values of restore.'
fi
# The name tells of a broker that kubectl scale has added.
if ((BROKERS < OLD_BROKERS)) || getent hosts "$NAME-$BROKERS.$DOMAIN" > /dev/null; then
  in_turn barnabas cluster drain "${cluster[@]}" --keep "$(seq -s , 0 $((BROKERS - 1)))" --timeout "$TIMEOUT"
fi
