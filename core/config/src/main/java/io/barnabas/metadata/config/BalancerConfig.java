package io.barnabas.metadata.config;

import io.barnabas.environment.Internal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings of the controller's balancer. */
@Internal
public record BalancerConfig(boolean isEnabled, int intervalMs, int maxMoves) {
  public static final String DRAIN = "balancer.drain.brokers";
  public static final String KNOWN = "balancer.known.brokers";

  static BalancerConfig of(ConfigValues values) {
    return new BalancerConfig(
        values.booleanOf("balancer.enable"),
        values.intOf("balancer.interval.ms"),
        values.intOf("balancer.max.concurrent.moves"));
  }

  /** The ids in one of the two lists. None for a bad value, which a Kafka controller may commit. */
  public static Set<Integer> parseIds(@Nullable String list) {
    ConfigKey key = ConfigTable.BROKER.require(DRAIN);
    Set<Integer> ids = new TreeSet<>();
    if (list != null && key.allows(list)) {
      key.elementsOf(list).forEach(id -> ids.add(Integer.valueOf(id)));
    }
    return ids;
  }

  public static String formatIds(Set<Integer> ids) {
    return ids.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
  }

  /** The lists are the cluster's state, so every controller has to see the same. */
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
