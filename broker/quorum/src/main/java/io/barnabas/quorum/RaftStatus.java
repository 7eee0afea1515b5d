package io.barnabas.quorum;

import io.barnabas.environment.Clock;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Metrics;

/** This node's Raft status and metrics. Thread-safe. */
public final class RaftStatus {
  private static final String GROUP = "raft-metrics";

  private final Clock clock;
  private volatile Map<MetricName, KafkaMetric> library = Map.of();
  private volatile boolean ignoresStaticVoters;
  private volatile long leaderRespondedNs;
  private final LongAdder failures = new LongAdder();

  RaftStatus(Clock clock) {
    this.clock = clock;
    this.leaderRespondedNs = clock.monotonicNs();
  }

  /** Called whenever the Raft library is initialized, which happens again after a failure. */
  void follow(Metrics metrics) {
    library = metrics.metrics();
  }

  void setIgnoresStaticVoters(boolean ignores) {
    ignoresStaticVoters = ignores;
  }

  void onLeaderResponded() {
    leaderRespondedNs = clock.monotonicNs();
  }

  void onFailure() {
    failures.increment();
    library = Map.of();
  }

  /**
   * Returns the numeric and string attributes of Kafka's raft-metrics MBean, or none while the
   * metadata log is unusable.
   */
  public SortedMap<String, Object> attributes() {
    SortedMap<String, Object> attributes = new TreeMap<>();
    library.forEach(
        (name, metric) -> {
          // Omit the idle ratio: the Raft library is polled only when it has work, so it never
          // appears idle.
          if (name.group().equals(GROUP) && !name.name().equals("poll-idle-ratio-avg")) {
            attributes.put(name.name(), metric.metricValue());
          }
        });
    return attributes;
  }

  /**
   * Whether the metadata log defines the voters, so that {@code controller.quorum.voters} is
   * ignored.
   */
  public boolean ignoresStaticVoters() {
    return ignoresStaticVoters;
  }

  /** When another node, as the leader, last responded to a fetch. */
  public long leaderRespondedNs() {
    return leaderRespondedNs;
  }

  /** How often the metadata log has become unusable. */
  public long failures() {
    return failures.sum();
  }
}
