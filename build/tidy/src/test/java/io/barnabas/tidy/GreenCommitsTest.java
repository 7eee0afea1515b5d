package io.barnabas.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts in {@code .ci} in a repository whose Maven ends as {@code $MAVEN} says. */
@Tag("slow")
class GreenCommitsTest {
  @TempDir Path root;

  @BeforeEach
  void install() throws IOException {
    sh(
        """
        mkdir -p .ci bin build/lint jdk/bin; cp '%s'/.ci/* .ci
        stub() { printf '#!/bin/sh\\n%%s\\n' "$2" > "$1"; chmod +x "$1"; }
        stub mvnw 'echo "mvnw $*"; eval "$MAVEN"'
        stub .ci/watch 'shift; exec "$@"'
        for name in build/lint/run build/missing-packages jdk/bin/java jdk/bin/micromamba; do stub $name; done
        echo 'JAVA_HOME=$PWD/jdk' > bin/select-jdk
        printf 'first\\nsecond\\n' > .ci/slices; : > .ci/green; echo target > .gitignore
        git init -q; git add .; git commit -qm one
        """
            .formatted(Checkout.around(Path.of("")).root()));
  }

  private String sh(String script) throws IOException {
    String setUp =
        """
        PATH=$PWD/jdk/bin:$PATH
        git() { command git -c user.name=test -c user.email=test@example.invalid -c commit.gpgSign=false "$@"; }
        """;
    Process shell =
        new ProcessBuilder("bash", "-c", setUp + script)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(shell.getInputStream().readAllBytes(), UTF_8);
  }

  private String green() throws IOException {
    return sh("cut -d ' ' -f 1 .ci/green").strip();
  }

  @Test
  void theGateLeavesTestsOutOnlyAfterItHasPassedOnAKnownCommit() throws IOException {
    assertThat(sh(".ci/run")).contains("Time by step").doesNotContain("slow.tests.excludes");
    assertThat(sh(".ci/run")).contains("slow.tests.excludes");
    assertThat(sh(".ci/run --all; .ci/run -Dlong=true")).doesNotContain("slow.tests.excludes");
    assertThat(sh("echo gate 0123456789ab > .ci/green; .ci/run"))
        .contains("mvnw")
        .doesNotContain("slow.tests.excludes");
  }

  @Test
  void aRunThatFailedOrWasNarrowedOrSawOtherFilesIsNotRecorded() throws IOException {
    assertThat(sh("MAVEN='exit 1' .ci/run; echo status $?")).contains("Time by step", "status 1");
    assertThat(sh(".ci/run -DskipTests")).contains("gate has passed.");
    assertThat(sh("MAVEN='touch edit' .ci/run")).contains("gate has passed.");
    assertThat(sh("MAVEN='rm edit' .ci/slice")).contains("first has passed.");
    assertThat(green()).isEmpty();
  }

  @Test
  void aFailureRemovesTheRecordThatItDisproves() throws IOException {
    sh(".ci/run; .ci/slice first; .ci/slice second");
    sh("export MAVEN='exit 1'; .ci/run; .ci/slice second");
    assertThat(green()).isEqualTo("first\ngate");
    sh("MAVEN='exit 1' .ci/run --all");
    assertThat(green()).isEqualTo("first");
  }

  @Test
  void theStalestSliceRuns() throws IOException {
    assertThat(sh(".ci/slice; git commit -qam two")).contains("first has passed on");
    assertThat(sh(".ci/slice; git commit -qam three")).contains("second has passed on");
    assertThat(sh(".ci/slice --list")).matches("first +2\nsecond +1\n");
    assertThat(sh(".ci/slice")).contains("first has passed on");
    assertThat(sh(".ci/slice frist")).contains("no slice 'frist'").doesNotContain("mvnw");
  }

  @Test
  void aMissingOrConflictedFileHasNoRecords() throws IOException {
    assertThat(sh("rm .ci/green; .ci/slice first")).contains("first has passed on");
    sh("(echo '<<<<<<< a'; cat .ci/green; echo =======; echo '>>>>>>> b') > target/g");
    assertThat(sh("cp target/g .ci/green; .ci/slice --list"))
        .matches("first +never\nsecond +never\n");
    sh(".ci/slice second");
    assertThat(green()).isEqualTo("second");
  }

  @Test
  void ctrlCEndsTheBuild() throws IOException {
    String interrupt =
        """
        set -m; cp '%s'/.ci/watch .ci
        MAVEN='echo $$ > target/pid; exec sleep 20' .ci/slice first &
        until [ -s target/pid ]; do sleep 0.1; done; sleep 0.5
        kill -INT -- -$!; wait
        for _ in $(seq 50); do ps -o stat= -p "$(cat target/pid)" | grep -qv Z || exec echo ended; sleep 0.1; done
        """
            .formatted(Checkout.around(Path.of("")).root());
    assertThat(sh(interrupt)).endsWith("ended\n");
  }

  @Test
  void aSecondRunInTheSameCheckoutIsRefused() throws IOException {
    assertThat(sh("MAVEN='MAVEN= .ci/slice second || :' .ci/slice first"))
        .contains("already running");
    assertThat(green()).isEqualTo("first");
  }
}
