package io.barnabas.coordinator.share.state;

import java.util.concurrent.CompletionStage;

/**
 * A partition leader's client for the share coordinators. An instance is confined to one shard, on
 * which its stages complete. Calls are not retried, and fail with {@link
 * io.barnabas.protocol.RefusedException}.
 */
public interface ShareStateStore {
  /** Reads the state, and fences the writes of lower leader epochs. */
  CompletionStage<ShareState> read(SharePartitionKey key, int leaderEpoch);

  /** Completes when the write is committed. A failed write may still have been committed. */
  CompletionStage<Void> write(SharePartitionKey key, ShareState write);

  CompletionStage<ShareStateSummary> readSummary(SharePartitionKey key);
}
