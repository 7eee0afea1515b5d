package io.barnabas.config;

import java.util.Map;

/**
 * Holds what is set for one group, within the bounds that the broker's configs put on all groups.
 */
record GroupOverrides(Map<String, String> values, BrokerConfig broker) {

  static void check(Map<String, String> values, BrokerConfig broker) {
    new GroupOverrides(values, broker).check();
  }

  /** The broker's config that counts where the group has none of its own. */
  static String brokerName(String name) {
    return "group." + name;
  }

  private void check() {
    values.forEach(GroupOverrides::checkAlone);
    broker.shares().ofGroup(values).check();
    GroupValues defaults = broker.coordinator().ofGroup(Map.of());
    values.forEach((name, value) -> checkBounds(name, value, defaults));
    for (String type : GroupValues.TYPES) {
      String session = type + ".session.timeout.ms";
      String heartbeat = type + ".heartbeat.interval.ms";
      int sessionMs = valueOf(session, defaults.intOf(session));
      int heartbeatMs = valueOf(heartbeat, defaults.intOf(heartbeat));
      if (sessionMs <= heartbeatMs) {
        throw new InvalidConfigException(
            "%s (%d) must be above %s (%d)".formatted(session, sessionMs, heartbeat, heartbeatMs));
      }
    }
  }

  private static void checkAlone(String name, String value) {
    ConfigKey key = ConfigTable.GROUP.find(name);
    if (key == null) {
      throw new InvalidConfigException(
          "Unknown group config name: " + name + ConfigRules.hint(ConfigTable.GROUP, name, value));
    }
    key.parse(value);
  }

  private static void checkBounds(String name, String text, GroupValues bounds) {
    if (!(ConfigTable.GROUP.require(name).parse(text) instanceof Integer value)) {
      return;
    }
    int min = bounds.min(name);
    int max = bounds.max(name);
    if (value < min || value > max) {
      throw new InvalidConfigException(
          "%s is %d, but the broker allows %d to %d".formatted(name, value, Math.max(0, min), max));
    }
  }

  private int valueOf(String name, int fallback) {
    String text = values.get(name);
    return text == null ? fallback : (Integer) ConfigTable.GROUP.require(name).parse(text);
  }
}
