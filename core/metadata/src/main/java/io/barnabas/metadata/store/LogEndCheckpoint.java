package io.barnabas.metadata.store;

import io.barnabas.environment.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records how much of the metadata log was synced, to distinguish a torn write from data loss.
 * Written after the log's sync and before any acknowledgement.
 *
 * @param isReplicated whether other controllers have the log too
 */
public record LogEndCheckpoint(LogEnd end, boolean isReplicated) {
  static final String FILE_NAME = "log-end-checkpoint";

  /** Empty for a log that Kafka or an earlier release has written. Blocking. */
  public static Optional<LogEndCheckpoint> read(Volume volume, Path folder) throws IOException {
    return new ChecksummedFile(volume, folder, FILE_NAME)
        .read()
        .map(it -> new LogEndCheckpoint(new LogEnd(it.getInt(), it.getLong()), it.get() != 0));
  }

  /** Blocking. */
  public void write(Volume volume, Path folder) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + Long.BYTES + 1);
    content.putInt(end.epoch()).putLong(end.offset()).put((byte) (isReplicated ? 1 : 0));
    new ChecksummedFile(volume, folder, FILE_NAME).write(content.flip());
  }
}
