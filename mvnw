#!/bin/sh
# Runs Maven on a JDK of release 25 or later, whatever the default java is.
# Takes the arguments of mvn. See docs/decisions/0002-mvnw-uses-the-installed-maven.md.
set -eu
root=$(cd "$(dirname "$0")" && pwd)
. "$root/bin/select-jdk" || exit 1
if ! command -v mvn >/dev/null 2>&1; then
  echo "mvnw: Maven 3.8.7 or later is needed, and there is no mvn on the PATH." >&2
  echo "Install it (Debian: apt install maven; macOS: brew install maven; SDKMAN: sdk install maven)." >&2
  exit 1
fi
exec mvn "$@"
