package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The {@code .txncrc} file: how many entries a transaction index has at least, and their CRC-32C.
 * Without it a lost or shortened index would show aborted records as committed. Blocking.
 */
public record TransactionIndexChecksum(int entries, int crc) {
  private static final int BYTES = 2 * Integer.BYTES;

  /** Empty where there is none, as in Kafka's folders. A malformed one matches no index. */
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

  /** In place and unsynced: what a crash tears only has the index rebuilt. */
  public void write(Volume volume, SegmentPaths paths) throws IOException {
    try (VolumeFile file = volume.open(paths.transactionChecksum(), OpenMode.WRITE)) {
      file.write(0, ByteBuffer.allocate(BYTES).putInt(entries).putInt(crc).flip());
    }
  }
}
