package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.backup.RestorePointProtocol.Outcome;
import io.barnabas.backup.RestorePointProtocol.Request;
import io.barnabas.backup.RestorePointProtocol.Response;
import io.barnabas.backup.RestorePointProtocol.Step;
import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.coordinator.transaction.CommitHold;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.SavedLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates one restore point: leads all brokers through the steps of a consistent cut, and
 * collects their results. A broker that fails a step is excluded. Single-use, and confined to the
 * home shard.
 */
final class RestorePointCoordinator {
  private static final long STEP_TIMEOUT_MS = 4_000;
  private static final long SAVE_TIMEOUT_MS = 30_000;
  private static final long CONTROLLER_TIMEOUT_MS = 1_000;
  private static final int ATTEMPTS = 3;

  /**
   * Long enough for held transaction commits to finish before the next attempt holds them again.
   */
  private static final long RETRY_MS = 2 * CommitHold.MAX_MS;

  private static final int MAX_CAUSES = 20;
  private static final int MAX_NAMED = 20;

  private final CurrentImage current;
  private final Shard home;
  private final FrozenPartitions frozen;
  private final Predicate<Uuid> isDeleted;
  private final PointRequests requests;
  private final BiFunction<Integer, Request, CompletionStage<Response>> brokers;

  /** The last response of each participating broker. */
  private final Map<Integer, Response> members = new TreeMap<>();

  /** The reason why each excluded broker does not participate. */
  private final Map<Integer, String> absent = new TreeMap<>();

  private final Map<SavedLog.Key, Outcome> outcomes = new HashMap<>();
  private final Map<TopicPartition, List<Long>> commits = new HashMap<>();
  private long number;
  private long id;
  private long timeMs;

  /** Whether neither the controller nor all brokers have confirmed that the metadata is current. */
  private boolean isUnconfirmed;

  RestorePointCoordinator(
      CurrentImage current,
      BiFunction<Integer, Request, CompletionStage<Response>> brokers,
      FrozenPartitions frozen,
      Predicate<Uuid> isDeleted,
      PointRequests requests) {
    this.isDeleted = isDeleted;
    this.frozen = frozen;
    this.requests = requests;
    this.current = current;
    this.brokers = brokers;
    home = current.home();
    for (BrokerRegistration it : current.controller().image().brokers().values()) {
      if (it.isFenced() || !it.features().contains(Backup.FEATURE)) {
        absent.put(it.id(), it.isFenced() ? "it is down" : "it " + Backup.LACK);
      } else {
        members.put(it.id(), Response.refused(""));
      }
    }
  }

  /**
   * Completes with the metadata as of the end of the cut, once the brokers have finished uploading.
   *
   * @param clock supplies the timestamp of the cut
   */
  CompletionStage<ClusterImage> run(long pointNumber, LongSupplier clock) {
    number = pointNumber;
    return take(Step.PREPARE)
        .thenCompose(_ -> cut(ATTEMPTS, clock))
        .thenCompose(
            _ -> {
              gather();
              return image()
                  .thenCombine(take(Step.SAVE).thenRun(this::gather), (image, _) -> image);
            });
  }

  private CompletionStage<Void> cut(int attempts, LongSupplier clock) {
    id = home.randomness().nextLong();
    timeMs = clock.getAsLong();
    return Stages.each(
            home, List.of(Step.HOLD, Step.GROUPS, Step.RECORDS, Step.RELEASE), 1, this::take)
        .thenCompose(
            _ ->
                attempts == 1 || members.values().stream().allMatch(Response::isDone)
                    ? Stages.done()
                    : Stages.after(home, RETRY_MS).thenCompose(_ -> cut(attempts - 1, clock)));
  }

  private CompletionStage<Void> take(Step step) {
    String text = step == Step.SAVE && requests.needListing() ? Request.LIST_ALL : "";
    return Stages.all(
        List.copyOf(members.keySet()), it -> take(it, new Request(step, id, number, text)));
  }

  private CompletionStage<Void> take(int broker, Request request) {
    boolean isSave = request.step() == Step.SAVE;
    return Stages.within(
            home,
            isSave ? SAVE_TIMEOUT_MS : STEP_TIMEOUT_MS,
            brokers.apply(broker, request),
            Response.refused("it does not respond"))
        .exceptionally(recovery(it -> Response.refused(String.valueOf(it.getMessage()))))
        .thenCompose(
            response -> {
              members.put(broker, response);
              if (!response.refusal().isEmpty()) {
                members.remove(broker);
                absent.put(broker, response.refusal());
              }
              return isSave && !response.isDone() ? take(broker, request) : Stages.done();
            });
  }

  private void gather() {
    for (Response response : members.values()) {
      response
          .outcomes()
          .forEach(
              it ->
                  outcomes.merge(
                      it.key(), it, (a, b) -> a.leaderEpoch() > b.leaderEpoch() ? a : b));
      response
          .commits()
          .forEach(
              it ->
                  commits
                      .computeIfAbsent(it.partition(), _ -> new ArrayList<>())
                      .add(it.producerId()));
    }
  }

  /**
   * Waits for an image that includes every leader that may have acted during the cut. If all
   * brokers responded, their highest image offset is enough, so restore points continue without a
   * controller quorum.
   */
  private CompletionStage<ClusterImage> image() {
    long offset = members.values().stream().mapToLong(Response::imageOffset).max().orElse(0);
    return !absent.isEmpty()
        ? catchUp()
        : ImageWait.until(
                home, STEP_TIMEOUT_MS, () -> current.controller().image().offset() >= offset)
            .thenApply(_ -> current.controller().image());
  }

  /**
   * The last brokers of a stopping cluster have no controller quorum. If all absent brokers are
   * known to have stopped, a requested point uses this broker's image.
   */
  private CompletionStage<ClusterImage> catchUp() {
    boolean haveStopped =
        current.controller().image().brokers().values().stream()
            .allMatch(it -> members.containsKey(it.id()) || frozen.hasStopped(it));
    CompletableFuture<ClusterImage> confirmed = current.catchUp().toCompletableFuture();
    return requests
        .awaitUnlessRequested(confirmed, haveStopped ? CONTROLLER_TIMEOUT_MS : STEP_TIMEOUT_MS)
        .thenCompose(
            _ -> {
              if (confirmed.state() != Future.State.SUCCESS
                  && haveStopped
                  && requests.arePending()) {
                isUnconfirmed = true;
                return CompletableFuture.completedStage(current.controller().image());
              }
              if (!confirmed.isDone()) {
                throw ClusterRestore.refusal("no controller responds, and a broker is unreachable");
              }
              return confirmed;
            });
  }

  /** Whether a transaction commit was decided but not complete at the cut. */
  boolean hasCommits() {
    return !commits.isEmpty();
  }

  /**
   * Builds the restore point. A partition that was not saved keeps its entry from the previous
   * point.
   */
  RestorePoint point(
      ClusterImage image, long generation, Attempt metadata, @Nullable RestorePoint before) {
    Map<SavedLog.Key, SavedLog> logs = new LinkedHashMap<>();
    Map<String, List<SavedLog.Key>> gaps = new LinkedHashMap<>();
    for (TopicImage topic : image.topics().all()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        var key = new SavedLog.Key(topic.name(), topic.id(), i);
        Outcome outcome = outcomeOf(key, topic.partitions().get(i));
        List<Long> committed = commits.getOrDefault(new TopicPartition(topic.name(), i), List.of());
        if (!outcome.trouble().isEmpty() && before != null && frozen.isFinalIn(before, key)) {
          outcome = new Outcome(key, -1, Optional.ofNullable(before.logs().get(key)), "");
        }
        outcome
            .saved()
            .map(
                it ->
                    it.at(
                        timeMs,
                        Stream.concat(it.committed().stream(), committed.stream())
                            .distinct()
                            .toList()))
            .or(() -> Optional.ofNullable(before).map(it -> it.logs().get(key)))
            .ifPresent(it -> logs.put(key, it));
        if (!outcome.trouble().isEmpty()) {
          boolean isNamed = gaps.size() < MAX_CAUSES || gaps.containsKey(outcome.trouble());
          gaps.computeIfAbsent(isNamed ? outcome.trouble() : "other causes", _ -> new ArrayList<>())
              .add(key);
        }
      }
    }
    var name = new RestorePoint.Name(generation, number, timeMs, gaps.isEmpty(), true, 0);
    RestorePoint point =
        new RestorePoint(
                name,
                metadata,
                logs,
                gaps.entrySet().stream().map(it -> describe(it.getValue(), it.getKey())).toList())
            .after(before);
    if (isUnconfirmed && before != null && before.hasMoreThan(point, isDeleted)) {
      throw ClusterRestore.refusal(
          "no controller responds, and the previous point has records that this broker lacks");
    }
    return point;
  }

  /**
   * Accepts a leader's result only if it still led after the cut, because a deposed leader has a
   * stale end offset.
   */
  private Outcome outcomeOf(SavedLog.Key key, PartitionImage partition) {
    Outcome told = outcomes.get(key);
    if (told != null && (told.leaderEpoch() == partition.leaderEpoch() || told.leaderEpoch() < 0)) {
      return told;
    }
    int leader = partition.leader();
    String why =
        leader == PartitionImage.NO_LEADER
            ? "no leader"
            : absent.containsKey(leader)
                ? "broker " + leader + " leads, and " + absent.get(leader)
                : "offline on broker " + leader + ", or just elected";
    return new Outcome(key, -1, Optional.empty(), why);
  }

  /** Lists user topics before internal topics. */
  static String describe(List<SavedLog.Key> keys, String cause) {
    return keys.stream()
            .sorted(Comparator.comparing(it -> InternalTopics.contains(it.topic())))
            .limit(MAX_NAMED)
            .map(String::valueOf)
            .collect(Collectors.joining(", "))
        + (keys.size() > MAX_NAMED ? " and " + (keys.size() - MAX_NAMED) + " more" : "")
        + " ("
        + RestorePointProtocol.shortened(cause)
        + ")";
  }

  /** Returns the brokers whose settings digest differs from the given digest. */
  List<Integer> differingFrom(int settings) {
    return members.entrySet().stream()
        .filter(it -> it.getValue().imageOffset() >= 0 && it.getValue().settings() != settings)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Sends END to all brokers in service that have backup enabled, including excluded brokers. */
  void end(long completeMs, String trouble) {
    Backup.members(current.controller().image())
        .forEach(
            it -> Stages.watch(brokers.apply(it, new Request(Step.END, id, completeMs, trouble))));
  }
}
