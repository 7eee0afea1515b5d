package io.barnabas.log.journal;

import io.barnabas.log.DataLoss;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The minimum that a complete journal must contain.
 *
 * @param firstSequence the sequence number of the oldest needed file
 * @param lastSequence the sequence number of the newest file
 * @param fileCount the number of needed files; a file that could not be started leaves a gap in the
 *     sequence
 * @param lastEnd the committed position in the newest file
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

  /** Returns empty if the slot is torn or corrupt. */
  static Optional<JournalExtent> decode(ByteBuffer file, int at) {
    if (file.limit() < at + BYTES
        || file.getInt(at + CRC_AT) != JournalFormat.crc(file, at, at + CRC_AT)) {
      return Optional.empty();
    }
    ByteBuffer bytes = file.slice(at, BYTES);
    return Optional.of(
        new JournalExtent(bytes.getLong(), bytes.getLong(), bytes.getInt(), bytes.getLong()));
  }

  /** Compares this extent with the files found at startup. */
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
            "%s is readable only up to position %d, but was committed up to %d"
                .formatted(needed.getLast().path(), needed.getLast().end(), lastEnd));
  }
}
