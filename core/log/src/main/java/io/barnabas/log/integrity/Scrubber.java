package io.barnabas.log.integrity;

import io.barnabas.environment.DiskWait;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.log.PartitionLog;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the logs of a shard in the background, one after the other, pass after pass. It rests
 * between passes many times as long as one takes, so little data is verified often. To be used on
 * the shard.
 */
public final class Scrubber {
  private static final int STEP_BYTES = 1 << 20;

  /** What opening a file counts for, so that many small logs are throttled too. */
  private static final int MIN_STEP_BYTES = 32 << 10;

  /**
   * A step costs CPU however little it reads, so with many logs each counts for up to a full one.
   */
  private static final long STEP_BYTES_PER_LOG = 64;

  private static final long FIRST_REST_MS = 2_000;
  private static final long MIN_REST_MS = 15_000;
  private static final int REST_FACTOR = 20;
  private static final long STALLED = -1;

  private final Shard shard;
  private final long bytesPerSecond;
  private final long maxRestMs;
  private final Supplier<List<PartitionLog>> logs;
  private final ArrayDeque<PartitionLog> waiting = new ArrayDeque<>();
  private final Task passes;
  private final Task steps;
  private @Nullable Job job;
  private long passMs;
  private long minPauseMs;

  private record Job(PartitionLog log, LogScrub scrub) {}

  /**
   * @param bytesPerSecond above 0
   */
  public Scrubber(
      Shard shard, long bytesPerSecond, long maxRestMs, Supplier<List<PartitionLog>> logs) {
    this.shard = shard;
    this.bytesPerSecond = bytesPerSecond;
    this.maxRestMs = maxRestMs;
    this.logs = logs;
    Tasks tasks = new Tasks(shard);
    passes = tasks.timer("log scrub", this::beginPass);
    steps = tasks.loop("log scrub", Backoff.fixed(FIRST_REST_MS), this::step);
  }

  public void start() {
    passes.runIn(Math.min(maxRestMs, FIRST_REST_MS));
  }

  /** At any of the logs: a broker that restarts often would never get to the last. */
  private void beginPass() {
    List<PartitionLog> all = new ArrayList<>(logs.get());
    all.removeIf(log -> log.sizeBytes() == 0 && log.logStartOffset() == log.logEndOffset());
    Collections.rotate(all, (int) shard.randomness().nextLong());
    waiting.addAll(all);
    passMs = 0;
    minPauseMs = 1_000 * Math.min(STEP_BYTES, all.size() * STEP_BYTES_PER_LOG) / bytesPerSecond;
    steps.runNow();
  }

  private long nextLog() {
    PartitionLog log = waiting.poll();
    if (log == null) {
      passes.runIn(Math.min(maxRestMs, Math.max(MIN_REST_MS, REST_FACTOR * passMs)));
      return Task.IDLE;
    }
    job = new Job(log, log.scrub());
    return 0;
  }

  private CompletionStage<Long> step() {
    Job current = job;
    job = null; // a step that throws must not starve the other logs
    if (current == null || current.scrub().isDone() || current.log().unavailable().isPresent()) {
      return CompletableFuture.completedStage(nextLog());
    }
    Path directory = current.log().identity().directory();
    Lane lane = shard.disk().of(directory).coldLane(shard.index());
    CompletionStage<Long> read =
        new DiskWait(shard, directory)
            .orElse(STALLED, () -> current.scrub().step(lane, STEP_BYTES));
    return read.thenApply(
        bytes -> {
          long pauseMs = Math.ceilDiv(1_000 * Math.max(bytes, MIN_STEP_BYTES), bytesPerSecond);
          passMs += pauseMs;
          job = bytes == STALLED ? null : current;
          return Math.max(minPauseMs, pauseMs);
        });
  }
}
