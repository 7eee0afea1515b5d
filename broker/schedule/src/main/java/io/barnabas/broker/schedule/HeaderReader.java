package io.barnabas.broker.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the scheduling headers of a record. The fields hold the result for the last record read.
 */
final class HeaderReader {
  private static final byte[][] NAMES =
      Stream.of(
              ScheduleHeaders.DELAY,
              ScheduleHeaders.AT,
              ScheduleHeaders.CANCEL,
              ScheduleHeaders.DONE,
              ScheduleHeaders.ID)
          .map(it -> it.getBytes(UTF_8))
          .toArray(byte[][]::new);

  /** In the order of {@link #NAMES}. */
  enum Kind {
    DELAY,
    AT,
    CANCEL,
    DONE
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  Kind kind = Kind.DONE;

  /** The delay for DELAY, or the due time since the epoch for AT. */
  long ms;

  /** Valid until the next record. */
  @Nullable ByteBuffer id;

  long[] doneOffsets = {};

  private final @Nullable ByteBuffer[] values = new ByteBuffer[NAMES.length];

  /**
   * The header value last parsed into {@link #ms}. Cached because most records have the same value.
   */
  private @Nullable ByteBuffer parsed;

  /**
   * Parses the record's headers. If they are invalid, throws an {@link IllegalArgumentException}
   * that says how to fix them.
   */
  void read(RecordScanner record) {
    record.lastHeaders(NAMES, values);
    Kind before = kind;
    ByteBuffer value = null;
    for (int at = 0; at < KINDS.size(); at++) {
      if (values[at] != null) {
        if (value != null) {
          parsed = null;
          throw new IllegalArgumentException(
              "it has more than one of the headers schedule-delay, schedule-at and schedule-cancel. A delivered record keeps its headers, so remove the old one");
        }
        value = values[at];
        kind = KINDS.get(at);
      }
    }
    if (value == null) {
      throw new IllegalArgumentException(
          "it needs a header such as schedule-delay=30m, schedule-at=2027-01-31T09:00:00Z or schedule-cancel=ID");
    }
    if (kind != before || !value.equals(parsed)) {
      parse(value);
    }
    id = kind == Kind.CANCEL ? value : values[KINDS.size()];
    if (id != null && !id.hasRemaining()) {
      throw new IllegalArgumentException("its schedule-id or schedule-cancel is empty");
    }
  }

  private void parse(ByteBuffer value) {
    parsed = null;
    byte[] bytes = new byte[value.remaining()];
    value.get(value.position(), bytes);
    String text = new String(bytes, UTF_8);
    switch (kind) {
      case DELAY -> ms = ScheduleHeaders.delayMs(text);
      case AT -> ms = ScheduleHeaders.timeMs(text);
      case DONE -> doneOffsets = Receipt.offsetsIn(text);
      case CANCEL -> {}
    }
    parsed = ByteBuffer.wrap(bytes);
  }
}
