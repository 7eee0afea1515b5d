package io.barnabas.coordinator.share.state;

import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;

/**
 * The persisted state of an inclusive range of offsets.
 *
 * @param state one of the constants, or an unknown value written by a newer broker
 * @param dueMs the wall-clock time before which a released record is not delivered; 0 for none
 */
public record StateBatch(
    long firstOffset, long lastOffset, byte state, short deliveryCount, long dueMs) {
  public static final byte AVAILABLE = 0;
  public static final byte ACKNOWLEDGED = 2;

  /** Undeliverable, with its dead letter not yet written (KIP-1191). */
  public static final byte ARCHIVING = 3;

  public static final byte ARCHIVED = 4;

  /** Far above any tag that Kafka will assign. Kafka skips the field. */
  private static final int DUE_TAG = 10_000;

  /** Builds a batch from the fields common to requests, responses and records. */
  public static StateBatch of(
      long first, long last, byte state, short deliveryCount, List<RawTaggedField> tagged) {
    long dueMs = TaggedFields.findLong(tagged, DUE_TAG).orElse(0L);
    return new StateBatch(first, last, state, deliveryCount, dueMs);
  }

  /** Carries the due time, for which Kafka's formats have no field. */
  public List<RawTaggedField> taggedFields() {
    return dueMs == 0 ? List.of() : List.of(TaggedFields.ofLong(DUE_TAG, dueMs));
  }

  public StateBatch between(long first, long last) {
    return first == firstOffset && last == lastOffset
        ? this
        : new StateBatch(first, last, state, deliveryCount, dueMs);
  }

  /**
   * Appends this batch to a list, merging it with the last batch if they are adjacent and have the
   * same state.
   */
  public void appendTo(List<StateBatch> batches) {
    StateBatch before = batches.isEmpty() ? null : batches.getLast();
    if (before != null
        && before.lastOffset + 1 == firstOffset
        && before.state == state
        && before.deliveryCount == deliveryCount
        && before.dueMs == dueMs) {
      batches.set(batches.size() - 1, between(before.firstOffset, lastOffset));
    } else {
      batches.add(this);
    }
  }
}
