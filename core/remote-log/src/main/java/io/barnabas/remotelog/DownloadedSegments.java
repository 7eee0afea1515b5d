package io.barnabas.remotelog;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.remotelog.catalog.Catalog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Writes a catalog's batches as log files, into a temporary folder that the next start deletes
 * after a crash. The log's recovery then makes the indexes. Blocking.
 */
final class DownloadedSegments {
  private final LogIdentity log;
  private final Path folder;
  private final LogConfig.Segments limits;
  private final Catalog catalog;
  private final LeaderEpochs epochs;
  private final List<ByteBuffer> unwritten = new ArrayList<>();
  private long baseOffset;
  private long nextOffset;
  private long sizeBytes;
  private long firstTimestampMs;

  DownloadedSegments(LogIdentity log, UUID unique, LogConfig.Segments limits, Catalog catalog) {
    this.log = log;
    this.folder =
        log.directory().resolve(PartitionFolder.deletedName(log.topicPartition(), unique));
    this.limits = limits;
    this.catalog = catalog;
    epochs = catalog.epochsBelow(catalog.endOffset(), new LeaderEpochs());
    baseOffset = catalog.startOffset();
    nextOffset = baseOffset;
  }

  Path folder() {
    return folder;
  }

  void append(Volume volume, List<RecordBatch> batches) throws IOException {
    for (RecordBatch batch : batches) {
      add(volume, batch);
    }
    if (!batches.isEmpty()) {
      write(volume, false);
    }
  }

  /** Starts each file where the previous one ends, because recovery treats a gap as data loss. */
  private void add(Volume volume, RecordBatch batch) throws IOException {
    // The log may start within its first batch.
    baseOffset = Math.min(baseOffset, batch.baseOffset());
    while (batch.lastOffset() - nextOffset > Integer.MAX_VALUE) {
      add(volume, emptyAt(Math.min(nextOffset + Integer.MAX_VALUE, batch.baseOffset() - 1)));
    }
    if (sizeBytes > 0
        && (sizeBytes + batch.sizeBytes() > limits.bytes()
            || batch.maxTimestamp() - firstTimestampMs > limits.ms()
            || batch.lastOffset() - baseOffset > Integer.MAX_VALUE)) {
      write(volume, true);
      baseOffset = nextOffset;
      sizeBytes = 0;
    }
    firstTimestampMs = sizeBytes == 0 ? batch.maxTimestamp() : firstTimestampMs;
    unwritten.add(batch.bytes());
    sizeBytes += batch.sizeBytes();
    nextOffset = batch.nextOffset();
  }

  /** Builds an empty batch as a placeholder for offsets that compaction removed. */
  private RecordBatch emptyAt(long offset) {
    return RecordBatch.at(
        new RecordBatchBuilder()
            .baseOffset(offset)
            .partitionLeaderEpoch(epochs.epochAt(offset).orElse(-1))
            .endingAt(offset, RecordBatch.NO_TIMESTAMP)
            .build(),
        0);
  }

  private void write(Volume volume, boolean syncs) throws IOException {
    volume.createDirectories(folder);
    try (VolumeFile file =
        volume.open(new SegmentPaths(folder, baseOffset).log(), Volume.OpenMode.WRITE)) {
      ByteBuffer bytes =
          ByteBuffer.allocate(unwritten.stream().mapToInt(ByteBuffer::remaining).sum());
      unwritten.forEach(bytes::put);
      unwritten.clear();
      long start = file.size();
      file.write(start, bytes.flip());
      file.cache().writeBack(start, start + bytes.limit(), volume.meter());
      if (syncs) {
        file.sync();
      }
    }
  }

  /** Completes the folder and renames it into place, so that a crash leaves no partial log. */
  void finish(Volume volume) throws IOException {
    complete(volume);
    new FolderOwner(volume, log).delete();
    volume.move(folder, log.folder());
    volume.syncDirectory(log.directory());
  }

  void complete(Volume volume) throws IOException {
    if (nextOffset < catalog.endOffset()) {
      add(volume, emptyAt(catalog.endOffset() - 1));
    }
    write(volume, true);
    volume.replace(folder.resolve(LeaderEpochs.FILE_NAME), epochs.encode());
    volume.replace(
        folder.resolve(PartitionMetadata.FILE_NAME), new PartitionMetadata(log.topicId()).encode());
  }

  /**
   * Moves the indexed segments before the first segment of a closed log. Their producer snapshots
   * stay behind, because they lack the producers of earlier records.
   */
  void prepend(Volume volume) throws IOException {
    Path target = log.folder();
    // An interrupted attempt may have left segments with other boundaries.
    for (String name : segmentFiles(volume, target)) {
      volume.delete(target.resolve(name));
    }
    for (String name : segmentFiles(volume, folder).reversed()) {
      volume.move(folder.resolve(name), target.resolve(name));
    }
    volume.syncDirectory(target);
    var checkpoint = new EpochCheckpoint(volume, target);
    checkpoint.write(catalog.epochsBelow(catalog.endOffset(), checkpoint.read()));
  }

  /** The files of the segments below the catalog's end, oldest first. */
  private List<String> segmentFiles(Volume volume, Path parent) throws IOException {
    return volume.list(parent).stream()
        .map(Volume.Entry::name)
        .filter(it -> !it.endsWith(SegmentPaths.PRODUCER_SNAPSHOT))
        .filter(
            it ->
                SegmentPaths.baseOffsetOf(it, it.substring(Math.max(0, it.lastIndexOf('.'))))
                        .orElse(Long.MAX_VALUE)
                    < catalog.endOffset())
        .sorted()
        .toList();
  }
}
