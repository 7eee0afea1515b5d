package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.storage.LogDirReport.LogDir;
import io.barnabas.broker.storage.LogDirReport.LogSize;
import io.barnabas.environment.DiskWait;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.replication.FutureReplica;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures the log directories: what their open logs hold, and what their file systems say. */
public final class LogDirSizes implements LogDirReport {
  private static final long UNKNOWN = -1;

  private final Partitions partitions;
  private final Supplier<Collection<DirectoryState>> directories;
  private final Predicate<Path> cordoned;

  /** Both functions are asked on any thread. */
  public LogDirSizes(
      Partitions partitions,
      Supplier<Collection<DirectoryState>> directories,
      Predicate<Path> cordoned) {
    this.cordoned = cordoned;
    this.partitions = partitions;
    this.directories = directories;
  }

  /** A log and the directory it is in. */
  private record Placed(Path directory, LogSize log) {
    static Placed of(PartitionLog log) {
      return new Placed(
          log.identity().directory(), new LogSize(log.topicPartition(), log.sizeBytes(), 0, false));
    }

    static Placed of(FutureReplica copy) {
      LogIdentity identity = copy.identity();
      return new Placed(
          identity.directory(),
          new LogSize(identity.topicPartition(), copy.sizeBytes(), copy.lag(), true));
    }
  }

  @Override
  public CompletionStage<List<LogDir>> report(Shard asker) {
    return partitions
        .askAll(asker, owner -> CompletableFuture.completedStage(logsOf(owner)))
        .thenCompose(logs -> measureAll(asker, logs.stream().flatMap(List::stream).toList()));
  }

  @Override
  public boolean isCordoned(String path) {
    return cordoned.test(Path.of(path));
  }

  private static List<Placed> logsOf(ShardPartitions owner) {
    return Stream.concat(
            owner.logs().stream().map(Placed::of), owner.futureReplicas().stream().map(Placed::of))
        .toList();
  }

  private CompletionStage<List<LogDir>> measureAll(Shard asker, List<Placed> logs) {

    Map<Path, List<LogSize>> inside =
        logs.stream()
            .collect(
                Collectors.groupingBy(
                    Placed::directory, Collectors.mapping(Placed::log, Collectors.toList())));
    return Stages.gather(
        directories.get(), it -> measure(asker, it, inside.getOrDefault(it.path(), List.of())));
  }

  private static CompletionStage<LogDir> measure(
      Shard asker, DirectoryState state, List<LogSize> inside) {
    Path directory = state.path();
    String path = directory.toString();
    LogDir failed = new LogDir(path, ErrorCode.KAFKA_STORAGE_ERROR, UNKNOWN, UNKNOWN, List.of());
    if (state.hasFailed()) {
      return CompletableFuture.completedStage(failed);
    }
    DiskSpace known = Objects.requireNonNullElse(state.room(), new DiskSpace(UNKNOWN, UNKNOWN));
    DiskWork<DiskSpace> measure =
        volume -> new DiskSpace(volume.totalBytes(directory), volume.usableBytes(directory));
    return new DiskWait(asker, directory)
        .orElse(known, () -> asker.disk().laneOf(directory).submit(measure))
        .thenApply(
            it -> new LogDir(path, ErrorCode.NONE, it.totalBytes(), it.usableBytes(), inside))
        .exceptionally(recovery(_ -> failed));
  }
}
