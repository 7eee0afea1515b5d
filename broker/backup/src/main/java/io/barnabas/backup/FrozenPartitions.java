package io.barnabas.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.partition.PartitionListener;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.backup.ShutdownRequest;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.replication.PartitionLeader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the partitions that stopping brokers have frozen, so that they accept no more appends.
 * Once a complete restore point has a frozen partition, that entry is <i>final</i>: later points
 * reuse it while the partition is offline, and are still complete. Holds at most one entry per
 * partition. Confined to the home shard.
 */
final class FrozenPartitions {
  static final long APPENDS_IN_FLIGHT = -1;

  private final CurrentImage current;
  private final Partitions partitions;
  private final Set<SavedLog.Key> frozenHere = new HashSet<>();
  private final Map<SavedLog.Key, FinalPoint> finals = new HashMap<>();

  /** The broker epoch in which each broker has announced its shutdown. */
  private final Map<Integer, Long> stoppedEpochs = new HashMap<>();

  private record FinalPoint(long timeMs, boolean hasCommits, Map<Integer, Long> brokerEpochs) {}

  FrozenPartitions(CurrentImage current, Partitions partitions) {
    this.current = current;
    this.partitions = partitions;
  }

  /**
   * Freezes the partitions that this broker leads, and those that another broker hands over later.
   */
  void freeze(Set<SavedLog.Key> keys) {
    if (frozenHere.addAll(keys)) {
      PartitionListener freezer =
          new PartitionListener() {
            @Override
            public void onLed(PartitionLeader leader) {
              if (keys.contains(keyOf(leader))) {
                leader.freeze();
              }
            }
          };
      partitions.orderAll(it -> it.follow(freezer));
    }
  }

  /** Sums the high watermarks of the partitions led here, or returns {@link #APPENDS_IN_FLIGHT}. */
  CompletionStage<Long> offsetSum(Set<SavedLog.Key> keys) {
    return askLeaders(
            keys,
            it ->
                Stream.of(
                    hasUncommitted(it) && !it.lacksReplicas()
                        ? APPENDS_IN_FLIGHT
                        : it.log().highWatermark()))
        .thenApply(
            all ->
                all.contains(APPENDS_IN_FLIGHT)
                    ? APPENDS_IN_FLIGHT
                    : all.stream().mapToLong(it -> it).sum());
  }

  /** Finds the partitions frozen here that have records beyond their high watermark. */
  CompletionStage<List<SavedLog.Key>> uncommitted() {
    return askLeaders(
        Set.copyOf(frozenHere), it -> Stream.of(keyOf(it)).filter(_ -> hasUncommitted(it)));
  }

  private <T> CompletionStage<List<T>> askLeaders(
      Set<SavedLog.Key> keys, Function<PartitionLeader, Stream<T>> query) {
    return partitions
        .askAll(
            current.home(),
            hosted ->
                completedStage(
                    hosted.leaders().stream()
                        .filter(it -> keys.contains(keyOf(it)))
                        .flatMap(query)
                        .toList()))
        .thenApply(byShard -> byShard.stream().flatMap(List::stream).toList());
  }

  private static boolean hasUncommitted(PartitionLeader leader) {
    return leader.log().highWatermark() < leader.log().logEndOffset();
  }

  private static SavedLog.Key keyOf(PartitionLeader leader) {
    return SavedLog.Key.of(leader.log().identity());
  }

  /** Notes which brokers are stopping, and whether the partitions are saved. */
  void note(ShutdownRequest request, Set<SavedLog.Key> keys) {
    ClusterImage image = current.controller().image();
    Map<Integer, Long> epochs =
        image.brokers().values().stream()
            .filter(it -> request.brokers().contains(it.id()))
            .collect(Collectors.toMap(BrokerRegistration::id, BrokerRegistration::epoch));
    stoppedEpochs.putAll(epochs);
    if (request.savedMs() > 0) {
      var point = new FinalPoint(request.savedMs(), request.hasCommits(), epochs);
      keys.forEach(it -> finals.put(it, point));
      onImage(image);
    }
  }

  /** An entry stops being final when the partition gets a leader that has not frozen it. */
  void onImage(ClusterImage image) {
    finals.entrySet().removeIf(it -> !isStillFrozen(image, it.getKey(), it.getValue()));
  }

  private static boolean isStillFrozen(ClusterImage image, SavedLog.Key key, FinalPoint point) {
    TopicImage topic = image.topics().find(key.topicId());
    PartitionImage partition = topic == null ? null : topic.partition(key.partition());
    if (partition == null) {
      return false;
    }
    BrokerRegistration leader = image.brokers().get(partition.leader());
    return leader == null || point.brokerEpochs().getOrDefault(leader.id(), -1L) == leader.epoch();
  }

  boolean isSaved(SavedLog.Key key) {
    return finals.containsKey(key);
  }

  /** Whether the partition's entry is final, and stays so if this broker becomes its leader. */
  boolean isSavedHere(SavedLog.Key key) {
    FinalPoint point = finals.get(key);
    return point != null && point.brokerEpochs().containsKey(current.nodeId());
  }

  /** Whether the previous restore point has the partition's final state. */
  boolean isFinalIn(RestorePoint before, SavedLog.Key key) {
    FinalPoint point = finals.get(key);
    SavedLog saved = before.logs().get(key);
    // An offline transaction coordinator can't report its unfinished commits again.
    return point != null
        && (Backup.covers(key.topic())
            ? saved != null && saved.timeMs() >= point.timeMs()
            : !point.hasCommits());
  }

  /** Whether the broker is fenced, or has announced its shutdown. */
  boolean hasStopped(BrokerRegistration broker) {
    return !broker.isInService() || stoppedEpochs.getOrDefault(broker.id(), -1L) == broker.epoch();
  }
}
