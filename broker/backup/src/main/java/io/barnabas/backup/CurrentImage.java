package io.barnabas.backup;

import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AllocateProducerIdsRequest;
import io.barnabas.remotelog.Bucket;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.concurrent.CompletionStage;

/**
 * Verifies that this node's metadata is up to date and that its cluster owns the bucket. Confined
 * to the home shard.
 */
public record CurrentImage(Shard home, ControllerLink controller, Bucket bucket, int nodeId) {
  private static final long TIMEOUT_MS = 30_000;

  CompletionStage<ClusterImage> get() {
    return generation().thenCompose(_ -> catchUp());
  }

  /**
   * Completes with an image that includes everything committed before the call. Proving this takes
   * a metadata write, so the method allocates a block of producer ids, which has no other effect.
   */
  public CompletionStage<ClusterImage> catchUp() {
    BrokerRegistration self = controller.image().brokers().get(nodeId);
    var request =
        new AllocateProducerIdsRequest()
            .brokerId(nodeId)
            .brokerEpoch(self == null ? -1 : self.epoch());
    return controller
        .submit(new Command.AllocateProducerIds(request))
        .thenCompose(
            block -> {
              if (block.errorCode() != ErrorCode.NONE.code()) {
                ErrorCode error = ErrorCode.forCode(block.errorCode());
                throw new RefusedException(
                    ErrorCode.BROKER_NOT_AVAILABLE, "the controller responded with " + error);
              }
              return ImageWait.until(
                  home,
                  TIMEOUT_MS,
                  () -> controller.image().nextProducerId() > block.producerIdStart());
            })
        .thenApply(_ -> controller.image());
  }

  CompletionStage<Long> generation() {
    return bucket.generation().whenCompleteAsync((_, _) -> {}, home);
  }

  ShardStore store() {
    return new ShardStore(bucket.store(), home);
  }
}
