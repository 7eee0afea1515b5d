# shellcheck shell=bash
# Sends the shutdown requests of Istio and Linkerd, because a Job completes only when its sidecar exits.
end_sidecar() {
  local it
  for it in 15020/quitquitquit 4191/shutdown; do
    # shellcheck disable=SC2016
    timeout 5 bash -c 'exec 3<> "/dev/tcp/127.0.0.1/$0" &&
      printf "POST /%s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\nConnection: close\r\n\r\n" "$1" >&3 &&
      read -r <&3' "${it%/*}" "${it#*/}" 2> /dev/null || :
  done
}
trap end_sidecar EXIT

# Waits until the mounted ConfigMap has the declaration that this pod's password variables belong to, then applies it.
# shellcheck disable=SC2154
provision() {
  until cp "$release/declared.json" /tmp && [[ $(sha256sum < /tmp/declared.json) == "$DECLARED"* ]]; do
    in_turn sleep 2
  done
  in_turn barnabas provision "${cluster[@]}" --execute "$@" /tmp/declared.json
}
