package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the partitions of a shard each {@link CheckPeriod}: for hung and full disks, and repairs
 * that are due.
 */
final class ShardHealth {
  private static final Logger LOG = LoggerFactory.getLogger(ShardHealth.class);

  private final Shard shard;
  private final Collection<HostedPartition> partitions;
  private final long diskTimeoutMs;
  private Set<Path> hung = Set.of();

  /**
   * @param partitions a view that follows their coming and going
   */
  ShardHealth(Shard shard, Collection<HostedPartition> partitions, long diskTimeoutMs) {
    this.shard = shard;
    this.partitions = partitions;
    this.diskTimeoutMs = diskTimeoutMs;
  }

  void start() {
    shard.timers().schedule(CheckPeriod.of(partitions.size()).ms(), this::check);
  }

  /**
   * The logs of a directory share its journal, so one hung write speaks for all. A slow opening
   * does not.
   */
  private void check() {
    start();
    long maxStalledChecks = CheckPeriod.of(partitions.size()).checksFor(diskTimeoutMs);
    // Work that only waits in our queues says nothing about the device.
    boolean isDeviceStuck = shard.disk().longestCallMs() >= diskTimeoutMs / 2;
    Set<HostedPartition> stalled = new HashSet<>();
    Set<Path> directories = new TreeSet<>();
    for (HostedPartition partition : partitions) {
      if (partition.countCheck() >= maxStalledChecks && isDeviceStuck) {
        stalled.add(partition);
        partition.log().ifPresent(log -> directories.add(log.identity().directory()));
      }
    }
    report(directories);
    for (HostedPartition partition : partitions) {
      partition
          .life()
          .check(
              !stalled.isEmpty()
                  && (stalled.contains(partition)
                      || hung.contains(partition.identity().directory())));
    }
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
  }
}
