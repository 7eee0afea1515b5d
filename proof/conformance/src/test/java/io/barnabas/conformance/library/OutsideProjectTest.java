package io.barnabas.conformance.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.test.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Installs the library from an unbuilt copy of the checkout, and tests Spring Boot projects against
 * it. {@code -Djdk21=HOME} runs the library example on Java 21, with brokers as child processes.
 * The Avro example also runs on Debian's Java 17, or on {@code -Djdk17=HOME}.
 */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class OutsideProjectTest {
  /**
   * Installs into a temporary Maven repository, which links to the user's repository for all other
   * artifacts.
   */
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

  /** Reverts the two edits that migrate a project from EmbeddedKafka to the test kit. */
  private static final String BEFORE_THE_MOVE =
      """
      cp -R checkout/examples/spring-boot/avro before
      sed -i /barnabas-test/d before/pom.xml
      sed -i -e s/io.barnabas.test.EmbeddedBarnabas/org.springframework.kafka.test.context.EmbeddedKafka/ \\
        -e s/@EmbeddedBarnabas/@EmbeddedKafka/ before/src/test/java/com/example/avro/*.java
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

  @Test
  void the_project_with_avro_passed_on_embedded_kafka_and_the_developers_registry()
      throws Exception {
    try (TestCluster developers = TestCluster.builder().schemaRegistry().start()) {
      assertThat(shell(BEFORE_THE_MOVE + testOf("before", JDK, "4.2.0", developers)))
          .containsPattern("Tests run: [1-9].*BillingTest");
      assertThat(subjectsOf(developers)).contains("orders-value");
    }
  }

  @ParameterizedTest
  @CsvSource({"17, 3.5.16", "17, 4.2.0", "25, 3.5.16", "25, 4.2.0"})
  void it_passes_after_the_move_and_leaves_the_developers_servers_alone(int java, String boot)
      throws Exception {
    String jdk = java == 17 ? jdk17() : JDK;
    try (TestCluster developers = TestCluster.builder().schemaRegistry().start()) {
      assertThat(shell(testOf("checkout/examples/spring-boot/avro", jdk, boot, developers)))
          .containsPattern("Tests run: [1-9].*BillingTest");
      assertThat(subjectsOf(developers)).isEqualTo("[]");
      assertThat(developers.folder().resolve("node-1/data/orders-0")).doesNotExist();
    }
  }

  private static String jdk17() {
    String arch = System.getProperty("os.arch").replace("aarch64", "arm64");
    String home = System.getProperty("jdk17", "/usr/lib/jvm/java-17-openjdk-" + arch);
    assumeTrue(Files.exists(Path.of(home, "bin/javac")), "no JDK 17 at " + home);
    return home;
  }

  /**
   * Returns the command that tests a project. {@code developers} stands in for the servers that a
   * developer runs on the default ports.
   */
  private static String testOf(String project, String jdk, String boot, TestCluster developers) {
    return String.join(
        " ",
        "EXAMPLE=$PWD/" + project,
        "checkout/proof/conformance/outside-project '" + jdk + "' " + boot,
        "-Dspring.kafka.bootstrap-servers=" + developers.bootstrapServers(),
        "-Dspring.kafka.properties.schema.registry.url=" + developers.schemaRegistryUrl());
  }

  private static String subjectsOf(TestCluster cluster) throws IOException {
    try (var in = URI.create(cluster.schemaRegistryUrl() + "/subjects").toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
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
    // Maven passes on the options of .mvn/jvm.config, which older JDKs refuse.
    variables.computeIfPresent(
        "MAVEN_OPTS", (_, options) -> options.replaceAll("(^|\\s)--\\S+", ""));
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
