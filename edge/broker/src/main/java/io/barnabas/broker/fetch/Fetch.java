package io.barnabas.broker.fetch;

import static io.barnabas.metadata.acl.Operation.CLUSTER_ACTION;
import static io.barnabas.metadata.acl.Operation.READ;
import static io.barnabas.metadata.acl.ResourceType.CLUSTER;
import static io.barnabas.metadata.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.metadata.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.FetchOrigin;
import io.barnabas.replication.Reader;
import io.barnabas.replication.Reading;
import io.barnabas.replication.fetch.FetchContext;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.fetch.FetchSessions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One fetch request, from its session to its answer. To be used on the connection's shard. */
public final class Fetch {
  private static final byte READ_COMMITTED = 1;

  private final Call<FetchRequest> call;
  private final FetchSessions sessions;
  private final ClusterImage image;
  private final Partitions partitions;
  private final LateReads lateReads;
  private final int maxBytes;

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
      int maxBytes) {
    List<ConversionQueue> conversions =
        partitions.shards().stream().map(ConversionQueue::new).toList();
    List<FetchQueue> queues = partitions.shards().stream().map(FetchQueue::new).toList();
    List<LateReads> late = partitions.shards().stream().map(LateReads::new).toList();
    return call -> {
      FetchSessions sessions = sessionsByShard.get(call.shard().index());
      call.metrics().watch(sessions);
      new Fetch(call, sessions, image.get(), partitions, late.get(call.shard().index()), maxBytes)
          .start(queues.get(call.shard().index()), conversions.get(call.shard().index()));
    };
  }

  private Fetch(
      Call<FetchRequest> call,
      FetchSessions sessions,
      ClusterImage image,
      Partitions partitions,
      LateReads lateReads,
      int maxBytes) {
    this.lateReads = lateReads;
    this.call = call;
    this.sessions = sessions;
    this.image = image;
    this.partitions = partitions;
    this.maxBytes = maxBytes;
  }

  /** Answers the call, now or when there is enough. */
  private void start(FetchQueue queue, ConversionQueue conversions) {
    FetchContext context = sessions.begin(SessionRequests.of(call.request(), call.version()));
    if (context.error() != ErrorCode.NONE) {
      call.answer(new FetchResponse().errorCode(context.error().code()));
      return;
    }
    FetchFormat format = new FetchFormat(call.version(), call.shard().budget());
    Reader reader = reader(call.request(), format);
    if (call.rights().verdicts() == null || reader.isFollower() || reader.isRepair()) {
      read(context, format, queue, conversions);
    } else {
      // The session has topics that this request does not name.
      Stages.onFailure(
          call.rights()
              .prepareTopics(READ, () -> context.partitions().stream().map(it -> nameOf(it.key())))
              .thenRun(() -> read(context, format, queue, conversions)),
          call::fail);
    }
  }

  private @Nullable String nameOf(FetchKey key) {
    if (key.topicId().equals(Uuid.ZERO)) {
      return key.topic();
    }
    TopicImage topic = image.topics().find(key.topicId());
    return topic == null ? null : topic.name();
  }

  private void read(
      FetchContext context, FetchFormat format, FetchQueue queue, ConversionQueue conversions) {
    int count = context.partitions().size();
    if (count <= FetchQueue.FEW_PARTITIONS || reader(call.request(), format).isFollower()) {
      execution(context, format, conversions, () -> {}).start();
    } else {
      queue.submit(count, onReady -> execution(context, format, conversions, onReady));
    }
  }

  private FetchExecution execution(
      FetchContext context, FetchFormat format, ConversionQueue conversions, Runnable onReady) {
    boolean readCommitted = call.request().isolationLevel() == READ_COMMITTED;
    Reading reading = readCommitted ? Reading.COMMITTED : Reading.AS_STORED;
    Reader reader = reader(call.request(), format);
    FetchLimits limits = limits(call.request(), format, reading, reader);
    Predicate<String> isAllowed = isAllowed(reader);
    Map<FetchKey, Long> highWatermarks =
        reader.isFollower() ? SessionRequests.highWatermarks(call.request()) : Map.of();
    boolean isReplaced = isReplaced(reader) && isAllowed.test("");
    List<FetchTarget> targets =
        context.partitions().stream()
            .map(
                it ->
                    isReplaced
                        ? FetchTarget.unknown(it, ErrorCode.NOT_LEADER_OR_FOLLOWER)
                        : target(it.upTo(limits.maxBytes()), highWatermarks, isAllowed))
            .toList();
    if (targets.size() > 1 && partitions.hasSeveralDirectories(call.shard())) {
      targets.forEach(it -> it.limitBy(lateReads));
    }
    FetchAnswer answer =
        new FetchAnswer(context, format, readCommitted, call.metrics(), reader, image);
    Supplier<CompletionStage<FetchResponse>> response =
        () ->
            CompletableFuture.completedStage(null)
                .thenCompose(
                    _ -> FetchData.prepare(targets, limits.maxBytes(), format, call.shard()))
                .thenApply(_ -> answer.of(targets))
                .whenComplete((_, _) -> onReady.run());
    FetchExecution execution =
        new FetchExecution(
            partitions,
            call.shard(),
            limits,
            targets,
            call.receivedNs(),
            () -> call.answer(format.isAsStored() ? response.get() : conversions.submit(response)));
    call.onConnectionClosed(execution::stop);
    if (reader.isFollower()) {
      // It has more partitions to fetch by now, which must not wait.
      call.onNextRequest(execution::stop);
    }
    return execution;
  }

  /** A follower whose id another process holds by now must not commit anything (KIP-903). */
  private boolean isReplaced(Reader reader) {
    var holder = reader.brokerEpoch() < 0 ? null : image.brokers().get(reader.brokerId());
    return holder != null && reader.brokerEpoch() < holder.epoch();
  }

  /** More than all that may be answered is not worth waiting for. */
  private FetchLimits limits(
      FetchRequest request, FetchFormat format, Reading reading, Reader reader) {
    int quotaBytes =
        reader.isFollower()
            ? Integer.MAX_VALUE
            : call.quotas().mostBytesAtOnce(call.info().requester(), call.info().clientId());
    int allBytes = format.limit(Math.min(Math.min(request.maxBytes(), maxBytes), quotaBytes));
    return new FetchLimits(
        request.maxWaitMs(),
        Math.min(request.minBytes(), allBytes),
        allBytes,
        reading,
        reader,
        new FetchOrigin(call.connection()),
        !format.isAsStored());
  }

  /** Whether the topic of a name may be read; a follower may follow all or none. */
  private Predicate<String> isAllowed(Reader reader) {
    Rights rights = call.rights();
    if (reader.isFollower() || reader.isRepair()) {
      boolean mayFollow = rights.allow(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME);
      return _ -> mayFollow;
    }
    return topic -> rights.allow(READ, TOPIC, topic);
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

  private FetchTarget target(
      FetchPartition wanted, Map<FetchKey, Long> highWatermarks, Predicate<String> isAllowed) {
    FetchKey key = wanted.key();
    boolean byId = !key.topicId().equals(Uuid.ZERO);
    TopicImage topic = byId ? image.topics().find(key.topicId()) : image.topics().find(key.topic());
    if (topic == null && byId) {
      return FetchTarget.unknown(wanted, ErrorCode.UNKNOWN_TOPIC_ID);
    }
    if (!isAllowed.test(topic == null ? key.topic() : topic.name())) {
      return FetchTarget.unknown(wanted, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }
    if (topic == null || topic.partition(key.partition()) == null) {
      return FetchTarget.unknown(wanted, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }
    return FetchTarget.of(
        wanted,
        highWatermarks.getOrDefault(key, -1L),
        new TopicPartition(topic.name(), key.partition()));
  }
}
