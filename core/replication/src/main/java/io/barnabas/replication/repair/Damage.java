package io.barnabas.replication.repair;

import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.integrity.Corruption;
import io.barnabas.replication.repair.Verdict.Finding;
import org.jspecify.annotations.Nullable;

/**
 * A corrupt or diverged log, and how far its repair is.
 *
 * @param finding DAMAGED, KEPT or REPAIRED. A KEPT log has opened since it was found damaged
 * @param epochs of a log that the damage keeps from opening; null for one that opens
 * @param oldEndOffset until a REPAIRED log is that long, a late fetch could get it into the ISR
 */
record Damage(
    Fault fault, Finding finding, long foundMs, @Nullable LeaderEpochs epochs, long oldEndOffset) {
  Damage {
    if (finding == Finding.NONE
        || finding == Finding.INCOMPLETE
        || (epochs != null && finding != Finding.DAMAGED)) {
      throw new IllegalStateException("Invariant violated: " + fault + " is " + finding);
    }
  }

  Damage as(Finding next) {
    return new Damage(fault, next, foundMs, null, oldEndOffset);
  }

  Damage repaired(long nowMs, long endOffset) {
    return new Damage(fault, Finding.REPAIRED, nowMs, null, endOffset);
  }

  Corruption corruption() {
    return fault instanceof Fault.Corrupt(Corruption found)
        ? found
        : new Corruption.WholeLog(fault.text());
  }

  /** From here on the leader lacks this log's records. */
  long ownFromOffset() {
    return fault instanceof Fault.Diverged(long offset, String _) ? offset : Long.MAX_VALUE;
  }

  /** Whether the log's end and epochs are sound, so that it can follow a leader as it is. */
  boolean isLocal() {
    return epochs == null && (isAtStart() || corruption() instanceof Corruption.InSegment);
  }

  boolean liesFrom(long offset) {
    return (fault instanceof Fault.Diverged && ownFromOffset() >= offset)
        || (corruption() instanceof Corruption.InSegment found && found.baseOffset() >= offset);
  }

  boolean isAtStart() {
    return finding != Finding.REPAIRED && corruption() instanceof Corruption.MissingStart;
  }
}
