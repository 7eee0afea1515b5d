package io.barnabas.log.partition;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Stages;
import io.barnabas.log.Corruption;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogIntegrity;
import io.barnabas.log.state.LogState;
import java.util.concurrent.CompletionStage;

/**
 * Reports corruption and read failures to a log's listener. Reports are dropped once {@code state}
 * is no longer the log's current state, because a concurrent truncation also makes reads fail.
 */
record IntegrityReports(PartitionLog log, LogState state, LogListener listener)
    implements LogIntegrity {
  /**
   * Flushes before reporting, because corrupt unsynced bytes may come from a failed write-back. In
   * that case the flush fails, and the log reopens from the journal.
   */
  @Override
  public void report(Throwable failure) {
    if (failure instanceof DamagedSegmentException
        && isCurrent()
        && log.recoveryPoint() < state.writtenOffset()) {
      Stages.whenDone(log.flush(), (_, _) -> tell(failure));
    } else {
      tell(failure);
    }
  }

  @Override
  public CompletionStage<Void> rebuildIndexes(Segment sealed) {
    return log.scrub().mendIndexes(new LocalTier(log).lane(DiskUse.COLD_READ), sealed, true);
  }

  private void tell(Throwable failure) {
    if (isCurrent()) {
      Corruption.in(failure)
          .ifPresentOrElse(
              found -> listener.onCorruption(log, found),
              () -> listener.onReadFailure(log, failure));
    }
  }

  @Override
  public boolean isCurrent() {
    return log.unavailable().isEmpty() && log.state() == state;
  }

  @Override
  public boolean isReplaceable() {
    return listener.isReplaceable();
  }

  @Override
  public boolean awaitsRepair() {
    return listener.awaitsRepair();
  }
}
