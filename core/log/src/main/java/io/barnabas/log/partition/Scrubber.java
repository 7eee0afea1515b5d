package io.barnabas.log.partition;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.DiskWait;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.integrity.LogScrub;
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
 * Verifies all logs in the background, one at a time, in repeated passes. The pause between passes
 * is a multiple of a pass's duration, so a broker with little data verifies it more often. One
 * scrubber serves all shards, so its rate and cost do not depend on the shard count.
 */
public final class Scrubber {
  private static final int STEP_BYTES = 1 << 20;

  /** The minimum charged for a step, so that opening many small logs is throttled too. */
  private static final int MIN_STEP_BYTES = 32 << 10;

  /**
   * Raises the minimum charge per step with the number of logs, up to a full step, because a step
   * costs CPU however little it reads.
   */
  private static final long STEP_BYTES_PER_LOG = 64;

  private static final long FIRST_REST_MS = 2_000;
  private static final long MIN_REST_MS = 15_000;
  private static final int REST_FACTOR = 20;

  /** The result of a step when the log is fully verified or closed, or its disk is stalled. */
  private static final long ENDED = -1;

  private final Shard home;
  private final long bytesPerSecond;
  private final long maxRestMs;
  private final List<ShardLogs> shards;
  private final ArrayDeque<Job> waiting = new ArrayDeque<>();
  private final Task steps;
  private long passMs;
  private long minPauseMs;

  /** The logs of one shard, which are listed and read on that shard. */
  public record ShardLogs(Shard shard, Supplier<List<PartitionLog>> logs) {}

  /**
   * Creates a scrubber that is confined to the home shard.
   *
   * @param bytesPerSecond must be positive
   */
  public Scrubber(
      Shard home, Tasks tasks, long bytesPerSecond, long maxRestMs, List<ShardLogs> shards) {
    this.home = home;
    this.bytesPerSecond = bytesPerSecond;
    this.maxRestMs = maxRestMs;
    this.shards = shards;
    steps = tasks.loop("log scrub", Backoff.fixed(FIRST_REST_MS), this::step);
  }

  public void start() {
    steps.runIn(Math.min(maxRestMs, FIRST_REST_MS));
  }

  private CompletionStage<Long> step() {
    Job job = waiting.poll(); // a step that throws must not starve the other logs
    return job == null
        ? Stages.gather(shards, it -> Stages.ask(home, it.shard(), () -> jobsOf(it)))
            .thenApply(this::beginPass)
        : Stages.ask(home, job.shard, job::step).thenApply(bytes -> pauseAfter(job, bytes));
  }

  private static CompletionStage<List<Job>> jobsOf(ShardLogs owner) {
    return CompletableFuture.completedStage(
        owner.logs().get().stream()
            .filter(log -> log.sizeBytes() > 0 || log.logStartOffset() != log.logEndOffset())
            .map(log -> new Job(owner.shard(), log))
            .toList());
  }

  /** Starts at a random log, or a broker that restarts often would never reach the last logs. */
  private long beginPass(List<List<Job>> byShard) {
    List<Job> all = new ArrayList<>();
    byShard.forEach(all::addAll);
    Collections.rotate(all, (int) home.randomness().nextLong());
    waiting.addAll(all);
    passMs = 0;
    minPauseMs = 1_000 * Math.min(STEP_BYTES, all.size() * STEP_BYTES_PER_LOG) / bytesPerSecond;
    return restIfDone();
  }

  private long pauseAfter(Job job, long bytes) {
    if (bytes == ENDED) {
      return restIfDone();
    }
    waiting.addFirst(job);
    long pauseMs = Math.ceilDiv(1_000 * Math.max(bytes, MIN_STEP_BYTES), bytesPerSecond);
    passMs += pauseMs;
    return Math.max(minPauseMs, pauseMs);
  }

  private long restIfDone() {
    return waiting.isEmpty() ? Math.min(maxRestMs, Math.max(MIN_REST_MS, REST_FACTOR * passMs)) : 0;
  }

  /** The scrub of one log within a pass. */
  private static final class Job {
    private final Shard shard;
    private final PartitionLog log;
    private @Nullable LogScrub scrub;

    Job(Shard shard, PartitionLog log) {
      this.shard = shard;
      this.log = log;
    }

    /** Runs on the log's shard. Completes with the number of bytes read, or with {@link #ENDED}. */
    CompletionStage<Long> step() {
      LogScrub begun = scrub == null ? log.scrub() : scrub;
      scrub = begun;
      if (begun.isDone() || log.unavailable().isPresent()) {
        return CompletableFuture.completedStage(ENDED);
      }
      Path directory = log.identity().directory();
      Lane lane = shard.disk().of(directory).lane(DiskUse.SCRUB, 0);
      return new DiskWait(shard, directory).orElse(ENDED, () -> begun.step(lane, STEP_BYTES));
    }
  }
}
