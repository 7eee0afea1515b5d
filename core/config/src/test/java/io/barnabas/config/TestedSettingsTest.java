package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.SettingUses.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A setting may be marked "works" only if some test runs with a non-default value for it. Reviewers
 * must check that the test also asserts the effect.
 */
class TestedSettingsTest {
  private static final Path ROOT = Path.of("../..");

  @Test
  void everySettingThatWorksIsChangedInATestOfBehaviour() throws IOException {
    Set<Use> uses = new HashSet<>();
    for (Path file : testFiles()) {
      uses.addAll(SettingUses.in(ROOT.relativize(file), Files.readString(file)));
    }

    assertThat(
            Stream.of(ConfigTable.BROKER, ConfigTable.TOPIC, ConfigTable.GROUP)
                .flatMap(table -> table.keys().stream())
                .filter(key -> key.used() && uses.stream().noneMatch(use -> use.changes(key)))
                .map(ConfigKey::name))
        .as("marked \"works\": set it by its name and test the effect, or give it another state")
        .isEmpty();
  }

  @Test
  void onlyGivingAnotherValueCounts() {
    assertThat(
            List.of(
                "set(\"num.partitions\", \"3\")",
                "set(\"num.partitions\", count)",
                "start(\"num.partitions=\" + count)",
                "start(\"a=1\\nnum.partitions=3\")",
                "\"\"\"\nnum.partitions=3\n\"\"\"",
                "\"\"\"\nnum.partitions | 3\n\"\"\"",
                "set(\"listener.name.ssl.num.partitions\", \"3\")"))
        .allMatch(source -> changesPartitions("broker/node/TopicTest.java", source));
    assertThat(
            List.of(
                "// num.partitions=3",
                "/** set(\"num.partitions\", \"3\") */",
                "set(\"num.partitions\", \"1\")",
                "\"\"\"\nnum.partitions=1\n\"\"\"",
                "set(\"offsets.topic.num.partitions\", \"3\")",
                "hasMessageContaining(\"num.partitions\")",
                "contains(\"a\", \"num.partitions=3\")",
                "fail(\"raise num.partitions first\")"))
        .noneMatch(source -> changesPartitions("broker/node/TopicTest.java", source));
  }

  @Test
  void testsThatOnlyParseOrStoreSettingsDoNotCount() {
    assertThat(List.of("core/config/HttpEndpointTest.java", "core/metadata/TopicConfigTest.java"))
        .noneMatch(file -> changesPartitions(file, "parse(\"num.partitions=3\")"));
  }

  private static boolean changesPartitions(String file, String source) {
    ConfigKey key = ConfigTable.BROKER.find("num.partitions");
    return SettingUses.in(Path.of(file), source).stream().anyMatch(use -> use.changes(key));
  }

  /** Includes the simulator, and the conformance scripts with Kafka's recorded responses. */
  private static List<Path> testFiles() throws IOException {
    List<Path> folders = new ArrayList<>();
    folders.add(ROOT.resolve("proof/simulator/src/main/java"));
    folders.add(ROOT.resolve("proof/conformance/src/test/resources/answers"));
    for (String layer : List.of("core", "io", "client", "broker", "web", "app", "proof")) {
      try (Stream<Path> modules = Files.list(ROOT.resolve(layer))) {
        modules.map(it -> it.resolve("src/test/java")).filter(Files::exists).forEach(folders::add);
      }
    }
    List<Path> found = new ArrayList<>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.walk(folder)) {
        files.filter(Files::isRegularFile).forEach(found::add);
      }
    }
    return found;
  }
}
