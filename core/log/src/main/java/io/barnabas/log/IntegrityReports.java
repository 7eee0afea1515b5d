package io.barnabas.log;

import io.barnabas.log.integrity.Corruption;
import io.barnabas.log.integrity.LogIntegrity;

/**
 * Tells a log's listener what is wrong with its files, as long as a state is the log's: a read that
 * a truncation has overtaken fails too.
 */
record IntegrityReports(PartitionLog log, LogState state, LogListener listener)
    implements LogIntegrity {
  @Override
  public void report(Throwable failure) {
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
}
