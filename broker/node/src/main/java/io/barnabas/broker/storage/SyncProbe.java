package io.barnabas.broker.storage;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Times the sync of one byte in a log directory. It has a thread of its own while it is in use, so
 * it measures the device and not our queues. To be used on the home shard.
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

  SyncProbe(Shard home, Tasks tasks, Path directory) {
    this.expiry = tasks.timer("sync probe expiry", this::close);
    this.home = home;
    this.directory = directory;
  }

  /** Of the last sync, or of the one under way if that has lasted longer. Any thread. */
  long syncMs() {
    return Math.max(runningMs(), lastMs);
  }

  /** Of the sync under way; 0 without one. Any thread. */
  long runningMs() {
    long sinceNs = beganNs;
    return sinceNs == NOT_RUNNING ? 0 : msSince(sinceNs);
  }

  /** Unless one is under way. A disk that fails is not slow: {@link LogDirWatch} sees to it. */
  void start() {
    if (beganNs != NOT_RUNNING) {
      return;
    }
    if (lane == null) {
      lane = home.disk().of(directory).commitLane((volume, _) -> List.of(time(volume)));
    }
    expiry.runIn(IDLE_MS);
    beganNs = home.clock().monotonicNs();
    Stages.whenDone(
        lane.submit(home, directory),
        (tookMs, _) -> {
          lastMs = tookMs == null ? 0 : tookMs;
          beganNs = NOT_RUNNING;
        });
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
