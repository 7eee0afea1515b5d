package io.barnabas.replication.follow;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ClientFetchSession;
import io.barnabas.protocol.channel.LentAnswer;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.ReplicaState;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.replication.Brokers;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Fetches from one leader over one connection, for the followers of one or several shards. The next
 * request goes out when what the last one brought is durable, or late. One shard.
 */
final class LeaderFetcher {
  private static final int RETRY_MS = 50;

  /** Within one run of the task, a fetch follows the last without a timer in between. */
  private static final long RUN_NS = 1_000_000_000;

  /** A larger write to one partition would save few disk requests. */
  private static final long EFFICIENT_WRITE_BYTES = 128 << 10;

  private final Shard shard;
  private final Transport transport;
  private final Brokers brokers;
  private final FetchSettings settings;
  private final int leader;
  private final ClientFetchSession session = new ClientFetchSession();
  private final FetchSessionShards served;
  private final Task fetches;
  private @Nullable RequestChannel channel;

  /** Completes with the pause after the task's current run. */
  private CompletableFuture<Long> run = new CompletableFuture<>();

  private long runBeganNs;
  private long respondedNs;

  /** Whether a fetch waits at the leader, and nothing behind it. */
  private boolean awaitsAnswer;

  LeaderFetcher(
      Shard shard, Transport transport, Brokers brokers, FetchSettings settings, int leader) {
    this.shard = shard;
    this.transport = transport;
    this.brokers = brokers;
    this.settings = settings;
    this.leader = leader;
    served = new FetchSessionShards(shard, session);
    fetches = new Tasks(shard).loop("replica fetch", Backoff.fixed(RETRY_MS), this::beginRun);
  }

  /**
   * A shard has changes for the next request.
   *
   * @param isUrgent whether they end the wait of the current request
   */
  void onChange(ShardFollowers followers, boolean isUrgent) {
    served.onChange(followers, isUrgent);
    if (isUrgent) {
      fetchSoon();
    }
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

  /** A shard has no followers of this leader left, or fetches for them elsewhere. */
  void remove(ShardFollowers followers) {
    served.remove(followers);
    if (served.isEmpty() && channel != null) {
      channel.close();
      channel = null;
    }
  }

  CompletionStage<ListOffsetsResponse> ask(ListOffsetsRequest request) {
    return channel == null
        ? CompletableFuture.failedStage(new ConnectException("The channel is closed"))
        : channel.ask(request, ListOffsetsResponse.class, settings.timeoutMs());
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
    if (nowNs() - runBeganNs > RUN_NS) {
      run.complete(0L);
    } else {
      after(Stages.attempt(served::collectChanges), this::send);
    }
  }

  /** Goes on with the run, or ends it with the failure. */
  private void after(CompletionStage<?> step, Runnable next) {
    Stages.onFailure(step.thenRun(next), this::fail);
  }

  private void send() {
    // Until this broker is registered, the leader would credit its log to whoever holds the id.
    boolean isRegistered = brokers.epochOf(brokers.self()) != Brokers.NO_EPOCH;
    RequestChannel open = session.size() == 0 || !isRegistered ? null : channel();
    served.onAttempt(open != null);
    if (open == null) {
      run.complete(served.isEmpty() ? Task.IDLE : RETRY_MS);
      return;
    }
    awaitsAnswer = true;
    Stages.whenDone(
        open.borrow(request(), FetchResponse.class, settings.timeoutMs()), this::onAnswer);
    if (served.hasUrgentChange()) {
      fetchSoon();
    }
  }

  private void fail(Throwable failure) {
    awaitsAnswer = false;
    served.onFailure();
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
      channel =
          brokers
              .channelTo(leader, address, shard, transport)
              .reconnectWhenSilent(
                  settings.maxWaitMs(),
                  settings.timeoutMs(),
                  it -> brokers.onLeaderReachable(leader, it));
    }
    return channel;
  }

  private FetchRequest request() {
    // A partition that is left out can only join the next request, and its producers wait for that.
    int limitMs = session.size() < served.followerCount() ? RETRY_MS : Integer.MAX_VALUE;
    long minBytes = settings.minBytes();
    long gatheredBytes = served.partitionsWorthGathering() * EFFICIENT_WRITE_BYTES;
    if (gatheredBytes > 0) {
      // This request acknowledges records, so producers are about to send more. An immediate
      // response would split their window in two, and take twice the disk requests.
      limitMs = Math.clamp(NANOSECONDS.toMillis(nowNs() - respondedNs) / 2, 0, limitMs);
      minBytes = Math.max(minBytes, Math.min(gatheredBytes, settings.maxBytes() / 2));
    }
    return session.fill(
        new FetchRequest()
            .replicaState(
                new ReplicaState()
                    .replicaId(brokers.self())
                    .replicaEpoch(brokers.epochOf(brokers.self())))
            .maxWaitMs(Math.min(limitMs, settings.maxWaitMs()))
            .minBytes((int) minBytes)
            .maxBytes(settings.maxBytes()));
  }

  private void onAnswer(LentAnswer<FetchResponse> answer, @Nullable Throwable failure) {
    awaitsAnswer = false;
    if (failure != null) {
      fail(failure);
      return;
    }
    respondedNs = nowNs();
    // With an error, the session was pushed out, or another shard serves its connection now.
    FetchResponse response = answer.message();
    session.answered(response.errorCode() == ErrorCode.NONE.code() ? response.sessionId() : 0);
    after(Stages.attempt(() -> served.deliver(answer)), this::fetch);
  }
}
