package io.barnabas.broker.group;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.environment.Clock;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The topics that have grown lately. A coordinator that loads is told of them too, because its
 * predecessor may have been down. Written on the home shard, and read on any.
 */
final class AddedPartitions {
  private static final long KEPT_NS = TimeUnit.MINUTES.toNanos(15);
  private static final int MAX_KEPT = 1_000;

  private final Clock clock;

  /** The newest first. */
  private volatile List<Growth> recent = List.of();

  record Growth(Uuid topicId, int countBefore, long timeNs) {
    void applyTo(GroupCoordinator coordinator, TopicCatalog topics) {
      TopicCatalog.Topic topic = topics.find(topicId);
      if (topic != null) {
        coordinator.offsets().onPartitionsAdded(topic, countBefore);
      }
    }
  }

  AddedPartitions(Clock clock) {
    this.clock = clock;
  }

  Growth add(Uuid topicId, int countBefore) {
    Growth growth = new Growth(topicId, countBefore, clock.monotonicNs());
    recent = Stream.concat(Stream.of(growth), recent()).limit(MAX_KEPT).toList();
    return growth;
  }

  Stream<Growth> recent() {
    return recent.stream().filter(it -> clock.monotonicNs() - it.timeNs() < KEPT_NS);
  }
}
