package io.barnabas.metadata.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A setting may be marked "works" only with a test. That it tests the effect is for a reviewer. */
class TestedSettingsTest {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w.-]*\\w");
  private static final Pattern LISTENER_PREFIX =
      Pattern.compile("^listener\\.name\\.[^.]+\\.((plain|gssapi|oauthbearer|scram-sha-\\d+)\\.)?");

  @Test
  void everySettingThatWorksIsNamedInATest() throws IOException {
    Set<String> named = new HashSet<>();
    for (Path source : testSources()) {
      NAME.matcher(Files.readString(source))
          .results()
          .map(MatchResult::group)
          .filter(it -> !it.startsWith("io.barnabas."))
          .forEach(it -> named.add(it.startsWith("listener.") ? withoutListener(it) : it));
    }

    assertThat(
            Stream.of(ConfigTable.BROKER, ConfigTable.TOPIC, ConfigTable.GROUP)
                .flatMap(table -> table.keys().stream())
                .filter(key -> key.used() && !named.contains(key.name()))
                .map(ConfigKey::name))
        .as("marked \"works\": test the effect, and spell out the name, or give another state")
        .isEmpty();
  }

  private static String withoutListener(String name) {
    return LISTENER_PREFIX.matcher(name).replaceFirst("");
  }

  /** The simulator is a test too. The comparison with Kafka's definitions only lists names. */
  private static List<Path> testSources() throws IOException {
    List<Path> folders = new ArrayList<>(List.of(Path.of("../../proof/simulator/src/main/java")));
    for (String layer : List.of("core", "edge", "proof")) {
      try (Stream<Path> modules = Files.list(Path.of("../..", layer))) {
        modules.map(it -> it.resolve("src/test/java")).filter(Files::exists).forEach(folders::add);
      }
    }
    List<Path> sources = new ArrayList<>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.walk(folder)) {
        files
            .filter(it -> it.toString().endsWith(".java"))
            .filter(it -> !it.endsWith("KafkaConfigOracleTest.java"))
            .forEach(sources::add);
      }
    }
    return sources;
  }
}
