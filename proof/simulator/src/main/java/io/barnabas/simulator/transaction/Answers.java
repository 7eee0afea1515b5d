package io.barnabas.simulator.transaction;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;

/** What an error code tells a transactional producer. */
enum Answers {
  DONE,
  TRY_AGAIN,
  /** This transaction will not be committed; the producer has to begin anew. */
  GIVE_UP;

  static Answers of(short code, Object answer) {
    ErrorCode error = WireClient.errorOf(code);
    return switch (error) {
      case NONE, DUPLICATE_SEQUENCE_NUMBER -> DONE;
      case NOT_COORDINATOR,
          COORDINATOR_NOT_AVAILABLE,
          COORDINATOR_LOAD_IN_PROGRESS,
          CONCURRENT_TRANSACTIONS,
          NOT_ENOUGH_REPLICAS,
          REQUEST_TIMED_OUT,
          FENCED_LEADER_EPOCH,
          UNKNOWN_LEADER_EPOCH,
          NOT_LEADER_OR_FOLLOWER,
          KAFKA_STORAGE_ERROR,
          UNKNOWN_TOPIC_OR_PARTITION ->
          TRY_AGAIN;
      case INVALID_PRODUCER_EPOCH,
          PRODUCER_FENCED,
          INVALID_PRODUCER_ID_MAPPING,
          INVALID_TXN_STATE,
          TRANSACTION_ABORTABLE,
          UNKNOWN_PRODUCER_ID,
          OUT_OF_ORDER_SEQUENCE_NUMBER ->
          GIVE_UP;
      default -> throw new Violation("A producer was answered " + error + ": " + answer);
    };
  }
}
