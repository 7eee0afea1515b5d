package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The {@code .txncrc} file, which stores a transaction index's minimum entry count and the CRC-32C
 * of those entries. Without this file, a lost or truncated index would expose aborted records as
 * committed. Blocking.
 */
public record TransactionIndexChecksum(int entries, int crc) {
  private static final int BYTES = 2 * Integer.BYTES;

  /** Returns empty if the file is absent, as in Kafka's logs. A malformed file matches no index. */
  public static Optional<TransactionIndexChecksum> read(Volume volume, SegmentPaths paths)
      throws IOException {
    if (!volume.exists(paths.transactionChecksum())) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    try (VolumeFile file = volume.open(paths.transactionChecksum(), OpenMode.READ)) {
      file.read(bytes, 0);
    }
    return Optional.of(new TransactionIndexChecksum(bytes.getInt(0), bytes.getInt(Integer.BYTES)));
  }

  /** Writes in place without a sync, because a torn write only causes an index rebuild. */
  public void write(Volume volume, SegmentPaths paths) throws IOException {
    try (VolumeFile file = volume.open(paths.transactionChecksum(), OpenMode.WRITE)) {
      file.write(0, ByteBuffer.allocate(BYTES).putInt(entries).putInt(crc).flip());
    }
  }
}
