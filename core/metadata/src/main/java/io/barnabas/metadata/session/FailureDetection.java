package io.barnabas.metadata.session;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.FeatureRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts for detecting a failed node. Fast timeouts apply only if both nodes opt in, which
 * excludes Apache Kafka nodes, ZooKeeper mode and explicitly configured timeouts.
 */
public record FailureDetection(BrokerConfig config) {
  /** The session timeout of a broker that has opted in. */
  static final int FAST_SESSION_MS = 2_000;

  static final int FAST_HEARTBEAT_MS = 250;
  private static final String HEARTBEAT = "broker.heartbeat.interval.ms";

  /** A broker opts in by registering this feature. The feature is never finalized. */
  private static final FeatureRange FEATURE =
      new FeatureRange("barnabas.fast.heartbeat", (short) 0, (short) 1);

  public static boolean isFast(@Nullable BrokerRegistration broker) {
    return broker != null && broker.features().contains(FEATURE);
  }

  /** Returns the features that this broker adds to its registration. */
  public List<FeatureRange> features() {
    return agrees() ? List.of(FEATURE) : List.of();
  }

  public int heartbeatIntervalMs() {
    return isLeftToUs(HEARTBEAT) ? FAST_HEARTBEAT_MS : config.cluster().heartbeatIntervalMs();
  }

  /** Returns how long this broker can go without a heartbeat before it may be fenced. */
  public int ownSessionMs() {
    return agrees() ? FAST_SESSION_MS : config.cluster().sessionTimeoutMs();
  }

  /**
   * Whether this broker tells the controller which brokers it can't reach. With a long fetch wait
   * it would notice that too late, and a configured lag time is to hold.
   */
  public boolean reportsPeers() {
    return agrees()
        && isLeftToUs("replica.lag.time.max.ms")
        && config.replication().fetchWaitMaxMs() <= FAST_SESSION_MS / 2;
  }

  /** Whether this controller uses the fast session timeout for brokers that opt in. */
  public boolean shortensSessions() {
    return isLeftToUs("broker.session.timeout.ms");
  }

  /** Whether this voter may treat a silent quorum leader as failed before the fetch timeout. */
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
