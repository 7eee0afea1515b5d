package io.barnabas.cli.verify;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies a log's readable batches into a new directory, which replaces the old one. Empty batches
 * cover the lost offsets, so that no offset is reused. The broker rebuilds indexes and producer
 * state.
 */
final class Salvage implements LogWalk.Visitor, Closeable {
  private final Volume volume;
  private final Path folder;
  private final LostMarkers markers;
  private @Nullable VolumeFile segment;

  private Salvage(Volume volume, Path folder, LostMarkers markers) {
    this.markers = markers;
    this.volume = volume;
    this.folder = folder;
  }

  /**
   * Salvages the log and returns the location of the old files. The copy is named like a future
   * replica, so broker startup completes or undoes an interrupted swap.
   */
  static Path run(Volume volume, StoredLog log, Consumer<String> output) throws IOException {
    LogIdentity identity = log.identity();
    Path copy =
        identity
            .directory()
            .resolve(
                PartitionFolder.futureName(identity.topicPartition(), UUID.randomUUID())
                    .orElseThrow(
                        () -> new IOException("the topic's name is too long to make a copy")));
    volume.createDirectories(copy);
    try (Salvage salvage =
        new Salvage(volume, copy, new LostMarkers(volume, identity.folder(), output))) {
      new LogWalk(volume, log, salvage).run();
      Path remote = identity.folder().resolve(LocalTier.CHECKPOINT_FILE);
      if (volume.exists(remote)) {
        volume.replace(copy.resolve(LocalTier.CHECKPOINT_FILE), volume.readFully(remote));
      }
      if (!identity.topicId().equals(Uuid.ZERO)) {
        volume.replace(
            copy.resolve(PartitionMetadata.FILE_NAME),
            new PartitionMetadata(identity.topicId()).encode());
      }
    } catch (IOException | RuntimeException e) {
      volume.deleteRecursively(copy);
      throw e;
    }
    keepOwner(identity.folder(), copy);
    volume.syncDirectory(copy);
    Quarantine old =
        new Quarantine(identity, Quarantine.Reason.CORRUPT, System.currentTimeMillis());
    old.make(volume);
    LogFolder.moveDurably(volume, copy, identity.folder());
    return old.folder();
  }

  /** Preserves the original owner, because the broker's user could not use files owned by root. */
  private static void keepOwner(Path original, Path copy) throws IOException {
    UserPrincipal owner = Files.getOwner(original);
    try (Stream<Path> paths = Files.walk(copy)) {
      for (Path path : paths.toList()) {
        Files.setOwner(path, owner);
      }
    }
  }

  @Override
  public void onSegment(long baseOffset) throws IOException {
    close();
    segment = volume.open(new SegmentPaths(folder, baseOffset).log(), OpenMode.TRUNCATE);
  }

  @Override
  public void onIntact(VolumeFile file, long start, long end) throws IOException {
    VolumeFile target = Objects.requireNonNull(segment);
    FileCopy.copy(file, start, end, target, target.size());
    markers.onIntact(file, start, end);
  }

  @Override
  public void onLost(long from, long to) throws IOException {
    VolumeFile target = Objects.requireNonNull(segment);
    long next = from;
    for (ByteBuffer marker : markers.within(from, to)) {
      long offset = RecordBatch.at(marker, 0).baseOffset();
      skip(next, offset);
      target.write(target.size(), marker);
      next = offset + 1;
    }
    skip(next, to);
  }

  private void skip(long from, long to) throws IOException {
    if (from >= to) {
      return;
    }
    VolumeFile target = Objects.requireNonNull(segment);
    target.write(
        target.size(),
        new RecordBatchBuilder()
            .baseOffset(from)
            .partitionLeaderEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH)
            .endingAt(to - 1, RecordBatch.NO_TIMESTAMP)
            .build());
  }

  @Override
  public void close() throws IOException {
    if (segment != null) {
      try (VolumeFile written = segment) {
        segment = null;
        written.sync();
      }
    }
  }
}
