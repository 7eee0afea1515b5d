package io.barnabas.cli.verify;

import io.barnabas.cli.UsageException;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.CheckpointFile;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.EarlierCopy;
import io.barnabas.log.directory.OffsetCheckpoint;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.journal.JournalInspection;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalSpill;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.metadata.store.MetadataLogCheck;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.RemoteCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
   * @param topic null for all topics
   */
  void run(@Nullable String topic, boolean salvages) throws IOException {
    if (EarlierCopy.isIn(volume, directory.path())) {
      report.problem(
          "It was copied over an earlier copy. Start and stop the broker once, to clear that");
      return;
    }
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
    List<TopicPartition> missing = missing(topic, journal);
    if (topic != null && folders.isEmpty() && missing.isEmpty()) {
      throw new UsageException(directory.path() + " has no log of the topic " + topic);
    }
    missing.forEach(
        it ->
            report.problem(
                it + ": the folder is missing, though the checkpoints show that it had records"));
    for (PartitionFolder folder : folders) {
      try {
        verify(folder, journal, salvages);
      } catch (IOException e) {
        report.problem(folder.name() + ": " + e);
      }
    }
  }

  /**
   * Returns the checkpointed partitions that have no directory, except those that were renamed or
   * that the journal can recreate.
   */
  private List<TopicPartition> missing(@Nullable String topic, JournalInspection.Content journal) {
    Set<TopicPartition> present = new HashSet<>();
    directory.partitionFolders().stream()
        .filter(it -> it.kind() != PartitionFolder.Kind.STRAY)
        .forEach(it -> present.add(it.topicPartition()));
    journal.keys().stream()
        .filter(it -> journal.logs().apply(it).recoveryPoint() == 0)
        .filter(it -> journal.logs().apply(it).flushedOffset() == 0)
        .forEach(it -> present.add(new TopicPartition(it.topic(), it.partition())));
    return checkpoints.getOrDefault(CheckpointFile.RECOVERY_POINT, Map.of()).entrySet().stream()
        .filter(it -> it.getValue() > 0 && !present.contains(it.getKey()))
        .map(Map.Entry::getKey)
        .filter(it -> topic == null || it.topic().equals(topic))
        .sorted(Comparator.comparing(TopicPartition::toString))
        .toList();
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

  private StoredLog stored(PartitionFolder folder, Uuid id, JournalInspection.Content journal)
      throws IOException {
    TopicPartition name = folder.topicPartition();
    Path path = directory.path().resolve(folder.name());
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

  private void verify(PartitionFolder folder, JournalInspection.Content journal, boolean salvages)
      throws IOException {
    Path path = directory.path().resolve(folder.name());
    List<Volume.Entry> files = volume.list(path);
    if (files.stream().anyMatch(it -> it.name().endsWith(SegmentPaths.LOG + SwapFiles.SWAP))) {
      report.problem(
          folder.name()
              + ": not verified: a compaction was interrupted; start and stop the broker first");
      return;
    }
    boolean isMetadata = folder.topicPartition().topic().equals(METADATA_TOPIC);
    boolean repairs = salvages && !isMetadata;
    Findings findings =
        new Findings(folder.name(), logBytes(files), repairs ? report::say : report::problem);
    StoredTopicId topicId = StoredTopicId.read(volume, path, folder.topicPartition(), journal);
    topicId.corruption().ifPresent(findings::onCorruption);
    StoredLog log = stored(folder, topicId.id(), journal);
    new LogWalk(volume, log, findings).run();
    if (isMetadata && !findings.hasAny) {
      MetadataLogCheck.findCorruption(volume, path).ifPresent(findings::onCorruption);
    }
    RemoteCheckpoint.read(volume, path)
        .ifPresent(
            it ->
                report.say(
                    folder.name()
                        + ": tiered"
                        + (it.catalog().number() > 0
                            ? " below offset " + it.catalog().endOffset()
                            : "")
                        + "; --bucket verifies the remote part"));
    report.countLog();
    if (findings.hasAny && repairs) {
      Path old = Salvage.run(volume, log, note -> report.say(folder.name() + ": " + note));
      report.say(folder.name() + ": salvaged; the old files are in " + old);
    }
  }

  private static long logBytes(List<Volume.Entry> files) {
    return files.stream()
        .filter(it -> it.name().endsWith(SegmentPaths.LOG))
        .mapToLong(Volume.Entry::sizeBytes)
        .sum();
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
