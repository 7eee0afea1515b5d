package io.barnabas.coordinator.share.state;

import io.barnabas.protocol.primitive.Uuid;
import java.util.Comparator;

/** A share partition: one share group's view of one partition. */
public record SharePartitionKey(String groupId, Uuid topicId, int partition)
    implements Comparable<SharePartitionKey> {
  private static final Comparator<SharePartitionKey> ORDER =
      Comparator.comparing(SharePartitionKey::groupId)
          .thenComparing(SharePartitionKey::topicId)
          .thenComparingInt(SharePartitionKey::partition);

  @Override
  public int compareTo(SharePartitionKey other) {
    return ORDER.compare(this, other);
  }

  /** The key in FindCoordinator, whose hash chooses the partition of the share coordinator. */
  @Override
  public String toString() {
    return groupId + ":" + topicId + ":" + partition;
  }
}
