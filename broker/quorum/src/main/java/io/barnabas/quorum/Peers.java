package io.barnabas.quorum;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.BeginQuorumEpochResponse;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.VoteResponse;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.jspecify.annotations.Nullable;

/**
 * Takes the Raft library's requests to the other nodes. Each has two connections: a fetch waits for
 * news, and answers come in order, so that a vote would wait behind it.
 */
final class Peers implements NetworkChannel {
  private static final long MAX_BACKOFF_MS = 100;

  /** The library asks anybody again at once who knows no leader. */
  private static final long PACE_MS = 20;

  private final Shard home;
  private final Tasks tasks;
  private final Transport transport;
  private final RaftThread thread;
  private final QuorumMember self;
  private final Map<Way, RequestChannel> channels = new HashMap<>();
  private final Signs signs;

  /** What the library has sent in this poll; of its thread. */
  private final List<Outgoing> outgoing = new ArrayList<>();

  private volatile long leadersHighWatermark = Long.MAX_VALUE;
  private BiPredicate<Integer, Integer> admitsLeader = (_, _) -> true;
  private BooleanSupplier withholdsVoteRequests = () -> false;
  private int lastCorrelationId;

  /** What can be told of another node by how it answers. Told on the home shard. */
  interface Signs {
    /** A leader has responded to a fetch. */
    default void onLeaderResponded() {}

    /** Whether it belongs to another quorum, so that its answers would spoil this node's log. */
    boolean isRival(InetSocketAddress address);

    /** It says that it belongs to another cluster. */
    void onForeign(InetSocketAddress address);

    /** Its machine refuses connections, or its Raft library does not run. */
    void onGone(InetSocketAddress address);
  }

  private record Outgoing(int node, Runnable sending) {}

  private record Way(InetSocketAddress address, boolean isForNews) {}

  Peers(Shard home, Transport transport, RaftThread thread, QuorumMember self, Signs signs) {
    this.signs = signs;
    this.home = home;
    this.tasks = new Tasks(home);
    this.transport = transport;
    this.thread = thread;
    this.self = self;
  }

  @Override
  public int newCorrelationId() {
    return ++lastCorrelationId;
  }

  @Override
  public ListenerName listenerName() {
    return new ListenerName(self.settings().listener());
  }

  /** They are lost, as on a network. To be called on the library's thread. */
  void withholdVoteRequestsWhile(BooleanSupplier condition) {
    withholdsVoteRequests = condition;
  }

  /** A response is lost unless its leader id and epoch pass. On the library's thread. */
  void admitLeadersBy(BiPredicate<Integer, Integer> test) {
    admitsLeader = test;
  }

  /** The result never fails: the library could not bear it. */
  @Override
  public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
    CompletableFuture<RaftResponse.Inbound> answer = new CompletableFuture<>();
    ApiKey api = Objects.requireNonNull(ApiKey.forId(request.data().apiKey()));
    if (api == ApiKey.VOTE && withholdsVoteRequests.getAsBoolean()) {
      return answer;
    }
    Message message = KafkaMessages.request(api, request.data());
    InetSocketAddress address =
        InetSocketAddress.createUnresolved(
            request.destination().host(), request.destination().port());
    int node = request.destination().id();
    Consumer<ApiMessage> delivery =
        it ->
            answer.complete(
                new RaftResponse.Inbound(
                    request.correlationId(),
                    admits(it) ? it : noAnswer(api),
                    request.destination()));
    Supplier<CompletionStage<ApiMessage>> asking = () -> ask(address, api, message);
    Runnable sending =
        () ->
            Stages.whenDone(
                Stages.attempt(asking),
                (it, failure) -> deliver(failure == null ? it : noAnswer(api), delivery));
    outgoing.add(new Outgoing(node, sending));
    return answer;
  }

  private CompletionStage<ApiMessage> ask(InetSocketAddress address, ApiKey api, Message request) {
    Way way = new Way(address, api == ApiKey.FETCH);
    return channel(way)
        .ask(request, Message.class, self.settings().requestTimeoutMs())
        .whenComplete((answer, failure) -> readSigns(address, answer, failure))
        .thenApply(
            it -> signs.isRival(address) ? noAnswer(api) : KafkaMessages.kafkaResponse(api, it));
  }

  private void readSigns(InetSocketAddress address, Message response, @Nullable Throwable failure) {
    if (failure == null) {
      if (errorOf(response) == ErrorCode.INCONSISTENT_CLUSTER_ID.code()) {
        signs.onForeign(address);
      } else if (errorOf(response) == ErrorCode.BROKER_NOT_AVAILABLE.code()) {
        signs.onGone(address);
      }
    } else if (!tasks.isClosed() && Stages.causeOf(failure) instanceof ConnectException) {
      signs.onGone(address);
    }
  }

  /**
   * Sends in the order of the nodes. The library's order differs from one JVM to the next, and a
   * seed would not run the same way again.
   */
  void flush() {
    outgoing.sort(Comparator.comparingInt(Outgoing::node));
    outgoing.forEach(request -> home.execute(request.sending()));
    outgoing.clear();
  }

  private static short errorOf(Message response) {
    return switch (response) {
      case FetchResponse it -> it.errorCode();
      case VoteResponse it -> it.errorCode();
      case BeginQuorumEpochResponse it -> it.errorCode();
      default -> ErrorCode.NONE.code();
    };
  }

  static ApiMessage noAnswer(ApiKey api) {
    return RaftUtil.errorResponse(ApiKeys.forId(api.id()), Errors.BROKER_NOT_AVAILABLE);
  }

  private void deliver(ApiMessage response, Consumer<ApiMessage> delivery) {
    if (tasks.isClosed()) {
      return;
    }
    if (response instanceof FetchResponseData fetched) {
      var partitions =
          fetched.responses().stream().flatMap(it -> it.partitions().stream()).toList();
      if (fetched.errorCode() != 0 || partitions.stream().anyMatch(it -> it.errorCode() != 0)) {
        tasks
            .timer("quorum fetch pause", () -> thread.run(_ -> delivery.accept(response)))
            .runIn(PACE_MS);
        return;
      }
      partitions.forEach(this::noteHighWatermark);
    }
    thread.run(_ -> delivery.accept(response));
  }

  private boolean admits(ApiMessage response) {
    return switch (response) {
      case VoteResponseData vote ->
          vote.topics().stream()
              .flatMap(it -> it.partitions().stream())
              .allMatch(it -> admitsLeader.test(it.leaderId(), it.leaderEpoch()));
      case FetchResponseData fetch ->
          fetch.responses().stream()
              .flatMap(it -> it.partitions().stream())
              .map(it -> it.currentLeader())
              .allMatch(it -> admitsLeader.test(it.leaderId(), it.leaderEpoch()));
      case FetchSnapshotResponseData fetch ->
          fetch.topics().stream()
              .flatMap(it -> it.partitions().stream())
              .map(it -> it.currentLeader())
              .allMatch(it -> admitsLeader.test(it.leaderId(), it.leaderEpoch()));
      default -> true;
    };
  }

  private void noteHighWatermark(FetchResponseData.PartitionData fetched) {
    if (fetched.highWatermark() >= 0) {
      leadersHighWatermark = fetched.highWatermark();
      signs.onLeaderResponded();
    }
  }

  /** What a leader has told last; beyond all offsets until one has. Any thread. */
  long leadersHighWatermark() {
    return leadersHighWatermark;
  }

  private RequestChannel channel(Way way) {
    return channels.computeIfAbsent(way, this::newChannel);
  }

  private RequestChannel newChannel(Way way) {
    long timeoutMs = self.settings().requestTimeoutMs();
    // On a busy machine a TLS handshake can outlast a request, and must not begin anew with each.
    ChannelSettings usual = ChannelSettings.of("raft-" + self.nodeId());
    long setupMs = Math.max(timeoutMs, usual.setupTimeoutMs());
    var settings = new ChannelSettings(usual.clientId(), setupMs, PACE_MS, MAX_BACKOFF_MS);
    return new RequestChannel(home, transport, way.address(), settings)
        .reconnectWhenSilent(
            way.isForNews() ? RaftNode.FETCH_MAX_WAIT_MS : timeoutMs, timeoutMs, _ -> {});
  }

  /** To be called on the home shard. */
  void disconnect() {
    tasks.close();
    channels.values().forEach(RequestChannel::close);
  }

  /** The library ends before its connections do. */
  @Override
  public void close() {}
}
