package io.barnabas.broker.member;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.config.StorageConfig;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.partition.CleanerPool;
import io.barnabas.log.partition.CleanerSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;

/**
 * Runs compaction on all shards under the {@code log.cleaner.*} settings. Confined to the home
 * shard.
 */
final class Cleaners {

  private final Shard home;
  private final CleanerPool pool;
  private final List<CleanerSchedule> schedules = new ArrayList<>();
  private final Partitions partitions;
  private final long maxDedupeBytes;
  private final LongUnaryOperator keptBytes;
  private Settings settings;

  private record Settings(CleanerLimits limits, int threads) {}

  Cleaners(Shard home, Partitions partitions, StorageConfig config) {
    this.home = home;
    this.partitions = partitions;
    maxDedupeBytes = home.budget().of(ResourceBudget.Share.CLEANER);
    keptBytes = new DiskReserve(config.diskReserveBytes())::shortBelowBytes;
    settings = settingsOf(config);
    pool = new CleanerPool(home, settings.limits(), settings.threads());
  }

  void start() {
    Stages.onSuccess(partitions.askAll(home, this::start), schedules::addAll);
  }

  private CompletionStage<CleanerSchedule> start(ShardPartitions owner) {
    Shard shard = owner.shard();
    CleanerSchedule schedule =
        new CleanerSchedule(
            shard,
            pool,
            owner::compactedLogs,
            directory -> shard.disk().of(directory).lane(DiskUse.COMPACTION, 2 * shard.index()));
    schedule.start();
    return CompletableFuture.completedStage(schedule);
  }

  /** Applies a dynamic config change. */
  void configure(StorageConfig config) {
    Settings changed = settingsOf(config);
    if (changed.equals(settings)) {
      return;
    }

    settings = changed;
    pool.configure(changed.limits(), changed.threads());
    schedules.forEach(CleanerSchedule::wake);
  }

  private Settings settingsOf(StorageConfig config) {
    CleanerLimits limits =
        new CleanerLimits(
            Math.min(config.cleanerDedupeBufferSize(), maxDedupeBytes),
            config.cleanerIoBufferLoadFactor(),
            config.cleanerIoBufferSize(),
            config.cleanerIoMaxBytesPerSecond(),
            config.cleanerBackoffMs(),
            keptBytes);
    int threads =
        config.cleanerEnable() ? Math.min(config.cleanerThreads(), partitions.shards().size()) : 0;
    return new Settings(limits, threads);
  }
}
