package io.barnabas.broker.fetch;

import static io.barnabas.broker.access.ApiPermissions.operationOn;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.handler.LeaderHints;
import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchOrigin;
import io.barnabas.replication.Reader;
import io.barnabas.replication.Reading;
import io.barnabas.replication.fetch.FetchContext;
import io.barnabas.replication.fetch.FetchSessions;
import io.barnabas.replication.fetch.SessionPartition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One fetch request, from its session to its answer. To be used on the connection's shard. */
public final class Fetch {
  private static final byte READ_COMMITTED = 1;

  private final Call<FetchRequest> call;
  private final ClusterImage image;
  private final Partitions partitions;
  private final ShardState state;
  private final FetchFormat format;
  private final Reader reader;
  private final FetchLimits limits;
  private final Map<FetchKey, Long> highWatermarks;

  /** A follower may follow all topics or none. */
  private final boolean mayFollow;

  /** Looked up once, at the first request. */
  private static final class Needed {
    static final Operation ON_TOPIC = operationOn(TOPIC, ApiKey.FETCH);
    static final Operation ON_CLUSTER = operationOn(CLUSTER, ApiKey.FETCH);
  }

  private record ShardState(
      FetchSessions sessions,
      FetchQueue queue,
      ConversionQueue conversions,
      LateReads lateReads,
      Function<Connection, LeaderHints> hints) {}

  /**
   * What results depend on, but no replica signals. When it changes, a session reads everything.
   */
  private record Conditions(
      Reader reader,
      Reading reading,
      Requester requester,
      Object permissions,
      boolean isReplaced) {}

  /**
   * Answers fetch requests.
   *
   * @param sessionsByShard the sessions of each shard, by its index
   * @param maxBytes the most that the broker answers, whatever the client asks for
   */
  public static ApiHandler<FetchRequest> handler(
      Supplier<ClusterImage> image,
      Partitions partitions,
      List<FetchSessions> sessionsByShard,
      int maxBytes,
      ListenerNames listeners) {
    List<ShardState> states =
        partitions.shards().stream()
            .map(
                it ->
                    new ShardState(
                        sessionsByShard.get(it.index()),
                        new FetchQueue(it),
                        new ConversionQueue(it),
                        new LateReads(it),
                        LeaderHints.of(image, listeners)))
            .toList();
    return call ->
        new Fetch(call, image.get(), partitions, states.get(call.shard().index()), maxBytes)
            .start();
  }

  private Fetch(
      Call<FetchRequest> call,
      ClusterImage image,
      Partitions partitions,
      ShardState state,
      int maxBytes) {
    this.call = call;
    this.image = image;
    this.partitions = partitions;
    this.state = state;
    format = new FetchFormat(call.version(), call.shard().budget());
    reader = reader(call.request(), format);
    limits = limits(call.request(), maxBytes);
    highWatermarks =
        reader.isFollower() ? SessionRequests.highWatermarks(call.request()) : Map.of();
    mayFollow = reader.isReplica() && call.rights().allowOnCluster(Needed.ON_CLUSTER);
  }

  /** Answers the call, now or when there is enough. */
  private void start() {
    FetchSessions sessions = state.sessions();
    Connection connection = call.connection();
    call.metrics().watch(sessions);
    FetchContext context =
        sessions.begin(SessionRequests.of(call.request(), call.version()), connection, mayFollow);
    if (context.error() != ErrorCode.NONE) {
      call.answer(new FetchResponse().errorCode(context.error().code()));
      return;
    }
    if (context.sessionId() == 0 || mayFollow) {
      call.onDisconnect(sessions, () -> sessions.disconnect(connection));
    }
    if (reader.isReplica()) {
      read(context, mayFollow);
    } else if (call.rights().verdicts() == null) {
      read(context, image.acls());
    } else {
      askPlugin(context);
    }
  }

  /**
   * A plugin may change its mind at any time, also about topics that this request does not name.
   */
  private void askPlugin(FetchContext context) {
    Rights rights = call.rights();
    List<String> topics =
        context.topics().stream().map(this::nameOf).filter(Objects::nonNull).toList();
    Stages.onFailure(
        rights
            .prepareTopics(topics::stream)
            .thenRun(
                () ->
                    read(
                        context,
                        topics.stream()
                            .filter(it -> !rights.cover(Needed.ON_TOPIC, TOPIC, it))
                            .toList())),
        failure -> {
          context.end(false);
          call.fail(failure);
        });
  }

  private @Nullable String nameOf(FetchKey key) {
    if (key.topicId().equals(Uuid.ZERO)) {
      return key.topic();
    }
    TopicImage topic = image.topics().find(key.topicId());
    return topic == null ? null : topic.name();
  }

  /**
   * @param permissions equal in two requests of a requester only if they may read the same
   */
  private void read(FetchContext context, Object permissions) {
    context.assume(
        new Conditions(
            reader, limits.reading(), call.info().requester(), permissions, isReplaced()));
    // A fetch that gathers bytes may come to hold every partition. Other fetches end with their
    // first records, and the sessions' memory bounds how many partitions can wake at once.
    int count = Math.max(context.dueCount(), limits.minBytes() > 1 ? context.partitionCount() : 0);
    if (count <= FetchQueue.FEW_PARTITIONS || reader.isFollower()) {
      execution(context, () -> {}).start();
    } else {
      state.queue().submit(count, onReady -> execution(context, onReady));
    }
  }

  private FetchExecution execution(FetchContext context, Runnable onReady) {
    boolean limitsReads =
        context.partitionCount() > 1 && partitions.hasSeveralDirectories(call.shard());
    FetchExecution execution =
        new FetchExecution(
            partitions,
            call.shard(),
            limits,
            context,
            call.receivedNs(),
            entry -> limitsReads ? target(entry).limitBy(state.lateReads()) : target(entry),
            targets ->
                call.answer(
                    format.isAsStored()
                        ? response(context, targets, onReady)
                        : state.conversions().submit(() -> response(context, targets, onReady))));
    call.onConnectionClosed(execution::stop);
    if (reader.isFollower()) {
      // It has more partitions to fetch by now, which must not wait.
      call.onNextRequest(execution::stop);
    }
    return execution;
  }

  private CompletionStage<FetchResponse> response(
      FetchContext context, List<FetchTarget> targets, Runnable onReady) {
    boolean readCommitted = limits.reading() == Reading.COMMITTED;
    FetchAnswer answer =
        new FetchAnswer(context, format, readCommitted, call.metrics(), reader, image);
    return Stages.attempt(() -> FetchData.prepare(targets, limits.maxBytes(), format, call.shard()))
        .thenApply(
            _ -> {
              FetchResponse response = answer.of(targets);
              if (answer.hasErrors() && !format.isAsStored()) {
                targets.forEach(this::warnIfNotConverted);
              }
              return answer.hasErrors()
                  ? state.hints().apply(call.connection()).addTo(response, call.version())
                  : response;
            })
        .whenComplete(
            (_, failure) -> {
              context.end(failure == null);
              onReady.run();
            });
  }

  private void warnIfNotConverted(FetchTarget target) {
    Failure failure = target.failure();
    if (failure != null
        && (failure.error() == ErrorCode.MESSAGE_TOO_LARGE
            || failure.error() == ErrorCode.UNSUPPORTED_COMPRESSION_TYPE)) {
      call.logRefusal(
          "a batch of %s can't be down-converted: %s. Upgrade the client to Kafka 0.11's protocol"
              .formatted(target.partition(), failure.message()));
    }
  }

  /** A follower whose id another process holds by now must not commit anything (KIP-903). */
  private boolean isReplaced() {
    var holder = reader.brokerEpoch() < 0 ? null : image.brokers().get(reader.brokerId());
    return holder != null && reader.brokerEpoch() < holder.epoch();
  }

  /** More than all that may be answered is not worth waiting for. */
  private FetchLimits limits(FetchRequest request, int maxBytes) {
    int quotaBytes =
        reader.isFollower()
            ? Integer.MAX_VALUE
            : call.quotas().mostBytesAtOnce(call.info().requester(), call.info().clientId());
    int allBytes = format.limit(Math.min(Math.min(request.maxBytes(), maxBytes), quotaBytes));
    return new FetchLimits(
        request.maxWaitMs(),
        Math.min(request.minBytes(), allBytes),
        allBytes,
        request.isolationLevel() == READ_COMMITTED ? Reading.COMMITTED : Reading.AS_STORED,
        reader,
        new FetchOrigin(call.connection()),
        format);
  }

  /** Followers say who they are in a place of its own from version 15 on (KIP-903). */
  private static Reader reader(FetchRequest request, FetchFormat format) {
    int since15 = request.replicaState().replicaId();
    if (since15 == Reader.REPAIR.brokerId()) {
      return Reader.REPAIR;
    }
    if (since15 >= 0) {
      return Reader.follower(since15, request.replicaState().replicaEpoch());
    }
    if (request.replicaId() >= 0) {
      return Reader.follower(request.replicaId(), Brokers.NO_EPOCH);
    }
    return format.namesRack() ? Reader.consumerIn(request.rackId()) : Reader.CONSUMER;
  }

  private FetchTarget target(SessionPartition entry) {
    if (mayFollow && isReplaced()) {
      return FetchTarget.unknown(entry, ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }
    FetchKey key = entry.wanted().key();
    boolean byId = !key.topicId().equals(Uuid.ZERO);
    TopicImage topic = byId ? image.topics().find(key.topicId()) : image.topics().find(key.topic());
    if (topic == null && byId) {
      return FetchTarget.unknown(entry, ErrorCode.UNKNOWN_TOPIC_ID);
    }
    String name = topic == null ? key.topic() : topic.name();
    if (!(reader.isReplica() ? mayFollow : call.rights().allow(Needed.ON_TOPIC, TOPIC, name))) {
      return FetchTarget.unknown(entry, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }
    if (topic == null || topic.partition(key.partition()) == null) {
      return FetchTarget.unknown(entry, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }
    return FetchTarget.of(
        entry,
        limits.maxBytes(),
        highWatermarks.getOrDefault(key, -1L),
        new TopicPartition(topic.name(), key.partition()));
  }
}
