package io.barnabas.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs mvnw where there is no Maven, with a pin of a local archive, and neither curl nor wget. */
class ToolchainTest {
  private static final String LAY_OUT =
      """
      mkdir -p bin build path maven/bin
      cp "$CHECKOUT/mvnw" .; cp "$CHECKOUT/bin/select-jdk" bin; cp -r "$CHECKOUT/build/toolchain" build
      for program in cut dirname grep gzip ln mkdir mktemp rm sha256sum tar uname "$JAVA_HOME/bin/java"; do
        ln -s "$(command -v "$program")" path
      done
      printf '#!/bin/sh\\necho "Maven runs $*"\\n' > maven/bin/mvn; chmod +x maven/bin/mvn
      tar -czf maven.tgz maven
      echo "maven any $(sha256sum < maven.tgz | cut -d ' ' -f 1) file://$PWD/maven.tgz" > build/toolchain/pins
      """;
  private static final String MVNW = "PATH=$PWD/path ./mvnw verify";

  @TempDir Path folder;

  @BeforeEach
  void layOut() throws Exception {
    shell(0, LAY_OUT);
  }

  /** JUnit would warn of each link. */
  @AfterEach
  void removeLinks() throws Exception {
    shell(0, "rm -r path");
  }

  @Test
  void aMissingToolIsAnnouncedAndFetchedOnce() throws Exception {
    assertThat(shell(0, MVNW)).startsWith("No Maven was found").endsWith("Maven runs verify\n");
    assertThat(shell(0, "rm maven.tgz; " + MVNW)).isEqualTo("Maven runs verify\n");
  }

  @Test
  void aDownloadWithAnotherChecksumIsNotKept() throws Exception {
    assertThat(shell(1, "echo >> maven.tgz; " + MVNW)).contains("has the SHA-256");
    assertThat(folder.resolve("my cache/barnabas")).isEmptyDirectory();
  }

  @Test
  void aFailedDownloadNamesTheMirror() throws Exception {
    assertThat(shell(1, "BARNABAS_TOOLCHAIN_MIRROR=file://$PWD/gone/ " + MVNW))
        .contains("/gone/maven.tgz could not be downloaded");
  }

  @Test
  void downloadsCanBeForbidden() throws Exception {
    assertThat(shell(1, "BARNABAS_NO_DOWNLOAD=1 " + MVNW)).contains("Put mvn on the PATH");
    assertThat(folder.resolve("my cache")).doesNotExist();
  }

  private String shell(int exitCode, String script) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).redirectErrorStream(true);
    Map<String, String> variables = builder.environment();
    variables.keySet().retainAll(Set.of("PATH"));
    variables.put("CHECKOUT", Checkout.around(Path.of("")).root().toString());
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("XDG_CACHE_HOME", folder.resolve("my cache").toString());
    Process process = builder.directory(folder.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
