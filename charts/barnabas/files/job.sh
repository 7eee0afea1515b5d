# shellcheck shell=bash
# A job ends only when its sidecar does. These are the requests of Istio and Linkerd.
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

# The passwords in this pod's variables belong to one declaration, and the ConfigMap may have another.
# shellcheck disable=SC2154
provision() {
  until cp "$release/declared.json" /tmp && [[ $(sha256sum < /tmp/declared.json) == "$DECLARED"* ]]; do
    in_turn sleep 2
  done
  in_turn barnabas provision "${cluster[@]}" "$@" /tmp/declared.json
}
