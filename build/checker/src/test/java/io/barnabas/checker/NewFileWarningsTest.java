package io.barnabas.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.codehaus.plexus.compiler.CompilerMessage;
import org.codehaus.plexus.compiler.CompilerMessage.Kind;
import org.codehaus.plexus.compiler.CompilerResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewFileWarningsTest {
  @TempDir Path checkout;

  @BeforeEach
  void makeHistory() throws IOException {
    String script =
        """
        git init -q; mkdir module; cd module
        commit() { git add .; git -c user.name=test -c user.email=test -c commit.gpgsign=false commit -qm "$1"; }
        echo old > Old.java; echo moved > Before.java; echo first > First.java; commit old; git tag old
        git mv First.java Rewritten.java; commit move
        echo second > Rewritten.java; echo later > Later.java; commit edit
        git mv Before.java Renamed.java
        echo added > Added.java; git add Added.java
        echo untracked > Untracked.java
        """;
    Process git = new ProcessBuilder("sh", "-ec", script).directory(checkout.toFile()).start();
    assertThat(git.onExit().join().exitValue()).isZero();
  }

  @Test
  void aWarningFailsOnlyANewFile() {
    assertThat(Stream.of("Old", "Renamed", "Rewritten", "Later", "Added", "Untracked"))
        .filteredOn(name -> !compiled(name, "old").isSuccess())
        .containsExactly("Later", "Added", "Untracked");
  }

  @Test
  void aWarningInAnExemptFileIsNotPrinted() {
    assertThat(compiled("Old", "old").getCompilerMessages()).isEmpty();
  }

  @Test
  void withoutTheHistoryTheBuildGoesOnAndSaysSo() {
    CompilerResult result = compiled("Added", "no-such-commit");

    assertThat(result.isSuccess()).isTrue();
    assertThat(result.getCompilerMessages().getLast().getMessage()).contains("no-such-commit");
  }

  private CompilerResult compiled(String name, String exemptUpTo) {
    Path module = checkout.resolve("module");
    String file = module.resolve(name + ".java").toString();
    var warning = new CompilerMessage(file, Kind.WARNING, 1, 1, 1, 1, "[UnusedVariable]");
    return new NewFileWarnings(module, exemptUpTo)
        .asErrors(new CompilerResult(true, List.of(warning)));
  }
}
