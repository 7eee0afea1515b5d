package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.Transport;
import io.barnabas.environment.task.Stages;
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
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches from one leader for all partitions of a shard that follow it, one request after the
 * other: the next one goes out when what the last one brought is durable. One shard.
 */
final class LeaderFetcher {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderFetcher.class);
  private static final int RETRY_MS = 50;

  private final Shard shard;
  private final Transport transport;
  private final Brokers brokers;
  private final FetchSettings settings;
  private final int leader;
  private final Map<FetchKey, PartitionFollower> followers = new LinkedHashMap<>();
  private final FollowerSession session = new FollowerSession();
  private @Nullable RequestChannel channel;
  private @Nullable Timer retry;
  private boolean underWay;

  /** Whether a fetch waits at the leader, and nothing behind it. */
  private boolean awaitsAnswer;

  LeaderFetcher(
      Shard shard, Transport transport, Brokers brokers, FetchSettings settings, int leader) {
    this.shard = shard;
    this.transport = transport;
    this.brokers = brokers;
    this.settings = settings;
    this.leader = leader;
  }

  void add(PartitionFollower follower) {
    followers.put(follower.key(), follower);
    if (awaitsAnswer && channel != null) {
      // The leader answers what waits there when another request comes.
      awaitsAnswer = false;
      Stages.watch(
          channel.ask(new ApiVersionsRequest(), ApiVersionsResponse.class, settings.timeoutMs()));
    } else if (!underWay) {
      // Others may come in the same turn.
      fetchIn(0);
    }
  }

  void remove(PartitionFollower follower) {
    followers.remove(follower.key(), follower);
    if (followers.isEmpty() && channel != null) {
      channel.close();
      channel = null;
    }
  }

  private void fetchIn(long delayMs) {
    if (retry == null) {
      retry =
          shard
              .timers()
              .schedule(
                  delayMs,
                  () -> {
                    retry = null;
                    fetch();
                  });
    }
  }

  private void fetch() {
    if (underWay || followers.isEmpty()) {
      return;
    }
    List<FetchPartition> wanted = new ArrayList<>();
    for (PartitionFollower follower : followers.values()) {
      FetchPartition next = follower.next(settings.partitionMaxBytes());
      if (next != null) {
        wanted.add(next);
      }
    }
    RequestChannel open = wanted.isEmpty() ? null : channel();
    if (open == null) {
      fetchIn(RETRY_MS);
      return;
    }
    underWay = true;
    awaitsAnswer = true;
    Stages.whenDone(
        open.borrow(request(wanted), FetchResponse.class, settings.timeoutMs()), this::onAnswer);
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
    if (answer == null) {
      LOG.debug("Broker {} can't be fetched from: {}", leader, String.valueOf(failure));
      underWay = false;
      session.reset();
      fetchIn(RETRY_MS);
      return;
    }
    FetchResponse response = answer.message();
    if (response.errorCode() == ErrorCode.NONE.code()) {
      session.answered(response.sessionId());
    } else {
      // The session was pushed out, or its connection is served by another shard now.
      session.reset();
    }
    Stages.runAfter(
        workIn(response),
        () -> {
          answer.release().run();
          underWay = false;
          fetch();
        });
  }

  private CompletionStage<Void> workIn(FetchResponse response) {
    List<CompletableFuture<Void>> works = new ArrayList<>();
    for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
      for (PartitionData partition : topic.partitions()) {
        PartitionFollower follower =
            followers.get(new FetchKey(topic.topicId(), "", partition.partitionIndex()));
        if (follower != null) {
          works.add(workIn(follower, partition).toCompletableFuture());
        }
      }
    }
    return CompletableFuture.allOf(works.toArray(CompletableFuture[]::new));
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
    return CompletableFuture.completedStage(null);
  }
}
