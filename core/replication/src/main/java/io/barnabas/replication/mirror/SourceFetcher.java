package io.barnabas.replication.mirror;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.LentAnswer;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.fetch.LogBound;
import io.barnabas.replication.follow.FollowerSession;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from one broker of a source, as a consumer of uncommitted records. The next fetch is
 * under way while the last one is written. One shard.
 */
final class SourceFetcher {
  /** Responses in memory, or on their way. */
  static final int MAX_RESPONSES = 3;

  private static final short LAST_VERSION_WITH_NAMES = 12;
  private static final int MAX_WAIT_MS = 500;
  private static final int RETRY_MS = 20;
  private static final long SILENCE_NS = 2_000_000_000L;

  private final Shard shard;
  private final SourceLink link;
  private final RequestChannel channel;
  private final IntSupplier maxBytes;
  private final BiConsumer<PartitionMirror, ErrorCode> onLost;
  private final FollowerSession session = new FollowerSession();

  /** Who got records goes to the end: without a session, the first would take every response. */
  private final LinkedHashMap<TopicPartition, Route> routes = new LinkedHashMap<>();

  private final Map<Uuid, String> names = new HashMap<>();

  /**
   * Those that got a response, or wait. The others are looked at only now and then, so idle ones
   * cost little.
   */
  private final Set<Route> active = new LinkedHashSet<>();

  private final Task fetches;
  private long lookAtAllNs = Long.MIN_VALUE;
  private int writing;
  private long silentAfterNs = Long.MAX_VALUE;
  private long notBeforeNs = Long.MIN_VALUE;

  private static final class Route {
    final PartitionMirror partition;
    final FetchKey key;
    final int leaderEpoch;

    /** Null unless its response is awaited. */
    @Nullable FetchPartition asked;

    Route(PartitionMirror partition, FetchKey key, int leaderEpoch) {
      this.partition = partition;
      this.key = key;
      this.leaderEpoch = leaderEpoch;
    }
  }

  /**
   * @param onLost takes a partition away, to find its leader again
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
    routes.put(
        name,
        new Route(partition, new FetchKey(topicId, name.topic(), name.partition()), leaderEpoch));
    names.put(topicId, name.topic());
    lookAtAllNs = Long.MIN_VALUE;
    fetches.runWithin(0);
  }

  void remove(PartitionMirror partition) {
    Route route = routes.get(partition.name());
    if (route != null && route.partition == partition) {
      routes.remove(partition.name());
      route.asked = null;
    }
    lookAtAllNs = Long.MIN_VALUE;
    if (names.size() > 2 * routes.size()) {
      names.clear();
      routes.values().forEach(it -> names.put(it.key.topicId(), it.key.topic()));
    }
  }

  int size() {
    return routes.size();
  }

  boolean isEmpty() {
    return routes.isEmpty();
  }

  /** Whether the broker may be gone without a word; its partitions then say so. */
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
    boolean isAll = nowNs >= lookAtAllNs || !session.isOpen();
    List<Route> seen = List.copyOf(isAll ? routes.values() : active);
    int bytes = maxBytes.getAsInt();
    List<FetchPartition> wanted = wanted(seen, bytes);
    int retryMs = Math.clamp(active.size() / 20, RETRY_MS, MAX_WAIT_MS);
    if (active.size() == routes.size()) {
      return CompletableFuture.completedStage((long) retryMs);
    }
    FetchRequest request =
        new FetchRequest()
            .minBytes(1)
            .maxBytes(bytes)
            .maxWaitMs(active.isEmpty() ? MAX_WAIT_MS : retryMs);
    if (isAll) {
      session.ask(request, wanted, _ -> -1);
      lookAtAllNs = nowNs + idlePauseMs(routes.size()) * 1_000_000L;
    } else {
      session.change(request, wanted, active.stream().map(it -> it.key).toList(), _ -> -1);
    }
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
      String why = SourceLink.describe(channel.address(), failure);
      List.copyOf(routes.values()).forEach(it -> lose(it, ErrorCode.NETWORK_EXCEPTION, why));
    }
    return 0;
  }

  /** Between two looks at so many partitions that have no news. */
  static int idlePauseMs(int partitions) {
    return Math.clamp(partitions / 4, 400, 2_400);
  }

  /** Only those that wait stay active. */
  private List<FetchPartition> wanted(List<Route> seen, int bytes) {
    List<FetchPartition> wanted = new ArrayList<>(seen.size());
    active.clear();
    for (Route route : seen) {
      route.asked = route.partition.next(route.key, route.leaderEpoch, bytes);
      if (route.asked != null) {
        wanted.add(route.asked);
      } else {
        active.add(route);
      }
    }
    return wanted;
  }

  private static boolean hasRecords(PartitionData data) {
    return data.records() != null && data.records().bytes().hasRemaining();
  }

  private CompletionStage<?> onResponse(LentAnswer<FetchResponse> answer, List<Route> seen) {
    FetchResponse response = answer.message();
    notBeforeNs = shard.clock().monotonicNs() + response.throttleTimeMs() * 1_000_000L;
    if (response.errorCode() != ErrorCode.NONE.code()) {
      answer.release().run();
      return CompletableFuture.failedStage(new IOException(nameOf(response.errorCode())));
    }
    session.answered(response.sessionId());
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
    } else if (hasRecords(data) && routes.get(route.partition.name()) == route) {
      routes.putLast(route.partition.name(), route);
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
