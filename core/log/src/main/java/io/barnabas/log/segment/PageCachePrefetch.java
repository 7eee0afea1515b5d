package io.barnabas.log.segment;

import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;

/**
 * Loads a file into the page cache in small pieces, just ahead of its reader. Kernel read-ahead
 * would load megabytes at once and delay commits. Blocking.
 */
public final class PageCachePrefetch {
  private static final int PIECE_BYTES = DiskMeter.REQUEST_BYTES;

  private final VolumeFile file;
  private final long limit;
  private long end;

  public PageCachePrefetch(VolumeFile file, long start, long limit) {
    this.file = file;
    this.limit = limit;
    this.end = start;
  }

  /** Loads the file up to the position. */
  public void reach(long position) throws IOException {
    while (end < Math.min(limit, position)) {
      int sizeBytes = (int) Math.min(PIECE_BYTES, limit - end);
      if (!file.isInMemory(end, sizeBytes)) {
        file.load(end, sizeBytes);
      }
      end += sizeBytes;
    }
  }
}
