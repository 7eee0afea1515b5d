package io.barnabas.log.journal;

import io.barnabas.log.DataLoss;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * What a journal must at least consist of.
 *
 * @param firstSequence of the oldest file that is needed
 * @param lastSequence of the newest
 * @param fileCount how many are needed: a file that could not be begun leaves its number out
 * @param lastEnd up to where the newest is committed
 */
record JournalExtent(long firstSequence, long lastSequence, int fileCount, long lastEnd) {
  static final JournalExtent EMPTY = new JournalExtent(0, 0, 0, 0);
  static final int BYTES = 32;
  private static final int CRC_AT = 28;

  ByteBuffer encode() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    bytes.putLong(firstSequence).putLong(lastSequence).putInt(fileCount).putLong(lastEnd);
    return bytes.putInt(JournalFormat.crc(bytes, 0, CRC_AT)).flip();
  }

  /** Empty where it is torn or corrupt. */
  static Optional<JournalExtent> decode(ByteBuffer file, int at) {
    if (file.limit() < at + BYTES
        || file.getInt(at + CRC_AT) != JournalFormat.crc(file, at, at + CRC_AT)) {
      return Optional.empty();
    }
    ByteBuffer bytes = file.slice(at, BYTES);
    return Optional.of(
        new JournalExtent(bytes.getLong(), bytes.getLong(), bytes.getInt(), bytes.getLong()));
  }

  /** Compares it with what a start has found. */
  DataLoss missingFrom(List<JournalScan.FoundFile> found) {
    List<JournalScan.FoundFile> needed =
        found.stream()
            .filter(it -> it.sequence() >= firstSequence && it.sequence() <= lastSequence)
            .toList();
    if (needed.size() < fileCount) {
      return DataLoss.likely(
          "%d of %d journal files are missing or unreadable"
              .formatted(fileCount - needed.size(), fileCount));
    }
    return needed.isEmpty() || needed.getLast().end() >= lastEnd
        ? DataLoss.NONE
        : DataLoss.likely(
            "%s is readable up to position %d, and was committed up to %d"
                .formatted(needed.getLast().path(), needed.getLast().end(), lastEnd));
  }
}
