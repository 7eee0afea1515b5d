package io.barnabas.client.produce;

import java.util.concurrent.atomic.LongAdder;

/**
 * A producer's metrics since it was opened.
 *
 * <pre>{@code
 * long failed = producer.metrics().failedRecords();
 * }</pre>
 *
 * @param sentRecords acknowledged by a broker
 * @param failedRecords accepted by {@code send}, but never acknowledged
 * @param retriedRecords counted once for each retry
 * @param splitBatches rejected as too large, and resent in halves
 * @param requests produce requests
 * @param sentBytes the size of the batches in those requests
 * @param bufferedBytes how much of {@code buffer.memory} is in use now
 */
public record ProducerMetrics(
    long sentRecords,
    long failedRecords,
    long retriedRecords,
    long splitBatches,
    long requests,
    long sentBytes,
    long bufferedBytes) {
  static final class Counters {
    final LongAdder sent = new LongAdder();
    final LongAdder failed = new LongAdder();
    final LongAdder retried = new LongAdder();
    final LongAdder splits = new LongAdder();
    final LongAdder requests = new LongAdder();
    final LongAdder bytes = new LongAdder();

    ProducerMetrics snapshot(long bufferedBytes) {
      return new ProducerMetrics(
          sent.sum(),
          failed.sum(),
          retried.sum(),
          splits.sum(),
          requests.sum(),
          bytes.sum(),
          bufferedBytes);
    }
  }
}
