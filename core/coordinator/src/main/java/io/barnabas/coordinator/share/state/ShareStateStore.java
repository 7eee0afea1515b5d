package io.barnabas.coordinator.share.state;

import java.util.concurrent.CompletionStage;

/**
 * The way from a partition's leader to the share coordinators. An instance belongs to one shard, on
 * which its stages complete. Each call is one attempt, and fails with {@link
 * io.barnabas.protocol.RefusedException}.
 */
public interface ShareStateStore {
  /** Reads the state, and fences the writes of lower leader epochs. */
  CompletionStage<ShareState> read(SharePartitionKey key, int leaderEpoch);

  /** Completes when the write is committed. One that fails may be committed all the same. */
  CompletionStage<Void> write(SharePartitionKey key, ShareState write);

  CompletionStage<ShareStateSummary> readSummary(SharePartitionKey key);
}
