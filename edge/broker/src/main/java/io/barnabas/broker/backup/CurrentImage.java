package io.barnabas.broker.backup;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AllocateProducerIdsRequest;
import io.barnabas.replication.remote.Bucket;
import io.barnabas.replication.remote.ShardStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Proves that this node's metadata is current, and that its cluster owns the bucket. Home shard.
 */
@Internal
public record CurrentImage(Shard home, ControllerLink controller, Bucket bucket, int nodeId) {
  private static final long POLL_MS = 20;
  private static final long TIMEOUT_NS = 30_000_000_000L;

  CompletionStage<ClusterImage> get() {
    return generation().thenCompose(_ -> catchUp());
  }

  /**
   * Completes with an image that has all that was committed before the call. Only a write proves
   * that, and a block of producer ids is the one that changes nothing else.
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
                    ErrorCode.BROKER_NOT_AVAILABLE, "the controller answers " + error);
              }
              return await(block.producerIdStart(), home.clock().monotonicNs() + TIMEOUT_NS);
            });
  }

  private CompletionStage<ClusterImage> await(long producerId, long deadlineNs) {
    if (controller.image().nextProducerId() > producerId) {
      return CompletableFuture.completedStage(controller.image());
    }
    if (home.clock().monotonicNs() > deadlineNs) {
      throw new RefusedException(ErrorCode.REQUEST_TIMED_OUT, "this node's metadata is behind");
    }
    return Stages.after(home, POLL_MS).thenCompose(_ -> await(producerId, deadlineNs));
  }

  CompletionStage<Long> generation() {
    return bucket.generation().whenCompleteAsync((_, _) -> {}, home);
  }

  ShardStore store() {
    return new ShardStore(bucket.store(), home);
  }
}
