package io.barnabas.broker.storage;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.MetaProperties;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and locks {@code log.dirs}, and their journals. One whose disk fails is left out as long as
 * another works; one that another process has, or that is another node's, is a mistake of the
 * operator's and ends the start.
 */
final class LogDirsOpening {
  private static final Logger log = LoggerFactory.getLogger(LogDirsOpening.class);

  private final Shard shard;
  private final int nodeId;
  private final int version;
  private final Journals journals;
  private final Optional<String> cluster;
  private final List<LogDirectory> opened = new ArrayList<>();
  private final List<OfflineDirectory> offline = new ArrayList<>();
  private @Nullable Throwable firstFailure;

  LogDirsOpening(
      Shard shard, int nodeId, JournalTerms terms, Optional<String> cluster, int version) {
    this.version = version;
    this.cluster = cluster;
    this.shard = shard;
    this.nodeId = nodeId;
    this.journals = new Journals(shard, terms);
  }

  CompletionStage<LogDirs> open(List<Path> paths) {
    return Stages.each(shard, paths, 1, this::open)
        .thenCompose(_ -> identify())
        .exceptionallyCompose(
            recovery(
                failure ->
                    journals
                        .close()
                        .thenCompose(_ -> LogDirs.giveBack(opened))
                        .thenCompose(_ -> CompletableFuture.failedStage(failure))));
  }

  private CompletionStage<Void> open(Path path) {
    return LogDirectory.open(shard, path)
        .thenCompose(this::openJournal)
        .exceptionallyCompose(recovery(failure -> leaveOut(path, failure)));
  }

  private CompletionStage<Void> openJournal(LogDirectory directory) {
    return journals
        .open(directory)
        .thenAccept(_ -> opened.add(directory))
        .exceptionallyCompose(
            recovery(
                failure ->
                    LogDirs.giveBack(List.of(directory))
                        .thenCompose(_ -> CompletableFuture.failedStage(failure))));
  }

  private CompletionStage<Void> leaveOut(Path path, Throwable failure) {
    boolean isDiskFailure =
        failure instanceof LogException.StorageFailure
            && !(failure.getCause() instanceof FileLockedException);
    if (!isDiskFailure) {
      return CompletableFuture.failedStage(failure);
    }
    offline.add(new OfflineDirectory(path, String.valueOf(failure.getMessage())));
    firstFailure = firstFailure == null ? failure : firstFailure;
    return CompletableFuture.completedStage(null);
  }

  /** Checks whose the directories are, and gives ids to those that lack them. */
  private CompletionStage<LogDirs> identify() {
    if (opened.isEmpty() && firstFailure != null) {
      return CompletableFuture.failedStage(firstFailure);
    }
    offline.forEach(dir -> log.error("{}; its partitions are offline", dir.cause()));
    Optional<String> known = Optional.empty();
    for (LogDirectory directory : opened) {
      known = DirectoryOwner.check(directory, known, nodeId, version);
    }
    DirectoryOwner.checkCluster(known, cluster);
    String clusterId = known.or(() -> cluster).orElseGet(() -> uuid().toString());
    List<OwnedDirectory> owned = new ArrayList<>();
    List<CompletionStage<Void>> writes = new ArrayList<>();
    for (LogDirectory directory : opened) {
      Optional<MetaProperties> found = directory.metaProperties();
      Optional<Uuid> id = found.flatMap(MetaProperties::directoryId).or(() -> Optional.of(uuid()));
      MetaProperties own = new MetaProperties(version, Optional.of(clusterId), nodeId, id);
      owned.add(new OwnedDirectory(directory, own));
      if (!found.equals(Optional.of(own))) {
        writes.add(directory.write(own));
      }
    }
    return Stages.all(writes).thenApply(_ -> new LogDirs(owned, offline, clusterId, journals));
  }

  private Uuid uuid() {
    return Uuid.random(shard.randomness()::nextUuid);
  }
}
