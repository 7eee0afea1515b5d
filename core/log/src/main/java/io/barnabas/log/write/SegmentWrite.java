package io.barnabas.log.write;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.log.segment.TailPieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Writes batches to a segment's file through the page cache, where readers find them. While that is
 * too costly, whole blocks go past it.
 *
 * @param bytes consumed by the write
 * @param minDirectBytes less than this is not worth another open file
 */
record SegmentWrite(SegmentPaths paths, long position, List<ByteBuffer> bytes, int minDirectBytes)
    implements FileChange {
  @Override
  public void make(Volume volume) throws IOException {
    write(volume, false);
  }

  void makeDurably(Volume volume) throws IOException {
    write(volume, true);
  }

  private void write(Volume volume, boolean syncs) throws IOException {
    long end = position + bytes.stream().mapToLong(ByteBuffer::remaining).sum();
    long bodyStart = Math.min(end, position + (-position & (Volume.BLOCK_BYTES - 1)));
    long bodyEnd = Math.max(bodyStart, end & -Volume.BLOCK_BYTES);
    TailPieces pieces = new TailPieces(bytes);
    try (VolumeFile file = volume.open(paths.log(), OpenMode.WRITE)) {
      long at = position;
      boolean isLarge = bodyEnd - bodyStart >= minDirectBytes;
      if (isLarge && !file.cache().takesWrites()) {
        write(file, at, bodyStart, pieces);
        try (VolumeFile direct = volume.open(paths.log(), OpenMode.DIRECT)) {
          write(direct, bodyStart, bodyEnd, pieces);
        }
        at = bodyEnd;
      }
      if (end > at) {
        file.writeVerified(at, pieces.next(end - at));
      }
      if (syncs) {
        file.sync();
      } else if (isLarge && at < bodyEnd) {
        // Dirty pages that piled up until the next sync would then hold up the journal's commits.
        file.cache().startWriteBack(at, end - at);
      }
    }
  }

  private static void write(VolumeFile file, long from, long to, TailPieces pieces)
      throws IOException {
    if (to > from) {
      file.write(from, pieces.next(to - from));
    }
  }
}
