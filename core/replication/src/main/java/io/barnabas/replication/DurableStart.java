package io.barnabas.replication;

import io.barnabas.environment.Stages;

/**
 * Tracks the log start offset that would survive a crash, which DeleteRecords waits for. Confined
 * to the partition's shard.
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

  /** The durable log start offset. Starts a checkpoint in the background if it lags. */
  long offset() {
    long offset = replica.whole().startOffset();
    if (offset > checkpointed && !isCheckpointing) {
      checkpoint(offset);
    }
    return Math.min(offset, checkpointed);
  }

  /** Called after a truncation, which may have lowered the log start offset. */
  void onCut() {
    checkpointed = Math.min(checkpointed, replica.log().logStartOffset());
  }

  /**
   * Awaits the deletion too: recovery trusts the checkpoint only if the leader epochs agree. If the
   * checkpoint is lost, it trusts the epochs only if the segment reaches their start.
   */
  private void checkpoint(long offset) {
    isCheckpointing = true;
    Stages.whenDone(
        replica
            .log()
            .deleteRecordsBefore(offset)
            .thenCompose(
                _ -> replica.log().recoveryPoint() < offset ? replica.log().flush() : Stages.done())
            .thenCompose(_ -> owner.checkpointStart()),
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
