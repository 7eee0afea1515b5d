package io.barnabas.broker.handler.transaction;

import io.barnabas.broker.partition.Failure;
import io.barnabas.protocol.ErrorCode;

/** What a producer is told when its coordinator refuses. */
final class Refusal {
  private Refusal() {}

  /**
   * @param firstVersionWithFenced the first version whose clients know PRODUCER_FENCED; those of
   *     old understand INVALID_PRODUCER_EPOCH
   */
  static ErrorCode of(Failure failure, short version, int firstVersionWithFenced) {
    ErrorCode error = failure.error();
    return error == ErrorCode.PRODUCER_FENCED && version < firstVersionWithFenced
        ? ErrorCode.INVALID_PRODUCER_EPOCH
        : error;
  }
}
