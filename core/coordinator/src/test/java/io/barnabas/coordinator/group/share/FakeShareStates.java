package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Share coordinators whose responses a test can hold back or fail. */
public final class FakeShareStates implements ShareStateAdmin {
  final Map<SharePartitionKey, ShareStateSummary> states = new TreeMap<>();
  Predicate<SharePartitionKey> fails = _ -> false;
  CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

  private boolean isForgetful;

  /** Returns a fake that stores no state, so it uses no heap per group. */
  public static ShareStateAdmin forgetful() {
    FakeShareStates states = new FakeShareStates();
    states.isForgetful = true;
    return states;
  }

  @Override
  public CompletionStage<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset) {
    return gate.thenRun(
        () -> {
          check(key);
          if (states.getOrDefault(key, ShareStateSummary.UNINITIALIZED).stateEpoch() > stateEpoch) {
            throw new RefusedException(ErrorCode.FENCED_STATE_EPOCH, "too old");
          }
          if (!isForgetful) {
            states.put(key, new ShareStateSummary(stateEpoch, 0, startOffset, 0));
          }
        });
  }

  @Override
  public CompletionStage<Void> delete(SharePartitionKey key) {
    return gate.thenRun(
        () -> {
          check(key);
          states.remove(key);
        });
  }

  private void check(SharePartitionKey key) {
    if (fails.test(key)) {
      throw new RefusedException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "down");
    }
  }

  @Override
  public CompletionStage<ShareStateSummary> summarize(SharePartitionKey key) {
    return gate.thenApply(_ -> states.getOrDefault(key, ShareStateSummary.UNINITIALIZED));
  }

  List<Long> starts() {
    return states.values().stream().map(ShareStateSummary::startOffset).toList();
  }
}
