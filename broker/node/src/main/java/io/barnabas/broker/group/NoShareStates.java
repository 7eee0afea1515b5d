package io.barnabas.broker.group;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A stand-in for nodes without share coordinators. Every call fails. */
public final class NoShareStates implements ShareStateAdmin {
  @Override
  public CompletionStage<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset) {
    return unavailable();
  }

  @Override
  public CompletionStage<Void> delete(SharePartitionKey key) {
    return unavailable();
  }

  @Override
  public CompletionStage<ShareStateSummary> summarize(SharePartitionKey key) {
    return unavailable();
  }

  private static <T> CompletionStage<T> unavailable() {
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "there is no share coordinator"));
  }
}
