package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.simulator.PartitionHistory;
import java.util.Objects;

/** Names a partition, with what its clients know of it. */
public record SimulatedPartition(
    SimulatedCluster cluster, String topic, Uuid topicId, int index, PartitionHistory history) {
  static SimulatedPartition of(SimulatedCluster cluster, TopicImage topic, int index) {
    String name = topic.name() + "-" + index;
    return new SimulatedPartition(
        cluster, topic.name(), topic.id(), index, new PartitionHistory(name));
  }

  /** What the metadata says of it now; a client may act on what it said before. */
  public PartitionImage image() {
    return Objects.requireNonNull(cluster.partition(topic, index));
  }

  SavedLog.Key key() {
    return new SavedLog.Key(topic, topicId, index);
  }

  @Override
  public String toString() {
    return topic + "-" + index;
  }
}
