#!/bin/sh
# Runs Maven on a JDK of release 25 or later, whatever the default java is.
# Takes the arguments of mvn. See docs/decisions/0002-missing-build-tools-are-fetched.md.
set -eu
root=$(cd "$(dirname "$0")" && pwd)
. "$root/bin/select-jdk" || exit 1
# Without the checkers a build ends before the second compiler has paid for its work.
# With them, that compiler takes a third of the build's CPU time unless it inlines less.
case " $* " in
  *" -Dquick "*) compiler=-XX:TieredStopAtLevel=1 ;;
  *) compiler="-XX:MaxInlineLevel=4 -XX:InlineSmallCode=500 -XX:FreqInlineSize=70" ;;
esac
export MAVEN_OPTS="$compiler ${MAVEN_OPTS:-}"
if command -v mvn >/dev/null 2>&1; then
  exec mvn "$@"
fi
maven=$("$root/build/toolchain/fetch" maven)
exec "$maven/bin/mvn" "$@"
