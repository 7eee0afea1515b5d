package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Index entries on their way into the files of a segment.
 *
 * @param offsetsPosition where they go in the offset index file, which ends with them
 * @param timesPosition where they go in the time index file, which ends with them
 */
public record IndexTail(
    long offsetsPosition, ByteBuffer offsets, long timesPosition, ByteBuffer times) {

  public boolean isEmpty() {
    return !offsets.hasRemaining();
  }

  /** How many entries the files have with these, first of offsets, then of times. */
  int offsetEntries() {
    return (int) (offsetsPosition + offsets.limit()) / OffsetIndex.ENTRY_BYTES;
  }

  int timeEntries() {
    return (int) (timesPosition + times.limit()) / TimeIndex.ENTRY_BYTES;
  }

  /** Whether the files end with these entries already. */
  public boolean isWritten(Volume volume, SegmentPaths paths) throws IOException {
    return endsWith(volume, paths.offsetIndex(), offsetsPosition, offsets)
        && endsWith(volume, paths.timeIndex(), timesPosition, times);
  }

  private static boolean endsWith(Volume volume, Path path, long position, ByteBuffer entries)
      throws IOException {
    try (VolumeFile file = volume.open(path, OpenMode.READ)) {
      if (file.size() != position + entries.remaining()) {
        return false;
      }
      ByteBuffer found = ByteBuffer.allocate(entries.remaining());
      file.read(found, position);
      return found.flip().equals(entries);
    }
  }

  public void write(Volume volume, SegmentPaths paths) throws IOException {
    write(volume, paths.offsetIndex(), offsetsPosition, offsets, false);
    write(volume, paths.timeIndex(), timesPosition, times, false);
  }

  /** Writes so that the entries outlive a crash, their files' names being synced too. */
  public void writeDurably(Volume volume, SegmentPaths paths) throws IOException {
    write(volume, paths.offsetIndex(), offsetsPosition, offsets, true);
    write(volume, paths.timeIndex(), timesPosition, times, true);
    volume.syncDirectory(paths.folder());
  }

  private static void write(
      Volume volume, Path path, long position, ByteBuffer entries, boolean durably)
      throws IOException {
    try (VolumeFile file = volume.open(path, OpenMode.WRITE)) {
      // What is there already is written once more as it is: readers may be looking at it.
      if (entries.hasRemaining()) {
        file.write(position, entries.duplicate());
      }
      if (file.size() > position + entries.remaining()) {
        file.truncate(position + entries.remaining());
      }
      if (durably) {
        file.sync();
      }
    }
  }
}
