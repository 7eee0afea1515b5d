package io.barnabas.metadata.takeover;

import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.metadata.controller.RecordTransactions;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.DefaultReplication;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.AccessControlEntryRecord;
import io.barnabas.protocol.metadata.ClientQuotaRecord;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.DelegationTokenRecord;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.RemoveAccessControlEntryRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.metadata.UserScramCredentialRecord;
import java.util.List;
import java.util.Map;

/** The cluster as Kafka's metadata log says it is, and as this node goes on with it. */
public final class KafkaImage {
  private static final byte RECOVERED = 0;
  private static final long PRODUCER_IDS_PER_RECORD = 1_000_000;

  private KafkaImage() {}

  /**
   * Replays Kafka's log.
   *
   * @throws io.barnabas.metadata.image.MetadataReplayException if it contradicts itself
   */
  public static ClusterImage read(KafkaMetadataLog log, String clusterId) {
    ImageDelta delta = new ImageDelta(ClusterImage.empty(clusterId));
    log.snapshot().forEach(delta::replay);
    RecordTransactions transactions = new RecordTransactions();
    for (List<Message> batch : log.committed()) {
      transactions.replayable(batch).forEach(delta::replay);
    }
    return delta.applyUpTo(log.endOffset() - 1);
  }

  /**
   * The image to go on with, at the same offset: this node leads every partition in a new epoch, as
   * after any start of Kafka's; the node's registration, and those of others, are gone, for it
   * registers anew; the features have the levels of this release.
   */
  public static ClusterImage takenOver(ClusterImage kafka, int nodeId) {
    ImageDelta delta =
        carriedOver(kafka, nodeId, KnownFeature.recordsAt(MetadataVersion.NEWEST), true);
    delta.replay(new ProducerIdsRecord().brokerId(-1).nextProducerId(firstProducerId(kafka)));
    return delta.applyUpTo(kafka.offset());
  }

  /**
   * The reverse of {@link #takenOver}: a single node's image for a Kafka with these feature levels.
   */
  public static ClusterImage rolledBack(ClusterImage own, int nodeId, Map<String, Short> levels) {
    List<FeatureLevelRecord> features =
        levels.entrySet().stream()
            .map(it -> new FeatureLevelRecord().name(it.getKey()).featureLevel(it.getValue()))
            .toList();
    ImageDelta delta = carriedOver(own, nodeId, features, RollbackReview.hasGroupConfigs(levels));
    own.acls()
        .byId()
        .forEach(
            (id, acl) -> {
              if (acl.equals(SchemasClaim.ACL)) {
                delta.replay(new RemoveAccessControlEntryRecord().id(id));
              }
            });
    delta.replay(new ProducerIdsRecord().brokerId(-1).nextProducerId(own.nextProducerId()));
    return delta.applyUpTo(own.offset());
  }

  private static ImageDelta carriedOver(
      ClusterImage image, int nodeId, List<FeatureLevelRecord> features, boolean hasGroupConfigs) {
    ImageDelta delta = new ImageDelta(ClusterImage.empty(image.clusterId()));
    features.forEach(delta::replay);
    image.forEachRecord(
        record -> {
          switch (record) {
            case PartitionRecord partition -> delta.replay(ledBy(nodeId, partition));
            case TopicRecord topic -> delta.replay(topic);
            case ConfigRecord config when config.name().equals(DefaultReplication.KEY) -> {}
            case ConfigRecord config
                when hasGroupConfigs || config.resourceType() != ConfigResource.Type.GROUP.id() ->
                delta.replay(config);
            case AccessControlEntryRecord acl -> delta.replay(acl);
            case ClientQuotaRecord quota -> delta.replay(quota);
            case UserScramCredentialRecord credential -> delta.replay(credential);
            case DelegationTokenRecord token -> delta.replay(token);
            default -> {}
          }
        });
    return delta;
  }

  /**
   * After a rollback Kafka counts on from its own next id, and would drop a new producer's batches
   * as duplicates if ours had used that id. The gap grows with Kafka's log, so that a second
   * takeover does not repeat the ids of the first.
   */
  private static long firstProducerId(ClusterImage kafka) {
    return kafka.nextProducerId() + (kafka.offset() + 1) * PRODUCER_IDS_PER_RECORD;
  }

  private static PartitionRecord ledBy(int nodeId, PartitionRecord partition) {
    return partition
        .leader(nodeId)
        .isr(List.of(nodeId))
        .eligibleLeaderReplicas(null)
        .lastKnownElr(null)
        .leaderRecoveryState(RECOVERED)
        .leaderEpoch(partition.leaderEpoch() + 1)
        .partitionEpoch(partition.partitionEpoch() + 1);
  }
}
