package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.CheckpointFile;
import io.barnabas.log.directory.LogDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the checkpoint files of the log directories, each written whole. The files know partitions
 * by name only: what they say of a deleted partition must be gone before another of its name
 * begins, or a crash would make it believe in offsets that are not its own. To be used on the shard
 * that opened the directories.
 */
public final class OffsetCheckpoints {
  private static final Logger log = LoggerFactory.getLogger(OffsetCheckpoints.class);
  private static final List<CheckpointFile> KEPT =
      List.of(
          CheckpointFile.RECOVERY_POINT,
          CheckpointFile.LOG_START_OFFSET,
          CheckpointFile.HIGH_WATERMARK,
          CheckpointFile.CLEANER_OFFSET);

  private final Map<Path, List<KeptFile>> kept = new LinkedHashMap<>();
  private final Predicate<Path> isUsable;

  /** What is said of logs that come to another directory, until they are known to be there. */
  private final Map<TopicPartition, CheckpointedOffsets> announced = new HashMap<>();

  /** Their entries stay until the next update of the directory, which knows whether they came. */
  private final Map<Path, Set<TopicPartition>> unannounced = new HashMap<>();

  /**
   * @param isUsable whether a directory can be written to now; one that can't may be the mount
   *     point of a disk that is gone, and is left alone
   */
  public OffsetCheckpoints(List<LogDirectory> directories, Predicate<Path> isUsable) {
    this.isUsable = isUsable;
    directories.forEach(this::add);
  }

  public void add(LogDirectory directory) {
    kept.put(directory.path(), KEPT.stream().map(file -> new KeptFile(directory, file)).toList());
  }

  /**
   * Writes what is known now in place of what was; only files that change are written. Completes
   * with the directories in which that failed.
   */
  public CompletionStage<Set<Path>> write(Collection<CheckpointedOffsets> offsets) {
    return writeIn(directories(), offsets);
  }

  public List<Path> directories() {
    return List.copyOf(kept.keySet());
  }

  /** As {@link #write(Collection)}, in some of the directories. */
  public CompletionStage<Set<Path>> writeIn(
      List<Path> directories, Collection<CheckpointedOffsets> offsets) {
    Map<Path, List<CheckpointedOffsets>> byDirectory =
        offsets.stream().collect(Collectors.groupingBy(known -> known.identity().directory()));
    Set<Path> failed = new HashSet<>();
    List<CompletionStage<Void>> writes = new ArrayList<>();
    for (Path directory : directories) {
      List<CheckpointedOffsets> all = byDirectory.getOrDefault(directory, List.of());
      writes.add(update(directory, all, othersThan(directory, all)).thenAccept(failed::addAll));
    }
    return Stages.all(writes).thenApply(_ -> failed);
  }

  private List<TopicPartition> othersThan(Path directory, List<CheckpointedOffsets> offsets) {
    Set<TopicPartition> named = HashSet.newHashSet(offsets.size());
    offsets.forEach(known -> named.add(known.identity().topicPartition()));
    return filesIn(directory).stream()
        .flatMap(KeptFile::partitions)
        .filter(it -> !named.contains(it))
        .toList();
  }

  /**
   * As {@link #writeIn}, but leaves the entries of other partitions as they are. What can't be
   * written now goes with the next write.
   *
   * @param gone partitions that have left the directory; one that is back is among the changed too
   */
  public CompletionStage<Set<Path>> update(
      Path directory, List<CheckpointedOffsets> changed, List<TopicPartition> gone) {
    for (KeptFile file : filesIn(directory)) {
      gone.forEach(file::remove);
      unannounced.getOrDefault(directory, Set.of()).forEach(file::remove);
      announced.values().stream()
          .filter(coming -> coming.identity().directory().equals(directory))
          .forEach(file::put);
      changed.forEach(file::put);
    }
    unannounced.remove(directory);
    changed.forEach(known -> forget(known.identity()));
    CompletionStage<Void> written =
        isUsable.test(directory)
            ? writeEdited(directory)
            : CompletableFuture.failedStage(new IOException("the directory can't be used"));
    return written
        .thenApply(_ -> Set.<Path>of())
        .exceptionally(recovery(cause -> noteFailure(directory, cause)));
  }

  private static Set<Path> noteFailure(Path directory, Throwable cause) {
    log.warn("The checkpoints in {} can't be written: {}", directory, cause.toString());
    return Set.of(directory);
  }

  private CompletionStage<Void> writeEdited(Path directory) {
    CompletionStage<Void> done = Stages.done();
    for (KeptFile file : filesIn(directory)) {
      done = done.thenCompose(_ -> file.write());
    }
    return done;
  }

  private void forget(LogIdentity known) {
    CheckpointedOffsets coming = announced.get(known.topicPartition());
    if (coming != null && coming.identity().equals(known)) {
      announced.remove(known.topicPartition());
    }
  }

  /**
   * Says of a log, before it comes to a directory, what is to be said of it there; completes when
   * that is durable.
   */
  public CompletionStage<Void> announce(CheckpointedOffsets coming) {
    TopicPartition partition = coming.identity().topicPartition();
    unannounce(partition);
    announced.put(partition, coming);
    filesIn(coming.identity().directory()).forEach(file -> file.put(coming));
    return writeEdited(coming.identity().directory());
  }

  /** A log does not come, or is gone. */
  public void unannounce(TopicPartition partition) {
    CheckpointedOffsets coming = announced.remove(partition);
    if (coming != null) {
      unannounced
          .computeIfAbsent(coming.identity().directory(), _ -> new HashSet<>())
          .add(partition);
    }
  }

  private List<KeptFile> filesIn(Path directory) {
    return kept.getOrDefault(directory, List.of());
  }

  /** Whether a file in a log's directory says anything of its partition. */
  public boolean mention(LogIdentity identity) {
    return filesIn(identity.directory()).stream()
        .anyMatch(file -> file.mayMention(identity.topicPartition()));
  }

  /** Whether they say that its partition has had records. */
  public boolean hadRecords(LogIdentity identity) {
    return filesIn(identity.directory()).stream()
        .anyMatch(file -> file.offsetOf(identity.topicPartition()) > 0);
  }

  /** Takes out what they say of it; completes when that is durable. */
  public CompletionStage<Void> purge(LogIdentity identity) {
    unannounce(identity.topicPartition());
    filesIn(identity.directory()).forEach(file -> file.remove(identity.topicPartition()));
    return writeEdited(identity.directory());
  }
}
