package io.barnabas.broker.storage;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.broker.partition.MoveListener;
import io.barnabas.broker.partition.MoveOrder;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Has partitions' logs moved between log directories (KIP-113), and remembers where they are. To be
 * used on the home shard, but for {@link #alter}.
 */
public final class LogDirMoves {
  /** A hung disk or a long recovery holds a response no longer. */
  private static final long MAX_WAIT_MS = 5_000;

  private final Shard home;
  private final LogDirs logDirs;
  private final LogDirWatch watch;
  private final Partitions partitions;
  private final OffsetCheckpoints checkpoints;
  private final Supplier<ClusterImage> image;

  public LogDirMoves(
      Shard home,
      LogDirs logDirs,
      LogDirWatch watch,
      Partitions partitions,
      OffsetCheckpoints checkpoints,
      Supplier<ClusterImage> image) {
    this.home = home;
    this.logDirs = logDirs;
    this.watch = watch;
    this.partitions = partitions;
    this.checkpoints = checkpoints;
    this.image = image;
  }

  /** Hears of moves from now on, and begins those anew that the last run did not finish. */
  public void start() {
    partitions.orderAll(shard -> shard.tellOfMoves(new Remembering(shard)));
    resume();
  }

  /** The folders that {@link LeftFutureLogs} has emptied go once the moves have new ones. */
  public void resume() {
    Map<TopicPartition, CompletionStage<Void>> recorded = new HashMap<>();
    Map<TopicPartition, Path> wishes = logDirs.takeWishes();
    wishes.forEach(
        (partition, path) -> {
          ErrorCode error = begin(partition, path, it -> recorded.put(partition, it));
          if (error != ErrorCode.NONE && logDirs.has(partition)) {
            LoggerFactory.getLogger(LogDirMoves.class)
                .warn("The move of {} to {} is given up: {}", partition, path, error);
          }
        });
    for (LogDirectory directory : logDirs.directories()) {
      for (PartitionFolder folder : directory.partitionFolders()) {
        TopicPartition name = folder.topicPartition();
        if (folder.kind() == PartitionFolder.Kind.FUTURE
            && wishes.containsKey(name)
            && logDirs.has(name)) {
          Stages.watch(
              recorded
                  .getOrDefault(name, Stages.done())
                  .thenCompose(_ -> directory.delete(folder)));
        }
      }
    }
  }

  /** Begins to move logs; completes on the asking shard with Kafka's error code for each. */
  public CompletionStage<Map<TopicPartition, ErrorCode>> alter(
      Shard asker, Map<TopicPartition, Path> wanted) {
    return Stages.ask(
        asker,
        home,
        () -> {
          Map<TopicPartition, ErrorCode> answers = new LinkedHashMap<>();
          List<CompletionStage<Void>> recorded = new ArrayList<>();
          wanted.forEach((name, path) -> answers.put(name, begin(name, path, recorded::add)));
          return Stages.all(recorded).applyToEither(Stages.after(home, MAX_WAIT_MS), _ -> answers);
        });
  }

  private ErrorCode begin(
      TopicPartition partition, Path path, Consumer<CompletionStage<Void>> onOrdered) {
    Optional<String> copyName = PartitionFolder.futureName(partition, home.randomness().nextUuid());
    if (copyName.isEmpty()) {
      return ErrorCode.INVALID_TOPIC_EXCEPTION;
    }
    if (watch.states().stream().noneMatch(state -> state.path().equals(path))) {
      return ErrorCode.LOG_DIR_NOT_FOUND;
    }
    if (!watch.isUsable(path) || partitions.offline().get().contains(partition)) {
      return ErrorCode.KAFKA_STORAGE_ERROR;
    }
    if (logDirs.isCordoned(path)) {
      return ErrorCode.INVALID_REPLICA_ASSIGNMENT;
    }
    // To the directory that has the log, it only cancels a move.
    if (watch.isFull(path)
        && logDirs.placement().directoriesOf(partition).stream()
            .noneMatch(it -> it.path().equals(path))) {
      return ErrorCode.KAFKA_STORAGE_ERROR;
    }
    TopicImage topic = image.get().topics().find(partition.topic());
    if (topic == null || topic.partition(partition.partition()) == null) {
      logDirs.wish(partition, path);
      return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    if (!logDirs.has(partition)) {
      logDirs.wish(partition, path);
      return ErrorCode.REPLICA_NOT_AVAILABLE;
    }
    logDirs.directories().stream()
        .filter(directory -> directory.path().equals(path))
        .forEach(directory -> onOrdered.accept(order(directory, partition, topic, copyName.get())));
    return ErrorCode.NONE;
  }

  private CompletionStage<Void> order(
      LogDirectory directory, TopicPartition partition, TopicImage topic, String copyName) {
    LogIdentity target = directory.identity(partition, topic.id());
    LogIdentity copy = new LogIdentity(directory.path().resolve(copyName), partition, topic.id());
    logDirs.placement().expect(partition, directory);
    return partitions.move(home, new MoveOrder(copy, target));
  }

  /** Hears of the moves of one shard. */
  private final class Remembering implements MoveListener {
    private final ShardPartitions owner;

    Remembering(ShardPartitions owner) {
      this.owner = owner;
    }

    @Override
    public CompletionStage<Void> beforeMove(CheckpointedOffsets offsets) {
      return Stages.askLater(owner.shard(), home, () -> announce(offsets));
    }

    /** The offsets of a log that was deleted meanwhile would be taken for its successor's. */
    private CompletionStage<Void> announce(CheckpointedOffsets offsets) {
      LogIdentity moved = offsets.identity();
      return image.get().topics().find(moved.topicId()) == null
              || !logDirs.has(moved.topicPartition())
          ? Stages.done()
          : checkpoints.announce(offsets);
    }

    @Override
    public void onMoved(LogIdentity from, LogIdentity to) {
      home.execute(() -> logDirs.moved(to.topicPartition(), from.directory(), to.directory()));
    }

    @Override
    public void onGivenUp(TopicPartition partition) {
      home.execute(() -> checkpoints.unannounce(partition));
    }
  }
}
