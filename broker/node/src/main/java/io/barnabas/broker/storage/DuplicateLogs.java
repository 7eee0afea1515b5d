package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.FolderEnd;
import io.barnabas.metadata.image.BrokerRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles which log is a partition's when several directories have a folder of it: after a move
 * that a crash cut short at its last step, or after a directory failed and came back. The log that
 * reaches furthest is the one that was written to last, unless its directory has missed the last
 * run or an earlier copy has left it; the others are put aside as strays and kept. To be used at
 * the start, on the shard that opened the directories.
 */
record DuplicateLogs(Shard shard, LogDirs logDirs, GivenPartitions given) {
  private static final Logger log = LoggerFactory.getLogger(DuplicateLogs.class);

  /** Completes when every partition has one log, or is known to have none that can be told. */
  CompletionStage<Void> resolve() {
    return Stages.all(logDirs.placement().duplicated(), this::resolve);
  }

  private record Found(LogDirectory directory, FolderEnd end) {}

  private CompletionStage<Void> resolve(TopicPartition partition) {
    List<Found> found = new ArrayList<>();
    return Stages.each(
            shard,
            logDirs.placement().directoriesOf(partition),
            1,
            it ->
                shard
                    .disk()
                    .laneOf(it.path())
                    .submit(volume -> FolderEnd.of(volume, it.path().resolve(partition.toString())))
                    .thenAccept(end -> found.add(new Found(it, end))))
        .thenCompose(_ -> keepLongest(partition, found))
        .exceptionally(recovery(failure -> leaveUndecided(partition, failure)));
  }

  private CompletionStage<Void> keepLongest(TopicPartition partition, List<Found> found) {
    Found longest =
        found.stream().reduce((first, second) -> newer(partition, first, second)).orElseThrow();
    log.warn(
        "Partition {} has logs in {}: the newest, in {}, is kept and others are put aside",
        partition,
        found.stream().map(other -> other.directory().path()).toList(),
        longest.directory().path());
    return Stages.all(
        found.stream().filter(other -> !other.equals(longest)).toList(),
        other -> putAside(partition, other.directory()));
  }

  /** Of two that are equal the one in the directory that is named first. */
  private Found newer(TopicPartition partition, Found first, Found second) {
    if (missedLastRun(first) != missedLastRun(second)) {
      return missedLastRun(first) ? second : first;
    }
    if (first.directory().isStale(partition) != second.directory().isStale(partition)) {
      return first.directory().isStale(partition) ? second : first;
    }
    return second.end().compareTo(first.end()) > 0 ? second : first;
  }

  private boolean missedLastRun(Found found) {
    BrokerRegistration lastRun = given.image().brokers().get(given.nodeId());
    return lastRun != null && lastRun.lacksDirectory(logDirs.directoryId(found.directory().path()));
  }

  private CompletionStage<Void> putAside(TopicPartition partition, LogDirectory directory) {
    return StrayLogs.putAside(shard, directory.path(), Map.of(partition, Optional.empty()))
        .thenAccept(_ -> logDirs.placement().remove(partition, directory));
  }

  private @Nullable Void leaveUndecided(TopicPartition partition, Throwable failure) {
    String why = "its logs in several directories can't be told apart: " + failure;
    log.error("Partition {} is offline, {}", partition, why);
    logDirs.leaveUndecided(partition, why);
    return null;
  }
}
