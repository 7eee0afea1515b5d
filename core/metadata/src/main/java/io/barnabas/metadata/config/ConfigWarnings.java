package io.barnabas.metadata.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Warns of lines in a properties file that have no effect. */
final class ConfigWarnings {
  private static final List<String> PLUGIN_PREFIXES =
      List.of("config.providers.", "rsm.config.", "rlmm.config.", "confluent.");

  /** What a listener can have settings of its own for. */
  private static final List<String> LISTENER_PREFIXES =
      List.of("ssl.", "sasl.", "connections.max.reauth.", "connection.failed.authentication.");

  private ConfigWarnings() {}

  /** A line for each unknown name, and one for all the names that have no effect yet. */
  static List<String> of(Map<String, String> properties) {
    List<String> warnings = new ArrayList<>();
    List<String> unused = new ArrayList<>();
    for (Map.Entry<String, String> property : new TreeMap<>(properties).entrySet()) {
      String name = property.getKey();
      ConfigKey key = ConfigTable.BROKER.find(ConfigSynonyms.tableName(name));
      if (key == null && PLUGIN_PREFIXES.stream().noneMatch(name::startsWith)) {
        warnings.add(unknown(name));
      } else if (key == null || isUnused(name, key, property.getValue())) {
        unused.add(name);
      }
    }
    if (properties.containsKey("listeners") && properties.containsKey("port")) {
      warnings.add("port has no effect beside listeners=" + properties.get("listeners"));
    }
    if (properties.containsKey("zookeeper.connect")
        && !properties.getOrDefault("process.roles", "").isBlank()) {
      warnings.add("zookeeper.connect has no effect beside process.roles");
    }
    if (!unused.isEmpty()) {
      warnings.add(
          "Known to Kafka, but without effect in this release: " + String.join(", ", unused));
    }
    return List.copyOf(warnings);
  }

  private static boolean isUnused(String name, ConfigKey key, String value) {
    boolean isOfListener = !key.name().equals(name);
    return (!key.used() && !value.trim().equals(key.defaultValue()))
        || (isOfListener && LISTENER_PREFIXES.stream().noneMatch(key.name()::startsWith));
  }

  private static String unknown(String name) {
    return "Unknown configuration "
        + name
        + ConfigTable.BROKER.nearest(name).map(near -> ": did you mean " + near + "?").orElse("");
  }
}
