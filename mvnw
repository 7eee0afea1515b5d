#!/bin/sh
# Runs Maven on a JDK of release 25 or later, whatever the default java is.
# Takes the arguments of mvn. See docs/decisions/0002-missing-build-tools-are-fetched.md.
set -eu
root=$(cd "$(dirname "$0")" && pwd)
. "$root/bin/select-jdk" || exit 1
# `test` is for quick feedback, so it leaves the formatter and the checkers to `verify`.
# A third thread keeps two cores busy while modules wait for each other.
case " $* " in
  *" verify "* | *" -Dquick"*) ;;
  *" test "*) set -- "$@" -Dquick -T3 ;;
esac
tests=
case " $* " in *" test "* | *" verify "*) tests=yes ;; esac
# `test` compiles against class folders, and later phases against jars. Maven would compile everything at each switch.
case " $* " in
  *" package "* | *" verify "* | *" install "* | *" deploy "*) ;;
  *) previous=
    for word; do
      shift
      case $previous:$word in
        -[DPfls]:test | -pl:test | -rf:test) set -- "$@" test ;;
        "$previous":test) set -- "$@" package -Dassembly.phase=none ;;
        *) set -- "$@" "$word" ;;
      esac
      previous=$word
    done ;;
esac
# Maven would not compile a module again only because the checkers are now on.
unchecked=$root/.mvn/unchecked-since
case " $* " in
  *" -Dquick"*) [ -e "$unchecked" ] || : > "$unchecked" ;;
  *) if [ -e "$unchecked" ]; then
    find "$root" -path '*/target/maven-status/*' -name createdFiles.lst -newer "$unchecked" |
      while read -r compiled; do : > "${compiled%/*}/inputFiles.lst"; done
    rm "$unchecked"
  fi ;;
esac
# Without the checkers a build ends before the second compiler has paid for its work.
# With them, that compiler takes a third of the build's CPU time unless it inlines less.
case " $* " in
  *" -Dquick"*) compiler=-XX:TieredStopAtLevel=1 ;;
  *) compiler="-XX:MaxInlineLevel=4 -XX:InlineSmallCode=500 -XX:FreqInlineSize=70" ;;
esac
export MAVEN_OPTS="$compiler ${MAVEN_OPTS:-}"
mvn=$("$root/build/toolchain/maven")
[ -n "$tests" ] || exec "$mvn" "$@"

# Maven counts skipped tests module by module, and gives no reasons.
start=$(mktemp)
trap 'rm -f "$start"' EXIT
status=0
"$mvn" "$@" || status=$?
if [ -n "$(find "$root" -name 'TEST-*.xml' -newer "$start" -exec grep -l '<skipped' {} +)" ]; then
  "$JAVA_HOME/bin/java" "$root/build/tidy/src/main/java/io/barnabas/tidy/SkippedTests.java" --since "$start" "$root"
  missing=$("$root/build/missing-packages" "$@" | tr '\n' ' ')
  [ -z "$missing" ] || echo "What the tests need and this machine lacks, on Debian: apt install $missing"
fi
exit "$status"
