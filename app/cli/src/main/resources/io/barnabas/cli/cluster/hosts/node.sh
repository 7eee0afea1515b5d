# Does on one node what `barnabas cluster` asks over ssh: FOLDER ACTION [ARGUMENT...]
# Every action may be broken off anywhere, and done again.
#
# A release is unpacked into incoming/, and renamed to next/ when it is whole. It waits there until nothing runs, for
# a JVM opens its jars when it needs them.
set -e
folder=$1 action=$2
shift 2
output_folder=${LOG_DIR:-logs}

fail() {
  echo "$1" >&2
  exit 1
}

# runs kafka|zookeeper
runs() {
  SIGNAL=0 "bin/$1-server-stop.sh" > /dev/null 2>&1
}

# Prints facts, a line of dashes, and the settings. A login may have printed something before.
look() {
  echo
  echo "version=$(cat libs/version 2> /dev/null)"
  echo "next=$(cat next/libs/version 2> /dev/null)"
  for server in kafka zookeeper; do
    if runs $server; then echo "$server=runs"; fi
  done
  echo "--- settings"
  [ ! -e config/server.properties ] || cat config/server.properties
}

receive() {
  for part in libs runtime; do
    [ ! -e $part ] || [ -e bin/barnabas ] || fail "$PWD/$part is not of Barnabas: choose another --folder"
  done
  [ ! -e pom.xml ] || fail "$PWD is a checkout: choose another --folder"
  rm -rf incoming
  mkdir incoming
  tar -xof - -C incoming || { rm -rf incoming; exit 1; }
}

# accept CERTIFICATE: "named" if the release's certificate names this host.
accept() {
  touch incoming/libs/complete
  said=$(incoming/bin/barnabas --version) || fail "the release does not run here: is it for this system and processor?"
  echo "$said" | cut -d ' ' -f 2 > incoming/libs/version
  rm -rf incoming/config/server.properties discarded
  update_security "$1"
  [ ! -e next ] || mv next discarded
  mv incoming next
  rm -rf discarded
  activate
}

# A running node reads these files by itself. An older file, or one of another CA, could cut it off.
update_security() {
  [ -d config/security ] && [ -d incoming/config/security ] || return 0
  if [ -e config/security/ca-key.pem ] && ! cmp -s config/security/ca-key.pem incoming/config/security/ca-key.pem; then
    echo "note=keeps its folder config/security, which has another CA"
    return 0
  fi
  for file in incoming/config/security/*; do
    own=config/security/$(basename "$file")
    if [ ! -f "$file" ] || cmp -s "$file" "$own"; then
      continue
    elif [ -e "$own" ] && [ -n "$(find "$own" -newer "$file")" ]; then
      echo "note=keeps its $own, which is newer"
    elif [ -e "$own" ] && [ "$own" = config/security/broker.pem ] && [ "$1" != named ]; then
      echo "note=keeps its $own, because the new one does not name this host"
    else
      cp -p "$file" "$own.new"
      mv "$own.new" "$own"
      echo "note=has the new $own"
    fi
  done
}

# Scripts and settings that people have put beside ours stay.
activate() {
  if [ ! -d next ] || runs kafka || runs zookeeper; then return 0; fi
  mkdir -p config
  for file in next/config/*; do
    [ ! -e "$file" ] || [ -e "config/$(basename "$file")" ] || mv "$file" config
  done
  for part in bin drivers; do
    [ ! -e next/$part ] || cp -pRf next/$part .
  done
  for part in runtime libs; do
    if [ -e next/$part ]; then
      rm -rf $part
      mv next/$part $part
    fi
  done
  rm -rf next
}

# write FILE BYTES [CLUSTER_ID]: with an id, the node founds that cluster before its settings count.
write() {
  mkdir -p "$(dirname "$1")"
  (umask 027; cat > "$1.new")
  [ "$(wc -c < "$1.new")" -eq "$2" ] || fail "$1 was cut short"
  [ -z "$3" ] || bin/kafka-storage.sh format --standalone --ignore-formatted --cluster-id "$3" --config "$1.new"
  mv "$1.new" "$1"
}

# start kafka|zookeeper SECONDS
start() {
  if runs "$1"; then return 0; fi
  activate
  case $1 in
    kafka) settings=server output=$output_folder/kafkaServer.out sign='is ready at' ;;
    zookeeper) settings=zookeeper output=$output_folder/zookeeper.out sign='binding to port' ;;
  esac
  mkdir -p "$output_folder"
  [ ! -e "$output" ] || mv "$output" "$output.1"
  # The property bounds the log lines in the output, which nobody rolls.
  KAFKA_OPTS="${KAFKA_OPTS:-} -Dbarnabas.daemon=true" nohup "bin/$1-server-start.sh" "$PWD/config/$settings.properties" > "$output" 2>&1 < /dev/null &
  looks=$(($2 * 5))
  until grep -qs "$sign" "$output"; do
    kill -0 $! 2> /dev/null || fail "$(tail -n 1 "$output") (see $output in $PWD)"
    pause "$1 is not ready after $2 s, and goes on trying (see $output in $PWD)"
  done
}

# stop kafka|zookeeper SECONDS
stop() {
  runs "$1" || return 0
  "bin/$1-server-stop.sh" || true
  looks=$(($2 * 5))
  while runs "$1"; do
    pause "$1 has not ended after $2 s; SIGNAL=KILL bin/$1-server-stop.sh in $PWD ends it at once"
  done
}

pause() {
  looks=$((looks - 1))
  [ $looks -gt 0 ] || fail "$1"
  sleep 0.2
}

if [ "$action" = look ] && [ ! -e "$folder" ]; then
  exit 0
fi
mkdir -p -- "$folder"
cd -- "$folder"
"$action" "$@"
