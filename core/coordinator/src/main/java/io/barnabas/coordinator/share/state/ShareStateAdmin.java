package io.barnabas.coordinator.share.state;

import java.util.concurrent.CompletionStage;

/**
 * The way from a group coordinator to the share coordinators, on whichever broker they are. An
 * instance belongs to one shard, on which its stages complete. While a coordinator moves or loads,
 * a call is retried for some seconds. Then, or on any other error, the stage fails with a {@link
 * io.barnabas.protocol.RefusedException} that has the share coordinator's error code.
 */
public interface ShareStateAdmin {
  /**
   * Creates the state, or resets it (InitializeShareGroupState).
   *
   * @param stateEpoch the group's epoch; below the stored one it is FENCED_STATE_EPOCH
   * @param startOffset -1 leaves it to {@code share.auto.offset.reset}
   */
  CompletionStage<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset);

  /** Deletes the state; succeeds where there is none (DeleteShareGroupState). */
  CompletionStage<Void> delete(SharePartitionKey key);

  /** Reads the summary (ReadShareGroupStateSummary). */
  CompletionStage<ShareStateSummary> summarize(SharePartitionKey key);
}
