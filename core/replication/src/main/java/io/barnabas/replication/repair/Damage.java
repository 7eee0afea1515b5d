package io.barnabas.replication.repair;

import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.replication.repair.Verdict.Finding;
import org.jspecify.annotations.Nullable;

/**
 * A corrupt or diverged log, and the state of its repair.
 *
 * @param finding DAMAGED, KEPT or REPAIRED. A KEPT log has opened since it was found damaged
 * @param epochs the leader epochs if the damage prevents the log from opening; otherwise null
 * @param oldEndOffset the log end offset before the repair. Until a REPAIRED log reaches it again,
 *     a delayed fetch from before the repair could wrongly add the replica to the ISR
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

  /** The first offset of this log whose record the leader lacks. */
  long ownFromOffset() {
    return fault instanceof Fault.Diverged(long offset, String _) ? offset : Long.MAX_VALUE;
  }

  /** Whether the log's end and leader epochs are intact, so that it can follow without a repair. */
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
