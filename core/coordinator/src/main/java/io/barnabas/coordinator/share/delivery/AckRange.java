package io.barnabas.coordinator.share.delivery;

import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.List;

/** A member's acknowledgement of an inclusive range of offsets. */
public record AckRange(long firstOffset, long lastOffset, Type type) {
  public enum Type {
    /** There is no record at the offset. */
    GAP,
    ACCEPT,
    RELEASE,
    REJECT,
    RENEW
  }

  /**
   * An acknowledgement batch from a request, with either one type for all offsets or one per
   * offset.
   */
  public record Batch(long firstOffset, long lastOffset, List<Byte> types) {}

  private static final List<Type> BY_ID = List.of(Type.values());

  /**
   * Converts the batches of one partition to ranges.
   *
   * @param mayRenew the request's IsRenewAck flag
   * @throws RefusedException INVALID_REQUEST if the batches are malformed, out of order or
   *     overlapping
   */
  public static List<AckRange> of(List<Batch> batches, boolean mayRenew) {
    List<AckRange> ranges = new ArrayList<>();
    long previousLast = -1;
    for (Batch batch : batches) {
      require(batch.firstOffset <= batch.lastOffset, "ends before it begins");
      require(batch.firstOffset >= previousLast, "overlaps the one before it");
      require(batch.lastOffset < Long.MAX_VALUE, "ends beyond the last possible offset");
      int count = batch.types.size();
      require(
          count == 1 || (count > 1 && batch.lastOffset - batch.firstOffset == count - 1),
          "needs one type, or one for each offset");
      addRuns(batch, mayRenew, ranges);
      previousLast = batch.lastOffset;
    }
    return ranges;
  }

  private static void addRuns(Batch batch, boolean mayRenew, List<AckRange> ranges) {
    long first = batch.firstOffset;
    for (int i = 0; i < batch.types.size(); i++) {
      byte id = batch.types.get(i);
      require(id >= 0 && id < BY_ID.size(), "has an unknown type");
      require(mayRenew || BY_ID.get(id) != Type.RENEW, "renews without IsRenewAck");
      boolean isLast = i == batch.types.size() - 1;
      if (isLast || batch.types.get(i + 1) != id) {
        long last = isLast ? batch.lastOffset : batch.firstOffset + i;
        ranges.add(new AckRange(first, last, BY_ID.get(id)));
        first = last + 1;
      }
    }
  }

  private static void require(boolean condition, String complaint) {
    if (!condition) {
      throw RefusedException.invalidRequest("An acknowledgement batch " + complaint);
    }
  }
}
