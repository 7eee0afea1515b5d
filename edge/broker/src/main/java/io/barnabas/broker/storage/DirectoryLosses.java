package io.barnabas.broker.storage;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.log.DataLoss;
import io.barnabas.log.directory.DataLossMarker;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.metadata.image.BrokerRegistration;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Knows which log directories may have lost records before this start. To be used on the home
 * shard.
 */
public final class DirectoryLosses {
  private static final long LOOK_EVERY_MS = 1_000;

  private final Shard home;
  private final LogDirs logDirs;
  private final Map<Path, DataLoss> losses = new TreeMap<>();
  private boolean isClosed;

  DirectoryLosses(Shard home, LogDirs logDirs) {
    this.home = home;
    this.logDirs = logDirs;
  }

  /**
   * Goes by the journals, and by whether a directory has taken the place of one of the last run.
   */
  public CompletionStage<?> assess(@Nullable BrokerRegistration lastRun) {
    logDirs.journals().byDirectory().forEach((path, journal) -> losses.put(path, journal.loss()));
    losses.values().removeIf(DataLoss::isNone);
    CompletionStage<?> marked = CompletableFuture.completedStage(null);
    for (LogDirectory directory : logDirs.directories()) {
      Path path = directory.path();
      if (lastRun != null
          && !logDirs.directoryIds().containsAll(lastRun.logDirs())
          && !lastRun.logDirs().contains(logDirs.directoryId(path))) {
        DataLoss wiped = DataLoss.likely(path + " was wiped or replaced");
        marked =
            marked
                .thenCompose(
                    _ -> lane(path).submit(volume -> new DataLossMarker(path).add(volume, wiped)))
                .thenAccept(loss -> losses.put(path, loss));
      }
    }
    return marked;
  }

  public DataLoss of(Path directory) {
    return losses.getOrDefault(directory, DataLoss.NONE);
  }

  public boolean isEmpty() {
    return losses.isEmpty();
  }

  /** Removes the markers as soon as every log has been compared with its replicas. */
  public void clearWhenSettled(Partitions partitions) {
    if (!losses.isEmpty() && !isClosed) {
      partitions
          .askAll(home, shard -> CompletableFuture.completedStage(shard.hasLogsInDoubt()))
          .thenAccept(
              doubts -> {
                if (doubts.contains(true)) {
                  home.timers().schedule(LOOK_EVERY_MS, () -> clearWhenSettled(partitions));
                } else {
                  losses
                      .keySet()
                      .forEach(path -> lane(path).submit(new DataLossMarker(path)::clear));
                }
              });
    }
  }

  /** To be called before the logs are closed: a shard without logs has none in doubt. */
  public void close() {
    isClosed = true;
  }

  private Lane lane(Path path) {
    return home.disk().lane(path.hashCode());
  }
}
