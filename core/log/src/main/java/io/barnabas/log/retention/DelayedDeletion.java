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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

  /** Null until there is something to delete. */
  private @Nullable Tasks tasks;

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
    DiskWork<Long> deletion =
        volume -> {
          for (Path file : files) {
            volume.delete(file);
          }
          return Task.IDLE;
        };
    Shard shard = state.shard();
    Tasks own = tasks == null ? new Tasks(shard) : tasks;
    tasks = own;
    DiskScheduler scheduler =
        shard.disk().of(state.identity().directory()).scheduler(shard.clock());
    // By the turn, the log may be closed, and its files may be another log's.
    Supplier<CompletionStage<Long>> unlessClosed =
        () ->
            own.isClosed()
                ? CompletableFuture.completedStage(Task.IDLE)
                : lane.submit(scheduler.metered(DiskUse.DELETION, deletion));
    Task task =
        own.loop(
            "segment deletion",
            RETRY,
            () -> scheduler.turn(shard, DiskUse.DELETION).run(unlessClosed));
    task.runIn(state.deleteDelayMs());
  }

  void cancel() {
    if (tasks != null) {
      tasks.close();
      tasks = null;
    }
  }
}
