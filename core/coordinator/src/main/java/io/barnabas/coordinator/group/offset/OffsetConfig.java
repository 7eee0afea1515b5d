package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.TopicCatalog;

/**
 * Holds the broker's settings of committed offsets.
 *
 * @param metadataMaxChars {@code offset.metadata.max.bytes}, which Kafka compares with the number
 *     of characters
 * @param retentionMs {@code offsets.retention.minutes}: how long unused offsets stay
 * @param checkIntervalMs {@code offsets.retention.check.interval.ms}
 */
public record OffsetConfig(
    int metadataMaxChars, long retentionMs, long checkIntervalMs, Reprieve reprieve) {
  /** Decides which offsets stay beyond their retention. */
  @FunctionalInterface
  public interface Reprieve {
    Reprieve NONE = (_, _, _) -> false;

    boolean keeps(TopicCatalog.Topic topic, int partition, long offset);
  }

  public OffsetConfig(int metadataMaxChars, long retentionMs, long checkIntervalMs) {
    this(metadataMaxChars, retentionMs, checkIntervalMs, Reprieve.NONE);
  }
}
