package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * An in-memory summary of consecutive entries in a transaction index file.
 *
 * @param firstEntry the index of the block's first entry in the file
 * @param firstOffset the lowest first offset of the block's transactions
 * @param last the block's last entry
 * @param crc the CRC-32C of the block's bytes; Kafka's format has no checksum
 */
public record AbortedBlock(
    SegmentPaths paths,
    int firstEntry,
    int count,
    long firstOffset,
    AbortedTransaction last,
    int crc) {
  public static final int MAX_ENTRIES = 1024;

  /**
   * The transactions, ordered by marker. Blocking.
   *
   * @throws MalformedFileException if the file does not have them any more
   */
  public List<AbortedTransaction> read(Volume volume) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(count * TransactionIndex.ENTRY_BYTES);
    CRC32C found = new CRC32C();
    try (VolumeFile file = volume.open(paths.transactionIndex(), OpenMode.READ)) {
      found.update(
          bytes.array(), 0, file.read(bytes, (long) firstEntry * TransactionIndex.ENTRY_BYTES));
    } catch (NoSuchFileException e) {
      throw volume.exists(paths.log())
          ? new MalformedFileException(paths.transactionIndex(), "missing")
          : e;
    }
    if (bytes.hasRemaining() || (int) found.getValue() != crc) {
      throw new MalformedFileException(
          paths.transactionIndex(), "corrupt at or after entry " + firstEntry);
    }
    return TransactionIndex.decode(bytes.flip());
  }
}
