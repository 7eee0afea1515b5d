package io.barnabas.metadata.image;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Remembers a topic's unclean elections in its {@link ClusterState}, for a replica that was down
 * meanwhile. A partition's own recovery state is reset as soon as its ISR grows.
 */
public final class UncleanElections {
  private static final StateKey<Integer> EPOCH =
      new StateKey<>(ClusterState.PREFIX + "unclean.leader.epoch", StateFormat.INT.orElse(-1));

  private UncleanElections() {}

  /** The highest leader epoch that an unclean election has begun in any partition; -1 if none. */
  public static int highestEpoch(ClusterImage image, String topic) {
    return EPOCH.read(image.state(ConfigResource.ofTopic(topic)));
  }

  /** Puts the new state in front of the records of a controller decision. */
  public static List<Message> addTo(List<Message> records, ClusterImage before) {
    Map<String, Integer> epochs = new TreeMap<>();
    for (Message record : records) {
      if (record instanceof PartitionChangeRecord change && change.leader() >= 0) {
        TopicImage topic = before.topics().find(change.topicId());
        PartitionImage old = topic == null ? null : topic.partition(change.partitionId());
        if (topic != null
            && old != null
            && isUnclean(old, change)
            && old.leaderEpoch() >= highestEpoch(before, topic.name())) {
          epochs.merge(topic.name(), old.leaderEpoch() + 1, Math::max);
        }
      }
    }
    return epochs.isEmpty()
        ? records
        : Stream.<Message>concat(
                epochs.entrySet().stream()
                    .map(
                        it ->
                            ConfigResource.ofTopic(it.getKey())
                                .record(EPOCH.name(), it.getValue().toString())),
                records.stream())
            .toList();
  }

  /** Does not count the return of the last known leader. */
  private static boolean isUnclean(PartitionImage old, PartitionChangeRecord change) {
    ReplicaSet set = old.replicaSet();
    return (change.leaderRecoveryState() > 0
            || (change.leaderRecoveryState() < 0 && old.leaderRecoveryState() > 0))
        && Stream.of(set.isr(), set.eligibleLeaders(), set.lastKnownLeaders())
            .noneMatch(it -> it.contains(change.leader()));
  }
}
