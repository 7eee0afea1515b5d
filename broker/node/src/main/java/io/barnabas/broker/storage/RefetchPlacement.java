package io.barnabas.broker.storage;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses new directories for the replicas of a missing directory. A replacement disk takes all of
 * them. Other disks offer only half of their free space, so that they do not fill up and stop their
 * own partitions. Confined to the home shard.
 */
final class RefetchPlacement {
  private static final Logger log = LoggerFactory.getLogger(RefetchPlacement.class);
  private static final long RETRY_MS = 1_000;
  private static final long REMEASURE_MS = 30_000;

  private final Shard home;
  private final LogDirs logDirs;
  private final OtherBrokers others;
  private final Task measuring;
  private final Set<Integer> unasked = new TreeSet<>();

  /**
   * Leaders that deny DescribeLogDirs. That request needs Describe, while replication needs only
   * ClusterAction.
   */
  private final Set<Integer> refusing = new TreeSet<>();

  private final Map<TopicPartition, Long> sizes = new HashMap<>();
  private final Map<LogDirectory, Long> promisedBytes = new HashMap<>();
  private int turn;
  private boolean hasWarned;

  RefetchPlacement(Shard home, Tasks tasks, LogDirs logDirs, OtherBrokers others) {
    this.home = home;
    this.logDirs = logDirs;
    this.others = others;
    this.measuring = tasks.loop("replica sizes", Backoff.fixed(RETRY_MS), this::measure);
  }

  /**
   * Chooses a replica's directory. Returns false if the replica's size is not known yet, or no
   * directory has room.
   */
  boolean reserve(TopicPartition partition) {
    List<LogDirectory> fit = logDirs.directories().stream().filter(logDirs::takesNewLogs).toList();
    List<LogDirectory> replacements = fit.stream().filter(this::isReplacement).toList();
    if (!replacements.isEmpty()) {
      logDirs.wish(partition, replacements.get(turn++ % replacements.size()).path());
      return true;
    }
    boolean isUntold = refusing.contains(others.leaderOf(partition).orElse(-1));
    LogDirectory roomiest =
        fit.stream().max(Comparator.comparingLong(this::spareBytes)).orElse(null);
    // If the leader denies the size, assume a tenth of the spare space, so that the replica always
    // fits and replicas spread over the disks.
    Long bytes =
        isUntold && roomiest != null
            ? Long.valueOf(Math.max(0, spareBytes(roomiest)) / 10)
            : sizes.get(partition);
    if (bytes != null && roomiest != null && (isUntold || bytes <= spareBytes(roomiest))) {
      promisedBytes.merge(roomiest, bytes, Long::sum);
      logDirs.wish(partition, roomiest.path());
      return true;
    }
    if (bytes != null && !hasWarned) {
      hasWarned = true;
      log.warn(
          "Replicas such as {} stay offline: the other log directories can't spare its {} bytes. Mount or replace the missing disk",
          partition,
          bytes);
    }
    others.leaderOf(partition).ifPresent(unasked::add);
    measuring.runWithin(bytes == null ? 0 : REMEASURE_MS);
    return false;
  }

  private boolean isReplacement(LogDirectory directory) {
    return directory.metaProperties().isEmpty()
        || logDirs.opening().survey().isPlaceOfMissing(directory.path());
  }

  private long spareBytes(LogDirectory directory) {
    return logDirs.room(directory) / 2 - promisedBytes.getOrDefault(directory, 0L);
  }

  private CompletionStage<Long> measure() {
    List<Integer> leaders = List.copyOf(unasked);
    unasked.clear();
    return Stages.all(leaders, it -> Stages.settled(ask(it)))
        .thenRun(others::close)
        .thenApply(_ -> Task.IDLE);
  }

  private CompletionStage<Void> ask(int leader) {
    return others
        .ask(home, leader, new DescribeLogDirsRequest().topics(null), DescribeLogDirsResponse.class)
        .thenAccept(response -> note(leader, response));
  }

  private void note(int leader, DescribeLogDirsResponse response) {
    if (response.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()
        && refusing.add(leader)) {
      log.warn(
          "Broker {} denied the request for replica sizes, because this broker lacks Describe on the cluster. The missing disk's replicas are spread over the other disks without checking that they fit",
          leader);
    }
    for (var directory : response.results()) {
      for (var topic : directory.topics()) {
        for (var replica : topic.partitions()) {
          TopicPartition partition = new TopicPartition(topic.name(), replica.partitionIndex());
          if (!replica.isFutureKey() && others.leaderOf(partition).orElse(-1) == leader) {
            sizes.put(partition, replica.partitionSize());
          }
        }
      }
    }
  }
}
