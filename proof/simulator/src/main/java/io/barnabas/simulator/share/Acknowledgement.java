package io.barnabas.simulator.share;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import java.util.List;

/** What a member says of one delivery. */
record Acknowledgement(DeliveryHistory partition, Delivery delivery, Verdict type) {
  enum Verdict {
    GAP(0),
    ACCEPT(1),
    RELEASE(2),
    REJECT(3),
    RENEW(4);

    private final byte id;

    Verdict(int id) {
      this.id = (byte) id;
    }
  }

  AcknowledgementBatch send() {
    if (type != Verdict.RENEW) {
      partition.letGo(delivery, type == Verdict.ACCEPT);
    }
    return new AcknowledgementBatch()
        .firstOffset(delivery.offset())
        .lastOffset(delivery.offset())
        .acknowledgeTypes(List.of(type.id));
  }

  /** After any other error it may have taken effect or not. */
  void answered(ErrorCode error, long nowNs) {
    if (type == Verdict.ACCEPT && error == ErrorCode.NONE) {
      partition.acceptConfirmed(delivery, nowNs);
    } else if (type == Verdict.ACCEPT
        && (error == ErrorCode.INVALID_RECORD_STATE || error == ErrorCode.INVALID_REQUEST)) {
      partition.acceptRefused(delivery);
    }
  }
}
