package io.barnabas.client.metadata;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/**
 * One topic as a broker described it.
 *
 * <pre>{@code
 * boolean isLed = cluster.topic("orders").partitions().stream().allMatch(PartitionView::hasLeader);
 * }</pre>
 *
 * @param id {@link Uuid#ZERO} if the broker has no topic ids
 * @param error why the rest is empty, or NONE
 * @param partitions in the order of their indexes
 */
public record TopicView(
    String name, Uuid id, boolean internal, ErrorCode error, List<PartitionView> partitions) {
  /**
   * One of its partitions.
   *
   * @throws ClientException if there is none of that index
   */
  public PartitionView partition(int index) {
    if (index < 0 || index >= partitions.size()) {
      throw new ClientException(
          "topic '%s' has partitions 0 to %d, and no %d"
              .formatted(name, partitions.size() - 1, index));
    }
    return partitions.get(index);
  }

  /**
   * The id of the broker that leads one of its partitions.
   *
   * @throws ClientException if there is no such partition, or it has no leader at the moment
   */
  public int leaderOf(int index) {
    PartitionView partition = partition(index);
    if (!partition.hasLeader()) {
      throw ServerErrorException.of(
          ErrorCode.LEADER_NOT_AVAILABLE.code(),
          name + "-" + index + " has no leader at the moment");
    }
    return partition.leaderId();
  }

  /** The names of all its partitions, in order. */
  public List<TopicPartition> topicPartitions() {
    return partitions.stream().map(it -> new TopicPartition(name, it.index())).toList();
  }
}
