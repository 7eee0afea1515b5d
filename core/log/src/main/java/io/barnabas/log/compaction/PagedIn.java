package io.barnabas.log.compaction;

import io.barnabas.environment.VolumeFile;
import java.io.IOException;

/**
 * Brings a file into the page cache just ahead of its reader. The system would read megabytes at
 * once, and commits would wait behind them. Blocking.
 */
final class PagedIn {
  private static final int PIECE_BYTES = 128 << 10;

  private final VolumeFile file;
  private final long limit;
  private long end;

  PagedIn(VolumeFile file, long start, long limit) {
    this.file = file;
    this.limit = limit;
    this.end = start;
  }

  /** Loads all before a position. */
  void reach(long position) throws IOException {
    while (end < Math.min(limit, position)) {
      int sizeBytes = (int) Math.min(PIECE_BYTES, limit - end);
      if (!file.isInMemory(end, sizeBytes)) {
        file.load(end, sizeBytes);
      }
      end += sizeBytes;
    }
  }
}
