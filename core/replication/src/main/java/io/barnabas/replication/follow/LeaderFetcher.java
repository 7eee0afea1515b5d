package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.LentAnswer;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.ReplicaState;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.follow.FollowerWrites.Write;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from one leader for all partitions of a shard that follow it, one request after the
 * other: the next one goes out when what the last one brought is durable, or late. One shard.
 */
final class LeaderFetcher {
  private static final int RETRY_MS = 50;

  /** Within one run of the task, a fetch follows the last without a timer in between. */
  private static final long RUN_NS = 1_000_000_000;

  private final Shard shard;
  private final Transport transport;
  private final Brokers brokers;
  private final FetchSettings settings;
  private final int leader;
  private final Map<FetchKey, PartitionFollower> followers = new LinkedHashMap<>();
  private final FollowerSession session = new FollowerSession();
  private final Task fetches;
  private final FollowerWrites writes;
  private @Nullable RequestChannel channel;

  /** Whether a fetch waits at the leader, and nothing behind it. */
  private boolean awaitsAnswer;

  LeaderFetcher(
      Shard shard, Transport transport, Brokers brokers, FetchSettings settings, int leader) {
    this.shard = shard;
    this.transport = transport;
    this.brokers = brokers;
    this.settings = settings;
    this.leader = leader;
    writes = new FollowerWrites(shard, settings.maxBytes(), this::fetchSoon);
    fetches = new Tasks(shard).loop("replica fetch", Backoff.fixed(RETRY_MS), () -> fetch(nowNs()));
  }

  void add(PartitionFollower follower) {
    followers.put(follower.key(), follower);
    fetchSoon();
  }

  private void fetchSoon() {
    if (awaitsAnswer && channel != null) {
      // The leader answers what waits there when another request comes.
      awaitsAnswer = false;
      Stages.watch(
          channel.ask(new ApiVersionsRequest(), ApiVersionsResponse.class, settings.timeoutMs()));
    } else {
      // Others may come in the same turn.
      fetches.runWithin(0);
    }
  }

  void remove(PartitionFollower follower) {
    followers.remove(follower.key(), follower);
    writes.forget(follower);
    if (followers.isEmpty() && channel != null) {
      channel.close();
      channel = null;
    }
  }

  private long nowNs() {
    return shard.clock().monotonicNs();
  }

  private CompletionStage<Long> fetch(long runBeganNs) {
    if (followers.isEmpty() || nowNs() - runBeganNs > RUN_NS) {
      return CompletableFuture.completedStage(followers.isEmpty() ? Task.IDLE : 0);
    }
    List<FetchPartition> wanted = new ArrayList<>();
    for (PartitionFollower follower : followers.values()) {
      FetchPartition next =
          writes.mayFetch(follower) ? follower.next(settings.partitionMaxBytes()) : null;
      if (next != null) {
        wanted.add(next);
      }
    }
    // Until this run is registered, the leader would credit its log to whoever holds the id.
    boolean isRegistered = brokers.epochOf(brokers.self()) != Brokers.NO_EPOCH;
    RequestChannel open = wanted.isEmpty() || !isRegistered ? null : channel();
    if (open == null) {
      return CompletableFuture.completedStage((long) RETRY_MS);
    }
    awaitsAnswer = true;
    return open.borrow(request(wanted), FetchResponse.class, settings.timeoutMs())
        .whenComplete(this::onAnswer)
        .thenCompose(this::workIn)
        .thenCompose(_ -> fetch(runBeganNs));
  }

  /** The address may be another one since the last connection. */
  private @Nullable RequestChannel channel() {
    InetSocketAddress address = brokers.addressOf(leader);
    if (channel != null && !channel.address().equals(address)) {
      channel.close();
      channel = null;
    }
    if (channel == null && address != null) {
      session.reset();
      channel =
          new RequestChannel(
              shard, transport, address, ChannelSettings.of("broker-" + brokers.self()));
    }
    return channel;
  }

  private FetchRequest request(List<FetchPartition> wanted) {
    FetchRequest request =
        new FetchRequest()
            .replicaState(
                new ReplicaState()
                    .replicaId(brokers.self())
                    .replicaEpoch(brokers.epochOf(brokers.self())))
            .maxWaitMs(maxWaitMs(wanted))
            .minBytes(settings.minBytes())
            .maxBytes(settings.maxBytes());
    session.ask(
        request,
        wanted,
        key -> Objects.requireNonNull(followers.get(key)).unconfirmedHighWatermark());
    return request;
  }

  /**
   * A partition that is left out can only join the next request, and its producers wait for that.
   */
  private int maxWaitMs(List<FetchPartition> wanted) {
    return wanted.size() < followers.size()
        ? Math.min(RETRY_MS, settings.maxWaitMs())
        : settings.maxWaitMs();
  }

  private void onAnswer(@Nullable LentAnswer<FetchResponse> answer, @Nullable Throwable failure) {
    awaitsAnswer = false;
    if (answer != null && answer.message().errorCode() == ErrorCode.NONE.code()) {
      session.answered(answer.message().sessionId());
    } else {
      // The session was pushed out, or its connection is lost or served by another shard now.
      session.reset();
    }
  }

  private CompletionStage<Void> workIn(LentAnswer<FetchResponse> answer) {
    List<Write> works = new ArrayList<>();
    long bytes = 0;
    for (FetchResponse.FetchableTopicResponse topic : answer.message().responses()) {
      for (PartitionData partition : topic.partitions()) {
        PartitionFollower follower =
            followers.get(new FetchKey(topic.topicId(), "", partition.partitionIndex()));
        if (follower != null) {
          bytes += partition.records() == null ? 0 : partition.records().sizeBytes();
          works.add(new Write(follower, workIn(follower, partition).toCompletableFuture()));
        }
      }
    }
    Stages.whenDone(FollowerWrites.all(works), (_, _) -> answer.release().run());
    return writes.await(works, bytes);
  }

  private CompletionStage<Void> workIn(PartitionFollower follower, PartitionData partition) {
    ErrorCode error = ErrorCode.forCode(partition.errorCode());
    if (error == ErrorCode.NONE) {
      return follower.take(partition);
    }
    boolean isTiered = error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE;
    if ((isTiered || error == ErrorCode.OFFSET_OUT_OF_RANGE) && channel != null) {
      return new LeaderStart(channel, brokers.self(), settings.timeoutMs(), isTiered)
          .find(follower);
    }
    follower.onRefused(error == null ? ErrorCode.UNKNOWN_SERVER_ERROR : error);
    return Stages.done();
  }
}
