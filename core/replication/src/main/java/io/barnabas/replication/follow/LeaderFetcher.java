package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ClientFetchSession;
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
import java.net.InetSocketAddress;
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
  private final ClientFetchSession session = new ClientFetchSession();
  private final FollowerSession followers;
  private final Task fetches;
  private final FollowerWrites writes;
  private @Nullable RequestChannel channel;

  /** Completes with the pause after the task's current run. */
  private CompletableFuture<Long> run = new CompletableFuture<>();

  private long runBeganNs;

  /** Whether a fetch waits at the leader, and nothing behind it. */
  private boolean awaitsAnswer;

  LeaderFetcher(
      Shard shard, Transport transport, Brokers brokers, FetchSettings settings, int leader) {
    this.shard = shard;
    this.transport = transport;
    this.brokers = brokers;
    this.settings = settings;
    this.leader = leader;
    followers = new FollowerSession(session, settings.partitionMaxBytes());
    writes =
        new FollowerWrites(shard, settings.maxBytes(), this::fetchSoon, followers::onChangeOfAll);
    fetches = new Tasks(shard).loop("replica fetch", Backoff.fixed(RETRY_MS), this::beginRun);
  }

  void add(PartitionFollower follower) {
    followers.add(follower);
    fetchSoon(follower);
  }

  void onChange(PartitionFollower follower) {
    followers.onChange(follower);
    writes.noteDirectory(follower);
  }

  private void fetchSoon(PartitionFollower follower) {
    onChange(follower);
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
    followers.remove(follower);
    writes.forget(follower);
    if (followers.size() == 0 && channel != null) {
      channel.close();
      channel = null;
    }
  }

  private long nowNs() {
    return shard.clock().monotonicNs();
  }

  private CompletionStage<Long> beginRun() {
    run = new CompletableFuture<>();
    runBeganNs = nowNs();
    fetch();
    return run;
  }

  private void fetch() {
    try {
      long nowNs = nowNs();
      if (nowNs - runBeganNs > RUN_NS) {
        run.complete(0L);
        return;
      }
      // Until this broker is registered, the leader would credit its log to whoever holds the id.
      boolean isRegistered = brokers.epochOf(brokers.self()) != Brokers.NO_EPOCH;
      followers.update(writes, nowNs);
      RequestChannel open = session.size() == 0 || !isRegistered ? null : channel();
      if (open == null) {
        run.complete(followers.size() == 0 ? Task.IDLE : RETRY_MS);
        return;
      }
      awaitsAnswer = true;
      Stages.whenDone(
          open.borrow(request(), FetchResponse.class, settings.timeoutMs()), this::onAnswer);
    } catch (RuntimeException | Error e) {
      followers.onChangeOfAll();
      fail(e);
    }
  }

  private void fail(Throwable failure) {
    session.replace();
    run.completeExceptionally(failure);
  }

  /** The address may be another one since the last connection. */
  private @Nullable RequestChannel channel() {
    InetSocketAddress address = brokers.addressOf(leader);
    if (channel != null && !channel.address().equals(address)) {
      channel.close();
      channel = null;
    }
    if (channel == null && address != null) {
      session.replace();
      channel = brokers.channelTo(leader, address, shard, transport);
    }
    return channel;
  }

  private FetchRequest request() {
    // A partition that is left out can only join the next request, and its producers wait for that.
    int limitMs = session.size() < followers.size() ? RETRY_MS : Integer.MAX_VALUE;
    return session.fill(
        new FetchRequest()
            .replicaState(
                new ReplicaState()
                    .replicaId(brokers.self())
                    .replicaEpoch(brokers.epochOf(brokers.self())))
            .maxWaitMs(Math.min(limitMs, settings.maxWaitMs()))
            .minBytes(settings.minBytes())
            .maxBytes(settings.maxBytes()));
  }

  private void onAnswer(LentAnswer<FetchResponse> answer, @Nullable Throwable failure) {
    awaitsAnswer = false;
    if (failure != null) {
      fail(failure);
      return;
    }
    try {
      workIn(answer.message(), writes.new Round(answer.release(), this::fetch));
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void workIn(FetchResponse response, FollowerWrites.Round round) {
    // With an error, the session was pushed out, or another shard serves its connection now.
    session.answered(response.errorCode() == ErrorCode.NONE.code() ? response.sessionId() : 0);
    for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
      for (PartitionData partition : topic.partitions()) {
        PartitionFollower follower =
            followers.find(new FetchKey(topic.topicId(), "", partition.partitionIndex()));
        if (follower != null) {
          followers.onChange(follower);
          long bytes = partition.records() == null ? 0 : partition.records().sizeBytes();
          round.add(follower, bytes, workIn(follower, partition));
        }
      }
    }
    round.await();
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
