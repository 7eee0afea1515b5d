package io.barnabas.log;

import io.barnabas.record.RecordBatch;

/**
 * Stands for a transaction that is to begin in a log, while its coordinator is asked whether it
 * knows of that (KIP-890). It is good until the transaction begins, or the marker of one comes: by
 * then the coordinator's answer may be about a transaction that has ended. Who gets one keeps it
 * and shows it again; only the log looks into it.
 */
public final class Verification {
  private final short epoch;
  private final long askedMs;
  private int lowestSequence;

  public Verification(RecordBatch batch, long askedMs) {
    this.epoch = batch.producerEpoch();
    this.askedMs = askedMs;
    this.lowestSequence = batch.baseSequence();
  }

  public boolean isOf(RecordBatch batch) {
    return batch.producerEpoch() == epoch;
  }

  public long askedMs() {
    return askedMs;
  }

  /** Several batches may wait for the answer; they may come back in another order. */
  public void join(RecordBatch batch) {
    lowestSequence = Math.min(lowestSequence, batch.baseSequence());
  }

  public boolean isFirst(RecordBatch batch) {
    return batch.baseSequence() <= lowestSequence;
  }
}
