package io.barnabas.broker.health;

import io.barnabas.broker.metrics.Sum;
import io.barnabas.broker.metrics.Totals;
import io.barnabas.broker.partition.ReplicaStatus;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.ReplicaMetrics;
import io.barnabas.replication.RemoteLog;
import java.util.Set;

/**
 * Collects the metrics of a shard's replicas. Runs on that shard.
 *
 * @param unreachable brokers that are down although the metadata lists them as active
 * @param lateBeforeMs an open transaction counts as late if its last batch is older than this time
 */
record ReplicaCount(ClusterImage image, Set<Integer> unreachable, long lateBeforeMs) {
  void addTo(Totals totals, ShardPartitions shard) {
    shard.replicas().forEach(replica -> add(totals, replica));
    totals.add(Sum.REPLICATION_IN, shard.replicatedIn().all());
    totals.add(Sum.REASSIGNMENT_IN, shard.replicatedIn().reassigned());
  }

  private void add(Totals totals, ReplicaStatus replica) {
    PartitionLog log = replica.log();
    PartitionImage partition =
        image
            .topics()
            .findPartition(log.topicPartition().topic(), log.topicPartition().partition());
    if (partition == null) {
      return;
    }
    totals.partitions.add(figuresOf(replica, partition));
    totals.maxLag = Math.max(totals.maxLag, replica.lag());
    totals.add(Sum.PRODUCER_IDS, log.producers().count());
    if (log.isUncleanable()) {
      totals.uncleanable.add(log.identity().directory());
    }
    if (hasLateTransaction(log)) {
      totals.add(Sum.LATE_TRANSACTIONS, 1);
    }
    ReplicaSet replicas = partition.replicaSet();
    if (replica.isLeader() && !(replicas.adding().isEmpty() && replicas.removing().isEmpty())) {
      totals.add(Sum.REASSIGNING, 1);
    }
  }

  private boolean hasLateTransaction(PartitionLog log) {
    return log.lastStableOffset() < log.highWatermark()
        && log.activeProducers().stream()
            .anyMatch(
                it ->
                    it.currentTransactionStartOffset() >= 0 && it.lastTimestampMs() < lateBeforeMs);
  }

  private PartitionFigures figuresOf(ReplicaStatus replica, PartitionImage partition) {
    PartitionLog log = replica.log();
    int replicas = partition.replicaSet().replicationFactor();
    return new PartitionFigures(
        log.topicPartition().topic(),
        log.topicPartition().partition(),
        replica.whole().startOffset(),
        log.logEndOffset(),
        log.sizeBytes(),
        replicas,
        ClusterCount.inSync(partition, unreachable),
        new ReplicaMetrics(
            replica.isLeader(),
            Math.min(replica.terms().minInsyncReplicas(), replicas),
            log.highWatermark() - log.lastStableOffset(),
            log.segmentCount(),
            replica.whole() instanceof RemoteLog tiered && tiered.isTiered()
                ? tiered.localRetentionBytes()
                : log.config().retention().bytes()));
  }
}
