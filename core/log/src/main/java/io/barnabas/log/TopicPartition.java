package io.barnabas.log;

import java.util.Objects;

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

  /** Written out: a record's own are linked at run time, and slow until they are compiled. */
  @Override
  public boolean equals(Object other) {
    return other instanceof TopicPartition it
        && partition == it.partition
        && Objects.equals(topic, it.topic);
  }

  @Override
  public int hashCode() {
    return 31 * Objects.hashCode(topic) + partition;
  }
}
