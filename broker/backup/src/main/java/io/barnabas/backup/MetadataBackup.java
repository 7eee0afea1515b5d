package io.barnabas.backup;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Saves a metadata copy for each restore point. Points share a copy while the metadata is
 * unchanged.
 */
final class MetadataBackup {
  /** Limits the number of restore points that one corrupt copy can make unusable. */
  private static final int MAX_POINTS_PER_COPY = 30;

  /**
   * The next producer id is compared in steps of this size. A restore skips far more ids than this.
   */
  private static final long PRODUCER_IDS = 1_000_000;

  private final BrokerConfig broker;
  private final MetadataCopies copies;
  private MetadataCopies.Name last = new MetadataCopies.Name(0, 0);
  private ClusterImage copied = ClusterImage.empty("");

  MetadataBackup(BrokerConfig broker, ShardStore store) {
    this.broker = broker;
    copies = new MetadataCopies(store, broker.backup());
  }

  CompletionStage<Attempt> save(
      ClusterImage image, long generation, long pointNumber, @Nullable RestorePoint before) {
    boolean isCurrent =
        before != null
            && before.metadataName().equals(last)
            && pointNumber - last.number() < MAX_POINTS_PER_COPY
            && essence(image).equals(copied);
    Supplier<CompletionStage<Void>> write = () -> write(image, generation, pointNumber);
    return (isCurrent
            ? ObjectStoreException.ifLost(copies.verifyChecksum(last), _ -> write.get())
            : write.get())
        .thenApply(_ -> new Attempt(last.number(), last.id()));
  }

  private CompletionStage<Void> write(ClusterImage image, long generation, long number) {
    Shard home = copies.store().shard();
    var name = new MetadataCopies.Name(generation, number, home.randomness().nextLong() | 1);
    var copy =
        new MetadataCopies.Copy(
            home.clock().wallMs(),
            EffectiveConfig.of(broker, image).backup().retentionDefaults(),
            image);
    return copies
        .write(name, copy)
        .thenRun(
            () -> {
              last = name;
              copied = essence(image);
            });
  }

  /** Returns the image without the values that change even in an idle cluster. */
  private static ClusterImage essence(ClusterImage image) {
    ImageDelta delta = new ImageDelta(image);
    BucketClaim claim = BucketClaim.of(image);
    new BucketClaim(claim.ownerId(), claim.generation(), 0).records().forEach(delta::replay);
    delta.replay(
        new ProducerIdsRecord()
            .brokerId(-1)
            .nextProducerId((image.nextProducerId() / PRODUCER_IDS + 1) * PRODUCER_IDS));
    return delta.applyUpTo(0);
  }
}
