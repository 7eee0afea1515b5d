package io.barnabas.conformance.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Installs the library from an unbuilt copy of the checkout, and tests a Spring Boot project
 * against it. {@code -Djdk21=HOME} runs that project on Java 21, with brokers as child processes.
 */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class OutsideProjectTest {
  /** The repository links to the user's, except for what is installed here. */
  private static final String INSTALL =
      """
      mkdir -p checkout repository/io
      (cd "$CHECKOUT" && git ls-files -z | tar -c --null -T -) | tar -x -C checkout
      for entry in "$CACHE"/* "$CACHE"/io/*; do
        name=${entry#"$CACHE"/}
        [ ! -e "$entry" ] || [ "$name" = io ] || [ "$name" = io/barnabas ] || ln -s "$entry" "repository/$name"
      done
      checkout/build/install-library -B -q
      """;

  private static final String JDK = System.getProperty("java.home");

  @TempDir static Path folder;

  @BeforeAll
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  static void install() throws Exception {
    shell(INSTALL);
    for (String name : List.of("client", "kafka-clients", "test")) {
      assertThat(folder.resolve("repository/io/barnabas/barnabas-" + name))
          .isDirectoryRecursivelyContaining("glob:**-sources.jar")
          .isDirectoryRecursivelyContaining("glob:**-javadoc.jar");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5.16", "4.2.0"})
  void its_tests_pass(String boot) throws Exception {
    assertThat(shell("checkout/proof/conformance/outside-project \"$PROJECT_JDK\" " + boot))
        .containsPattern("Tests run: [1-9].*ShopTest")
        .containsPattern("Tests run: [1-9].*LibraryTest");
  }

  private static String shell(String script) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile());
    Map<String, String> variables = builder.environment();
    variables.remove("BARNABAS_HOME");
    variables.put("CHECKOUT", Path.of("..", "..").toRealPath().toString());
    variables.put(
        "CACHE",
        System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
    variables.put("JAVA_HOME", JDK);
    variables.put("PROJECT_JDK", System.getProperty("jdk21", JDK));
    variables.merge(
        "MAVEN_OPTS", " -Dmaven.repo.local=" + folder.resolve("repository"), String::concat);
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
    return Files.readString(output);
  }
}
