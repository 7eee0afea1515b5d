package io.barnabas.coordinator.share.state;

import java.util.concurrent.CompletionStage;

/**
 * The group coordinator's client for the share coordinators on any broker. An instance is confined
 * to one shard, on which its stages complete. A call is retried for a few seconds while a
 * coordinator moves or loads. After that, or on any other error, it fails with a {@link
 * io.barnabas.protocol.RefusedException} carrying the share coordinator's error code.
 */
public interface ShareStateAdmin {
  /**
   * Creates or resets the state (InitializeShareGroupState).
   *
   * @param stateEpoch the group epoch; a value below the stored epoch fails with FENCED_STATE_EPOCH
   * @param startOffset -1 to let {@code share.auto.offset.reset} decide
   */
  CompletionStage<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset);

  /** Deletes the state, if any (DeleteShareGroupState). */
  CompletionStage<Void> delete(SharePartitionKey key);

  /** Reads the summary (ReadShareGroupStateSummary). */
  CompletionStage<ShareStateSummary> summarize(SharePartitionKey key);
}
