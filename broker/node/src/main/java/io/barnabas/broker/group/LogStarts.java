package io.barnabas.broker.group;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.offset.OffsetConfig;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.primitive.Uuid;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps an unused offset while its group could still resume there, unless the memory for groups
 * runs short. Log start offsets are looked up one at a time, for the next check. Thread-safe.
 */
final class LogStarts implements OffsetConfig.Reprieve {
  private record Partition(Uuid topicId, TopicPartition name) {}

  private final Shard home;
  private final EndOffsets leaders;
  private final StateBudget budget;
  private final Map<Partition, Long> starts = new ConcurrentHashMap<>();

  /** Confined to the home shard. The first one is being looked up. */
  private final SequencedSet<Partition> due = new LinkedHashSet<>();

  LogStarts(Shard home, EndOffsets leaders, StateBudget budget) {
    this.home = home;
    this.leaders = leaders;
    this.budget = budget;
  }

  @Override
  public boolean keeps(TopicCatalog.Topic topic, int index, long offset) {
    Partition partition = new Partition(topic.id(), new TopicPartition(topic.name(), index));
    if (budget.isNearlyFull() || offset < starts.getOrDefault(partition, 0L)) {
      return false;
    }
    home.execute(
        () -> {
          if (due.add(partition) && due.size() == 1) {
            lookUpFirst();
          }
        });
    return true;
  }

  private void lookUpFirst() {
    Partition partition = due.getFirst();
    Stages.runAfter(
        leaders.startOf(home, partition.name()).thenAccept(it -> starts.put(partition, it)),
        () ->
            home.execute(
                () -> {
                  due.removeFirst();
                  if (!due.isEmpty()) {
                    lookUpFirst();
                  }
                }));
  }

  void onTopicDeleted(Uuid topicId) {
    starts.keySet().removeIf(it -> it.topicId().equals(topicId));
  }
}
