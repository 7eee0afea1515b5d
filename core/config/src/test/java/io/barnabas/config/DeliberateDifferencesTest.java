package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.junit.jupiter.api.Test;

/** The table of deliberate differences names every default that is not Apache Kafka's. */
class DeliberateDifferencesTest {
  private static final Path PAGE = Path.of("../../docs/compatibility.md");
  private static final Path SHIPPED = Path.of("../../config/server.properties");

  @Test
  void theBrokerDefaultsThatDifferAreThoseInTheTable() throws IOException {
    Map<String, String> ours = new HashMap<>();
    ConfigTable.BROKER.keys().forEach(key -> ours.put(key.name(), key.defaultValue()));
    ours.putAll(HostDefaults.of(2, "data").byName());
    ours.putAll(PropertiesText.read(SHIPPED, List.of()));

    List<String> differing =
        AbstractKafkaConfig.CONFIG_DEF.configKeys().values().stream()
            .filter(it -> !Objects.equals(ours.get(it.name), KafkaConfigOracleTest.text(it)))
            .map(it -> it.name)
            .toList();

    assertThat(namesIn(rows().filter(row -> row.startsWith("| default of"))))
        .filteredOn(AbstractKafkaConfig.CONFIG_DEF.names()::contains)
        .hasSameElementsAs(differing);
  }

  /**
   * DescribeConfigs shows Kafka's default for these settings, but a different value applies unless
   * they are set.
   */
  @Test
  void defaultsThatHoldOnlyWhenSetAreInTheTable() throws IOException {
    assertThat(namesIn(rows())).containsAll(documented("Unless set"));
  }

  @Test
  void ourOwnSettingsAreInTheTable() throws IOException {
    List<String> named = namesIn(rows());
    assertThat(documented("Barnabas's own"))
        .allSatisfy(
            name ->
                assertThat(named)
                    .as(name)
                    .anyMatch(it -> name.matches(it.replace(".", "\\.").replace("*", ".*"))));
  }

  @Test
  void groupsInheritKafkasDefaults() {
    for (ConfigDef.ConfigKey theirs : GroupConfig.CONFIG_DEF.configKeys().values()) {
      ConfigKey inherited = ConfigTable.BROKER.find("group." + theirs.name);
      ConfigKey ours = inherited != null ? inherited : ConfigTable.GROUP.require(theirs.name);
      assertSameDefault(ours, theirs);
    }
  }

  @Test
  void clientMetricsHaveKafkasDefaults() {
    for (ConfigDef.ConfigKey theirs : ClientMetricsConfigs.configDef().configKeys().values()) {
      assertSameDefault(ConfigTable.CLIENT_METRICS.require(theirs.name), theirs);
    }
  }

  private static void assertSameDefault(ConfigKey ours, ConfigDef.ConfigKey theirs) {
    assertThat(Objects.toString(ours.defaultValue(), ""))
        .as(theirs.name)
        .isEqualTo(Objects.toString(KafkaConfigOracleTest.text(theirs), ""));
  }

  private static List<String> documented(String words) {
    List<String> names =
        ConfigTable.BROKER.keys().stream()
            .filter(key -> key.documentation().contains(words))
            .map(ConfigKey::name)
            .toList();
    assertThat(names).as(words).isNotEmpty();
    return names;
  }

  private static Stream<String> rows() throws IOException {
    return Files.readAllLines(PAGE).stream()
        .dropWhile(line -> !line.equals("## Deliberate differences"))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"));
  }

  private static List<String> namesIn(Stream<String> rows) {
    Pattern name = Pattern.compile("`([a-z.*]+)[`=]");
    return rows.flatMap(row -> name.matcher(row).results()).map(it -> it.group(1)).toList();
  }
}
