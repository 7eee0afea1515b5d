package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigRulesTest {
  private static final ConfigLayers NOTHING_SET = ConfigLayers.ofStatics(Map.of());

  private static void checkBroker(Map<String, String> values, boolean isForAll) {
    BrokerConfig current = BrokerConfig.parse(Map.of(), new HostDefaults(1, "data"));
    ConfigRules.checkBroker(Map.of(), values, isForAll, current);
  }

  @Test
  void compactionLagsMustAgree() {
    assertThatThrownBy(
            () ->
                ConfigRules.checkTopic(
                    Map.of("min.compaction.lag.ms", "10", "max.compaction.lag.ms", "5"),
                    NOTHING_SET))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage("min.compaction.lag.ms (10) must not be above max.compaction.lag.ms (5)");
  }

  @ParameterizedTest
  @CsvSource({
    "cleanup.policy, 'delete,compact', compacted",
    "local.retention.ms, -1, (unlimited) must not be above",
    "retention.bytes, 99, (100) must not be above retention.bytes",
    "remote.copy.lag.bytes, 101, above local.retention.bytes",
    "remote.copy.lag.ms, 604800001, above local.retention.ms",
    "remote.log.copy.disable, true, must be -2 or equal",
    "remote.storage.enable, false, remote.log.delete.on.disable"
  })
  void aTieredTopicHasKafkasRules(String name, String value, String cause) {
    Map<String, String> before =
        Map.of("remote.storage.enable", "true", "local.retention.bytes", "100");
    ConfigRules.checkTopic(before, NOTHING_SET);
    Map<String, String> after = new HashMap<>(before);
    after.put(name, value);
    assertThatThrownBy(() -> ConfigRules.checkTopic(before, after, NOTHING_SET))
        .hasMessageContaining(cause);
  }

  @Test
  void aBrokersLocalRetentionIsWithinItsRetention() {
    assertThatThrownBy(() -> checkBroker(Map.of("log.local.retention.ms", "-1"), true))
        .hasMessageContaining("must not be above retention.ms");
  }

  @Test
  void whatIsReadOnlyCantBeSetAtRunTime() {
    assertThatThrownBy(() -> checkBroker(Map.of("log.dirs", "/x"), false))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage(
            "Cannot update these configs dynamically: [log.dirs]. Change the broker's properties file and restart the broker");
  }

  @Test
  void whatIsPerBrokerCantBeSetForAll() {
    Map<String, String> values = Map.of("ssl.keystore.location", "/k");
    assertThatCode(() -> checkBroker(values, false)).doesNotThrowAnyException();
    assertThatThrownBy(() -> checkBroker(values, true))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageEndingWith("broker id must be specified: [ssl.keystore.location]");
  }

  @Test
  void unknownBrokerConfigsAreRefusedWithAHint() {
    assertThatThrownBy(() -> checkBroker(Map.of("log.retention.mss", "1"), true))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage(
            "Unknown broker config name: log.retention.mss (did you mean log.retention.ms?)");
    assertThatCode(() -> checkBroker(Map.of("listener.name.x.ssl.keystore.location", "/k"), false))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "log.roll.ms, 0",
    "log.roll.jitter.ms, -1",
    "log.flush.interval.ms, -1",
    "log.retention.ms, 0",
  })
  void whatNoTopicCanHaveIsRefusedForBrokers(String name, String value) {
    assertThatThrownBy(() -> checkBroker(Map.of(name, value), true))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageStartingWith("Invalid value " + value + " for configuration " + name);
  }

  @Test
  void whatTopicsInheritMustAgree() {
    assertThatThrownBy(
            () ->
                checkBroker(
                    Map.of(
                        "log.cleaner.min.compaction.lag.ms", "10",
                        "log.cleaner.max.compaction.lag.ms", "5"),
                    true))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage("min.compaction.lag.ms (10) must not be above max.compaction.lag.ms (5)");
  }
}
