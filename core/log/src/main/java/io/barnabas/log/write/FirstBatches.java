package io.barnabas.log.write;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the batch with which a producer begins in an empty log. One with a sequence above 0 may
 * have overtaken a batch that came too early, and would shut it out (KAFKA-15591). Or its topic was
 * created again. A retry tells which, since a producer repeats its oldest batch first.
 */
final class FirstBatches {
  /** Further producers begin anywhere, as they do in a log with records. */
  private static final int MAX_PRODUCERS = 64;

  private final Map<Long, Integer> firstRefused = new HashMap<>();

  /** Whether the batch has the sequence 0, or is a retry. */
  boolean admits(RecordBatch batch) {
    long producerId = batch.producerId();
    if (firstRefused.size() >= MAX_PRODUCERS && !firstRefused.containsKey(producerId)) {
      return true;
    }
    if (batch.baseSequence() > firstRefused.getOrDefault(producerId, 0)) {
      firstRefused.putIfAbsent(producerId, batch.baseSequence());
      return false;
    }
    return true;
  }

  /** Kafka's fix answers OUT_OF_ORDER_SEQUENCE_NUMBER, which librdkafka takes as fatal. */
  static RefusedException refusal(RecordBatch batch) {
    return new RefusedException(
        ErrorCode.NOT_LEADER_OR_FOLLOWER,
        "Producer %d begins an empty partition with sequence number %d: retry from the oldest batch"
            .formatted(batch.producerId(), batch.baseSequence()));
  }
}
