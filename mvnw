#!/bin/sh
# Runs Maven on a JDK of release 25 or later, whatever the default java is.
# Takes the arguments of mvn. See docs/decisions/0002-missing-build-tools-are-fetched.md.
set -eu
root=$(cd "$(dirname "$0")" && pwd)
. "$root/bin/select-jdk" || exit 1
if command -v mvn >/dev/null 2>&1; then
  exec mvn "$@"
fi
maven=$("$root/build/toolchain/fetch" maven)
exec "$maven/bin/mvn" "$@"
