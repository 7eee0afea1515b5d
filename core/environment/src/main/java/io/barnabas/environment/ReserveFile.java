package io.barnabas.environment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves disk space against other processes, and releases it in steps when the disk is full. Log
 * recovery needs that space, and so does the metadata change that frees the disk. All calls block.
 */
public record ReserveFile(Path directory) {
  private static final Logger LOG = LoggerFactory.getLogger(ReserveFile.class);
  private static final int BASE_BYTES = 4 << 20;
  private static final int STEP_BYTES = 64 << 10;
  private static final int MAX_HEADROOM_BYTES = 1 << 20;

  private Path path() {
    return directory.resolve("disk-reserve");
  }

  /**
   * The headroom never exceeds the default {@code log.disk.reserve.bytes}, so that producers cannot
   * use it up.
   */
  private long headroom(Volume volume) throws IOException {
    return Math.min(MAX_HEADROOM_BYTES, volume.totalBytes(directory) / 100);
  }

  /**
   * Grows the file towards the base size plus {@code recoveryBytes}, limited by the free space and
   * by an eighth of the file system. Returns whether the target size was reached, and never throws.
   */
  public boolean grow(Volume volume, long recoveryBytes) {
    try {
      long totalBytes = volume.totalBytes(directory);
      if (totalBytes == Long.MAX_VALUE) {
        return true; // an elastic file system
      }
      long room = Math.min(BASE_BYTES, volume.usableBytes(directory) - 4 * headroom(volume));
      try (VolumeFile file = volume.open(path(), Volume.OpenMode.WRITE)) {
        long wanted = Math.min(totalBytes / 8, BASE_BYTES + recoveryBytes);
        long end = Math.min(wanted, file.size() + room);
        long size = file.size();
        if (size < 2 * BASE_BYTES || !allocate(volume, file, size, end)) {
          ByteBuffer step = ByteBuffer.allocate(STEP_BYTES);
          for (long at = size; at + STEP_BYTES <= end; at += STEP_BYTES) {
            file.write(at, noise(step.clear(), at));
          }
        }
        return end == wanted || size >= wanted;
      }
    } catch (IOException e) {
      LOG.debug("{} can't grow: {}", path(), e.toString());
      return false;
    }
  }

  /**
   * Allocates blocks without writing them, and returns whether that consumed space. On a
   * copy-on-write file system it may not.
   */
  private boolean allocate(Volume volume, VolumeFile file, long start, long end)
      throws IOException {
    long usableBytes = volume.usableBytes(directory);
    return start < end
        && file.allocate(start, end - start)
        && volume.usableBytes(directory) < usableBytes;
  }

  /** Generates pseudo-random bytes, because zeros take no space on a compressing file system. */
  private static ByteBuffer noise(ByteBuffer bytes, long seed) {
    long[] values = new long[64]; // bulk puts: single ones are slow before JIT warm-up
    long value = seed;
    for (LongBuffer longs = bytes.asLongBuffer(); longs.hasRemaining(); longs.put(values)) {
      for (int i = 0; i < values.length; i++) {
        value = value * 6364136223846793005L + 1442695040888963407L;
        values[i] = value;
      }
    }
    return bytes;
  }

  /** Releases enough space for a log write of this size and the small files written after it. */
  public void makeRoom(Volume volume, long bytes) throws IOException {
    long headroom = headroom(volume);
    release(volume, bytes + headroom - volume.usableBytes(directory), headroom);
  }

  /**
   * Retries a log's work on a full disk, releasing more of the reserve each time. The last part of
   * the reserve is kept for metadata.
   */
  public <T> T retryForLog(Volume volume, DiskWork<T> work) throws IOException {
    return retry(volume, work, false);
  }

  /** Retries a metadata write on a full disk, releasing more of the reserve each time. */
  public <T> T retryForMetadata(Volume volume, DiskWork<T> work) throws IOException {
    return retry(volume, work, true);
  }

  private <T> T retry(Volume volume, DiskWork<T> work, boolean takesAll) throws IOException {
    for (long bytes = STEP_BYTES; ; bytes *= 2) {
      try {
        return work.run(volume);
      } catch (IOException e) {
        if (!volume.exists(path())
            || volume.usableBytes(directory) > BASE_BYTES
            || !release(volume, bytes, takesAll ? 0 : headroom(volume))) {
          throw e;
        }
      }
    }
  }

  private boolean release(Volume volume, long bytes, long keptBytes) throws IOException {
    if (bytes <= 0 || !volume.exists(path())) {
      return false;
    }
    try (VolumeFile file = volume.open(path(), Volume.OpenMode.WRITE)) {
      long size = file.size();
      long left = Math.max(keptBytes, size - bytes);
      if (left >= size) {
        return false;
      }
      file.truncate(left);
      file.sync();
      LOG.warn("The disk is full: released {} bytes of {}, {} are left", size - left, path(), left);
      return true;
    }
  }
}
