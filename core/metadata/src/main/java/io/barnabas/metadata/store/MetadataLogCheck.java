package io.barnabas.metadata.store;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Verifies the files of a metadata log before it is opened, and changes nothing. Blocking. */
public final class MetadataLogCheck {
  private static final int WINDOW_BYTES = 1 << 20;
  private static final int LENGTH_END = Long.BYTES + Integer.BYTES;

  private final Volume volume;
  private final Path folder;
  private final @Nullable LogEnd synced;
  private LogEnd snapshot = LogEnd.EMPTY;
  private LogEnd end = LogEnd.EMPTY;

  private MetadataLogCheck(Volume volume, Path folder) throws IOException {
    this.volume = volume;
    this.folder = folder;
    this.synced = LogEndCheckpoint.read(volume, folder).map(LogEndCheckpoint::end).orElse(null);
  }

  /**
   * Describes any corrupt or missing data for the operator. A write torn by a crash is not
   * reported.
   */
  public static Optional<String> findCorruption(Volume volume, Path folder) throws IOException {
    try {
      if (volume.exists(folder)) {
        new MetadataLogCheck(volume, folder).run();
      }
      return Optional.empty();
    } catch (MetadataStoreException corruption) {
      return Optional.ofNullable(corruption.getMessage());
    }
  }

  /** Returns the startup error for a node that can't fetch its metadata from another node. */
  public static MetadataStoreException refusal(String corruption, Path folder) {
    return new MetadataStoreException(
        "%s. This node can't repair that from another, and has truncated nothing: restore %s from a backup. If only its end is lost, deleting log-end-checkpoint there starts the node without the last changes"
            .formatted(corruption, folder));
  }

  /** Whether a file's name is that of a segment or a snapshot. */
  public static boolean holdsRecords(String name) {
    return FileNames.baseOffset(name) >= 0 || FileNames.snapshotId(name) != null;
  }

  /** Whether all batches of a snapshot are intact, up to its footer. */
  public static boolean isWholeSnapshot(ByteBuffer content) {
    RecordBatch last = null;
    for (int position = 0; position < content.limit(); position += last.sizeBytes()) {
      last = intactBatchAt(content, position);
      if (last == null) {
        return false;
      }
    }
    return last != null && SnapshotBatches.isFooter(last);
  }

  /** Returns null unless a complete batch with a valid checksum starts at the position. */
  public static @Nullable RecordBatch intactBatchAt(ByteBuffer content, int position) {
    long sizeBytes = claimedBytes(content, position);
    if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > content.limit() - position) {
      return null;
    }
    RecordBatch batch = RecordBatch.at(content, position);
    return batch.magic() == 2 && batch.isCrcValid() ? batch : null;
  }

  private static long claimedBytes(ByteBuffer content, int position) {
    return content.limit() - position < LENGTH_END
        ? 0
        : LENGTH_END + Integer.toUnsignedLong(content.getInt(position + Long.BYTES));
  }

  private void run() throws IOException {
    List<String> names = volume.list(folder).stream().map(Volume.Entry::name).toList();
    List<FileNames.SnapshotId> snapshots =
        names.stream().map(FileNames::snapshotId).filter(Objects::nonNull).toList();
    if (!snapshots.isEmpty()) {
      checkSnapshot(snapshots.getLast());
    }
    List<String> segments = names.stream().filter(name -> FileNames.baseOffset(name) >= 0).toList();
    for (int i = 0; i < segments.size(); i++) {
      try (VolumeFile file = volume.open(folder.resolve(segments.get(i)), OpenMode.READ)) {
        boolean isLast = i == segments.size() - 1;
        checkSegment(
            file,
            isLast,
            !isLast && FileNames.baseOffset(segments.get(i + 1)) <= snapshot.offset());
      }
    }
    if (lacksSyncedRecords()) {
      throw new MetadataStoreException(
          "The metadata log in %s is corrupt: it ends at %s, and was synced up to %s"
              .formatted(folder, end.isBefore(snapshot) ? snapshot : end, synced));
    }
  }

  private boolean lacksSyncedRecords() {
    return synced != null && end.isBefore(synced) && snapshot.isBefore(synced);
  }

  private void checkSnapshot(FileNames.SnapshotId id) throws IOException {
    Path file = FileNames.checkpoint(folder, id);
    if (!isWholeSnapshot(volume.readFully(file))) {
      throw new MetadataStoreException("The metadata snapshot " + file + " is corrupt");
    }
    snapshot = new LogEnd(id.epoch(), id.endOffset());
  }

  /**
   * Tolerates damage in a segment that the snapshot covers, since the segment may have been copied
   * during a write.
   */
  private void checkSegment(VolumeFile file, boolean isLast, boolean isInSnapshot)
      throws IOException {
    long position = 0;
    while (position < file.size()) {
      ByteBuffer window = read(file, position);
      int intactBytes = checkBatches(file, window);
      if (intactBytes == 0) {
        if (isInSnapshot || (isLast && mayBeTorn(window))) {
          return;
        }
        throw new MetadataStoreException(
            "The metadata log %s is corrupt at byte %d".formatted(file.path(), position));
      }
      position += intactBytes;
    }
  }

  /**
   * Reads a chunk of at least one batch, because a segment written by Kafka may be larger than the
   * heap.
   */
  private static ByteBuffer read(VolumeFile file, long position) throws IOException {
    ByteBuffer prefix = ByteBuffer.allocate(LENGTH_END);
    file.read(prefix, position);
    long left = file.size() - position;
    long first = claimedBytes(prefix.flip(), 0);
    ByteBuffer window =
        ByteBuffer.allocate(
            Math.toIntExact(Math.min(left, WINDOW_BYTES + (first > left ? 0 : first))));
    file.read(window, position);
    return window.flip();
  }

  /** Without a checkpoint, a bad batch counts as torn unless an intact batch follows it. */
  private boolean mayBeTorn(ByteBuffer rest) {
    return synced != null
        ? !lacksSyncedRecords()
        : IntStream.range(1, rest.limit())
            .allMatch(position -> intactBatchAt(rest, position) == null);
  }

  private int checkBatches(VolumeFile file, ByteBuffer window) {
    int position = 0;
    for (RecordBatch batch = intactBatchAt(window, 0);
        batch != null;
        batch = intactBatchAt(window, position)) {
      if (batch.nextOffset() > snapshot.offset()) {
        if (!follows(batch)) {
          throw new MetadataStoreException(
              "The metadata log %s is corrupt, or a file before it is missing: offset %d of epoch %d can't follow %s"
                  .formatted(
                      file.path(),
                      batch.baseOffset(),
                      batch.partitionLeaderEpoch(),
                      end.offset() == 0 ? snapshot : end));
        }
        end = new LogEnd(batch.partitionLeaderEpoch(), batch.nextOffset());
      }
      position += batch.sizeBytes();
    }
    return position;
  }

  /** Checks a batch's offset and epoch, which its checksum does not cover. */
  private boolean follows(RecordBatch batch) {
    int epoch = batch.partitionLeaderEpoch();
    return (end.offset() == 0
            ? batch.baseOffset() <= snapshot.offset()
            : batch.baseOffset() == end.offset())
        && epoch >= end.epoch()
        && (synced == null || batch.nextOffset() != synced.offset() || epoch <= synced.epoch());
  }
}
