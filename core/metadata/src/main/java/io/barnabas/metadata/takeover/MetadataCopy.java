package io.barnabas.metadata.takeover;

import io.barnabas.environment.Volume;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.protocol.metadata.FenceBrokerRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.UnregisterControllerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Holds the metadata as one node had them, and makes of them what a rescued cluster begins with.
 *
 * @param epoch that of the quorum at the image's last record
 */
public record MetadataCopy(ClusterImage image, int epoch) {
  /** More elections, of the quorum or of a partition, than a copy is taken to have missed. */
  private static final int EPOCH_GAP = 1_000;

  /** The same for metadata records and producer ids. The epochs of brokers are offsets. */
  private static final long NUMBER_GAP = 100_000_000;

  /** Reads the metadata log in a directory, Kafka's or ours. Blocking. */
  public static MetadataCopy read(Volume volume, Path metadataDir, String clusterId)
      throws IOException {
    KafkaMetadataLog log = KafkaMetadataLog.read(volume, metadataDir);
    return new MetadataCopy(KafkaImage.read(log, clusterId), log.epoch());
  }

  public long endOffset() {
    return image.offset() + 1;
  }

  /** Compares as Raft does in an election. */
  public boolean isNewerThan(MetadataCopy other) {
    return epoch != other.epoch ? epoch > other.epoch : endOffset() > other.endOffset();
  }

  /**
   * The cluster with every node down. The lost controllers may have decided more than this copy
   * knows, so all that is counted jumps ahead: no epoch and no producer id is given twice.
   */
  public MetadataCopy rescued() {
    ImageDelta delta = new ImageDelta(image);
    image
        .controllers()
        .keySet()
        .forEach(id -> delta.replay(new UnregisterControllerRecord().controllerId(id)));
    image
        .brokers()
        .forEach(
            (id, broker) -> delta.replay(new FenceBrokerRecord().id(id).epoch(broker.epoch())));
    image.forEachRecord(
        record -> {
          if (record instanceof PartitionRecord partition) {
            delta.replay(rescued(partition));
          }
        });
    delta.replay(
        new ProducerIdsRecord().brokerId(-1).nextProducerId(image.nextProducerId() + NUMBER_GAP));
    return new MetadataCopy(delta.applyUpTo(image.offset() + NUMBER_GAP), epoch + EPOCH_GAP);
  }

  /**
   * Whichever replica had all that was committed may lead, for nobody knows which will come back. A
   * cluster without eligible replicas (KIP-966) can't say that, and waits for the last of them.
   */
  private PartitionRecord rescued(PartitionRecord partition) {
    partition
        .leaderEpoch(partition.leaderEpoch() + EPOCH_GAP)
        .partitionEpoch(partition.partitionEpoch() + EPOCH_GAP);
    if (partition.replicas().size() == 1) {
      return partition;
    }
    if (KnownFeature.ELIGIBLE_LEADER_REPLICAS_VERSION.levelIn(image) > 0) {
      List<Integer> eligible = new ArrayList<>(partition.isr());
      eligible.addAll(Objects.requireNonNullElse(partition.eligibleLeaderReplicas(), List.of()));
      partition.eligibleLeaderReplicas(eligible).isr(List.of());
    }
    return partition.leader(PartitionImage.NO_LEADER);
  }
}
