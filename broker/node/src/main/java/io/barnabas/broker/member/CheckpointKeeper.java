package io.barnabas.broker.member;

import io.barnabas.broker.partition.ActivePartitions.Changes;
import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.storage.GivenPartitions;
import io.barnabas.broker.storage.OffsetCheckpoints;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Writes the checkpoint files from time to time, when something must be remembered, and a last time
 * at the end. No directory waits for another. To be used on the home shard.
 */
final class CheckpointKeeper {

  private static final long RETRY_MS = 1_000;

  private final Shard home;
  private final Partitions partitions;
  private final OffsetCheckpoints files;
  private final Supplier<GivenPartitions> given;
  private final List<Wait> waiting = new ArrayList<>();
  private final Set<Path> due = new LinkedHashSet<>();
  private final Set<Path> busy = new HashSet<>();
  private final Set<Path> ended = new HashSet<>();
  private final Tasks tasks;
  private final Task writes;
  private boolean isShuttingDown;

  /** Directories whose files have been given all logs, and need only what changes. */
  private final Set<Path> complete = new HashSet<>();

  CheckpointKeeper(
      Shard home, Partitions partitions, OffsetCheckpoints files, Supplier<GivenPartitions> given) {
    this.home = home;
    this.partitions = partitions;
    this.files = files;
    this.given = given;
    this.tasks = new Tasks(home);
    this.writes = tasks.loop("checkpoint write", Backoff.fixed(RETRY_MS), this::write);
  }

  OffsetCheckpoints files() {
    return files;
  }

  /** Begins to write every so often. */
  void every(long intervalMs) {
    tasks.every("checkpoint interval", intervalMs, this::writeNow);
  }

  /** Writes what has changed, once for all that is asked for meanwhile. */
  void writeNow() {
    due.addAll(files.directories());
    writes.runNow();
  }

  private CompletionStage<Long> write() {
    List<Path> directories = due.stream().filter(it -> !busy.contains(it)).toList();

    for (Path directory : directories) {
      due.remove(directory);
      busy.add(directory);
      List<Wait> served = waiting.stream().filter(it -> it.directory().equals(directory)).toList();
      waiting.removeIf(it -> it.directory().equals(directory));
      Stages.whenDone(
          Stages.attempt(() -> writeIn(directory)),
          (notWritten, failure) ->
              onWritten(directory, served, failure == null && notWritten.isEmpty()));
    }
    return CompletableFuture.completedStage(Task.IDLE);
  }

  /** One who waits until what is to be said of a directory's logs is in its files. */
  private record Wait(Path directory, CompletableFuture<Void> done) {}

  /**
   * Writes what holds now; completes on the asking shard when it is in the files of a directory.
   * Tries until that works, for who asks can't go on without it.
   */
  CompletionStage<Void> written(Shard asker, Path directory) {
    return Stages.askLater(
        asker,
        home,
        () -> {
          Wait wait = new Wait(directory, new CompletableFuture<>());
          waiting.add(wait);
          due.add(directory);
          writeNow();
          return wait.done();
        });
  }

  /** From now on a failed write fails those who wait for it, or their logs would never close. */
  void stopRetrying() {
    isShuttingDown = true;
  }

  private void onWritten(Path directory, List<Wait> served, boolean isWritten) {
    busy.remove(directory);

    for (Wait wait : served) {
      if (isWritten) {
        wait.done().complete(null);
      } else if (isShuttingDown) {
        wait.done()
            .completeExceptionally(
                new IOException("The checkpoints in " + wait.directory() + " can't be written"));
      } else {
        waiting.add(wait);
      }
    }
    if (due.contains(directory)) {
      writes.runWithin(0);
    } else if (!isWritten && !served.isEmpty()) {
      due.add(directory);
      writes.runWithin(RETRY_MS);
    }
  }

  private CompletionStage<Set<Path>> writeIn(Path directory) {
    // A shard that is closed counts its logs as gone.
    boolean needsAll = !complete.remove(directory) || isShuttingDown;
    return partitions
        .askAll(
            home, shard -> CompletableFuture.completedStage(changes(shard, directory, needsAll)))
        .thenCompose(byShard -> writeIn(directory, byShard, needsAll));
  }

  private static Changes changes(ShardPartitions shard, Path directory, boolean needsAll) {
    Changes changes = shard.active().takeChanges(directory);
    return needsAll ? new Changes(shard.offsets(), List.of()) : changes;
  }

  private CompletionStage<Set<Path>> writeIn(
      Path directory, List<Changes> byShard, boolean areAll) {
    if (ended.contains(directory)) {
      return CompletableFuture.completedStage(Set.of());
    }
    var offsets = current(byShard.stream().flatMap(it -> it.offsets().stream()).toList());
    var gone = byShard.stream().flatMap(it -> it.gone().stream()).toList();
    var written =
        areAll
            ? files.writeIn(List.of(directory), offsets)
            : files.update(directory, offsets, gone);
    complete.add(directory);
    return written;
  }

  /**
   * Writes what was left when the logs were closed; completes with the directories in which that
   * failed.
   */
  CompletionStage<Set<Path>> writeLast(List<Path> directories, List<CheckpointedOffsets> all) {
    ended.addAll(directories);
    if (ended.containsAll(files.directories())) {
      tasks.close();
    }
    return files.writeIn(directories, current(all));
  }

  /** Leaves out what was deleted, or given to others, since it was asked. */
  private List<CheckpointedOffsets> current(List<CheckpointedOffsets> all) {
    GivenPartitions current = given.get();
    return all.stream().filter(known -> current.has(known.identity())).toList();
  }
}
