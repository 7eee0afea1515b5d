package io.barnabas.broker.cluster;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.partition.ShardQuestion;
import io.barnabas.broker.storage.GivenPartitions;
import io.barnabas.broker.storage.OffsetCheckpoints;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the checkpoint files from time to time, when something must be remembered, and a last time
 * at the end. To be used on the home shard.
 */
final class CheckpointKeeper {
  private static final Logger log = LoggerFactory.getLogger(CheckpointKeeper.class);

  private static final long RETRY_MS = 1_000;

  private final Shard home;
  private final Partitions partitions;
  private final OffsetCheckpoints files;
  private final Supplier<GivenPartitions> given;
  private final List<Wait> waiting = new ArrayList<>();
  private @Nullable Timer timer;
  private boolean isWriting;
  private boolean isOutdated;
  private boolean isShuttingDown;
  private boolean ended;

  /**
   * Each shard's count of changes before the last write, if that was periodic and has not failed.
   */
  private List<Long> writtenChanges = List.of();

  CheckpointKeeper(
      Shard home, Partitions partitions, OffsetCheckpoints files, Supplier<GivenPartitions> given) {
    this.home = home;
    this.partitions = partitions;
    this.files = files;
    this.given = given;
  }

  OffsetCheckpoints files() {
    return files;
  }

  /** Begins to write every so often. */
  void every(long intervalMs) {
    timer =
        home.timers()
            .schedule(
                intervalMs,
                () -> {
                  Stages.onSuccess(
                      partitions.askAll(home, CheckpointKeeper::changes), this::writeIfChanged);
                  every(intervalMs);
                });
  }

  private static CompletionStage<Long> changes(ShardPartitions shard) {
    return CompletableFuture.completedStage(shard.active().measure().offsetChanges());
  }

  private void writeIfChanged(List<Long> changes) {
    if (!changes.equals(writtenChanges)) {
      writtenChanges = changes;
      write();
    }
  }

  /** Writes what has changed, once for all that is asked for meanwhile. */
  void writeNow() {
    writtenChanges = List.of();
    write();
  }

  private void write() {
    isOutdated = true;
    if (isWriting || ended) {
      return;
    }
    isWriting = true;
    isOutdated = false;
    List<Wait> served = List.copyOf(waiting);
    waiting.clear();
    Stages.whenDone(
        partitions
            .askAll(home, shard -> CompletableFuture.completedStage(shard.offsets()))
            .thenCompose(this::writeAll),
        (notWritten, failure) -> onWritten(served, notWritten, failure));
  }

  /** One who waits until what is to be said of a directory's logs is in its files. */
  private record Wait(Path directory, CompletableFuture<Void> done) {}

  /**
   * Writes what holds now; completes on the asking shard when it is in the files of a directory.
   * Tries until that works, for who asks can't go on without it.
   */
  CompletionStage<Void> written(Shard asker, Path directory) {
    return ShardQuestion.askLater(
        asker,
        home,
        () -> {
          Wait wait = new Wait(directory, new CompletableFuture<>());
          waiting.add(wait);
          writeNow();
          return wait.done();
        });
  }

  /** From now on a failed write fails those who wait for it, or their logs would never close. */
  void stopRetrying() {
    isShuttingDown = true;
  }

  private void onWritten(
      List<Wait> served, @Nullable Set<Path> notWritten, @Nullable Throwable failure) {
    isWriting = false;
    if (notWritten == null || !notWritten.isEmpty()) {
      writtenChanges = List.of();
    }
    for (Wait wait : served) {
      if (notWritten != null && !notWritten.contains(wait.directory())) {
        wait.done().complete(null);
      } else if (isShuttingDown) {
        wait.done()
            .completeExceptionally(
                new IOException("The checkpoints in " + wait.directory() + " can't be written"));
      } else {
        waiting.add(wait);
      }
    }
    if (failure != null) {
      log.warn("The checkpoint files could not be written: {}", String.valueOf(failure));
    } else if (isOutdated) {
      write();
    }
    if (!waiting.isEmpty() && !isWriting) {
      home.timers().schedule(RETRY_MS, this::writeNow);
    }
  }

  private CompletionStage<Set<Path>> writeAll(List<List<CheckpointedOffsets>> byShard) {
    return ended
        ? CompletableFuture.completedStage(Set.of())
        : writeCurrent(byShard.stream().flatMap(List::stream).toList());
  }

  /**
   * Writes what was left when the logs were closed; completes with the directories in which that
   * failed.
   */
  CompletionStage<Set<Path>> writeLast(List<CheckpointedOffsets> all) {
    ended = true;
    if (timer != null) {
      timer.cancel();
    }
    return writeCurrent(all);
  }

  /** Leaves out what was deleted, or given to others, since it was asked. */
  private CompletionStage<Set<Path>> writeCurrent(List<CheckpointedOffsets> all) {
    GivenPartitions current = given.get();
    return files.write(all.stream().filter(known -> current.has(known.identity())).toList());
  }
}
