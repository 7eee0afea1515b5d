package io.barnabas.broker.partition;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the active partitions of a shard each {@link CheckPeriod}: for hung and full disks, and
 * repairs that are due.
 */
final class ShardHealth {
  private static final Logger LOG = LoggerFactory.getLogger(ShardHealth.class);

  private static final long FULL_CHECK_MS = 60_000;

  private final Shard shard;
  private final ActivePartitions partitions;
  private final ReplicaFaults faults;
  private final long diskTimeoutMs;
  private final Runnable onChecked;
  private Set<Path> hung = Set.of();

  /** The directories that were hung, full or failed at the last check. */
  private Set<Path> knownTroubled = Set.of();

  ShardHealth(
      Shard shard,
      ActivePartitions partitions,
      ReplicaFaults faults,
      long diskTimeoutMs,
      Runnable onChecked) {
    this.faults = faults;
    this.onChecked = onChecked;
    this.shard = shard;
    this.partitions = partitions;
    this.diskTimeoutMs = diskTimeoutMs;
  }

  void start(Tasks tasks) {
    long firstMs = CheckPeriod.of(partitions.hostedCount()).ms();
    tasks.loop("replica health check", Backoff.fixed(firstMs), this::check).runIn(firstMs);
  }

  /**
   * One hung write marks its whole directory as hung, because the directory's logs share a journal.
   * A log that is slow to open affects only its own partition.
   */
  private CompletionStage<Long> check() {
    CheckPeriod period = CheckPeriod.of(partitions.hostedCount());
    // Skip shards without partitions, which are common on a large machine.
    if (partitions.hostedCount() > 0 || !knownTroubled.isEmpty()) {
      checkPartitions(period);
    }
    onChecked.run();
    partitions.deactivateIdle(shard.budget().shards());
    return CompletableFuture.completedStage(period.ms());
  }

  private void checkPartitions(CheckPeriod period) {
    long maxStalledChecks = period.checksFor(diskTimeoutMs);
    Set<HostedPartition> stalled = new HashSet<>();
    Set<Path> directories = new TreeSet<>();
    Set<Path> troubled = new HashSet<>();
    for (HostedPartition partition : partitions.list()) {
      if (partition.hasFault() && partition.roomBytes() <= 0) {
        troubled.add(partition.identity().directory());
      }
      if (partition.countCheck() >= maxStalledChecks && isDeviceStuck(partition)) {
        stalled.add(partition);
        partition.log().ifPresent(log -> directories.add(log.identity().directory()));
      }
    }
    report(directories);

    troubled.addAll(hung);
    // A new disk problem also affects idle partitions, so activate them all. Their faults then keep
    // them active.
    if (knownTroubled.containsAll(troubled)) {
      partitions.activateNext(Math.max(1, FULL_CHECK_MS / period.ms()));
    } else {
      partitions.activateAll();
    }
    knownTroubled = troubled;
    Predicate<HostedPartition> isHung =
        it -> stalled.contains(it) || hung.contains(it.identity().directory());
    Defects.guardEach(partitions.list(), it -> it.check(!stalled.isEmpty() && isHung.test(it)));
  }

  /**
   * Checks for a long-running I/O call, because time spent in our own queues says nothing about the
   * device.
   */
  private boolean isDeviceStuck(HostedPartition partition) {
    return shard.disk().of(partition.identity().directory()).longestCallMs() >= diskTimeoutMs / 2;
  }

  private void report(Set<Path> directories) {
    directories.stream()
        .filter(it -> !hung.contains(it))
        .forEach(
            it ->
                LOG.error(
                    "Log directory {} hangs: a write has not completed within log.disk.timeout.ms",
                    it));
    hung.stream()
        .filter(it -> !directories.contains(it))
        .forEach(it -> LOG.info("Log directory {} completes writes again", it));
    hung = directories;
    faults.setHung(shard.index(), hung);
  }
}
