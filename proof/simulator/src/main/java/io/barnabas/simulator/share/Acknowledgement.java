package io.barnabas.simulator.share;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import java.util.List;

/** A share group member's acknowledgement of one delivery. */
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

  /** Records an accept as confirmed or rejected. Any other error leaves its outcome unknown. */
  void answered(ErrorCode error, long nowNs) {
    if (type == Verdict.ACCEPT && error == ErrorCode.NONE) {
      partition.acceptConfirmed(delivery, nowNs);
    } else if (type == Verdict.ACCEPT
        && (error == ErrorCode.INVALID_RECORD_STATE || error == ErrorCode.INVALID_REQUEST)) {
      partition.acceptRefused(delivery);
    }
  }
}
