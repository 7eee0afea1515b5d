package io.barnabas.broker.metrics;

import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;

/** How the state of a partition differs between two images. */
record PartitionChange(TopicPartition name, PartitionImage before, PartitionImage after) {
  /** Returns the changes of existing partitions. New partitions are omitted. */
  static List<PartitionChange> between(ClusterImage before, ClusterImage after, ImageDelta delta) {
    List<PartitionChange> changes = new ArrayList<>();
    for (TopicDelta topic : delta.topics().changed()) {
      TopicImage old = before.topics().find(topic.id());
      TopicImage current = after.topics().find(topic.id());
      if (old != null && current != null) {
        for (int number : topic.changedPartitions().headSet(old.partitions().size())) {
          changes.add(
              new PartitionChange(
                  new TopicPartition(topic.name(), number),
                  old.partitions().get(number),
                  current.partitions().get(number)));
        }
      }
    }
    return changes;
  }

  boolean shrinksIsr() {
    return !after.isr().containsAll(before.isr());
  }

  boolean expandsIsr() {
    return !before.isr().containsAll(after.isr());
  }

  boolean goesOffline() {
    return after.leader() == PartitionImage.NO_LEADER && before.leader() != after.leader();
  }

  boolean isElection() {
    return after.leader() != PartitionImage.NO_LEADER && before.leader() != after.leader();
  }

  /** Whether the new leader was an eligible leader replica outside the ISR (KIP-966). */
  boolean isElectionFromElr() {
    return isElection()
        && !before.isr().contains(after.leader())
        && before.replicaSet().eligibleLeaders().contains(after.leader());
  }

  /**
   * Also checks the recovery state, because a reassignment can cleanly elect a leader that joins
   * the ISR in the same change.
   */
  boolean isUncleanElection() {
    return isElection()
        && !before.isr().contains(after.leader())
        && !isElectionFromElr()
        && after.leaderRecoveryState() != 0;
  }
}
