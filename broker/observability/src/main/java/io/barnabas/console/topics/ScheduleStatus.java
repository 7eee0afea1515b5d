package io.barnabas.console.topics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The pending records of one partition of a schedule topic. The leader returns this status when a
 * DescribeProducers request asks for it in a tagged field.
 *
 * @param overdue the number of records that have been due for more than a second
 * @param problem why delivery is blocked; empty if it is not
 * @param next the earliest records due at or after the requested time, sorted by due time
 */
@Internal
public record ScheduleStatus(
    long pending, long overdue, boolean isLoading, String problem, List<Entry> next) {
  public static final int MAX_LISTED = 1_000;
  private static final int TAG = 10_001;

  public record Entry(long dueMs, long offset) {
    public static final Comparator<Entry> ORDER =
        Comparator.comparingLong(Entry::dueMs).thenComparingLong(Entry::offset);
  }

  /**
   * Selects the record at {@code offset} if it is pending. Otherwise selects the earliest {@code
   * count} records due at or after {@code fromMs}. Pass the offset -1 to select by time only.
   */
  public record Query(long fromMs, int count, long offset) {
    private static final int BYTES = 20;

    public Query(long fromMs, int count) {
      this(fromMs, count, -1);
    }

    public static Query ofOffset(long offset) {
      return new Query(0, 0, offset);
    }

    public List<RawTaggedField> toTags() {
      return List.of(
          new RawTaggedField(
              TAG,
              ByteBuffer.allocate(BYTES).putLong(fromMs).putInt(count).putLong(offset).flip()));
    }

    public static Optional<Query> in(List<RawTaggedField> tags) {
      return tagIn(tags)
          .filter(it -> it.remaining() >= BYTES)
          .map(it -> new Query(it.getLong(), Math.clamp(it.getInt(), 0, MAX_LISTED), it.getLong()));
    }
  }

  public List<RawTaggedField> toTags() {
    byte[] text = problem.getBytes(UTF_8);
    ByteBuffer bytes =
        ByteBuffer.allocate(21 + 16 * next.size() + text.length)
            .putLong(pending)
            .putLong(overdue)
            .put((byte) (isLoading ? 1 : 0))
            .putInt(next.size());
    next.forEach(it -> bytes.putLong(it.dueMs()).putLong(it.offset()));
    return List.of(new RawTaggedField(TAG, bytes.put(text).flip()));
  }

  public static Optional<ScheduleStatus> in(List<RawTaggedField> tags) {
    return tagIn(tags).map(ScheduleStatus::read);
  }

  private static ScheduleStatus read(ByteBuffer bytes) {
    long pending = bytes.getLong();
    long overdue = bytes.getLong();
    boolean isLoading = bytes.get() != 0;
    List<Entry> next = new ArrayList<>();
    for (int left = bytes.getInt(); left > 0; left--) {
      next.add(new Entry(bytes.getLong(), bytes.getLong()));
    }
    return new ScheduleStatus(pending, overdue, isLoading, UTF_8.decode(bytes).toString(), next);
  }

  private static Optional<ByteBuffer> tagIn(List<RawTaggedField> tags) {
    return tags.stream().filter(it -> it.tag() == TAG).map(it -> it.bytes().slice()).findFirst();
  }
}
