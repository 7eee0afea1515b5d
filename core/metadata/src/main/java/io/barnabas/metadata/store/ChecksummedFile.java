package io.barnabas.metadata.store;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A small checksummed file, overwritten in place with one sync. Its content is redundant, so a torn
 * or corrupt file is treated as absent. All I/O is blocking.
 */
public record ChecksummedFile(Volume volume, Path folder, String name) {
  /** The length of the content, and its CRC-32C. */
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  public Optional<ByteBuffer> read() throws IOException {
    Path path = folder.resolve(name);
    ByteBuffer file = volume.exists(path) ? volume.readFully(path) : ByteBuffer.allocate(0);
    int length = file.limit() < HEADER_BYTES ? 0 : file.getInt(0);
    if (length <= 0 || length > file.limit() - HEADER_BYTES) {
      return Optional.empty();
    }
    return Optional.of(file.slice(HEADER_BYTES, length))
        .filter(content -> checksum(content) == file.getInt(Integer.BYTES));
  }

  public void write(ByteBuffer content) throws IOException {
    Path path = folder.resolve(name);
    boolean isNew = !volume.exists(path);
    ByteBuffer whole = ByteBuffer.allocate(HEADER_BYTES + content.remaining());
    whole.putInt(content.remaining()).putInt(checksum(content)).put(content.duplicate());
    try (VolumeFile file = volume.open(path, OpenMode.WRITE)) {
      file.write(0, whole.flip());
      file.sync();
    }
    if (isNew) {
      volume.syncDirectory(folder);
    }
  }

  /** Computes the CRC-32C without changing the buffer's position. */
  public static int checksum(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content.duplicate());
    return (int) crc.getValue();
  }
}
