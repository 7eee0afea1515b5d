package io.barnabas.broker.health;

import io.barnabas.broker.cluster.LastResult;
import io.barnabas.broker.metrics.MetricTypes;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.metadata.controller.ControllerLimits;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.status.ObservedBroker;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples the usage of each limit at which a node rejects clients, and warns before a limit is
 * reached. Sampling runs on the home shard; any thread may read the results.
 */
final class LimitUsage implements MetricSource {
  private static final Logger log = LoggerFactory.getLogger(LimitUsage.class);
  static final long PERIOD_MS = 5_000;

  /**
   * Below the warning threshold, so that usage hovering around that threshold does not flood the
   * log.
   */
  private static final int RECOVERED_PERCENT = 75;

  private final BrokerConfig config;
  private final Shard home;
  private final Supplier<ClusterImage> image;
  private final Set<String> warned = new HashSet<>();
  private final LastResult<Integer> mostReplicas = new LastResult<>();
  private volatile DoubleSupplier connections = () -> 0;
  private volatile Map<String, Long> percents = Map.of();

  LimitUsage(BrokerConfig config, Shard home, Supplier<ClusterImage> image) {
    this.config = config;
    this.home = home;
    this.image = image;
  }

  /** Sets the source of the connection limit's used fraction, which is read on the home shard. */
  void countConnections(DoubleSupplier usage) {
    connections = usage;
  }

  /** The used percent of each limit, by its name. */
  Map<String, Long> percents() {
    return percents;
  }

  void sample() {
    Map<String, Long> sampled = new TreeMap<>();
    fractions().forEach((name, fraction) -> sampled.put(name, (long) (100 * fraction)));
    sampled.forEach(this::report);
    percents = Collections.unmodifiableMap(sampled);
  }

  private Map<String, Double> fractions() {
    Map<String, Double> fractions = new TreeMap<>();
    fractions.put("connections", connections.getAsDouble());
    if (config.cluster().isBroker()) {
      for (StateMemory.Kind kind : StateMemory.Kind.values()) {
        StateMemory.Account account = home.stateMemory().of(kind);
        fractions.put(
            kind.name().toLowerCase(Locale.ROOT),
            (double) account.usedBytes() / Math.max(1, account.limitBytes()));
      }
    }
    if (config.cluster().isController()) {
      ClusterImage current = image.get();
      int most =
          mostReplicas.of(List.of(current.topics()), () -> ControllerLimits.mostReplicas(current));
      ControllerLimits.usage(config, current, most, home)
          .forEach((name, fraction) -> fractions.merge(name, fraction, Math::max));
    }
    return fractions;
  }

  private void report(String name, long percent) {
    if (percent >= ObservedBroker.NEAR_LIMIT_PERCENT && warned.add(name)) {
      log.warn(
          "The limit on {} is {}% used; at 100% new ones are refused. See docs/reference/sizing.md",
          name, percent);
    } else if (percent < RECOVERED_PERCENT && warned.remove(name)) {
      log.info("The limit on {} is down to {}% used", name, percent);
    }
  }

  @Override
  public void writeTo(MetricWriter out) {
    percents.forEach(
        (name, percent) -> out.gauge(MetricTypes.LIMIT, "UsedPercent", percent, "limit", name));
  }
}
