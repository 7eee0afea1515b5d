package io.barnabas.log.compaction;

import io.barnabas.log.producer.ProducerBatch;
import io.barnabas.log.producer.ProducerState;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.producer.ProducerTable;
import io.barnabas.record.RecordBatch;

/**
 * Knows the last batch of each producer that a log remembers. It stays whatever becomes of its
 * records, for without it a recovery from the log alone would not know the producer.
 */
record LastBatches(ProducerTable producers) {

  static LastBatches of(ProducerStates producers) {
    return new LastBatches(producers.frozen());
  }

  /** A marker is the last where the producer's epoch has begun with it, and is no further. */
  boolean contains(RecordBatch batch) {
    ProducerState producer = producers.get(batch.producerId());
    if (producer == null) {
      return false;
    }
    ProducerBatch last = producer.lastBatch();
    return batch.isControl()
        ? last == null && producer.epoch() == batch.producerEpoch()
        : last != null && last.lastOffset() == batch.lastOffset();
  }
}
