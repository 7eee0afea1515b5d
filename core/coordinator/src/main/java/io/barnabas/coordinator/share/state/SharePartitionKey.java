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

  /** Whether a text has the form that {@link #toString} gives. The group id may have colons. */
  public static boolean isWellFormed(String text) {
    int second = text.lastIndexOf(':');
    int first = text.lastIndexOf(':', second - 1);
    if (first < 0 || text.substring(0, first).isBlank()) {
      return false;
    }
    try {
      Uuid _ = Uuid.parse(text.substring(first + 1, second));
      int _ = Integer.parseInt(text.substring(second + 1));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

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
