package io.barnabas.record.legacy;

import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads messages of the formats v0 and v1. */
public final class LegacyMessages {
  private LegacyMessages() {}

  /**
   * The records of a message: one, or those inside a compressed wrapper. Their offsets are
   * absolute; inside a v1 wrapper they are relative, and the wrapper has the offset of the last.
   *
   * @param maxExpandedBytes what the content of a wrapper may come to when decompressed
   * @throws InvalidBatchException if the message or one inside it is malformed, its checksum is
   *     wrong, or it expands to more bytes
   */
  public static List<Record> read(RecordBatch message, int maxExpandedBytes) {
    List<Record> records = new ArrayList<>();
    try (RecordScanner record = new LegacyScanner(message, maxExpandedBytes)) {
      while (record.next()) {
        ByteBuffer key = record.keyCopy();
        ByteBuffer value = record.valueCopy();
        records.add(new Record(record.offset(), record.timestampMs(), key, value, List.of()));
      }
    }
    return records;
  }

  /** As {@link RecordBatch#scan}, for a batch that may be of an old format. */
  public static RecordScanner scanAnyFormat(RecordBatch batch, long maxExpandedBytes) {
    return batch.isLegacy()
        ? new LegacyScanner(batch, maxExpandedBytes)
        : batch.scan(maxExpandedBytes);
  }
}
