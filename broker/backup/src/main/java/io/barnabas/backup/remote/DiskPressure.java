package io.barnabas.backup.remote;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ReplicaStatus;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.storage.DirectoryState;
import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.broker.storage.LogDirWatch;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.remotelog.TieredLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumes retention that a restore has suspended, when a log directory is about to fill up. Polls
 * only while a suspension may be in effect. Confined to the home shard.
 */
final class DiskPressure {
  private static final Logger LOG = LoggerFactory.getLogger(DiskPressure.class);
  private static final long POLL_MS = 250;

  /**
   * How many measurements ahead disk usage is projected. {@link LogDirWatch} measures every second,
   * and writes see freed space only after its next measurement.
   */
  private static final int LOOKS_AHEAD = 4;

  /** Space is scarce below a tenth of the disk, where {@code barnabas doctor} also warns. */
  private static final int SCARCE_DIVISOR = 10;

  /**
   * The smallest logs, up to a hundredth of the disk in total, keep their records, because deleting
   * them would free little.
   */
  private static final int SPARED_DIVISOR = 100;

  /** How long a download counts as active, so that its last write has been measured. */
  private static final long DOWNLOAD_NS = 3_000_000_000L;

  private static final long ALERT_NS = 86_400_000_000_000L;

  private final Shard home;
  private final LogDirWatch directories;
  private final Partitions partitions;
  private final DiskReserve reserve;
  private final Tasks tasks;
  private final Map<Path, Room> rooms = new HashMap<>();

  /** The directories in which retention is being resumed. */
  private final Set<Path> busy = new HashSet<>();

  /** Keyed by topic name. */
  private final Map<String, Alert> alerts = new ConcurrentSkipListMap<>();

  private volatile long downloadingUntilNs = Long.MIN_VALUE;
  private long untilMs = -1;
  private @Nullable Task looks;

  /**
   * The disk space that is still available to producers.
   *
   * @param peakBytes the most space available since the last download
   * @param usedBytes the space consumed since the previous measurement
   */
  private record Room(long bytes, long peakBytes, long usedBytes) {}

  private record Size(TopicPartition partition, long bytes) {
    Size(TieredLog log) {
      this(log.local().topicPartition(), log.local().sizeBytes());
    }
  }

  private record Alert(String text, long untilNs) {}

  DiskPressure(BrokerConfig config, NodeServices node) {
    home = node.home();
    directories = node.logDirWatch();
    partitions = node.partitions();
    reserve = new DiskReserve(config.storage().diskReserveBytes());
    tasks = new Tasks(home);
  }

  void start() {
    looks = tasks.loop("suspended retention", Backoff.fixed(POLL_MS), this::look);
    looks.runNow();
  }

  void close() {
    tasks.close();
  }

  void watchUntil(long timeMs) {
    untilMs = Math.max(untilMs, timeMs);
    if (looks != null) {
      looks.runWithin(POLL_MS);
    }
  }

  /**
   * Ignores disk growth for a while, because a download uses space quickly but ends by itself. May
   * be called from any thread.
   */
  void onDownload() {
    downloadingUntilNs = home.clock().monotonicNs() + DOWNLOAD_NS;
  }

  /** Returns the alerts of the last day, by topic. May be called from any thread. */
  Stream<Map.Entry<String, String>> alerts() {
    alerts.values().removeIf(it -> it.untilNs() < home.clock().monotonicNs());
    return alerts.entrySet().stream().map(it -> Map.entry(it.getKey(), it.getValue().text()));
  }

  private CompletionStage<Long> look() {
    if (home.clock().wallMs() >= untilMs) {
      rooms.clear();
      return completedStage(Task.IDLE);
    }
    for (DirectoryState state : directories.states()) {
      Path path = state.path();
      DiskSpace space = state.room();
      if (space != null && isFilling(path, space) && busy.add(path)) {
        long sparedBytes = reserve.isReachedBy(space) ? 0 : space.totalBytes() / SPARED_DIVISOR;
        // Do not wait: a hung disk must not stop the checks of the other disks.
        Stages.runAfter(
            smallest(path, sparedBytes)
                .thenCompose(spared -> partitions.askAll(home, it -> resume(it, path, spared)))
                .thenCompose(_ -> Stages.after(home, 2 * POLL_MS)),
            () -> busy.remove(path));
      }
    }
    return completedStage(POLL_MS);
  }

  /**
   * A disk that the restore itself left nearly full counts as filling once half of the remaining
   * space is used.
   */
  private boolean isFilling(Path directory, DiskSpace space) {
    long bytes = reserve.allowed(space);
    Room before = home.clock().monotonicNs() < downloadingUntilNs ? null : rooms.get(directory);
    if (before == null || before.bytes() == bytes) {
      rooms.put(directory, before == null ? new Room(bytes, bytes, 0) : before);
      return reserve.isReachedBy(space);
    }
    long usedBytes = before.bytes() - bytes;

    rooms.put(directory, new Room(bytes, Math.max(bytes, before.peakBytes()), usedBytes));
    // Average two intervals, so that a burst counts the same even if a measurement splits it.
    long bytesPerLook = (usedBytes + Math.max(0, before.usedBytes())) / 2;
    long scarceBytes = Math.min(space.totalBytes() / SCARCE_DIVISOR, before.peakBytes() / 2);
    return reserve.isReachedBy(space)
        || bytes / LOOKS_AHEAD < bytesPerLook
        || (usedBytes > 0 && bytes < scarceBytes);
  }

  /** The smallest suspended logs of all shards, up to a total size. */
  private CompletionStage<Set<TopicPartition>> smallest(Path directory, long totalBytes) {
    return partitions
        .askAll(
            home,
            hosted -> completedStage(suspended(hosted, directory).stream().map(Size::new).toList()))
        .thenApply(
            byShard -> {
              List<Size> sizes =
                  byShard.stream()
                      .flatMap(List::stream)
                      .sorted(Comparator.comparingLong(Size::bytes))
                      .toList();
              Set<TopicPartition> chosen = new HashSet<>();
              long sumBytes = 0;
              for (Size size : sizes) {
                sumBytes += size.bytes();
                if (sumBytes <= totalBytes) {
                  chosen.add(size.partition());
                }
              }
              return chosen;
            });
  }

  private static List<TieredLog> suspended(ShardPartitions hosted, Path directory) {
    List<TieredLog> logs = new ArrayList<>();
    for (ReplicaStatus replica : hosted.replicas()) {
      if (replica.whole() instanceof TieredLog log
          && log.local().identity().directory().equals(directory)
          && log.retention().holdsDiskSpace()) {
        logs.add(log);
      }
    }
    return logs;
  }

  private CompletionStage<Void> resume(
      ShardPartitions hosted, Path directory, Set<TopicPartition> spared) {
    List<CompletionStage<?>> deletions = new ArrayList<>();
    for (TieredLog log : suspended(hosted, directory)) {
      if (!spared.contains(log.local().topicPartition())) {
        deletions.add(
            log.retention()
                .resumeForRoom()
                .thenAccept(
                    hasDeleted -> {
                      if (hasDeleted) {
                        alert(log.local().topicPartition(), directory);
                      }
                    }));
      }
    }
    return Stages.all(deletions);
  }

  private void alert(TopicPartition partition, Path directory) {
    String text =
        "%s: the restore had suspended retention, but %s was about to be full. So retention has resumed, and has deleted restored records. To read them, add disk space and use barnabas restore --topic --as --at while an earlier restore point lasts"
            .formatted(partition, directory);
    LOG.warn("Partition {}", text);
    alerts.put(partition.topic(), new Alert(text, home.clock().monotonicNs() + ALERT_NS));
  }
}
