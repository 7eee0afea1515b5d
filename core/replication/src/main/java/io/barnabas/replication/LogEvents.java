package io.barnabas.replication;

import io.barnabas.log.Corruption;
import io.barnabas.log.LogException.StorageFailure;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import org.jspecify.annotations.Nullable;

/** Passes a log's events to its replica's role and owner. Confined to the partition's shard. */
final class LogEvents implements LogListener {
  private final Replica.Owner owner;

  /** Null while the log is opening. */
  private @Nullable Replica replica;

  LogEvents(Replica.Owner owner) {
    this.owner = owner;
  }

  void attach(Replica opened) {
    replica = opened;
  }

  @Override
  public void onWritten(PartitionLog log, long writtenOffset) {
    if (replica != null) {
      Invariants.checkOffsets(log);
      replica.appendTimer.onWritten(log, writtenOffset);
      replica.role().onWritten();
    }
  }

  @Override
  public void onLogStartOffset(PartitionLog log, long logStartOffset) {
    if (replica != null) {
      replica.signal();
    }
    owner.onLogStartOffset(log, logStartOffset);
  }

  @Override
  public void onStorageFailure(PartitionLog log, StorageFailure failure) {
    owner.onStorageFailure(log, failure);
  }

  @Override
  public void onCorruption(PartitionLog log, Corruption found) {
    owner.onCorruption(log, found);
  }

  @Override
  public void onReadFailure(PartitionLog log, Throwable failure) {
    owner.onReadFailure(log, failure);
  }

  @Override
  public boolean isReplaceable() {
    return owner.isReplaceable();
  }

  @Override
  public boolean awaitsRepair() {
    return owner.awaitsRepair();
  }
}
