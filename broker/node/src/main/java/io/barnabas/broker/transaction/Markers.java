package io.barnabas.broker.transaction;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.record.TransactionMarker;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Writes the markers of transactions' ends to the partitions that this broker leads. Offsets get
 * theirs from the coordinator of their groups, which has to hear of it. Immutable; any shard may
 * ask.
 */
public record Markers(
    Supplier<ClusterImage> image,
    Partitions partitions,
    HostedCoordinators<GroupCoordinator> groups) {
  /** Whether the cluster has such a partition. */
  public boolean isKnown(TopicPartition partition) {
    return image.get().topics().findPartition(partition.topic(), partition.partition()) != null;
  }

  /** Writes a marker; completes when it is committed. Fails with what {@link Failure} reads. */
  public CompletionStage<Void> write(
      Shard asker, TopicPartition partition, TransactionMarker marker) {
    return partition.topic().equals(InternalTopics.OFFSETS)
        ? groups.endTransaction(asker, partition.partition(), marker)
        : partitions
            .ask(asker, partition, leader -> leader.appendMarker(marker))
            .thenApply(_ -> null);
  }
}
