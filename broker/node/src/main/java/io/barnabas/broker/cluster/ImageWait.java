package io.barnabas.broker.cluster;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Waits until this node's metadata image contains a change, because the controller's response may
 * arrive first.
 */
public final class ImageWait {
  private static final long POLL_MS = 5;

  private ImageWait() {}

  /** Completes on the shard, or fails with REQUEST_TIMED_OUT. */
  public static CompletionStage<Void> until(
      Shard shard, long timeoutMs, BooleanSupplier hasChange) {
    long deadlineNs = shard.clock().monotonicNs() + timeoutMs * 1_000_000;
    return Stages.repeat(
        shard,
        () -> {
          if (hasChange.getAsBoolean()) {
            return CompletableFuture.completedStage(false);
          }
          if (shard.clock().monotonicNs() > deadlineNs) {
            throw new RefusedException(
                ErrorCode.REQUEST_TIMED_OUT,
                "The controller has applied the change, but this broker's metadata is behind. Try again.");
          }
          return Stages.after(shard, POLL_MS).thenApply(_ -> true);
        });
  }
}
