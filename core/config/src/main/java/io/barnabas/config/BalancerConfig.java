package io.barnabas.config;

import java.util.List;
import java.util.Map;

/** The settings of the controller's balancer. */
public record BalancerConfig(boolean isEnabled, int intervalMs, int maxMoves) {
  public static final String DRAIN = "balancer.drain.brokers";
  public static final String KNOWN = "balancer.known.brokers";

  static BalancerConfig of(ConfigValues values) {
    return new BalancerConfig(
        values.booleanOf("balancer.enable"),
        values.intOf("balancer.interval.ms"),
        values.intOf("balancer.max.concurrent.moves"));
  }

  /**
   * Rejects the balancer's broker lists in per-node settings. They are cluster state, and all
   * controllers must see the same values.
   */
  static void checkOfOneNode(Map<String, String> settings) {
    for (String name : List.of(DRAIN, KNOWN)) {
      if (!settings.getOrDefault(name, "").isBlank()) {
        throw new InvalidConfigException(
            name
                + " can be set only for the whole cluster, with kafka-configs.sh --entity-default");
      }
    }
  }
}
