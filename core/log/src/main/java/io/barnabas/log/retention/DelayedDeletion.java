package io.barnabas.log.retention;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.state.LogState;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes files that have left the log, named {@code .deleted}, some time later ({@code
 * file.delete.delay.ms}). What is not deleted when the log is closed goes when it is opened.
 */
public final class DelayedDeletion {
  private static final Backoff RETRY = new Backoff(1_000, 60_000);

  private final LogState state;
  private final Lane lane;
  private final Runnable onErased;

  /** The oldest first. */
  private final Deque<Doomed> waiting = new ArrayDeque<>(0);

  /** Null until there is something to delete. */
  private @Nullable Tasks tasks;

  private @Nullable Task task;

  private static final class Doomed {
    private final List<Path> files;
    private final long sinceNs;
    private long delayMs;

    Doomed(List<Path> files, long sinceNs, long delayMs) {
      this.files = files;
      this.sinceNs = sinceNs;
      this.delayMs = delayMs;
    }
  }

  /**
   * Deletes on a lane.
   *
   * @param onErased hears at once that files have left the log
   */
  public DelayedDeletion(LogState state, Lane lane, Runnable onErased) {
    this.onErased = onErased;
    this.state = state;
    this.lane = lane;
  }

  public void deleteLater(List<Path> files) {
    onErased.run();
    waiting.add(new Doomed(files, state.shard().clock().monotonicNs(), state.deleteDelayMs()));
    if (task == null) {
      Tasks own = new Tasks(state.shard());
      tasks = own;
      task = own.loop("segment deletion", RETRY, () -> deleteDue(own));
    }
    reschedule();
  }

  /** Lets no file wait longer than the log's present delay. */
  void reschedule() {
    waiting.forEach(it -> it.delayMs = Math.min(it.delayMs, state.deleteDelayMs()));
    if (task != null && !waiting.isEmpty()) {
      task.runWithin(leftMs(waiting.getFirst()));
    }
  }

  private long leftMs(Doomed doomed) {
    long waitedNs = state.shard().clock().monotonicNs() - doomed.sinceNs;
    return Math.max(0, doomed.delayMs - TimeUnit.NANOSECONDS.toMillis(waitedNs));
  }

  private CompletionStage<Long> deleteDue(Tasks own) {
    List<Doomed> due = waiting.stream().takeWhile(it -> leftMs(it) == 0).toList();
    DiskWork<Boolean> deletion =
        volume -> {
          for (Path file : due.stream().flatMap(it -> it.files.stream()).toList()) {
            volume.delete(file);
          }
          return true;
        };
    Shard shard = state.shard();
    DiskScheduler scheduler =
        shard.disk().of(state.identity().directory()).scheduler(shard.clock());
    // By the turn, the log may be closed, and its files may be another log's.
    Supplier<CompletionStage<Boolean>> unlessClosed =
        () ->
            own.isClosed()
                ? CompletableFuture.completedStage(false)
                : lane.submit(scheduler.metered(DiskUse.DELETION, deletion));
    return scheduler
        .turn(shard, DiskUse.DELETION)
        .run(unlessClosed)
        .thenApply(
            _ -> {
              if (own.isClosed()) {
                return Task.IDLE;
              }
              due.forEach(_ -> waiting.removeFirst());
              return waiting.isEmpty() ? Task.IDLE : leftMs(waiting.getFirst());
            });
  }

  void cancel() {
    if (tasks != null) {
      tasks.close();
    }
    tasks = null;
    task = null;
    waiting.clear();
  }
}
