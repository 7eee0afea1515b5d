package io.barnabas.remotelog.backup;

import io.barnabas.log.producer.ProducerStates;
import io.barnabas.record.RecordBatch;
import java.util.HashSet;
import java.util.Set;

/** Finds torn transactions: those that continue after a gap, and may have lost records in it. */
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

  /** Whether the batch is a torn transaction's marker. Call before updating the producer state. */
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
      torn.remove(producerId); // the producer epoch starts with this batch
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
