package io.barnabas.protocol;

import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a leader asks for a change that Kafka's leaders never ask for. It is a tagged field of a
 * partition in AlterPartition, and allows an ISR that lacks the leader.
 */
public enum IsrChangeReason {
  /** The leader leaves the ISR, because its disk has stalled or is slow. */
  DISK(10_000, "its disk has stalled or is slow"),

  /** Either the leader or some followers leave the ISR, because these can't reach it. */
  CUT(10_001, "its followers can't fetch from this broker"),

  /** The preferred replica takes over. That may complete a reassignment. */
  RETURN(10_002, "another replica is preferred");

  private final int tag;
  private final String text;

  IsrChangeReason(int tag, String text) {
    this.tag = tag;
    this.text = text;
  }

  /** For the log of a partition's leader. */
  public String text() {
    return text;
  }

  public RawTaggedField field() {
    return TaggedFields.empty(tag);
  }

  public static Optional<IsrChangeReason> in(List<RawTaggedField> fields) {
    return Stream.of(values()).filter(it -> TaggedFields.has(fields, it.tag)).findFirst();
  }
}
