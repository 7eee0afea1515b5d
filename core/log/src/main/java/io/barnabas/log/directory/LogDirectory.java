package io.barnabas.log.directory;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.journal.StaleJournal;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * One of {@code log.dirs}: partitions' folders, and the files that speak of them all. Locked
 * against other processes while it is open. To be used on the shard that opened it; what it says of
 * the directory's content is as it was then.
 */
public final class LogDirectory {
  private final Path path;
  private final Lane lane;
  private final DirectoryContent content;

  /** What was last written to each checkpoint file. Only work on the lane uses it. */
  private final Map<CheckpointFile, Map<TopicPartition, Long>> written =
      new EnumMap<>(CheckpointFile.class);

  private List<Inventory.Folder> closed = List.of();
  private boolean keepsKafkaOut;

  private LogDirectory(Path path, Lane lane, DirectoryContent content) {
    this.path = path;
    this.lane = lane;
    this.content = content;
  }

  /**
   * Opens a directory, made where there is none, and takes its mark of a clean shutdown away.
   *
   * <p>Fails with {@link LogException.StorageFailure} when another process has it or it can't be
   * used; the message is for the operator.
   */
  public static CompletionStage<LogDirectory> open(Shard shard, Path path) {
    Lane lane = shard.disk().laneOf(path);
    return lane.submit(volume -> DirectoryContent.open(volume, path))
        .thenApply(content -> new LogDirectory(path, lane, content))
        .exceptionallyCompose(recovery(e -> CompletableFuture.failedFuture(failure(path, e))));
  }

  /** Opens this directory's journal, and reads what an unclean shutdown has left. */
  public CompletionStage<Journal> openJournal(Shard shard, JournalTerms terms) {
    boolean isNeeded = !wasCleanShutdown() && !partitionFolders().isEmpty();
    return Journal.open(shard, path(), terms, isNeeded, wasCleanShutdown());
  }

  private static LogException failure(Path path, Throwable error) {
    Throwable cause = Stages.causeOf(error);
    if (error instanceof LogException known) {
      return known;
    }
    return cause instanceof LogException known
        ? known
        : new LogException.StorageFailure(
            "The log directory %s can't be used: %s".formatted(path, reason(cause)), cause);
  }

  private static String reason(Throwable cause) {
    if (cause instanceof FileAlreadyExistsException taken) {
      return taken.getFile() + " exists, but is not a directory. Check log.dirs";
    }
    return cause instanceof AccessDeniedException denied
        ? "this user may not write to %s. Give the folder to the user, or set log.dirs to another"
            .formatted(denied.getFile())
        : cause.toString();
  }

  public Path path() {
    return path;
  }

  /** Whose it is; empty for one that is new. */
  public Optional<MetaProperties> metaProperties() {
    return content.metaProperties();
  }

  /** Whether names that differ only in case lead to the same file here. */
  public boolean ignoresCase() {
    return content.ignoresCase();
  }

  public boolean wasCleanShutdown() {
    return content.wasCleanShutdown();
  }

  /** The offsets in a checkpoint file; none where it was missing or not to be understood. */
  public Map<TopicPartition, Long> checkpoint(CheckpointFile file) {
    return content.checkpoints().getOrDefault(file, Map.of());
  }

  /** The folders of partitions, those that are being deleted or moved too. */
  public List<PartitionFolder> partitionFolders() {
    return content.folders();
  }

  /** The folders of partitions as they are now. */
  public CompletionStage<List<PartitionFolder>> listPartitionFolders() {
    return lane.submit(volume -> DirectoryContent.listFolders(volume, path));
  }

  /** Which log a partition has here. */
  public LogIdentity identity(TopicPartition topicPartition, Uuid topicId) {
    return new LogIdentity(path.resolve(topicPartition.toString()), topicPartition, topicId);
  }

  /** Whether a partition's folder is left from an earlier copy: the last shutdown had none here. */
  public boolean isStale(TopicPartition partition) {
    return content.wasCleared()
        && !checkpoint(CheckpointFile.RECOVERY_POINT).containsKey(partition);
  }

  /** Notes that a broker hosts the logs from now on. Never fails for the disk's sake. */
  public CompletionStage<Void> beginRun(UUID id) {
    // Written even without entries, so that its absence is a loss.
    CompletionStage<Void> starts =
        content.lacksLogStarts()
            ? Stages.settled(update(CheckpointFile.LOG_START_OFFSET, Map.of()))
            : Stages.done();
    CompletionStage<Void> barrier = submit(new KafkaBarrier(path)::tryToRaise);
    return submit(volume -> content.generations().begin(volume, id))
        .thenCompose(_ -> Stages.all(List.of(starts, barrier)));
  }

  /** From where a partition's log is to be opened. */
  public StartPoint startPoint(TopicPartition topicPartition) {
    return new StartPoint(
        checkpoint(CheckpointFile.LOG_START_OFFSET).getOrDefault(topicPartition, 0L),
        checkpoint(CheckpointFile.RECOVERY_POINT).getOrDefault(topicPartition, 0L),
        checkpoint(CheckpointFile.CLEANER_OFFSET).getOrDefault(topicPartition, 0L),
        wasCleanShutdown());
  }

  /** Up to where a log was known to be committed when that was last written down. */
  public long highWatermark(TopicPartition topicPartition) {
    return checkpoint(CheckpointFile.HIGH_WATERMARK).getOrDefault(topicPartition, 0L);
  }

  /** Writes whose the directory is, durably. */
  public CompletionStage<Void> write(MetaProperties metaProperties) {
    return replace(MetaProperties.FILE_NAME, metaProperties.encode());
  }

  /** See {@link MetaPropertiesBackup}. */
  public CompletionStage<Void> backUpOwner(MetaProperties owner) {
    return submit(volume -> new MetaPropertiesBackup(volume, path).write(owner));
  }

  /**
   * Changes entries of a checkpoint file, durably. The shard does no work for the other entries.
   *
   * @param changes not to be used afterwards; a negative offset removes its entry
   */
  public CompletionStage<Void> update(CheckpointFile file, Map<TopicPartition, Long> changes) {
    return rewrite(
        file,
        (volume, all) -> {
          // A recovery point goes back when its log is deleted, moved, truncated or replaced.
          if (file == CheckpointFile.RECOVERY_POINT
              && changes.entrySet().stream()
                  .anyMatch(it -> it.getValue() < all.getOrDefault(it.getKey(), -1L))) {
            content.generations().diverge(volume);
          }
          changes.forEach(
              (name, offset) -> all.compute(name, (_, _) -> offset < 0 ? null : offset));
        });
  }

  private CompletionStage<Void> rewrite(
      CheckpointFile file, BiConsumer<Volume, Map<TopicPartition, Long>> edit) {
    return submit(
        volume -> {
          var all = written.computeIfAbsent(file, _ -> OffsetCheckpoint.sorted(checkpoint(file)));
          edit.accept(volume, all);
          volume.replace(path.resolve(file.fileName()), OffsetCheckpoint.encode(all));
        });
  }

  private CompletionStage<Void> replace(String fileName, ByteBuffer bytes) {
    Path file = path.resolve(fileName);
    return submit(volume -> volume.replace(file, bytes));
  }

  /** Deletes a partition's folder with all that is in it. */
  public CompletionStage<Void> delete(PartitionFolder folder) {
    Path doomed = path.resolve(folder.name());
    return submit(volume -> volume.deleteRecursively(doomed));
  }

  /** Takes the partitions' folders for the inventory of {@link #markCleanShutdown}. */
  public void noteClosed(List<Inventory.Folder> folders) {
    closed = folders;
  }

  /** Leaves the {@link KafkaBarrier} in place at {@link #markCleanShutdown}. */
  public void keepKafkaOut() {
    keepsKafkaOut = true;
  }

  /**
   * Marks that all logs were closed in order and the checkpoints written; to be called last. Fails
   * if the journal is still there: beside a mark it would pass for an earlier copy's.
   */
  public CompletionStage<Void> markCleanShutdown() {
    List<Inventory.Folder> folders = closed;
    boolean keepsBarrier = keepsKafkaOut;
    return submit(
        volume -> {
          if (volume.exists(StaleJournal.checkpointIn(path))) {
            throw new IOException("its journal is left, and the next start recovers from it");
          }
          if (!keepsBarrier) {
            new KafkaBarrier(path).liftUnlessNeeded(volume, folders);
          }
          CleanShutdownMark.prepare(volume, path, folders).write(volume);
        });
  }

  /** Puts the mark of a clean shutdown back as it was found: nothing was done with the logs. */
  public CompletionStage<Void> restoreCleanShutdownMark() {
    return submit(content::restoreCleanShutdownMark);
  }

  /** Gives the directory back. */
  public CompletionStage<Void> close() {
    return submit(_ -> content.lock().close());
  }

  private CompletionStage<Void> submit(FileChange change) {
    return lane.submit(FileChange.work(change)).thenAccept(_ -> {});
  }
}
