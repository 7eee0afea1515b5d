package io.barnabas.cli.verify;

import io.barnabas.cli.UsageException;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.CheckpointFile;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.OffsetCheckpoint;
import io.barnabas.log.directory.PartitionFolder;
import io.barnabas.log.directory.PartitionMetadata;
import io.barnabas.log.journal.JournalInspection;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalSpill;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Verifies the data folder of a stopped broker. */
final class FolderVerification {
  private static final String METADATA_TOPIC = "__cluster_metadata";

  private final Volume volume;
  private final DirectorySummary directory;
  private final Report report;
  private final Map<CheckpointFile, Map<TopicPartition, Long>> checkpoints =
      new EnumMap<>(CheckpointFile.class);

  FolderVerification(Volume volume, DirectorySummary directory, Report report) {
    this.volume = volume;
    this.directory = directory;
    this.report = report;
  }

  /**
   * @param topic null for all
   */
  void run(@Nullable String topic, boolean salvages) throws IOException {
    for (CheckpointFile kind : CheckpointFile.values()) {
      readCheckpoint(kind);
    }
    JournalInspection.Content journal = new JournalInspection(volume).read(directory.path());
    if (!directory.wasCleanShutdown() && journal.loss().isLikely()) {
      report.problem(
          "The journal is corrupt, and the newest records of any log may be lost: "
              + journal.loss().reason());
    }
    List<PartitionFolder> folders =
        directory.partitionFolders().stream()
            .filter(it -> it.kind() == PartitionFolder.Kind.CURRENT)
            .filter(it -> topic == null || it.topicPartition().topic().equals(topic))
            .toList();
    if (topic != null && folders.isEmpty()) {
      throw new UsageException(directory.path() + " has no log of the topic " + topic);
    }
    for (PartitionFolder folder : folders) {
      try {
        verify(
            stored(folder, journal),
            salvages && !folder.topicPartition().topic().equals(METADATA_TOPIC));
      } catch (IOException e) {
        report.problem(folder.name() + ": " + e);
      }
    }
  }

  private void readCheckpoint(CheckpointFile kind) throws IOException {
    Path file = directory.path().resolve(kind.fileName());
    try {
      if (volume.exists(file) && Files.size(file) > 0) {
        checkpoints.put(kind, OffsetCheckpoint.decode(file, volume.readFully(file)));
      }
    } catch (MalformedFileException e) {
      report.problem(e.getMessage() + "; the broker writes it again");
    }
  }

  private long checkpointed(CheckpointFile kind, TopicPartition partition) {
    return checkpoints.getOrDefault(kind, Map.of()).getOrDefault(partition, 0L);
  }

  private StoredLog stored(PartitionFolder folder, JournalInspection.Content journal)
      throws IOException {
    TopicPartition name = folder.topicPartition();
    Path path = directory.path().resolve(folder.name());
    Path metadata = path.resolve(PartitionMetadata.FILE_NAME);
    Uuid id =
        volume.exists(metadata)
            ? PartitionMetadata.decode(metadata, volume.readFully(metadata)).topicId()
            : Uuid.ZERO;
    StartPoint start =
        new StartPoint(
            checkpointed(CheckpointFile.LOG_START_OFFSET, name),
            checkpointed(CheckpointFile.RECOVERY_POINT, name),
            checkpointed(CheckpointFile.CLEANER_OFFSET, name),
            directory.wasCleanShutdown());
    return new StoredLog(
        new LogIdentity(path, name, id),
        start,
        Math.max(start.recoveryPoint(), checkpointed(CheckpointFile.HIGH_WATERMARK, name)),
        start.cleanShutdown()
            ? RecoveredLog.NOTHING
            : new JournalSpill(volume, path)
                .read()
                .orElseGet(
                    () ->
                        journal.logs().apply(new JournalKey(id, name.topic(), name.partition()))));
  }

  private void verify(StoredLog log, boolean salvages) throws IOException {
    long totalBytes =
        volume.list(log.identity().folder()).stream()
            .filter(it -> it.name().endsWith(SegmentPaths.LOG))
            .mapToLong(Volume.Entry::sizeBytes)
            .sum();
    Findings findings =
        new Findings(
            log.identity().topicPartition().toString(),
            totalBytes,
            salvages ? report::say : report::problem);
    new LogWalk(volume, log, findings).run();
    report.countLog();
    if (findings.hasAny && salvages) {
      report.say(findings.name + ": salvaged; the old files are in " + Salvage.run(volume, log));
    }
  }

  private final class Findings implements LogWalk.Visitor {
    private final String name;
    private final long totalBytes;
    private final Consumer<String> output;
    private long bytes;
    private boolean hasAny;

    Findings(String name, long totalBytes, Consumer<String> output) {
      this.name = name;
      this.totalBytes = totalBytes;
      this.output = output;
    }

    @Override
    public void onIntact(VolumeFile file, long start, long end) {
      bytes += end - start;
      report.progress(name, end - start, bytes, totalBytes);
    }

    @Override
    public void onLost(long from, long to) {
      onCorruption("offsets " + from + " to " + (to - 1) + " are lost");
    }

    @Override
    public void onCorruption(String finding) {
      hasAny = true;
      output.accept(name + ": " + finding);
    }
  }
}
