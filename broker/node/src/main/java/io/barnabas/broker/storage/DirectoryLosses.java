package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.DataLoss;
import io.barnabas.log.FileChange;
import io.barnabas.log.directory.IncarnationFile;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.DataLossMarker;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which log directories may have lost records before this start. Confined to the home shard.
 */
public final class DirectoryLosses {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryLosses.class);
  private static final long LOOK_EVERY_MS = 1_000;
  private static final FeatureRange INCARNATION_FILE =
      new FeatureRange("barnabas.incarnation.file", (short) 0, (short) 1);

  private final Shard home;
  private final LogDirs logDirs;
  private final Tasks tasks;
  private final Map<Path, DataLoss> losses = new TreeMap<>();
  private final List<Path> outdated = new ArrayList<>();
  private @Nullable BrokerRegistration assessedRun;
  private @Nullable Uuid incarnation;
  private Function<Path, CompletionStage<?>> incarnate = _ -> Stages.done();

  DirectoryLosses(Shard home, LogDirs logDirs) {
    this.home = home;
    this.tasks = new Tasks(home);
    this.logDirs = logDirs;
  }

  /**
   * Detects losses from the journals, and by checking that each directory is as the broker's last
   * run left it.
   */
  public CompletionStage<?> assess(@Nullable BrokerRegistration lastRun) {
    assessedRun = lastRun;
    logDirs.journals().byDirectory().forEach((path, journal) -> losses.put(path, journal.loss()));
    losses.values().removeIf(DataLoss::isNone);
    return lastRun == null
        ? Stages.done()
        : Stages.each(home, logDirs.owned(), 1, it -> assess(it, lastRun));
  }

  /**
   * Assesses a directory that is opened after startup, and writes this run's incarnation into it.
   */
  CompletionStage<Void> join(OwnedDirectory late) {
    Path path = late.path();
    return mark(path, Objects.requireNonNull(logDirs.journals().byDirectory().get(path)).loss())
        .thenCompose(_ -> assessedRun == null ? Stages.done() : assess(late, assessedRun))
        .thenCompose(_ -> Stages.settled(incarnate.apply(path)));
  }

  private CompletionStage<Void> assess(OwnedDirectory owned, BrokerRegistration lastRun) {
    LogDirectory directory = owned.directory();
    Path path = directory.path();
    // Use the directory's id from the last run, because a duplicate id has been replaced since.
    Uuid id = directory.metaProperties().flatMap(MetaProperties::directoryId).orElse(owned.id());
    if (!lastRun.logDirs().contains(id)) {
      return logDirs.directoryIds().containsAll(lastRun.logDirs())
          ? CompletableFuture.completedStage(null)
          : mark(path, DataLoss.likely(path + " was wiped or replaced"));
    }
    if (!lastRun.features().contains(INCARNATION_FILE)) {
      return CompletableFuture.completedStage(null);
    }
    // A disk snapshot from the last run has the right incarnation, but lacks the clean shutdown.
    DataLoss unfinished =
        lastRun.isInControlledShutdown() && !directory.wasCleanShutdown()
            ? DataLoss.possible(path + " has not seen the broker's last shutdown")
            : DataLoss.NONE;
    IncarnationFile file = new IncarnationFile(path);
    return lane(path)
        .submit(
            volume -> {
              DataLoss found = file.check(volume, lastRun.epoch(), lastRun.incarnationId());
              boolean isOutdated =
                  found.isLikely()
                      || (found.isNone()
                          && !unfinished.isNone()
                          && !file.hasSeenShutdown(
                              volume, lastRun.epoch(), lastRun.incarnationId()));
              return Map.entry(found, isOutdated);
            })
        .thenApply(
            result -> {
              if (result.getValue()) {
                outdated.add(file.file());
              }
              return result.getKey();
            })
        .exceptionally(recovery(failure -> DataLoss.possible(path + " can't be read: " + failure)))
        .thenCompose(found -> mark(path, found.or(unfinished)));
  }

  private CompletionStage<Void> mark(Path path, DataLoss found) {
    if (found.isNone()) {
      return CompletableFuture.completedStage(null);
    }
    if (found.isLikely()) {
      LOG.error("Log directory {} may have lost acknowledged records: {}", path, found.reason());
    }
    return lane(path)
        .submit(volume -> new DataLossMarker(path).add(volume, found))
        .thenAccept(loss -> losses.put(path, loss));
  }

  /**
   * Writes this run's incarnation id into all directories, before the broker registers. Completes
   * with the registration feature that tells the next start to check the id, or with no feature if
   * a write failed, as on a full disk.
   */
  public CompletionStage<List<FeatureRange>> beginRun(long previousEpoch, Uuid incarnation) {
    this.incarnation = incarnation;
    incarnate =
        path ->
            lane(path)
                .submit(
                    FileChange.work(
                        volume ->
                            new IncarnationFile(path).write(volume, previousEpoch, incarnation)));
    CompletionStage<?> written = CompletableFuture.completedStage(null);
    for (LogDirectory directory : logDirs.directories()) {
      written = written.thenCompose(_ -> incarnate.apply(directory.path()));
    }
    return written.handle(
        outcome((_, failure) -> failure == null ? List.of(INCARNATION_FILE) : List.of()));
  }

  /**
   * Tells a shutdown that is cut short from one that a copy of the disk has missed. Never waits.
   */
  public void beginShutdown(long brokerEpoch) {
    if (incarnation != null) {
      Stages.watch(beginRun(brokerEpoch, incarnation));
    }
  }

  /**
   * Returns the registration that the directories were checked against. The check says nothing
   * about later registrations.
   */
  public @Nullable BrokerRegistration assessedRun() {
    return assessedRun;
  }

  /** The incarnation files of the directories that have missed a part of the broker's last run. */
  public List<Path> outdated() {
    return outdated;
  }

  public DataLoss of(Path directory) {
    return losses.getOrDefault(directory, DataLoss.NONE);
  }

  public boolean isEmpty() {
    return losses.isEmpty();
  }

  /** Removes the data loss markers as soon as every log has been compared with its replicas. */
  public void clearWhenSettled(Partitions partitions) {
    if (!losses.isEmpty()) {
      tasks
          .loop("data loss markers", Backoff.fixed(LOOK_EVERY_MS), () -> look(partitions))
          .runNow();
    }
  }

  private CompletionStage<Long> look(Partitions partitions) {
    return partitions
        .askAll(home, shard -> CompletableFuture.completedStage(shard.hasLogsInDoubt()))
        .thenApply(doubts -> doubts.contains(true) ? LOOK_EVERY_MS : clear());
  }

  /** Failures are harmless: a leftover marker only causes another comparison at the next start. */
  private long clear() {
    losses.keySet().forEach(it -> Stages.watch(lane(it).submit(new DataLossMarker(it)::clear)));
    return Task.IDLE;
  }

  /**
   * Must be called before the logs are closed. A shard without logs reports no log in doubt, so the
   * markers would be removed too early.
   */
  public void close() {
    tasks.close();
  }

  private Lane lane(Path path) {
    return home.disk().laneOf(path);
  }
}
