package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.TimestampedOffset;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Searches an index file without loading it: a lookup reads a few entries and one page, which is
 * cheaper than keeping megabytes of index for segments that are seldom read. Blocking.
 */
public final class IndexFile implements Closeable {
  /** So much is read about as quickly as one entry. */
  private static final int WINDOW_BYTES = 4096;

  private final VolumeFile file;
  private final int entryBytes;
  private final int entries;

  /** The entries that were read last, from the number {@link #windowStart} on. */
  private ByteBuffer window = ByteBuffer.allocate(0);

  private int windowStart;

  private IndexFile(VolumeFile file, int entryBytes) throws IOException {
    this.file = file;
    this.entryBytes = entryBytes;
    this.entries = (int) (file.size() / entryBytes);
  }

  /**
   * Where a scan for an offset begins.
   *
   * @param maxEntries how many entries are to be believed
   */
  public static int floorPosition(Volume volume, SegmentPaths paths, int maxEntries, long offset)
      throws IOException {
    try (IndexFile index = open(volume, paths.offsetIndex(), OffsetIndex.ENTRY_BYTES)) {
      return index.floorPosition(offset - paths.baseOffset(), maxEntries);
    }
  }

  /** The same in an open file, without waiting for the device; -1 if that would be needed. */
  public static int cachedFloorPosition(
      VolumeFile file, SegmentPaths paths, int maxEntries, long offset) throws IOException {
    IndexFile index = new IndexFile(file, OffsetIndex.ENTRY_BYTES);
    return file.isInMemory(0, index.entries * OffsetIndex.ENTRY_BYTES)
        ? index.floorPosition(offset - paths.baseOffset(), maxEntries)
        : -1;
  }

  private int floorPosition(long relativeOffset, int maxEntries) throws IOException {
    int floor = floor(relativeOffset, ByteBuffer::getInt, maxEntries);
    return floor < 0 ? 0 : entry(floor).getInt(Integer.BYTES);
  }

  /** That entry, if there is one. */
  public static Optional<TimestampedOffset> floorEntry(
      Volume volume, SegmentPaths paths, int maxEntries, long timestampMs) throws IOException {
    try (IndexFile index = open(volume, paths.timeIndex(), TimeIndex.ENTRY_BYTES)) {
      int floor = index.floor(timestampMs, ByteBuffer::getLong, maxEntries);
      if (floor < 0) {
        return Optional.empty();
      }
      ByteBuffer found = index.entry(floor);
      return Optional.of(
          new TimestampedOffset(found.getLong(), paths.baseOffset() + found.getInt(), -1));
    }
  }

  static IndexFile open(Volume volume, Path path, int entryBytes) throws IOException {
    VolumeFile file = volume.open(path, OpenMode.READ);
    try {
      return new IndexFile(file, entryBytes);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  int entries() {
    return entries;
  }

  /** Whether the file has whole entries, whose keys grow and whose values don't shrink. */
  boolean isAscending() throws IOException {
    long lastKey = -1;
    int lastValue = 0;
    int perWindow = WINDOW_BYTES / entryBytes;
    for (int i = 0; i < entries; i++) {
      if (i % perWindow == 0) {
        load(i, Math.min(entries, i + perWindow));
      }
      ByteBuffer entry = entry(i);
      long key = entryBytes == TimeIndex.ENTRY_BYTES ? entry.getLong() : entry.getInt();
      int value = entry.getInt();
      if (key <= lastKey || value < lastValue) {
        return false;
      }
      lastKey = key;
      lastValue = value;
    }
    return file.size() % entryBytes == 0;
  }

  /** One entry, at position 0. */
  ByteBuffer entry(int number) throws IOException {
    load(number, number + 1);
    return window.slice((number - windowStart) * entryBytes, Math.min(entryBytes, window.limit()));
  }

  private void load(int first, int end) throws IOException {
    if (first < windowStart || end > windowStart + window.limit() / entryBytes) {
      ByteBuffer read = ByteBuffer.allocate((end - first) * entryBytes);
      file.read(read, (long) first * entryBytes);
      window = read.flip();
      windowStart = first;
    }
  }

  /** The last entry whose key is not above the one wanted, -1 if there is none. */
  int floor(long wanted, ToLongFunction<ByteBuffer> key) throws IOException {
    return floor(wanted, key, Integer.MAX_VALUE);
  }

  private int floor(long wanted, ToLongFunction<ByteBuffer> key, int maxEntries)
      throws IOException {
    int low = -1;
    int high = Math.min(entries, maxEntries);
    while (high - low > 1) {
      if (high - low <= WINDOW_BYTES / entryBytes) {
        load(Math.max(0, low), high);
      }
      int middle = (low + high) >>> 1;
      if (key.applyAsLong(entry(middle)) <= wanted) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
