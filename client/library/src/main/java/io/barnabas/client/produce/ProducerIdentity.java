package io.barnabas.client.produce;

import io.barnabas.record.RecordBatch;

/** What a cluster knows a producer by, so that a repeated attempt does not write twice (KIP-98). */
record ProducerIdentity(long id, short epoch) {
  /** Of a producer that is not idempotent. */
  static final ProducerIdentity NONE =
      new ProducerIdentity(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH);

  boolean isNone() {
    return id == RecordBatch.NO_PRODUCER_ID;
  }
}
