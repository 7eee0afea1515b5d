package io.barnabas.coordinator.runtime;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.TransactionMarker;
import java.util.List;

/**
 * Rejects a producer's write before replay if the log would reject it later. Otherwise, later
 * decisions would depend on the write and fail with it. The checks throw {@link RefusedException}.
 *
 * @param uncommitted the batches that precede the write, in order
 */
record ProducerFence(CoordinatorLog log, List<PendingBatch> uncommitted) {
  void check(ProducerIdentity producer) {
    int newest = log.producerEpoch(producer.id());
    for (PendingBatch batch : uncommitted) {
      TransactionMarker marker = batch.marker();
      ProducerIdentity writer = marker == null ? batch.producer() : producerOf(marker);
      if (writer != null && writer.id() == producer.id()) {
        newest = Math.max(newest, writer.epoch());
      }
    }
    if (producer.epoch() < newest) {
      throw new RefusedException(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          "The producer %d is in epoch %d, not %d"
              .formatted(producer.id(), newest, producer.epoch()));
    }
  }

  void check(TransactionMarker marker) {
    check(producerOf(marker));
    log.check(marker);
    uncommitted.forEach(batch -> checkBehind(batch, marker));
  }

  private static void checkBehind(PendingBatch batch, TransactionMarker marker) {
    if (marker.raisesEpoch() && producerOf(marker).equals(batch.producer())) {
      throw new RefusedException(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          "Producer %d has begun its next transaction".formatted(marker.producerId()));
    }
    TransactionMarker earlier = batch.marker();
    if (earlier != null
        && earlier.producerId() == marker.producerId()
        && earlier.coordinatorEpoch() > marker.coordinatorEpoch()) {
      throw new RefusedException(
          ErrorCode.TRANSACTION_COORDINATOR_FENCED,
          "The coordinator of producer %d has epoch %d, not %d"
              .formatted(
                  marker.producerId(), earlier.coordinatorEpoch(), marker.coordinatorEpoch()));
    }
  }

  private static ProducerIdentity producerOf(TransactionMarker marker) {
    return new ProducerIdentity(marker.producerId(), marker.producerEpoch());
  }
}
