package io.barnabas.log.integrity;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.PartitionLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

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

  private final Shard shard;
  private final long bytesPerSecond;
  private final long maxRestMs;
  private final Supplier<List<PartitionLog>> logs;
  private final ArrayDeque<PartitionLog> waiting = new ArrayDeque<>();
  private long passMs;
  private long minPauseMs;

  /**
   * @param bytesPerSecond above 0
   */
  public Scrubber(
      Shard shard, long bytesPerSecond, long maxRestMs, Supplier<List<PartitionLog>> logs) {
    this.shard = shard;
    this.bytesPerSecond = bytesPerSecond;
    this.maxRestMs = maxRestMs;
    this.logs = logs;
  }

  public void start() {
    shard.timers().schedule(Math.min(maxRestMs, FIRST_REST_MS), this::beginPass);
  }

  /** At any of the logs: a broker that restarts often would never get to the last. */
  private void beginPass() {
    List<PartitionLog> all = new ArrayList<>(logs.get());
    all.removeIf(log -> log.sizeBytes() == 0 && log.logStartOffset() == log.logEndOffset());
    Collections.rotate(all, (int) shard.randomness().nextLong());
    waiting.addAll(all);
    passMs = 0;
    minPauseMs = 1_000 * Math.min(STEP_BYTES, all.size() * STEP_BYTES_PER_LOG) / bytesPerSecond;
    nextLog();
  }

  private void nextLog() {
    PartitionLog log = waiting.poll();
    if (log == null) {
      shard
          .timers()
          .schedule(
              Math.min(maxRestMs, Math.max(MIN_REST_MS, REST_FACTOR * passMs)), this::beginPass);
    } else {
      step(log, log.scrub());
    }
  }

  private void step(PartitionLog log, LogScrub scrub) {
    if (scrub.isDone() || log.unavailable().isPresent()) {
      shard.execute(this::nextLog);
      return;
    }
    Stages.onSuccess(
        scrub.step(shard.disk().coldLane(shard.index()), STEP_BYTES),
        bytes -> {
          long pauseMs = Math.ceilDiv(1_000 * Math.max(bytes, MIN_STEP_BYTES), bytesPerSecond);
          passMs += pauseMs;
          shard.timers().schedule(Math.max(minPauseMs, pauseMs), () -> step(log, scrub));
        });
  }
}
