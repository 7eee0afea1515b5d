package io.barnabas.mirrorsource;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ClientFetchSession;
import io.barnabas.protocol.channel.LentAnswer;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.LogBound;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from one source broker as a {@code read_uncommitted} consumer. The next fetch is in
 * flight while the previous response is written. Confined to one shard.
 */
final class SourceFetcher {
  /** The maximum number of responses in memory or in flight. */
  static final int MAX_RESPONSES = 3;

  private static final short LAST_VERSION_WITH_NAMES = 12;
  private static final short FIRST_VERSION_WITH_EPOCH = 12;
  private static final int MAX_WAIT_MS = 500;
  private static final int RETRY_MS = 20;
  private static final long SILENCE_NS = 2_000_000_000L;

  private final Shard shard;
  private final SourceLink link;
  private final RequestChannel channel;
  private final IntSupplier maxBytes;
  private final BiConsumer<PartitionMirror, ErrorCode> onLost;
  private final ClientFetchSession session = new ClientFetchSession();
  private final Map<TopicPartition, Route> routes = new LinkedHashMap<>();
  private final Map<Uuid, String> names = new HashMap<>();

  /**
   * Partitions that are new or were in the last response. The rest are checked only periodically.
   */
  private final SequencedSet<Route> active = new LinkedHashSet<>();

  /** Partitions outside the fetch session. Their check interval grows with their number. */
  private final Set<Route> waiting = new LinkedHashSet<>();

  private final Task fetches;
  private final ResponseSize size = new ResponseSize();

  /**
   * The broker's highest Fetch version, or -1 until known. Some brokers support topic ids in
   * Metadata but not in Fetch.
   */
  private int servedVersion = -1;

  private long lookAtAllNs = Long.MIN_VALUE;
  private long lookAtWaitingNs = Long.MIN_VALUE;
  private int writing;
  private long silentAfterNs = Long.MAX_VALUE;
  private long notBeforeNs = Long.MIN_VALUE;

  private static final class Route {
    final PartitionMirror partition;
    final FetchKey key;
    final int leaderEpoch;

    /** The pending fetch, or null if no response is expected. */
    @Nullable FetchPartition asked;

    Route(PartitionMirror partition, FetchKey key, int leaderEpoch) {
      this.partition = partition;
      this.key = key;
      this.leaderEpoch = leaderEpoch;
    }
  }

  /**
   * @param onLost removes a partition from this fetcher, so that its leader is looked up again
   */
  SourceFetcher(
      Shard shard,
      SourceLink link,
      InetSocketAddress address,
      IntSupplier maxBytes,
      BiConsumer<PartitionMirror, ErrorCode> onLost) {
    this.shard = shard;
    this.link = link;
    this.channel = link.open(shard, address);
    this.maxBytes = maxBytes;
    this.onLost = onLost;
    fetches = new Tasks(shard).loop("mirror fetch", Backoff.fixed(MAX_WAIT_MS), this::fetch);
  }

  void add(PartitionMirror partition, Uuid topicId, int leaderEpoch) {
    TopicPartition name = partition.name();
    Route route =
        new Route(partition, new FetchKey(topicId, name.topic(), name.partition()), leaderEpoch);
    drop(routes.put(name, route));
    names.put(topicId, name.topic());
    active.add(route);
    fetches.runWithin(0);
  }

  void remove(PartitionMirror partition) {
    Route route = routes.get(partition.name());
    if (route != null && route.partition == partition) {
      drop(routes.remove(partition.name()));
    }
    if (names.size() > 2 * routes.size()) {
      names.clear();
      routes.values().forEach(it -> names.put(it.key.topicId(), it.key.topic()));
    }
  }

  private void drop(@Nullable Route route) {
    if (route != null) {
      route.asked = null;
      active.remove(route);
      waiting.remove(route);
      session.forget(route.key.topicId(), route.key.topic(), route.key.partition());
    }
  }

  int size() {
    return routes.size();
  }

  boolean isEmpty() {
    return routes.isEmpty();
  }

  /**
   * Returns whether the broker has stopped responding, and if so records that problem on its
   * partitions.
   */
  boolean checkSilence() {
    boolean isSilent = shard.clock().monotonicNs() > silentAfterNs;
    if (isSilent) {
      String why = SourceLink.describe(channel.address(), new IOException("no response"));
      routes.values().forEach(it -> it.partition.setbacks().note(why));
    }
    return isSilent;
  }

  void close() {
    routes.clear();
    channel.close();
  }

  private CompletionStage<Long> fetch() {
    if (writing >= MAX_RESPONSES || routes.isEmpty()) {
      return CompletableFuture.completedStage(Task.IDLE);
    }
    long nowNs = shard.clock().monotonicNs();
    if (nowNs < notBeforeNs || !link.limit().admits(nowNs)) {
      return CompletableFuture.completedStage((long) RETRY_MS);
    }
    if (servedVersion < 0) {
      silentAfterNs = nowNs + SILENCE_NS;
      return channel
          .ask(new ApiVersionsRequest(), (short) 0, ApiVersionsResponse.class, link.timeoutMs())
          .thenAccept(it -> servedVersion = Math.max(0, SourceCluster.versionOf(ApiKey.FETCH, it)))
          .handle(outcome((_, failure) -> onFetched(failure)));
    }
    int bytes = maxBytes.getAsInt();
    List<Route> seen = updateSession(nowNs, bytes);
    int retryMs = Math.max(RETRY_MS, waitingPauseMs());
    if (session.size() == 0) {
      return CompletableFuture.completedStage((long) retryMs);
    }
    int waitMs = waiting.isEmpty() ? MAX_WAIT_MS : retryMs;
    FetchRequest request =
        session.fill(
            new FetchRequest()
                .minBytes(1)
                .maxBytes(Math.min(bytes, size.bytes()))
                .maxWaitMs(waitMs));
    silentAfterNs = nowNs + SILENCE_NS;
    short version =
        names.containsKey(Uuid.ZERO) ? LAST_VERSION_WITH_NAMES : ApiKey.FETCH.highestVersion();
    return channel
        .borrow(request, version, FetchResponse.class, (long) link.timeoutMs() + MAX_WAIT_MS)
        .thenCompose(answer -> onResponse(answer, seen))
        .handle(outcome((_, failure) -> onFetched(failure)));
  }

  private long onFetched(@Nullable Throwable failure) {
    silentAfterNs = Long.MAX_VALUE;
    if (failure != null) {
      session.replace();
      servedVersion = -1;
      String why = SourceLink.describe(channel.address(), failure);
      List.copyOf(routes.values()).forEach(it -> lose(it, ErrorCode.NETWORK_EXCEPTION, why));
    }
    return 0;
  }

  /** Returns the interval between checks of idle partitions, which grows with their number. */
  static int idlePauseMs(int partitions) {
    return Math.clamp(partitions / 4, 400, 2_400);
  }

  private int waitingPauseMs() {
    return Math.min(waiting.size() / 20, MAX_WAIT_MS);
  }

  /** Updates the fetch session, and returns the routes that were checked. */
  private List<Route> updateSession(long nowNs, int bytes) {
    if (nowNs >= lookAtAllNs || !session.isOpen()) {
      active.addAll(routes.values());
      lookAtAllNs = nowNs + idlePauseMs(routes.size()) * 1_000_000L;
    } else if (nowNs >= lookAtWaitingNs) {
      active.addAll(waiting);
      lookAtWaitingNs = nowNs + waitingPauseMs() * 1_000_000L;
    }
    List<Route> seen = new ArrayList<>(active.size());
    while (!active.isEmpty()) {
      Route route = active.removeFirst();
      seen.add(route);
      route.asked = route.partition.next(route.key, route.leaderEpoch, bytes);
      if (route.asked == null) {
        drop(route);
        waiting.add(route);
      } else {
        FetchRequest.FetchPartition wanted = route.asked.toWire();
        session.want(
            route.key.topicId(),
            route.key.topic(),
            servedVersion < FIRST_VERSION_WITH_EPOCH ? wanted.lastFetchedEpoch(-1) : wanted);
        waiting.remove(route);
      }
    }
    return seen;
  }

  private CompletionStage<?> onResponse(LentAnswer<FetchResponse> answer, List<Route> seen) {
    FetchResponse response = answer.message();
    notBeforeNs = shard.clock().monotonicNs() + response.throttleTimeMs() * 1_000_000L;
    if (response.errorCode() != ErrorCode.NONE.code()) {
      answer.release().run();
      return CompletableFuture.failedStage(new IOException(nameOf(response.errorCode())));
    }
    session.answered(response.sessionId());
    size.onResponse(response);
    List<CompletionStage<?>> writes = new ArrayList<>();
    Map<TopicPartition, Route> outOfRange = new LinkedHashMap<>();
    for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
      String name =
          topic.topic().isEmpty() ? names.getOrDefault(topic.topicId(), "") : topic.topic();
      for (PartitionData data : topic.partitions()) {
        Route route = routes.get(new TopicPartition(name, data.partitionIndex()));
        if (route == null || route.asked == null) {
          continue;
        }
        active.add(route);
        if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
          outOfRange.put(route.partition.name(), route);
        } else if (data.errorCode() != ErrorCode.NONE.code()) {
          refused(route, data.errorCode());
        } else {
          writes.add(take(route, route.asked, data));
        }
      }
    }
    if (response.throttleTimeMs() == 0 || !response.responses().isEmpty()) {
      noteUnchanged(seen);
    }
    writing++;
    Stages.whenDone(
        Stages.all(writes),
        (_, _) -> {
          writing--;
          fetches.runWithin(0);
          answer.release().run();
        });
    return outOfRange.isEmpty() ? Stages.done() : findStarts(outOfRange);
  }

  private CompletionStage<?> take(Route route, FetchPartition asked, PartitionData data) {
    route.asked = null;
    CompletionStage<?> written =
        route.partition.take(
            asked, data, bytes -> link.limit().count(bytes, shard.clock().monotonicNs()));
    if (route.partition.hasFailed() && !route.partition.isDue()) {
      onLost.accept(route.partition, ErrorCode.NONE);
    }
    return written;
  }

  private void noteUnchanged(List<Route> seen) {
    for (Route route : seen) {
      if (route.asked != null && (active.isEmpty() || !active.contains(route))) {
        if (route.partition.needsResponse()) {
          session.replace();
        } else {
          route.partition.onUnchanged();
        }
      }
    }
  }

  private CompletionStage<?> findStarts(Map<TopicPartition, Route> outOfRange) {
    return channel
        .ask(
            LogBound.EARLIEST.request(
                outOfRange.keySet(), it -> Objects.requireNonNull(outOfRange.get(it)).leaderEpoch),
            ListOffsetsResponse.class,
            link.timeoutMs())
        .thenAccept(
            response -> {
              for (var topic : response.topics()) {
                for (var found : topic.partitions()) {
                  TopicPartition name = new TopicPartition(topic.name(), found.partitionIndex());
                  Route route = outOfRange.get(name);
                  if (route == null || route != routes.get(name) || route.asked == null) {
                    continue;
                  }
                  if (found.errorCode() != ErrorCode.NONE.code()) {
                    refused(route, found.errorCode());
                  } else if (!route.partition.onOutOfRange(
                      route.asked.fetchOffset(), found.offset())) {
                    onLost.accept(route.partition, ErrorCode.NONE);
                  }
                }
              }
            });
  }

  private void refused(Route route, short code) {
    lose(
        route,
        Objects.requireNonNullElse(ErrorCode.forCode(code), ErrorCode.UNKNOWN_SERVER_ERROR),
        "the source refuses to be read: " + nameOf(code));
  }

  private void lose(Route route, ErrorCode error, String why) {
    route.partition.setbacks().retry(why);
    onLost.accept(route.partition, error);
  }

  static String nameOf(short code) {
    return Objects.toString(ErrorCode.forCode(code), "error " + code);
  }
}
