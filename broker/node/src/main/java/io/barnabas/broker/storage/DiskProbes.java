package io.barnabas.broker.storage;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Times syncs in each log directory, for this broker and for those that ask it. Confined to the
 * home shard, except where noted.
 */
final class DiskProbes implements SyncTimes.Source {
  /** However often others ask, a directory is probed no more often than this. */
  private static final long MIN_PAUSE_MS = 100;

  /** A calm disk completes a probe in this time, and has had no slow write for {@link #CALM_MS}. */
  private static final long CALM_SYNC_MS = 100;

  private static final long CALM_MS = 2_000;

  private final Shard home;
  private final LogDirWatch logDirWatch;
  private final Predicate<Path> isHung;
  private final long diskTimeoutMs;
  private final Predicate<Path> isSlow;
  private final Tasks tasks;
  private final Map<Path, Probed> directories = new ConcurrentSkipListMap<>();
  private final Map<Path, Long> slowWriteNs = new ConcurrentHashMap<>();
  private boolean reportsNothing;

  private record Probed(Path path, Uuid id, SyncProbe probe) {}

  /**
   * @param isHung whether a directory is of no use now, whatever a probe finds
   * @param isSlow whether a directory has been slow for a while
   */
  DiskProbes(
      Shard home,
      LogDirWatch logDirWatch,
      Predicate<Path> isHung,
      long diskTimeoutMs,
      Predicate<Path> isSlow) {
    this.home = home;
    this.logDirWatch = logDirWatch;
    this.isHung = isHung;
    this.diskTimeoutMs = diskTimeoutMs;
    this.isSlow = isSlow;
    tasks = new Tasks(home);
  }

  void add(OwnedDirectory directory) {
    Path path = directory.path();
    directories.put(path, new Probed(path, directory.id(), new SyncProbe(home, tasks, path)));
  }

  /** Returns whether it is the first after a calm time. Any thread. */
  boolean onSlowWrite(Path directory) {
    long nowNs = home.clock().monotonicNs();
    Long lastNs = slowWriteNs.put(directory, nowNs);
    return lastNs == null || nowNs - lastNs >= TimeUnit.MILLISECONDS.toNanos(CALM_MS);
  }

  private boolean hadSlowWrite(Probed it) {
    Long timeNs = slowWriteNs.get(it.path());
    return timeNs != null
        && home.clock().monotonicNs() - timeNs < TimeUnit.MILLISECONDS.toNanos(CALM_MS);
  }

  /** Skips a failed directory, because it may be the bare mount point of a missing disk. */
  CompletionStage<?> start(Path directory) {
    Probed it = directories.get(directory);
    return it != null && !tasks.isClosed() && logDirWatch.isUsable(directory)
        ? it.probe().start()
        : Stages.done();
  }

  boolean isRunning(Path directory) {
    Probed it = directories.get(directory);
    return it != null && it.probe().isRunning();
  }

  /** See {@link SyncProbe#isFirstSlowOne}. */
  boolean isFirstSlowOne(Path directory) {
    Probed it = directories.get(directory);
    return it != null && it.probe().isFirstSlowOne();
  }

  /** How long the probe that is under way has lasted. Any thread. */
  long runningMs(Path directory) {
    Probed it = directories.get(directory);
    return it != null ? it.probe().runningMs() : 0;
  }

  long syncMs(Path directory) {
    Probed it = directories.get(directory);
    return it != null ? it.probe().syncMs() : 0;
  }

  void reportNothing() {
    reportsNothing = true;
  }

  /** Any shard. */
  @Override
  public CompletionStage<SyncTimes> get(Shard asker, boolean probesFirst) {
    return Stages.askLater(asker, home, () -> measure(probesFirst));
  }

  private CompletionStage<SyncTimes> measure(boolean probesFirst) {
    if (reportsNothing) {
      return CompletableFuture.completedStage(new SyncTimes(List.of()));
    }
    List<SyncTimes.Directory> before = statuses();
    List<CompletionStage<?>> running = new ArrayList<>();
    directories.values().stream()
        .filter(
            it ->
                !it.probe().hasEndedWithin(MIN_PAUSE_MS) && it.probe().runningMs() <= CALM_SYNC_MS)
        .forEach(it -> running.add(start(it.path())));
    if (!probesFirst) {
      return CompletableFuture.completedStage(new SyncTimes(before));
    }
    return Stages.within(home, CALM_SYNC_MS, Stages.all(running).thenApply(_ -> true), false)
        .thenApply(
            _ ->
                new SyncTimes(
                    statuses(),
                    directories.values().stream()
                        .filter(this::isCalm)
                        .map(it -> it.id().toString())
                        .toList()));
  }

  private boolean isCalm(Probed it) {
    return it.probe().hasEndedWithin(MIN_PAUSE_MS + 2 * CALM_SYNC_MS)
        && it.probe().syncMs() <= CALM_SYNC_MS
        && !hadSlowWrite(it)
        && logDirWatch.isUsable(it.path());
  }

  private List<SyncTimes.Directory> statuses() {
    return directories.values().stream().map(this::status).toList();
  }

  /**
   * Reports a hung directory as slow too, because a write that never completes yields no timing.
   */
  private SyncTimes.Directory status(Probed it) {
    boolean hangs = isHung.test(it.path()) || it.probe().runningMs() >= diskTimeoutMs;
    return new SyncTimes.Directory(
        it.id().toString(),
        Math.max(it.probe().syncMs(), hangs ? diskTimeoutMs : 0),
        hangs || isSlow.test(it.path()),
        it.path().toString());
  }

  void close() {
    tasks.close();
    directories.values().forEach(it -> it.probe().close());
  }
}
