package io.barnabas.replication;

import io.barnabas.environment.task.Stages;

/**
 * Tracks the log start offset that a crash would leave, by which DeleteRecords is confirmed. To be
 * used on the partition's shard.
 */
final class DurableStart {
  /** As in Kafka, a deletion that awaits no follower succeeds even with a timeout of 0. */
  static final int MIN_WAIT_MS = 5_000;

  private final Replica replica;
  private final Replica.Owner owner;
  private long checkpointed;
  private boolean isCheckpointing;

  DurableStart(Replica replica, Replica.Owner owner) {
    this.replica = replica;
    this.owner = owner;
    this.checkpointed = replica.log().logStartOffset();
  }

  /** If it lags behind the log start offset, it catches up in the background. */
  long offset() {
    long offset = replica.whole().startOffset();
    if (offset > checkpointed && !isCheckpointing) {
      checkpoint(offset);
    }
    return Math.min(offset, checkpointed);
  }

  /** A truncation may have lowered the log start offset. */
  void onCut() {
    checkpointed = Math.min(checkpointed, replica.log().logStartOffset());
  }

  /** Awaits the deletion too: recovery trusts the checkpoint only if the leader epochs agree. */
  private void checkpoint(long offset) {
    isCheckpointing = true;
    Stages.whenDone(
        replica.log().deleteRecordsBefore(offset).thenCompose(_ -> owner.checkpointStart()),
        (_, failure) -> {
          isCheckpointing = false;
          if (replica.role() instanceof PartitionFollower follower) {
            follower.onChange();
          }
          if (failure == null) {
            checkpointed = Math.min(offset, replica.log().logStartOffset());
            if (replica.role() instanceof PartitionLeader leader) {
              leader.advance();
            }
          }
        });
  }
}
