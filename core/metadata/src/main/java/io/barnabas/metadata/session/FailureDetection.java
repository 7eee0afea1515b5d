package io.barnabas.metadata.session;

import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.FeatureRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How soon a silent node is given up. Short times hold between nodes that have both agreed to them:
 * not for Apache Kafka's nodes, earlier releases, ZooKeeper mode, or where the operator set a time.
 */
public record FailureDetection(BrokerConfig config) {
  /** The session of a broker that has agreed to it. */
  static final int FAST_SESSION_MS = 2_000;

  static final int FAST_HEARTBEAT_MS = 250;
  private static final String HEARTBEAT = "broker.heartbeat.interval.ms";

  /** By this a broker agrees. No cluster ever finalizes it. */
  private static final FeatureRange FEATURE =
      new FeatureRange("barnabas.fast.heartbeat", (short) 0, (short) 1);

  public static boolean isFast(@Nullable BrokerRegistration broker) {
    return broker != null && broker.features().contains(FEATURE);
  }

  /** What this broker adds to its registration. */
  public List<FeatureRange> features() {
    return agrees() ? List.of(FEATURE) : List.of();
  }

  public int heartbeatIntervalMs() {
    return isLeftToUs(HEARTBEAT) ? FAST_HEARTBEAT_MS : config.cluster().heartbeatIntervalMs();
  }

  /** The silence after which this broker may have been fenced. */
  public int ownSessionMs() {
    return agrees() ? FAST_SESSION_MS : config.cluster().sessionTimeoutMs();
  }

  /** Whether this controller gives the short session to brokers that agree. */
  public boolean shortensSessions() {
    return isLeftToUs("broker.session.timeout.ms");
  }

  /** Whether this voter may give up a silent quorum leader before the fetch timeout. */
  public boolean shortensFetchTimeout() {
    return isLeftToUs("controller.quorum.fetch.timeout.ms");
  }

  private boolean agrees() {
    return isLeftToUs(HEARTBEAT) && shortensSessions();
  }

  private boolean isLeftToUs(String name) {
    return config.cluster().isQuorum() && !config.layers().statics().containsKey(name);
  }
}
