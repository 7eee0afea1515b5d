package io.barnabas.log.write;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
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

  /** The caller keeps the file open until it is synced. */
  @Override
  public VolumeFile run(Volume volume) throws IOException {

    try (VolumeFile file = volume.open(paths.log(), OpenMode.WRITE)) {
      file.writeVerified(position, bytes.toArray(ByteBuffer[]::new));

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
