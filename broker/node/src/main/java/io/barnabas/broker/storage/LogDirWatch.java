package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.config.StorageConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.directory.DirectoryLook;
import io.barnabas.log.directory.DiskSpace;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the log directories every second: whether they can be used, and how much room they have.
 * A directory that fails takes its own partitions offline and no others; when it works again they
 * are opened again. To be used on the home shard, but for {@link #states}.
 */
public final class LogDirWatch {
  private static final Logger log = LoggerFactory.getLogger(LogDirWatch.class);
  private static final long LOOK_EVERY_MS = 1_000;

  private final Shard home;
  private final LogDirs logDirs;
  private final Partitions partitions;
  private final DiskReserve reserve;
  private final long limitBytes;

  /** The directories that are short of space, each with the topics that were logged as refused. */
  private final Map<Path, Set<String>> refused = new HashMap<>();

  private final Set<Path> full = ConcurrentHashMap.newKeySet();
  private final Set<Path> suspects = new HashSet<>();
  private final Tasks tasks;
  private final Map<Path, Task> looks = new LinkedHashMap<>();
  private volatile Map<Path, DirectoryState> states = Map.of();

  public LogDirWatch(Shard home, LogDirs logDirs, Partitions partitions, StorageConfig config) {
    this.home = home;
    this.logDirs = logDirs;
    this.partitions = partitions;
    this.reserve = new DiskReserve(config.diskReserveBytes());
    this.limitBytes = config.nodeRetentionBytes();
    this.tasks = new Tasks(home);
    listDirectories();
    logDirs.measureBy(this::stateOf);
  }

  private void listDirectories() {
    Map<Path, DirectoryState> next = new LinkedHashMap<>(states);
    next.keySet().retainAll(looks.keySet());
    logDirs
        .owned()
        .forEach(dir -> next.putIfAbsent(dir.path(), DirectoryState.unknown(dir.path())));
    for (OfflineDirectory dir : logDirs.offline()) {
      next.putIfAbsent(dir.path(), DirectoryState.failed(dir.path(), dir.cause()));
    }
    states = Collections.unmodifiableMap(next);
  }

  /** The directories as they were when last looked at, those that work first. Any thread. */
  public Collection<DirectoryState> states() {
    return states.values();
  }

  /** Whether produce requests are refused for lack of space, for any topic. Any thread. */
  public boolean isFull(Path directory) {
    return full.contains(directory) || !partitions.rooms().refusedTopics(directory).isEmpty();
  }

  /** Any thread. */
  public boolean isCordoned(Path directory) {
    return logDirs.isCordoned(directory);
  }

  /** Whether a directory worked when it was last looked at. */
  public boolean isUsable(Path directory) {
    return !stateOf(directory).hasFailed();
  }

  private DirectoryState stateOf(Path directory) {
    return states.getOrDefault(directory, DirectoryState.unknown(directory));
  }

  /** Looks now and from time to time. */
  public void start() {
    partitions.orderAll(
        shard -> shard.tellOfStorageFailures(dir -> home.execute(() -> suspect(dir))));
    refresh();
  }

  /** Takes in the directories that were opened or given up since the start. */
  public void refresh() {
    listDirectories();
    for (OwnedDirectory dir : logDirs.owned()) {
      if (looks.containsKey(dir.path())) {
        continue;
      }
      Task look =
          tasks.loop("log directory check", Backoff.fixed(LOOK_EVERY_MS), () -> lookAt(dir));
      looks.put(dir.path(), look);
      look.runNow();
    }
  }

  /** Looks no more. */
  public void stop() {
    tasks.close();
  }

  /** Something in a directory has failed: looks closer, and soon. */
  private void suspect(Path path) {
    suspects.add(path);
    Optional.ofNullable(looks.get(path)).ifPresent(Task::runNow);
  }

  private CompletionStage<Long> lookAt(OwnedDirectory directory) {
    Path path = directory.path();
    DirectoryState before = stateOf(path);
    boolean writes = suspects.remove(path) || before.hasFailed();
    return home.disk()
        .laneOf(path)
        .submit(new DirectoryLook(path, directory.owner(), writes))
        .thenCompose(
            room ->
                before.hasFailed() && !tasks.isClosed()
                    ? StrayLogs.clearRecovered(home, logDirs, directory.directory())
                        .thenApply(_ -> room)
                    : CompletableFuture.completedStage(room))
        .handle(
            outcome(
                (room, failure) -> tasks.isClosed() ? Task.IDLE : onLooked(before, room, failure)));
  }

  private long onLooked(
      DirectoryState before, @Nullable DiskSpace room, @Nullable Throwable failure) {
    Path path = before.path();
    if (room == null) {
      String cause = String.valueOf(failure);
      note(DirectoryState.failed(path, cause));
      if (!before.hasFailed()) {
        onFailed(path, cause);
      }
      return LOOK_EVERY_MS;
    }
    note(DirectoryState.usable(path, room));
    partitions.rooms().allow(path, reserve.allowed(room), DiskReserve.capacityOf(room, limitBytes));
    noteShortage(path, room.usableBytes() < reserve.shortBelowBytes(room.totalBytes()));
    noteRoom(path, room);
    home.disk().of(path).scheduler(home.clock()).noteRoom(reserve.allowed(room), room.totalBytes());
    if (before.hasFailed()) {
      log.info("The log directory {} works again; its partitions are opened again", path);
      partitions.offline().recover(path);
    }
    return LOOK_EVERY_MS;
  }

  private void noteShortage(Path path, boolean isShort) {
    if (!isShort) {
      refused.remove(path);
      return;
    }
    if (refused.putIfAbsent(path, new HashSet<>()) == null) {
      partitions.orderAll(ShardPartitions::checkRoom);
    }
    for (String topic : partitions.rooms().refusedTopics(path)) {
      if (Objects.requireNonNull(refused.get(path)).add(topic)) {
        log.warn(
            "Log directory {} is almost full, and topic {} is filling it. Its writes are refused, so that other topics go on. Lower its retention, or add disk space",
            path,
            topic);
      }
    }
  }

  private void noteRoom(Path path, DiskSpace room) {
    if (reserve.isNear(room)) {
      home.clock().acceptLeap();
    }
    if (reserve.isReachedBy(room) && full.add(path)) {
      log.warn(
          "Log directory {} is full: {} bytes are free, log.disk.reserve.bytes included. Produce requests are refused, and other in-sync replicas take over",
          path,
          room.usableBytes());
      partitions.orderAll(ShardPartitions::checkRoom);
    } else if (!reserve.isReachedBy(room) && full.remove(path)) {
      log.info("Log directory {} has free space again", path);
    }
  }

  private void note(DirectoryState state) {
    Map<Path, DirectoryState> next = new LinkedHashMap<>(states);
    next.put(state.path(), state);
    states = Collections.unmodifiableMap(next);
  }

  private void onFailed(Path path, String cause) {
    log.error("The log directory {} can't be used ({}); its partitions are offline", path, cause);
    partitions.rooms().fail(path);
    partitions.orderAll(shard -> shard.takeOffline(path, cause));
    logDirs.owned().stream()
        .filter(dir -> dir.path().equals(path))
        .forEach(dir -> partitions.offline().fail(path, logDirs.placement().in(dir.directory())));
  }
}
