package io.barnabas.log.write;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.segment.SegmentPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Writes batches to a segment's file through the page cache, where readers find them.
 *
 * @param bytes consumed by the write
 */
record SegmentWrite(SegmentPaths paths, long position, List<ByteBuffer> bytes)
    implements DiskWork<VolumeFile> {
  private static final int MIN_WRITE_BACK_BYTES = 64 << 10;

  /** The caller keeps the file open until it is synced. */
  @Override
  public VolumeFile run(Volume volume) throws IOException {
    long sizeBytes = bytes.stream().mapToLong(ByteBuffer::remaining).sum();
    try (VolumeFile file = volume.open(paths.log(), OpenMode.WRITE)) {
      file.writeVerified(position, bytes.toArray(ByteBuffer[]::new));
      if (sizeBytes >= MIN_WRITE_BACK_BYTES) {
        // Otherwise dirty pages would pile up until the next sync, and delay journal commits.
        file.cache().startWriteBack(position, sizeBytes);
      }
      return file.retain();
    }
  }

  void makeDurably(Volume volume) throws IOException {
    try (VolumeFile file = volume.open(paths.log(), OpenMode.WRITE)) {
      file.writeVerified(position, bytes.toArray(ByteBuffer[]::new));
      file.sync();
    }
  }
}
