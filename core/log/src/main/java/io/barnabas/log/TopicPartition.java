package io.barnabas.log;

/**
 * Names one partition of a topic.
 *
 * @param partition from 0
 */
public record TopicPartition(String topic, int partition) {
  /** The name of its folder too: {@code topic-partition}. */
  @Override
  public String toString() {
    return topic + "-" + partition;
  }

  /** A record's own would be the same for {@code t1-31} and {@code t2-0}. */
  @Override
  public int hashCode() {
    return topic.hashCode() * 0x9E3779B1 + partition;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TopicPartition that
        && partition == that.partition
        && topic.equals(that.topic);
  }
}
