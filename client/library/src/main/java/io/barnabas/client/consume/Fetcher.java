package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.RequestTimeoutException;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.InvalidBatchException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fetches ahead: from each leader all its partitions with one request, and the next one when the
 * answer has been taken. So no more than one answer from each broker waits in memory. One shard.
 */
final class Fetcher {
  private static final int LEAST_WAIT_MS = 10;

  private final Shard shard;
  private final Brokers brokers;
  private final Connections connections;
  private final Topics topics;
  private final Retries retries;
  private final ConsumerConfig config;
  private final Listener listener;
  private final Map<TopicPartition, Place> places = new TreeMap<>();
  private final Set<Integer> busy = new HashSet<>();
  private final Queue<Fetched> ready = new ArrayDeque<>();
  private final SequencedSet<Place> changed = new LinkedHashSet<>();
  private final Map<Integer, BrokerFetches> byBroker = new HashMap<>();
  private final Map<TopicPartition, Long> endOffsets = new ConcurrentHashMap<>();
  private boolean isClosed;

  /** What has come from one leader. */
  private record Fetched(int leader, List<Arrival> arrivals) {}

  /**
   * What has come for one place.
   *
   * @param jumps as they were then
   */
  private record Arrival(Place place, int jumps, Chunk chunk) {}

  /** Hears what the fetcher can't deal with. */
  interface Listener {
    /** There is something to take. */
    void onRecords();

    /** An offset is not there, or no longer; it is to be found out where to go on. */
    void onOffsetGone(TopicPartition partition, Place.Origin next);

    /** A partition can't be read. */
    void onFailure(ClientException failure);
  }

  Fetcher(
      Shard shard,
      Brokers brokers,
      Topics topics,
      Retries retries,
      ConsumerConfig config,
      Listener listener) {
    this.shard = shard;
    this.brokers = brokers;
    this.connections = brokers.connections().fresh();
    this.topics = topics;
    this.retries = retries;
    this.config = config;
    this.listener = listener;
  }

  Map<TopicPartition, Place> places() {
    return places;
  }

  /** Reads these too, as soon as their places are known. */
  void add(Collection<TopicPartition> partitions) {
    partitions.forEach(partition -> places.putIfAbsent(partition, new Place(partition, changed)));
  }

  /** Reads these no more; what was fetched of them is dropped. */
  void remove(Collection<TopicPartition> partitions) {
    partitions.stream().map(places::remove).filter(Objects::nonNull).forEach(changed::add);
    partitions.forEach(endOffsets::remove);
  }

  /** How far the partition could be read at the last fetch, null before the first. Any thread. */
  @Nullable Long endOffset(TopicPartition partition) {
    return endOffsets.get(partition);
  }

  /** Takes what one leader has sent, without what is no longer wanted; the next is asked for. */
  List<Chunk> take() {
    Fetched fetched = ready.poll();
    if (fetched == null) {
      return List.of();
    }
    busy.remove(fetched.leader());
    List<Chunk> wanted =
        fetched.arrivals().stream().filter(this::isWanted).map(Arrival::chunk).toList();
    fetch();
    return wanted.isEmpty() ? take() : wanted;
  }

  private boolean isWanted(Arrival arrival) {
    Place place = arrival.place();
    return places.get(place.partition()) == place && place.jumps() == arrival.jumps();
  }

  /** Any leader, leader epoch or topic id may have changed. */
  void onMetadata() {
    for (Place place : places.values()) {
      TopicView topic = topics.known(place.partition().topic());
      if (topic != null) {
        place
            .replacedBy(brokers.clusterId(), topic.id())
            .ifPresent(it -> listener.onOffsetGone(place.partition(), it));
      }
    }
    changed.addAll(places.values());
    fetch();
  }

  /** Asks all leaders that are not busy. */
  void fetch() {
    if (isClosed) {
      return;
    }
    long nowNs = shard.clock().monotonicNs();
    while (!changed.isEmpty()) {
      route(changed.removeFirst(), nowNs);
    }
    for (Map.Entry<Integer, BrokerFetches> broker : List.copyOf(byBroker.entrySet())) {
      if (!broker.getValue().places().isEmpty() && busy.add(broker.getKey())) {
        ask(broker.getKey(), broker.getValue());
      }
    }
  }

  private void route(Place place, long nowNs) {
    byBroker.values().forEach(fetches -> fetches.remove(place));
    if (place.isFetchable() && places.get(place.partition()) == place) {
      int source = place.source(topics.leaderOf(place.partition()), nowNs);
      if (source < 0) {
        topics.renew();
      } else {
        byBroker.computeIfAbsent(source, ignored -> new BrokerFetches()).put(place);
      }
    }
  }

  private void ask(int leader, BrokerFetches fetches) {
    long askedNs = shard.clock().monotonicNs();
    long timeoutMs = (long) config.fetching().maxWaitMs() + brokers.config().requestTimeoutMs();
    try {
      Stages.whenDone(
          connections.ask(
              brokers.address(leader),
              fetches.request(topics, config),
              FetchResponse.class,
              timeoutMs),
          (response, failure) -> {
            if (failure == null) {
              onAnswer(leader, fetches, response, askedNs);
            } else {
              ClientException cause = ClientException.of(failure);
              if (cause.getCause() instanceof RequestTimeoutException) {
                topics.onRetry(askedNs, () -> String.valueOf(cause.getMessage()));
              }
              onLost(leader, fetches, cause);
            }
          });
    } catch (ServerErrorException e) {
      onLost(leader, fetches, e);
    }
  }

  private void onLost(int leader, BrokerFetches fetches, ClientException failure) {
    fetches.onFailure();
    fetches.places().forEach(Place::preferLeader);
    onFailure(leader, failure);
  }

  /** A partition that has moved is looked for, also while others of its old leader keep coming. */
  private void report(ClientException failure) {
    if (!failure.isRetriable()) {
      listener.onFailure(failure);
    }
    topics.renew();
  }

  private void onFailure(int leader, ClientException failure) {
    report(failure);
    fetchAfter(retries.pauseMs(1), leader);
  }

  private void fetchAfter(long delayMs, int leader) {
    shard
        .timers()
        .schedule(
            delayMs,
            () -> {
              busy.remove(leader);
              fetch();
            });
  }

  private void onAnswer(int leader, BrokerFetches fetches, FetchResponse response, long askedNs) {
    ErrorCode error = ServerErrorException.codeOf(response.errorCode());
    if (error != ErrorCode.NONE) {
      fetches.onFailure();
      onFailure(leader, ServerErrorException.of(error.code(), null));
      return;
    }
    List<Arrival> arrivals = new ArrayList<>();
    ClientException failure = null;
    for (BrokerFetches.Part part : fetches.answered(response)) {
      if (places.get(part.place().partition()) != part.place()) {
        continue;
      }
      // Also after a seek: a session does not tell it again.
      long endOffset =
          config.readCommitted() ? part.data().lastStableOffset() : part.data().highWatermark();
      if (part.data().errorCode() == ErrorCode.NONE.code() && endOffset >= 0) {
        endOffsets.put(part.place().partition(), endOffset);
      }
      if (part.jumps() == part.place().jumps()) {
        try {
          read(part, arrivals);
        } catch (ClientException e) {
          failure = failure == null || failure.isRetriable() ? e : failure;
        } catch (InvalidBatchException e) {
          failure =
              new ClientException(
                  "%s is corrupt at offset %d: %s"
                      .formatted(part.place().partition(), part.place().offset(), e.getMessage()),
                  e);
        }
      }
    }
    if (!arrivals.isEmpty()) {
      ready.add(new Fetched(leader, arrivals));
      listener.onRecords();
      if (failure != null) {
        report(failure);
      }
    } else if (failure != null) {
      onFailure(leader, failure);
    } else {
      askAgain(leader, askedNs);
    }
  }

  /**
   * A broker that has nothing, and does not wait for something either, is not asked all the time.
   */
  private void askAgain(int leader, long askedNs) {
    long tookMs = TimeUnit.NANOSECONDS.toMillis(shard.clock().monotonicNs() - askedNs);
    fetchAfter(tookMs < LEAST_WAIT_MS ? LEAST_WAIT_MS : 0, leader);
  }

  private void read(BrokerFetches.Part part, List<Arrival> arrivals) {
    Place place = part.place();
    PartitionData data = part.data();
    ErrorCode error = ServerErrorException.codeOf(data.errorCode());
    if (error != ErrorCode.NONE && place.preferLeader()) {
      topics.renew(); // a follower may just be behind: only the leader's word counts
    } else if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
      listener.onOffsetGone(place.partition(), new Place.Origin.OutOfRange(place.offset()));
    } else if (error != ErrorCode.NONE) {
      throw ServerErrorException.ofTopic(
          error,
          place.partition().topic(),
          "%s can't be read: %s"
              .formatted(
                  place.partition(),
                  ServerErrorException.explain(error.code(), "READ", "this topic")));
    } else if (data.divergingEpoch().endOffset() >= 0) {
      // The log was cut where it had parted from its leader's (KIP-320).
      place.jump(data.divergingEpoch().endOffset(), data.divergingEpoch().epoch());
    } else {
      if (data.preferredReadReplica() >= 0) {
        place.prefer(
            data.preferredReadReplica(),
            shard.clock().monotonicNs() + TimeUnit.MILLISECONDS.toNanos(config.metadataMaxAgeMs()));
      }
      place.onFetchedFrom(brokers.clusterId(), part.topicId());
      add(place, data, arrivals);
    }
  }

  private void add(Place place, PartitionData data, List<Arrival> arrivals) {
    Outbound records = data.records();
    if (records != null && records.sizeBytes() > 0) {
      Chunk chunk =
          Chunk.of(
              place.partition(),
              place.offset(),
              records.bytes(),
              Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
      if (chunk.nextOffset() > place.offset()) {
        place.advance(chunk.nextOffset(), chunk.lastEpoch());
        arrivals.add(new Arrival(place, place.jumps(), chunk));
      }
    }
  }

  void close() {
    isClosed = true;
    connections.close();
  }
}
