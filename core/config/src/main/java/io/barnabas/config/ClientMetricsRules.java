package io.barnabas.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks and describes client metrics subscriptions (KIP-714). */
public final class ClientMetricsRules {
  private static final String INTERVAL = "interval.ms";
  private static final int MIN_INTERVAL_MS = 100;
  private static final int MAX_INTERVAL_MS = 3_600_000;
  private static final Set<String> SELECTORS =
      Set.of(
          "client_instance_id",
          "client_id",
          "client_software_name",
          "client_software_version",
          "client_source_address",
          "client_source_port");

  private ClientMetricsRules() {}

  /**
   * Validates a subscription's complete config.
   *
   * @return an error message, for problems that Kafka reports as INVALID_REQUEST
   * @throws InvalidConfigException for problems that Kafka reports as INVALID_CONFIG
   */
  public static Optional<String> check(Map<String, String> values) {
    ConfigTable table = ConfigTable.CLIENT_METRICS;
    for (Map.Entry<String, String> set : values.entrySet()) {
      ConfigKey key = table.find(set.getKey());
      if (key == null) {
        return Optional.of(
            "Unknown client metrics config name: "
                + set.getKey()
                + ConfigRules.hint(table, set.getKey(), set.getValue()));
      }
      if (key.parse(set.getValue()) instanceof Integer intervalMs
          && (intervalMs < MIN_INTERVAL_MS || intervalMs > MAX_INTERVAL_MS)) {
        return Optional.of(
            "%s must be between %d and %d".formatted(INTERVAL, MIN_INTERVAL_MS, MAX_INTERVAL_MS));
      }
    }
    table.require("match").elementsOf(values.get("match")).forEach(ClientMetricsRules::checkMatch);
    return Optional.empty();
  }

  /** The pattern is compiled, never run. */
  private static void checkMatch(String match) {
    String[] parts = match.split("=", -1);
    if (parts.length != 2 || !SELECTORS.contains(parts[0].trim()) || parts[1].isEmpty()) {
      throw new InvalidConfigException(
          "match needs selector=pattern with one of " + new TreeSet<>(SELECTORS));
    }
    try {
      Pattern.compile(parts[1].trim());
    } catch (PatternSyntaxException e) {
      throw new InvalidConfigException("match has an invalid pattern: " + e.getDescription(), e);
    }
  }

  /** Describes all configs of a subscription, given its explicitly set values. */
  public static List<ConfigEntry> describe(Map<String, String> values) {
    return ConfigTable.CLIENT_METRICS.keys().stream()
        .map(
            key ->
                ConfigDescription.ownEntry(key, values, ConfigSource.DYNAMIC_CLIENT_METRICS_CONFIG))
        .toList();
  }
}
