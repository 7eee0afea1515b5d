package io.barnabas.replication.backup;

import io.barnabas.log.producer.ProducerStates;
import io.barnabas.record.RecordBatch;
import java.util.HashSet;
import java.util.Set;

/** Finds the transactions behind a gap that may have begun before its end. */
final class TornTransactions {
  private final ProducerStates producers;
  private final Set<Long> torn = new HashSet<>();

  /** The producers with a batch since the last gap. */
  private final Set<Long> seen = new HashSet<>();

  private boolean hasGap;

  TornTransactions(ProducerStates producers) {
    this.producers = producers;
  }

  /** To be called before the open transactions are aborted. */
  void onGap() {
    hasGap = true;
    seen.clear();
    producers.activeProducers().stream()
        .filter(it -> it.currentTransactionStartOffset() >= 0)
        .forEach(it -> torn.add(it.producerId()));
  }

  /** Takes a batch before the producer states do. True if it is the marker of a torn one. */
  boolean isEndedBy(RecordBatch batch) {
    if (!hasGap || !batch.isTransactional()) {
      return false;
    }
    long producerId = batch.producerId();
    boolean isFirst = seen.add(producerId);
    if (batch.isControl()) {
      return torn.remove(producerId);
    }
    if (isFirst && batch.baseSequence() <= 0) {
      torn.remove(producerId); // no record of this epoch comes before it
    } else if (isFirst && !followsLast(batch)) {
      torn.add(producerId);
    }
    return false;
  }

  private boolean followsLast(RecordBatch batch) {
    return producers
        .activeProducer(batch.producerId())
        .filter(it -> it.producerEpoch() == batch.producerEpoch())
        .filter(it -> it.lastSequence() == batch.baseSequence() - 1)
        .isPresent();
  }

  boolean contains(long producerId) {
    return torn.contains(producerId);
  }
}
