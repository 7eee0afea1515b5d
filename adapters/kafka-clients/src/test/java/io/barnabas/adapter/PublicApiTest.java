package io.barnabas.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.adapter.kafka.AdaptedProducer;
import io.barnabas.client.Barnabas;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs written against the previous release's client library and adapter still compile and
 * link. That release is not published as jars, so it is compiled from the Git history.
 */
class PublicApiTest {
  private static final String COMPILE =
      """
      git -C "$CHECKOUT" archive "$RELEASE" core edge/network edge/client adapters | tar -x
      "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -d classes -proc:none -nowarn \\
        -implicit:none -Xprefer:source -sourcepath "$(printf %s: */*/src/main/java)" \\
        $(find edge/client/src/main adapters/*/src/main -name '*.java')
      """;

  @TempDir static Path folder;
  private static JApiCmpArchive previous;

  @BeforeAll
  static void compileThePreviousRelease() throws Exception {
    assumeTrue(
        shell("git -C \"$CHECKOUT\" cat-file -e \"$RELEASE\"") == 0,
        "the Git history lacks the previous release");
    assertThat(shell(COMPILE)).as(Files.readString(folder.resolve("output"))).isZero();
    previous = jar(folder.resolve("classes"));
  }

  @Test
  void nothingPublicHasChangedIncompatibly() throws Exception {
    assertThat(incompatibilities(moduleOf(Barnabas.class), moduleOf(AdaptedProducer.class)))
        .isEmpty();
  }

  @Test
  void aRemovedClassIsNoticed() throws Exception {
    assertThat(incompatibilities(moduleOf(Barnabas.class)))
        .containsPattern("REMOVED CLASS.*AdaptedProducer");
  }

  private static String incompatibilities(JApiCmpArchive... current) {
    Options options = Options.newDefault();
    options.setOutputOnlyModifications(true);
    List<JApiClass> classes =
        new ArrayList<>(
            new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                .compare(List.of(previous), List.of(current)));
    classes.removeIf(it -> it.isBinaryCompatible() && it.isSourceCompatible());
    return classes.isEmpty() ? "" : new StdoutOutputGenerator(options, classes).generate();
  }

  private static JApiCmpArchive moduleOf(Class<?> type) throws IOException, URISyntaxException {
    return jar(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
  }

  private static JApiCmpArchive jar(Path classes) throws IOException {
    Path jar = classes;
    if (Files.isDirectory(classes)) {
      jar = Files.createTempFile(folder, "classes", ".jar");
      String[] arguments = {"c0f", jar.toString(), "-C", classes.toString(), "."};
      assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
          .isZero();
    }
    return new JApiCmpArchive(jar.toFile(), "n.a.");
  }

  private static int shell(String script) throws IOException, InterruptedException {
    Path checkout = Path.of("..", "..").toRealPath();
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile());
    Map<String, String> variables = builder.environment();
    variables.put("CHECKOUT", checkout.toString());
    variables.put("RELEASE", Files.readString(checkout.resolve("build/previous-release")).strip());
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    return builder
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start()
        .waitFor();
  }
}
