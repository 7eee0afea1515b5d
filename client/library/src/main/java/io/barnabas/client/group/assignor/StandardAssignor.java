package io.barnabas.client.group.assignor;

import io.barnabas.client.TopicPartition;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shares out partitions as one of Kafka's four assignors does.
 *
 * <pre>{@code
 * ClientProperties.of("partition.assignment.strategy", StandardAssignor.ROUND_ROBIN.wireName());
 * }</pre>
 */
public enum StandardAssignor implements Assignor {
  /** Neighbouring partitions of each topic. */
  RANGE("range", "RangeAssignor"),

  /** One partition after the other, in turn. */
  ROUND_ROBIN("roundrobin", "RoundRobinAssignor"),

  /** Even shares, with as few changes as that allows; all give up everything before. */
  STICKY("sticky", "StickyAssignor"),

  /** Even shares, with as few changes as that allows; only what changes is given up (KIP-429). */
  COOPERATIVE_STICKY("cooperative-sticky", "CooperativeStickyAssignor");

  private static final String KAFKAS_PACKAGE = "org.apache.kafka.clients.consumer.";

  private final String wireName;
  private final String className;

  StandardAssignor(String wireName, String className) {
    this.wireName = wireName;
    this.className = className;
  }

  @Override
  public String wireName() {
    return wireName;
  }

  @Override
  public boolean isCooperative() {
    return this == COOPERATIVE_STICKY;
  }

  @Override
  public Map<String, List<TopicPartition>> assign(
      Map<String, Integer> partitionCounts, Collection<MemberSubscription> members) {
    return switch (this) {
      case RANGE -> RangeAssignment.assign(partitionCounts, members);
      case ROUND_ROBIN -> RoundRobinAssignment.assign(partitionCounts, members);
      case STICKY -> StickyAssignment.assign(partitionCounts, members);
      case COOPERATIVE_STICKY -> StickyAssignment.assignCooperatively(partitionCounts, members);
    };
  }

  /** The one of a short name, or of the name of Kafka's class. */
  static Optional<Assignor> named(String name) {
    return Arrays.stream(values())
        .filter(one -> name.equals(one.wireName) || name.equals(KAFKAS_PACKAGE + one.className))
        .findFirst()
        .map(Assignor.class::cast);
  }
}
