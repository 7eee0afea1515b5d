package io.barnabas.log.write;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether an empty log accepts a producer's first batch. A batch with a sequence above 0
 * may have overtaken a rejected earlier batch, which could then never be appended (KAFKA-15591).
 * But it is valid if the topic was recreated. Forcing a retry distinguishes the cases, because a
 * producer resends its oldest batch first.
 */
final class FirstSequenceCheck {
  /** Producers beyond this number may start at any sequence, as in a non-empty log. */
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

  /**
   * Kafka's fix returns OUT_OF_ORDER_SEQUENCE_NUMBER, but librdkafka treats that error as fatal.
   */
  static RefusedException refusal(RecordBatch batch) {
    return new RefusedException(
        ErrorCode.NOT_LEADER_OR_FOLLOWER,
        "Producer %d sent sequence number %d as its first batch to an empty partition: retry from the oldest batch"
            .formatted(batch.producerId(), batch.baseSequence()));
  }
}
