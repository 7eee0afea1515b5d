package io.barnabas.client;

/**
 * One partition of a topic. Written as Kafka writes it: {@code orders-3}.
 *
 * <pre>{@code
 * consumer.seek(new TopicPartition("orders", 3), 0);
 * }</pre>
 */
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {
  @Override
  public int compareTo(TopicPartition other) {
    int byTopic = topic.compareTo(other.topic);
    return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
  }

  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
