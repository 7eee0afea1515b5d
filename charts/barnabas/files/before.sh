# shellcheck shell=bash disable=SC2154
# Runs before an upgrade or rollback. The OLD_* variables describe the installed release.
# Only a scale-down and the release check need a working cluster, so that an upgrade can repair a broken cluster.
[ -v OLD_BROKERS ] || exit 0 # Argo CD runs this hook before an install too

too_old='This chart upgrades only a cluster of 0.7.0 or later. Nothing was changed. Upgrade with the 0.7.0 chart and image first, or stop all nodes: uninstall, wait until the pods are gone, and install with the same values. The volumes are kept.'
[ -v OLD_PROTECTION ] || fail "$too_old"

# Fails if the running brokers could not share a cluster with restarted pods.
require_previous_release() {
  in_turn barnabas pod "${cluster[@]}" older > "$run/older" || [[ $ALLOW_DOWNTIME ]] ||
    fail "The brokers can't be asked for their release. Wait for them, or, if they run 0.7.0, upgrade with allowDowntime=true."
  [ ! -s "$run/older" ] || fail "$too_old"
}

# Fails if a user was dropped from the values, because an upgrade that forgets its values would delete all users.
# The pattern relies on Helm sorting the JSON keys.
require_users() {
  local user
  while read -r user; do
    [[ " $USERS " == *" $user "* || " $ALLOW_REMOVING " == *" users.$user "* ]] ||
      fail "users.$user is gone from the values. Delete it with deleted: true, or keep it with allowRemoving={users.$user}."
  done < <(grep -soE '("deleted":true,)?"name":"[^"]+","passwordVariable"' "$release/declared.json" |
    grep -v '^"deleted"' | cut -d '"' -f 4)
}

# Fails if a lower-numbered pod is down, because a rolling restart would still begin with the highest-numbered pod.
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
if [[ $PAUSED && $PODS != "$OLD_PODS" ]]; then
  fail 'These values would restart or scale pods during the maintenance. Change only maintenance, as with --reuse-values.'
fi
# Skip these checks for a rollback, which takes no values and may remove a safeguard that never took effect.
# Each pod checks the safeguards itself.
if [ "$JOB" = before ]; then
  require_protection "$OLD_PROTECTION" "$ALLOW_REMOVING"
  [[ $PROTOCOL != SASL* ]] || require_users
  # Charts before 0.8.0 did not record their version.
  [ -v OLD_CHART ] || require_previous_release
  [[ $ALLOW_DOWNTIME || $POD_SPECS == "$OLD_POD_SPECS" ]] || require_running_pods
fi
# If no broker returns the cluster id, this check is left to the pods.
if [[ $RESTORED && $RESTORED != "$OLD_RESTORED" ]] &&
  running=$(kafka-cluster.sh cluster-id --bootstrap-server "$BOOTSTRAP" --config "$client") &&
  [[ $running != *"$RESTORED"* ]]; then
  fail 'A restore needs a new install on empty volumes. The running cluster was not restored with these values of restore.'
fi
# The DNS lookup detects a broker that was added with kubectl scale.
if ((BROKERS < OLD_BROKERS)) || getent hosts "$NAME-$BROKERS.$DOMAIN" > /dev/null; then
  in_turn barnabas cluster drain "${cluster[@]}" --keep "$(seq -s , 0 $((BROKERS - 1)))" --timeout "$TIMEOUT"
fi
