package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The headers with which a record reaches the target: its own, and those that name its source. */
final class DeliveredHeaders {
  private static final int MAX_HEADERS = 10_000;
  static final String TOO_MANY = "it has more than " + MAX_HEADERS + " headers";

  private static final Set<String> OF_SOURCE =
      Set.of(ScheduleHeaders.SOURCE, ScheduleHeaders.SOURCE_AT, ScheduleHeaders.SOURCE_ID);

  private DeliveredHeaders() {}

  /** Empty if the record has too many. */
  static Optional<List<RecordHeader>> stored(RecordScanner record) {
    return record.headers(MAX_HEADERS, 4 << 20);
  }

  static List<RecordHeader> of(List<RecordHeader> stored, String source) {
    List<RecordHeader> headers = new ArrayList<>(stored.size() + OF_SOURCE.size());
    ByteBuffer time = null;
    ByteBuffer id = null;
    for (RecordHeader header : stored) {
      if (!OF_SOURCE.contains(header.key())) {
        headers.add(header);
      }
      time = header.key().equals(ScheduleHeaders.AT) ? header.value() : time;
      id = header.key().equals(ScheduleHeaders.ID) ? header.value() : id;
    }
    if (time != null) {
      headers.add(new RecordHeader(ScheduleHeaders.SOURCE_AT, time.duplicate()));
    }
    if (id != null) {
      headers.add(new RecordHeader(ScheduleHeaders.SOURCE_ID, id.duplicate()));
    }
    headers.add(new RecordHeader(ScheduleHeaders.SOURCE, ByteBuffer.wrap(source.getBytes(UTF_8))));
    return headers;
  }

  /**
   * An upper bound on a record's size in the target, before compression. Any of its headers may be
   * copied once.
   */
  static long maxRecordBytes(RecordScanner record, long storedBytes, String topic) {
    int addedBytes = 100;
    return 2 * storedBytes - record.keyBytes() - record.valueBytes() + topic.length() + addedBytes;
  }
}
