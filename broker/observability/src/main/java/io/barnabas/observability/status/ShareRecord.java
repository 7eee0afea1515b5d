package io.barnabas.observability.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * One record's state in a share group. If a DescribeShareGroupOffsets request has the tagged field
 * {@link #TAG} with an offset, the partition's leader adds this to its response. Kafka skips the
 * field.
 *
 * @param deliveries -1 if the count is no longer stored
 */
public record ShareRecord(State state, int deliveries) {
  public static final int TAG = 10_001;
  public static final ShareRecord FINISHED = new ShareRecord(State.FINISHED, -1);
  public static final ShareRecord UNKNOWN = new ShareRecord(State.UNKNOWN, -1);

  /** The states of KIP-932 and KIP-1191, plus two for records whose exact state is not stored. */
  public enum State {
    AVAILABLE,
    ACQUIRED,
    ACKNOWLEDGED,
    ARCHIVING,
    ARCHIVED,
    /** Acknowledged, archived or skipped. The exact state is no longer stored. */
    FINISHED,
    UNKNOWN
  }

  /** Whether the record will never be delivered again. */
  public boolean isFinished() {
    return state == State.FINISHED || state == State.ACKNOWLEDGED || state == State.ARCHIVED;
  }

  public ByteBuffer toBytes() {
    byte[] name = state.name().getBytes(UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + name.length).putInt(deliveries).put(name).flip();
  }

  public static ShareRecord of(ByteBuffer field) {
    ByteBuffer bytes = field.duplicate();
    int deliveries = bytes.remaining() < Integer.BYTES ? -1 : bytes.getInt();
    String name = UTF_8.decode(bytes).toString();
    return Stream.of(State.values())
        .filter(it -> it.name().equals(name))
        .map(it -> new ShareRecord(it, deliveries))
        .findFirst()
        .orElse(UNKNOWN);
  }
}
