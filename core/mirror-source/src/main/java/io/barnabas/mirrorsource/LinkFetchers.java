package io.barnabas.mirrorsource;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the source leaders of a link's partitions on one shard, and keeps one fetcher per leader.
 */
final class LinkFetchers {
  private static final Logger LOG = LoggerFactory.getLogger(LinkFetchers.class);
  private static final long TICK_MS = 500;
  private static final long SOON_MS = 40;

  /**
   * How long a lagging partition may receive no batch before it counts as stalled. {@code TURN_MS}
   * applies instead while the link is busy.
   */
  private static final long STALL_MS = 30_000;

  private static final long TURN_MS = 300_000;
  private static final long MAX_METADATA_AGE_NS = 30_000_000_000L;

  private final Shard shard;
  private final IntSupplier maxBytes;
  private final Map<PartitionMirror, Place> places = new LinkedHashMap<>();
  private final Map<InetSocketAddress, SourceFetcher> fetchers = new LinkedHashMap<>();
  private final Tasks tasks;
  private final Task ticks;
  private final Task refreshes;
  private SourceLink link;
  private SourceCluster source;
  private boolean isStale;
  private long refreshedNs;
  private boolean hasProblem;
  private long copiedBytes;
  private long busyUntilNs = Long.MIN_VALUE;

  private static final class Place {
    @Nullable SourceFetcher fetcher;
    int leaderEpoch = -1;

    /**
     * The leader epoch that the source last fenced. Before Kafka 2.4, metadata may keep a stale
     * epoch during a reassignment (KAFKA-9212).
     */
    int fencedEpoch = -1;
  }

  LinkFetchers(Shard shard, SourceLink link, IntSupplier maxBytes) {
    this.shard = shard;
    this.link = link;
    this.maxBytes = maxBytes;
    this.source = new SourceCluster(shard, link);
    tasks = new Tasks(shard);
    ticks = tasks.loop("mirror check", Backoff.fixed(TICK_MS), this::tick).runIn(TICK_MS);
    refreshes = tasks.loop("mirror metadata", Backoff.fixed(TICK_MS), this::refresh);
  }

  void configure(SourceLink next) {
    if (!next.equals(link)) {
      disconnect();
      link = next;
      source = new SourceCluster(shard, next);
      ticks.runWithin(SOON_MS);
    }
  }

  /** Adds a partition, or applies its changed settings. */
  void put(PartitionMirror partition) {
    Place place = places.computeIfAbsent(partition, _ -> new Place());
    if (!partition.terms().isFetching()) {
      detach(partition, place);
    }
    ticks.runWithin(SOON_MS);
  }

  void remove(PartitionMirror partition) {
    detach(partition, Objects.requireNonNull(places.remove(partition)));
  }

  Set<PartitionMirror> partitions() {
    return places.keySet();
  }

  int fetcherCount() {
    return fetchers.size();
  }

  void close() {
    tasks.close();
    disconnect();
  }

  private void disconnect() {
    places.forEach(LinkFetchers::detach);
    fetchers.values().forEach(SourceFetcher::close);
    fetchers.clear();
    source.close();
  }

  private static void detach(PartitionMirror partition, Place place) {
    if (place.fetcher != null) {
      place.fetcher.remove(partition);
      place.fetcher = null;
      partition.doubt();
    }
  }

  private void onLost(PartitionMirror partition, ErrorCode error) {
    Place place = places.get(partition);
    if (place != null) {
      place.fencedEpoch =
          error == ErrorCode.FENCED_LEADER_EPOCH ? place.leaderEpoch : place.fencedEpoch;
      detach(partition, place);
      ticks.runWithin(SOON_MS);
    }
  }

  private CompletionStage<Long> tick() {
    boolean isSettled =
        fetchers.values().stream().mapToInt(SourceFetcher::size).sum() == places.size();
    isStale = shard.clock().monotonicNs() - refreshedNs > MAX_METADATA_AGE_NS;
    for (SourceFetcher fetcher : fetchers.values()) {
      isStale |= fetcher.checkSilence();
    }
    long patienceMs = isBusy() ? TURN_MS : STALL_MS;
    Defects.guardEach(List.copyOf(places.keySet()), it -> it.maintain(patienceMs));
    logProblem();
    if (!refreshes.isActive()) {
      refreshes.runNow();
    }
    return CompletableFuture.completedStage(
        isSettled ? SourceFetcher.idlePauseMs(places.size()) : TICK_MS);
  }

  /** Whether the link has copied lately, or waits for its own throttle. */
  private boolean isBusy() {
    long nowNs = shard.clock().monotonicNs();
    long bytes = places.keySet().stream().mapToLong(PartitionMirror::copiedBytes).sum();
    if (bytes > copiedBytes || !link.limit().admits(nowNs)) {
      busyUntilNs = nowNs + STALL_MS * 1_000_000;
    }
    copiedBytes = bytes;
    return nowNs < busyUntilNs;
  }

  /** Logs once per outage rather than once per partition. */
  private void logProblem() {
    Optional<PartitionMirror> first =
        places.keySet().stream()
            .filter(it -> !it.hasFailed() && !it.setbacks().problem().isEmpty())
            .findFirst();
    if (first.isPresent() && !hasProblem) {
      LOG.warn(
          "Link {} can't copy {}, retrying: {}",
          link.name(),
          first.get().name(),
          first.get().setbacks().problem());
    }
    hasProblem = first.isPresent();
  }

  private CompletionStage<Long> refresh() {
    List<PartitionMirror> due = new ArrayList<>();
    places.forEach(
        (partition, place) -> {
          if ((isStale || place.fetcher == null) && partition.isDue()) {
            due.add(partition);
          }
        });
    if (due.isEmpty()) {
      fetchers.values().stream().filter(SourceFetcher::isEmpty).forEach(SourceFetcher::close);
      fetchers.values().removeIf(SourceFetcher::isEmpty);
      return CompletableFuture.completedStage(Task.IDLE);
    }
    refreshedNs = isStale ? shard.clock().monotonicNs() : refreshedNs;
    List<String> topics = due.stream().map(it -> it.name().topic()).distinct().toList();
    return source
        .metadata(topics)
        .handle(
            outcome(
                (response, failure) -> {
                  due.removeIf(it -> !places.containsKey(it) || !it.terms().isFetching());
                  if (failure == null) {
                    route(due, response);
                  } else {
                    due.forEach(it -> unrouted(it, SourceLink.messageOf(failure)));
                  }
                  return Task.IDLE;
                }));
  }

  private void route(List<PartitionMirror> due, MetadataResponse response) {
    Map<String, MetadataResponseTopic> topics = new HashMap<>();
    Map<TopicPartition, MetadataResponsePartition> found = new HashMap<>();
    for (MetadataResponseTopic topic : response.topics()) {
      String name = String.valueOf(topic.name());
      topics.put(name, topic);
      topic
          .partitions()
          .forEach(it -> found.put(new TopicPartition(name, it.partitionIndex()), it));
    }
    due.forEach(it -> route(it, topics.get(it.name().topic()), found.get(it.name())));
  }

  private void route(
      PartitionMirror partition,
      @Nullable MetadataResponseTopic topic,
      @Nullable MetadataResponsePartition found) {
    Place place = Objects.requireNonNull(places.get(partition));
    Uuid knownId = partition.terms().sourceTopicId();
    InetSocketAddress leader = found == null ? null : source.addressOf(found.leaderId());
    if (topic == null || topic.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
      unrouted(partition, "the topic does not exist on the source");
    } else if (topic.errorCode() != ErrorCode.NONE.code()) {
      unrouted(
          partition, "the source refuses the topic: " + SourceFetcher.nameOf(topic.errorCode()));
    } else if (!knownId.equals(Uuid.ZERO)
        && !topic.topicId().equals(Uuid.ZERO)
        && !knownId.equals(topic.topicId())) {
      partition.stop(
          "the topic was recreated on the source: its id is %s, not %s"
              .formatted(topic.topicId(), knownId),
          false);
      detach(partition, place);
    } else if (found == null || leader == null) {
      unrouted(
          partition,
          found == null
              ? "the partition does not exist on the source"
              : "the partition has no leader on the source");
    } else if (place.fetcher == null
        || found.leaderEpoch() > place.leaderEpoch
        || (found.leaderEpoch() == place.leaderEpoch && place.fetcher != fetchers.get(leader))) {
      detach(partition, place);
      place.leaderEpoch = found.leaderEpoch();
      place.fetcher =
          fetchers.computeIfAbsent(
              leader,
              it ->
                  new SourceFetcher(
                      shard,
                      link,
                      it,
                      () -> Math.clamp(link.bytesPerSecond() / 2, 1, maxBytes.getAsInt()),
                      this::onLost));
      boolean isOutdated =
          topic.topicId().equals(Uuid.ZERO) && place.leaderEpoch == place.fencedEpoch;
      place.fetcher.add(partition, topic.topicId(), isOutdated ? -1 : place.leaderEpoch);
    }
  }

  /**
   * Records a routing problem, unless the partition already has a fetcher. In that case the
   * metadata may be stale.
   */
  private void unrouted(PartitionMirror partition, String why) {
    if (Objects.requireNonNull(places.get(partition)).fetcher == null) {
      partition.setbacks().retry(why);
    }
  }
}
