package io.barnabas.log.directory;

import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogException;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.journal.Journal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds what a log directory contained when it was opened.
 *
 * @param lock held until it is closed
 * @param cleanShutdownMark what its last user left when all logs were closed in order; else empty
 * @param wasCleared whether an inventory has told the files of an earlier copy
 * @param lacksLogStarts whether their checkpoint file is missing or malformed
 */
record DirectoryContent(
    Closeable lock,
    Optional<CleanShutdownMark> cleanShutdownMark,
    Generations generations,
    boolean wasCleared,
    Optional<MetaProperties> metaProperties,
    Map<CheckpointFile, Map<TopicPartition, Long>> checkpoints,
    boolean lacksLogStarts,
    boolean ignoresCase,
    List<PartitionFolder> folders) {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryContent.class);
  static final String CLEAN_SHUTDOWN_FILE = ".kafka_cleanshutdown";

  /** Takes the directory, made where there is none, for this process, and reads it. Blocking. */
  static DirectoryContent open(Volume volume, Path path) throws IOException {
    volume.createDirectoriesDurably(path);
    volume.createDirectories(path); // which fails where it is no folder
    Closeable lock = lock(volume, path);
    try {
      return read(volume, path, lock);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  private static Closeable lock(Volume volume, Path path) throws IOException {
    try {
      return volume.lock(path.resolve(FolderOwner.LOCK_FILE));
    } catch (FileLockedException e) {
      throw new LogException.StorageFailure(
          path + " is in use by another broker: stop that one, or change log.dirs", e);
    }
  }

  private static DirectoryContent read(Volume volume, Path path, Closeable lock)
      throws IOException {
    List<Volume.Entry> entries = volume.list(path);
    EarlierCopy earlier = new EarlierCopy(volume, path, entries);
    boolean wasCleared = earlier.clear();

    Map<CheckpointFile, Map<TopicPartition, Long>> checkpoints =
        new EnumMap<>(CheckpointFile.class);
    for (CheckpointFile kind : CheckpointFile.values()) {
      readCheckpoint(volume, path.resolve(kind.fileName()))
          .ifPresent(it -> checkpoints.put(kind, it));
    }
    List<PartitionFolder> folders = foldersIn(entries);
    boolean lacksLogStarts = !checkpoints.containsKey(CheckpointFile.LOG_START_OFFSET);
    // Kafka begins a lost leader epoch checkpoint at the log's end, which looks like a deletion.
    if (lacksLogStarts && earlier.generations().haveBegun()) {
      checkpoints.put(CheckpointFile.LOG_START_OFFSET, logStartsByEpochs(volume, path, folders));
    }
    Optional<MetaProperties> metaProperties = MetaProperties.read(volume, path);
    boolean ignoresCase = FolderOwner.ignoresCase(volume, path);
    // Last, so that the mark is still there where something else can't be read.
    deleteMark(volume, path, earlier.mark().isPresent());
    return new DirectoryContent(
        lock,
        earlier.mark(),
        earlier.generations(),
        wasCleared,
        metaProperties,
        checkpoints,
        lacksLogStarts,
        ignoresCase,
        folders);
  }

  private static Map<TopicPartition, Long> logStartsByEpochs(
      Volume volume, Path path, List<PartitionFolder> folders) {
    Map<TopicPartition, Long> starts = new HashMap<>();
    for (PartitionFolder folder : folders) {
      Path log = path.resolve(folder.name());
      try {
        long start =
            folder.kind() == PartitionFolder.Kind.CURRENT
                    && !folder.name().equals(DirectorySurvey.METADATA_FOLDER)
                ? new EpochCheckpoint(volume, log).startInFirstSegment()
                : 0;
        if (start > 0) {
          LOG.warn("{} has no checkpointed log start offset; its epochs begin at {}", log, start);
          starts.put(folder.topicPartition(), start);
        }
      } catch (IOException e) {
        LOG.warn("Can't recover the log start offset of {}: {}", log, e.toString());
      }
    }
    return starts;
  }

  /** Empty if the file is missing or malformed. */
  private static Optional<Map<TopicPartition, Long>> readCheckpoint(Volume volume, Path file)
      throws IOException {
    try {
      ByteBuffer content = volume.readFully(file);
      // Kafka leaves an empty file where it has had nothing to write.
      return Optional.of(
          content.hasRemaining() ? OffsetCheckpoint.decode(file, content) : Map.of());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (MalformedFileException e) {
      LOG.warn("A checkpoint is not used: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** The mark is good once: a crash after this start must not find it. */
  private static void deleteMark(Volume volume, Path path, boolean isCurrent) throws IOException {
    Path mark = path.resolve(CLEAN_SHUTDOWN_FILE);
    if (volume.exists(mark)) {
      if (!isCurrent) {
        LOG.warn("Recovering {}: a broker has run since {}", path, CLEAN_SHUTDOWN_FILE);
      }
      volume.delete(mark);
      volume.syncDirectory(path);
    }
  }

  boolean wasCleanShutdown() {
    return cleanShutdownMark.isPresent();
  }

  /** Puts the mark back as it was found, where there was one. */
  void restoreCleanShutdownMark(Volume volume) throws IOException {
    if (cleanShutdownMark.isPresent()) {
      cleanShutdownMark.get().write(volume);
    }
  }

  static List<PartitionFolder> listFolders(Volume volume, Path path) throws IOException {
    return foldersIn(volume.list(path));
  }

  /** Whether a name in a directory shows that a broker has run on it. */
  static boolean isBrokersFile(String name) {
    return name.matches(".+-\\d+") // the folder of a partition or of the metadata log
        || name.endsWith(Journal.FILE_SUFFIX)
        || name.equals(Journal.CHECKPOINT_FILE)
        || Arrays.stream(CheckpointFile.values()).anyMatch(it -> it.fileName().equals(name));
  }

  static List<PartitionFolder> foldersIn(List<Volume.Entry> entries) {
    return entries.stream()
        .filter(Volume.Entry::isFolder)
        .flatMap(entry -> PartitionFolder.parse(entry.name()).stream())
        .toList();
  }
}
