package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.schedule.PendingRange;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
              ScheduleHeaders.ID,
              ScheduleHeaders.SOURCE,
              ScheduleHeaders.SOURCE_AT,
              ScheduleHeaders.SOURCE_ID,
              ScheduleHeaders.LOG,
              ScheduleHeaders.PENDING)
          .map(it -> it.getBytes(UTF_8))
          .toArray(byte[][]::new);

  // Indexes in NAMES.
  private static final int DELAY = 0;
  private static final int AT = 1;
  private static final int CANCEL = 2;
  private static final int ID = 4;
  private static final int SOURCE = 5;
  private static final int SOURCE_AT = 6;
  private static final int SOURCE_ID = 7;
  private static final int LOG = 8;
  private static final int PENDING = 9;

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

  /** Without the encoding of the client's library. Valid until the next record. */
  @Nullable ByteBuffer id;

  /**
   * The id came with the headers of a delivered record, and so replaces nothing. A topic-wide id
   * always replaces.
   */
  boolean isIdInherited;

  long[] doneOffsets = {};

  private final boolean hasKeyedIds;
  private final @Nullable ByteBuffer[] values = new ByteBuffer[NAMES.length];

  /**
   * The header value last parsed into {@link #ms}. Cached because most records have the same value.
   */
  private @Nullable ByteBuffer parsed;

  HeaderReader(boolean hasKeyedIds) {
    this.hasKeyedIds = hasKeyedIds;
  }

  /**
   * Parses the record's headers. If they are invalid, throws an {@link IllegalArgumentException}
   * that says how to fix them.
   */
  void read(RecordScanner record, long appendedMs) {
    record.lastHeaders(NAMES, values);
    if (values[SOURCE] != null) {
      dropInherited(record, appendedMs);
    }
    Kind before = kind;
    ByteBuffer value = null;
    for (int at = 0; at < KINDS.size(); at++) {
      if (values[at] != null) {
        if (value != null) {
          parsed = null;
          throw new IllegalArgumentException(
              "it has more than one of the headers schedule-delay, schedule-at and schedule-cancel. Keep one");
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
    id = decodedId(kind == Kind.CANCEL ? value : values[ID]);
    if (id != null && !id.hasRemaining()) {
      throw new IllegalArgumentException("its schedule-id or schedule-cancel is empty");
    }
    isIdInherited =
        hasKeyedIds
            && kind != Kind.CANCEL
            && values[SOURCE] != null
            && hasSourceId()
            && !surroundSource(record, ScheduleHeaders.ID, ScheduleHeaders.ID);
  }

  /**
   * Only Spring's JSON envelope changes an id that is passed on. Any other new spelling is the
   * application's own, and stored records rely on its replacing.
   */
  private boolean hasSourceId() {
    ByteBuffer idAsSent = values[ID];
    return id != null
        && idAsSent != null
        && (idAsSent.get(idAsSent.position()) == '{'
            ? id.equals(decodedId(values[SOURCE_ID]))
            : idAsSent.equals(values[SOURCE_ID]));
  }

  private static @Nullable ByteBuffer decodedId(@Nullable ByteBuffer value) {
    return value == null ? null : ScheduleHeaders.id(value);
  }

  /**
   * Lets a new instruction win over that of the delivered record. Records that 0.5.0 delivered have
   * no copy of their time. In doubt the delay wins, which is never early.
   */
  private void dropInherited(RecordScanner record, long appendedMs) {
    ByteBuffer time = values[AT];
    if (values[CANCEL] != null && (time != null || values[DELAY] != null)) {
      values[AT] = null;
      values[DELAY] = null;
      return;
    }
    if (time == null || values[DELAY] == null) {
      return;
    }
    ByteBuffer spent = values[SOURCE_AT];
    boolean isTimeInherited =
        spent == null
            ? timeMs(time) <= appendedMs
                && values[SOURCE_ID] == null
                && !surroundSource(record, ScheduleHeaders.DELAY, ScheduleHeaders.AT)
            : timeMs(time) == timeMs(spent);
    values[isTimeInherited ? AT : DELAY] = null;
  }

  /**
   * Whether the order shows that the application has appended the second header to a delivered
   * record with the first.
   */
  private static boolean surroundSource(RecordScanner record, String first, String second) {
    List<String> names =
        DeliveredHeaders.stored(record).orElse(List.of()).stream().map(RecordHeader::key).toList();
    int source = names.lastIndexOf(ScheduleHeaders.SOURCE);
    return names.indexOf(first) < source && source < names.lastIndexOf(second);
  }

  private void parse(ByteBuffer value) {
    parsed = null;
    switch (kind) {
      case DELAY -> ms = ScheduleHeaders.delayMs(textOf(value));
      case AT -> ms = timeMs(value);
      case DONE -> doneOffsets = Receipt.offsetsIn(textOf(value));
      case CANCEL -> {}
    }
    parsed = ByteBuffer.allocate(value.remaining()).put(value.duplicate()).flip();
  }

  private static long timeMs(ByteBuffer value) {
    return ScheduleHeaders.timeMs(
        isBinaryLong(value) ? Long.toString(value.getLong(value.position())) : textOf(value));
  }

  private static boolean isBinaryLong(ByteBuffer value) {
    return value.remaining() == Long.BYTES && value.get(value.position()) == 0;
  }

  private static String textOf(ByteBuffer value) {
    byte[] bytes = new byte[value.remaining()];
    value.get(value.position(), bytes);
    return new String(bytes, UTF_8);
  }

  boolean addsRecord() {
    return kind == Kind.DELAY || kind == Kind.AT;
  }

  /** The record must have an id. */
  IdTable.Id hashedId(@Nullable ByteBuffer key) {
    return IdTable.Id.of(Objects.requireNonNull(id)).within(hasKeyedIds ? key : null);
  }

  /** The partition for which a receipt was written. Those of 0.5.0 name none. */
  @Nullable ByteBuffer receiptLabel() {
    return values[LOG];
  }

  Optional<PendingRange> pendingRange() {
    return Optional.ofNullable(values[PENDING]).map(PendingRange::read);
  }
}
