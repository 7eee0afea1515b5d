#!/bin/sh
# Runs Maven on a JDK of release 25 or later, whatever the default java is.
# Takes the arguments of mvn. See docs/decisions/0002-missing-build-tools-are-fetched.md.
set -eu
root=$(cd "$(dirname "$0")" && pwd)
. "$root/bin/select-jdk" || exit 1
# Without the checkers a build ends before the second compiler has paid for its work.
case " $* " in *" -Dquick "*) export MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" ;; esac
if command -v mvn >/dev/null 2>&1; then
  exec mvn "$@"
fi
maven=$("$root/build/toolchain/fetch" maven)
exec "$maven/bin/mvn" "$@"
