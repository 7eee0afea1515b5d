package io.barnabas.metadata.store;

import io.barnabas.environment.Volume;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.FileNames.SnapshotId;
import io.barnabas.protocol.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a metadata log: the newest snapshot that is whole, and the segments behind it. */
final class MetadataLogLoader {
  private final Volume volume;
  private final Path folder;
  private final List<CommittedBatch> batches = new ArrayList<>();
  private @Nullable SnapshotId snapshotId;
  private List<Message> snapshot = List.of();
  private Set<Integer> voters = Set.of();
  private long expectedOffset;
  private long bytes;
  private long lastSegmentBaseOffset = -1;
  private long lastSegmentBytes;

  private MetadataLogLoader(Volume volume, Path folder) {
    this.volume = volume;
    this.folder = folder;
  }

  /**
   * Reads it; changes nothing.
   *
   * @throws MetadataStoreException where something that was committed is damaged or missing
   */
  static LoadedMetadataLog load(Volume volume, Path folder) throws IOException {
    MetadataLogLoader loader = new MetadataLogLoader(volume, folder);
    List<Volume.Entry> entries = volume.list(folder);
    loader.loadSnapshot(entries);
    loader.loadSegments(entries);
    return new LoadedMetadataLog(
        loader.snapshotId,
        loader.snapshot,
        List.copyOf(loader.batches),
        loader.voters,
        loader.bytes,
        loader.lastSegmentBaseOffset,
        loader.lastSegmentBytes);
  }

  private void loadSnapshot(List<Volume.Entry> entries) throws IOException {
    boolean isThereAny = false;
    for (Volume.Entry entry : entries.reversed()) {
      SnapshotId id = FileNames.snapshotId(entry.name());
      if (id != null && snapshotId == null) {
        isThereAny = true;
        tryLoad(id);
      }
    }
    if (isThereAny && snapshotId == null) {
      throw new MetadataStoreException("The snapshot of the metadata in " + folder + " is corrupt");
    }
  }

  private void tryLoad(SnapshotId id) throws IOException {
    List<CommittedBatch> read = SnapshotFile.read(volume, folder, id);
    if (read != null) {
      snapshotId = id;
      snapshot = read.stream().flatMap(batch -> batch.records().stream()).toList();
      read.forEach(this::noteVoters);
      expectedOffset = id.endOffset();
    }
  }

  private void loadSegments(List<Volume.Entry> entries) throws IOException {
    List<Long> bases = new ArrayList<>();
    for (Volume.Entry entry : entries) {
      long baseOffset = FileNames.baseOffset(entry.name());
      if (baseOffset >= 0) {
        bases.add(baseOffset);
      }
    }
    for (int i = 0; i < bases.size(); i++) {
      boolean isLast = i == bases.size() - 1;
      loadSegment(bases.get(i), isLast, !isLast && bases.get(i + 1) <= snapshotEndOffset());
    }
    if (bases.isEmpty()) {
      lastSegmentBaseOffset = expectedOffset;
    }
  }

  private void loadSegment(long baseOffset, boolean isLast, boolean isInSnapshot)
      throws IOException {
    Path file = FileNames.log(folder, baseOffset);
    ByteBuffer content = volume.readFully(file);
    BatchScan scan = BatchScan.from(content, snapshotEndOffset());
    boolean isWhole = scan.validBytes() == content.limit();
    if (!isWhole && !isInSnapshot && !(isLast && scan.isTorn())) {
      throw new MetadataStoreException(
          "The metadata log " + file + " is corrupt at byte " + scan.validBytes());
    }
    for (CommittedBatch batch : scan.batches()) {
      take(batch);
    }
    bytes += scan.validBytes();
    lastSegmentBaseOffset = baseOffset;
    lastSegmentBytes = scan.validBytes();
  }

  /** What the snapshot has need not be unpacked. */
  private long snapshotEndOffset() {
    return snapshotId == null ? 0 : snapshotId.endOffset();
  }

  private void take(CommittedBatch batch) {
    if (batch.baseOffset() != expectedOffset) {
      throw new MetadataStoreException(
          "The metadata log in "
              + folder
              + " goes on at offset "
              + batch.baseOffset()
              + " where "
              + expectedOffset
              + " is expected");
    }
    batches.add(batch);
    noteVoters(batch);
    expectedOffset = batch.nextOffset();
  }

  private void noteVoters(CommittedBatch batch) {
    if (!batch.voters().isEmpty()) {
      voters = batch.voters();
    }
  }
}
