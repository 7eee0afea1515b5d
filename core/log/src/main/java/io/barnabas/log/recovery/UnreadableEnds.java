package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files above a log's recovery point that can't be read to their end. After a failed
 * write-back, ext4 may fail reads of that range until it is truncated. Blocking.
 */
final class UnreadableEnds {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadableEnds.class);

  private final Volume volume;
  private final Path folder;
  private final Map<String, Long> positions = new TreeMap<>();

  UnreadableEnds(Volume volume, Path folder, long recoveryPoint) throws IOException {
    this.volume = volume;
    this.folder = folder;
    List<String> names =
        volume.exists(folder)
            ? volume.list(folder).stream().map(Volume.Entry::name).toList()
            : List.of();
    NavigableSet<Long> bases = MissingSegments.bases(names, SegmentPaths.LOG);
    Long first = bases.floor(recoveryPoint);
    for (String name : names) {
      // Keep the first segment's producer snapshot: it is synced, and cannot be rebuilt.
      boolean isKept =
          name.endsWith(SegmentPaths.PRODUCER_SNAPSHOT) && bases.lower(baseOf(name)) == null;
      if (baseOf(name) >= (first == null ? 0 : first) && !isKept) {
        probe(name);
      }
    }
  }

  private static long baseOf(String name) {
    return SegmentPaths.baseOffsetOf(name, name.substring(Math.max(0, name.lastIndexOf('.'))))
        .orElse(-1);
  }

  private void probe(String name) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(Volume.BLOCK_BYTES);
    try (VolumeFile file = volume.open(folder.resolve(name), OpenMode.READ)) {
      for (long at = 0, size = file.size(); at < size; at += Volume.BLOCK_BYTES) {
        try {
          file.read(block.clear(), at);
        } catch (IOException e) {
          positions.put(name, at);
          return;
        }
      }
    }
  }

  boolean isEmpty() {
    return positions.isEmpty();
  }

  /**
   * Truncates the unreadable ends that recovery can rebuild. Returns whether any file changed.
   *
   * @param journaledOffset the offset from which the journal has the records
   */
  boolean truncate(long journaledOffset) throws IOException {
    boolean isChanged = false;
    for (Map.Entry<String, Long> end : positions.entrySet()) {
      Path path = folder.resolve(end.getKey());
      SegmentPaths paths = new SegmentPaths(folder, baseOf(end.getKey()));
      try (VolumeFile file = volume.open(path, OpenMode.WRITE)) {
        if (!path.equals(paths.log()) || offsetAt(file, paths, end.getValue()) >= journaledOffset) {
          LOG.warn("Truncating {} to {} bytes: the rest can't be read", path, end.getValue());
          file.truncateDurably(end.getValue());
          volume.delete(paths.timeIndex()); // so that all indexes are rebuilt
          isChanged = true;
        }
      }
    }
    return isChanged;
  }

  private static long offsetAt(VolumeFile log, SegmentPaths paths, long position)
      throws IOException {
    BatchScanner scanner = new BatchScanner(log, 0, position);
    long offset = paths.baseOffset();
    for (RecordBatch batch = scanner.next();
        batch != null && scanner.hasValidChecksum();
        batch = scanner.next()) {
      offset = batch.nextOffset();
    }
    return offset;
  }
}
