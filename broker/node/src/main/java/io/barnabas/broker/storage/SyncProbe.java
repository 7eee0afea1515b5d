package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.replication.InSyncChanges;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Times the sync of one byte in a log directory. Uses a dedicated thread while active, so that it
 * measures the device and not our queues. Confined to the home shard.
 */
final class SyncProbe {
  private static final long NOT_RUNNING = Long.MIN_VALUE;
  private static final long IDLE_MS = 10_000;

  private final Shard home;
  private final Path directory;
  private final Task expiry;
  private @Nullable CommitLane<Path, Long> lane;
  private volatile long beganNs = NOT_RUNNING;
  private volatile long lastMs;
  private long earlierMs;
  private CompletionStage<?> running = Stages.done();
  private volatile long endedNs;

  SyncProbe(Shard home, Tasks tasks, Path directory) {
    this.expiry = tasks.timer("sync probe expiry", this::close);
    this.home = home;
    this.directory = directory;
    endedNs = home.clock().monotonicNs() - TimeUnit.MILLISECONDS.toNanos(IDLE_MS);
  }

  /**
   * Returns the duration of the last sync, or of the running sync if that is longer. May be called
   * from any thread.
   */
  long syncMs() {
    return Math.max(runningMs(), lastMs);
  }

  /**
   * Returns how long the current sync has been running, or 0 if there is none. May be called from
   * any thread.
   */
  long runningMs() {
    long sinceNs = beganNs;
    return sinceNs == NOT_RUNNING ? 0 : msSince(sinceNs);
  }

  /**
   * Starts a sync unless one is running. A failed sync counts as 0 ms, because {@link LogDirWatch}
   * handles disk failures.
   */
  CompletionStage<?> start() {
    if (beganNs != NOT_RUNNING) {
      return running;
    }
    if (lane == null) {
      lane = home.disk().of(directory).commitLane((volume, _) -> List.of(time(volume)));
    }
    expiry.runIn(IDLE_MS);
    beganNs = home.clock().monotonicNs();
    running = lane.submit(home, directory).handle(outcome((tookMs, _) -> end(tookMs)));
    return running;
  }

  private long end(@Nullable Long tookMs) {
    earlierMs = lastMs;
    lastMs = tookMs == null ? 0 : tookMs;
    beganNs = NOT_RUNNING;
    endedNs = home.clock().monotonicNs();
    return lastMs;
  }

  /** Whether the latest sync is slow and the one before it was not, as with a single stall. */
  boolean isFirstSlowOne() {
    return InSyncChanges.isSlow(runningMs())
        ? !InSyncChanges.isSlow(lastMs)
        : InSyncChanges.isSlow(lastMs) && !InSyncChanges.isSlow(earlierMs);
  }

  boolean isRunning() {
    return beganNs != NOT_RUNNING;
  }

  /** Whether the last sync has ended within so many milliseconds, and none has begun since. */
  boolean hasEndedWithin(long ms) {
    return !isRunning() && msSince(endedNs) <= ms;
  }

  private long time(Volume volume) throws IOException {
    Path file = directory.resolve(".sync-probe");
    long startNs = home.clock().monotonicNs();
    try (VolumeFile opened = volume.open(file, Volume.OpenMode.WRITE)) {
      opened.write(0, ByteBuffer.allocate(1));
      opened.sync();
      return msSince(startNs);
    } finally {
      volume.delete(file);
    }
  }

  private long msSince(long timeNs) {
    return TimeUnit.NANOSECONDS.toMillis(home.clock().monotonicNs() - timeNs);
  }

  void close() {
    if (lane != null) {
      lane.close();
      lane = null;
    }
  }
}
