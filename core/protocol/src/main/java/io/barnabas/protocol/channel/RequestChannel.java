package io.barnabas.protocol.channel;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks another node. Connects when there is something to ask, and again after a back-off; many
 * requests may be under way, and are answered in order. One shard.
 *
 * <p>A request fails with an {@link IOException} when the connection ends, when it can't be made,
 * or, as a {@link RequestTimeoutException}, when the deadline has passed; it may have been worked
 * on all the same. Nothing is sent twice.
 */
public final class RequestChannel {
  /** Every node has it, and it says all that is needed. */
  private static final short API_VERSIONS_VERSION = 0;

  private static final short API_VERSIONS_WITH_IDENTITY = 5;
  private static final short METADATA_WITH_CLUSTER_ID = 2;

  /** Kafka's {@code socket.connection.setup.timeout.max.ms}. */
  static final long MAX_SETUP_MS = 30_000;

  private static final long NS_PER_MS = 1_000_000;

  private final Shard shard;
  private final Transport transport;
  private final InetSocketAddress address;
  private final ChannelSettings settings;
  private final Supplier<@Nullable NodeIdentity> expected;
  private final ArrayDeque<PendingRequest<?>> waiting = new ArrayDeque<>();
  private final DeadlineTimer deadlines;
  private final Tasks tasks;
  private final Task reconnect;
  private @Nullable Conversation conversation;
  private @Nullable ServedVersions versions;
  private @Nullable SilenceWatch silence;
  private int failures;

  /** Doubles with each setup that times out, as in Kafka: a busy peer needs long for TLS. */
  private long setupMs;

  private long notBeforeNs;

  /** A channel to the node that listens at an address. */
  public RequestChannel(
      Shard shard, Transport transport, InetSocketAddress address, ChannelSettings settings) {
    this(shard, transport, address, settings, () -> null);
  }

  /**
   * A channel that sends nothing to another node that the address may lead to. Requests then fail
   * with a {@link MisroutedException}.
   *
   * @param expected asked for each connection; gives null to accept any node
   */
  public RequestChannel(
      Shard shard,
      Transport transport,
      InetSocketAddress address,
      ChannelSettings settings,
      Supplier<@Nullable NodeIdentity> expected) {
    this.expected = expected;
    this.shard = shard;
    this.transport = transport;
    this.address = address;
    this.settings = settings;
    this.deadlines = new DeadlineTimer(shard, this::expire);
    this.tasks = new Tasks(shard);
    this.reconnect = tasks.timer("reconnect", this::open);
    notBeforeNs = shard.clock().monotonicNs();
    setupMs = settings.setupTimeoutMs();
  }

  /**
   * Ends a connection that is silent while the peer responds on a new one. Its requests fail with a
   * {@link RequestTimeoutException}. Call this before the first request.
   *
   * @param waitMs how long the peer may hold a request back; the requests' timeout if repeating a
   *     request could change its result
   * @param maxMs the longest silence to bear from a peer that has often been slow
   * @param onReachable told false when the peer fails to respond, and true when it responds again
   *     or the channel is closed
   */
  public RequestChannel reconnectWhenSilent(
      long waitMs, long maxMs, Consumer<Boolean> onReachable) {
    ChannelSettings ofProbe = ChannelSettings.of(SilenceWatch.PROBE_CLIENT_ID);
    Supplier<RequestChannel> probes = () -> new RequestChannel(shard, transport, address, ofProbe);
    silence = new SilenceWatch(shard, waitMs, maxMs, probes, onReachable);
    return this;
  }

  /** Whether the peer has accepted a connection. Its TLS handshake may still be under way. */
  public boolean isEstablished() {
    return conversation != null && conversation.isEstablished();
  }

  public InetSocketAddress address() {
    return address;
  }

  /**
   * Sends a request in the highest version that both sides have.
   *
   * @param timeoutMs how long the answer may take from now on
   */
  public <R extends Message> CompletionStage<R> ask(
      Message request, Class<R> answerType, long timeoutMs) {
    return send(PendingRequest.copied(request, answerType, deadlines.after(timeoutMs)))
        .thenApply(LentAnswer::message);
  }

  /** As {@link #ask}, in no higher version than the caller knows how to fill. */
  public <R extends Message> CompletionStage<R> ask(
      Message request, short highestVersion, Class<R> answerType, long timeoutMs) {
    return send(PendingRequest.copied(request, answerType, deadlines.after(timeoutMs))
            .atMost(highestVersion))
        .thenApply(LentAnswer::message);
  }

  /**
   * Sends a request that the other side does not answer, as a produce request with acks=0. The
   * stage completes when it has left; nobody learns what becomes of it.
   *
   * @param timeoutMs how long it may wait for a connection
   */
  public CompletionStage<Void> tell(Message request, short highestVersion, long timeoutMs) {
    return send(PendingRequest.copied(request, Message.class, deadlines.after(timeoutMs))
            .atMost(highestVersion)
            .unanswered())
        .thenApply(ignored -> null);
  }

  /** As {@link #ask}, for answers with much in them: it is not copied, and is to be given back. */
  public <R extends Message> CompletionStage<LentAnswer<R>> borrow(
      Message request, Class<R> answerType, long timeoutMs) {
    return send(PendingRequest.lent(request, answerType, deadlines.after(timeoutMs)));
  }

  public <R extends Message> CompletionStage<LentAnswer<R>> borrow(
      Message request, short highestVersion, Class<R> answerType, long timeoutMs) {
    return send(
        PendingRequest.lent(request, answerType, deadlines.after(timeoutMs))
            .atMost(highestVersion));
  }

  private <R extends Message> CompletionStage<LentAnswer<R>> send(PendingRequest<R> request) {
    if (tasks.isClosed()) {
      request.fail(new ConnectException("The channel is closed"));
    } else if (conversation != null && versions != null) {
      deadlines.watch(request.deadlineNs());
      if (silence != null && silence.wantsPing(conversation)) {
        ping(conversation, versions, request, silence.holdsRequests());
      } else {
        converse(request, conversation, versions);
      }
    } else {
      deadlines.watch(request.deadlineNs());
      waiting.add(request);
      connect();
    }
    return request.answer();
  }

  private void ping(
      Conversation open, ServedVersions served, PendingRequest<?> next, boolean holdsIt) {
    PendingRequest<ApiVersionsResponse> ping =
        PendingRequest.copied(
            new ApiVersionsRequest(), ApiVersionsResponse.class, next.deadlineNs());
    open.ask(ping, API_VERSIONS_VERSION);
    if (holdsIt) {
      versions = null;
      waiting.add(next);
      Stages.onSuccess(ping.answer(), response -> begin(open, served));
    } else {
      converse(next, open, served);
    }
  }

  private static void converse(
      PendingRequest<?> request, Conversation conversation, ServedVersions versions) {
    try {
      conversation.ask(request, versions.highestCommon(request.api(), request.highestVersion()));
    } catch (ProtocolException e) {
      request.fail(e);
    }
  }

  private void connect() {
    long waitNs = notBeforeNs - shard.clock().monotonicNs();
    if (waitNs > 0) {
      reconnect.runWithin(Math.ceilDiv(waitNs, NS_PER_MS));
    } else {
      open();
    }
  }

  private void open() {
    if (conversation != null || waiting.isEmpty()) {
      return;
    }
    Conversation opened =
        new Conversation(transport, shard, address, settings.clientId(), silence, this::onEnd);
    conversation = opened;
    PendingRequest<ApiVersionsResponse> question =
        setupQuestion(new ApiVersionsRequest(), ApiVersionsResponse.class);
    opened.ask(question, API_VERSIONS_VERSION);
    Stages.onSuccess(question.answer(), answer -> onVersions(opened, answer.message()));
  }

  private <R extends Message> PendingRequest<R> setupQuestion(Message request, Class<R> type) {
    long deadlineNs = deadlines.after(setupMs);
    deadlines.watch(deadlineNs);
    return PendingRequest.copied(request, type, deadlineNs);
  }

  private void onVersions(Conversation opened, ApiVersionsResponse response) {
    ErrorCode error = ErrorCode.forCode(response.errorCode());
    if (error != ErrorCode.NONE) {
      opened.end(new ProtocolException("The ApiVersions request failed: " + error));
      return;
    }
    ServedVersions served = ServedVersions.of(response);
    NodeIdentity node = expected.get();
    if (node != null
        && node.nodeId() != NodeIdentity.ANY_NODE
        && served.reaches(ApiKey.API_VERSIONS, API_VERSIONS_WITH_IDENTITY)) {
      checkNode(opened, served, node);
    } else if (node != null && served.reaches(ApiKey.METADATA, METADATA_WITH_CLUSTER_ID)) {
      checkCluster(opened, served, node);
    } else {
      begin(opened, served);
    }
  }

  /** The other side compares (KIP-1242). */
  private void checkNode(Conversation opened, ServedVersions served, NodeIdentity node) {
    PendingRequest<ApiVersionsResponse> question =
        setupQuestion(
            new ApiVersionsRequest()
                .clientSoftwareName("barnabas")
                .clientSoftwareVersion("1")
                .clusterId(node.clusterId())
                .nodeId(node.nodeId()),
            ApiVersionsResponse.class);
    opened.ask(question, API_VERSIONS_WITH_IDENTITY);
    Stages.onSuccess(
        question.answer(),
        answer -> {
          if (answer.message().errorCode() == ErrorCode.REBOOTSTRAP_REQUIRED.code()) {
            opened.end(new MisroutedException(node, null));
          } else {
            begin(opened, served);
          }
        });
  }

  /** Brokers before Kafka 4.4 compare nothing, but they name their cluster. */
  private void checkCluster(Conversation opened, ServedVersions served, NodeIdentity node) {
    PendingRequest<MetadataResponse> question =
        setupQuestion(new MetadataRequest().topics(List.of()), MetadataResponse.class);
    converse(question, opened, served);
    Stages.onSuccess(
        question.answer(),
        answer -> {
          String found = answer.message().clusterId();
          if (found != null && !found.equals(node.clusterId())) {
            opened.end(new MisroutedException(node, found));
          } else {
            begin(opened, served);
          }
        });
  }

  private void begin(Conversation opened, ServedVersions served) {
    versions = served;
    failures = 0;
    setupMs = settings.setupTimeoutMs();
    takeWaiting().forEach(request -> converse(request, opened, served));
  }

  private List<PendingRequest<?>> takeWaiting() {
    List<PendingRequest<?>> taken = List.copyOf(waiting);
    waiting.clear();
    return taken;
  }

  /** Whoever asks again at once waits for the back-off. */
  private void onEnd(IOException reason) {
    if (versions == null && reason instanceof RequestTimeoutException) {
      setupMs = Math.max(setupMs, Math.min(2 * setupMs, MAX_SETUP_MS));
    }
    conversation = null;
    versions = null;
    if (silence != null) {
      silence.onEnd();
    }
    Backoff backoff = new Backoff(settings.backoffMs(), settings.maxBackoffMs());
    notBeforeNs = deadlines.after(backoff.pauseMs(++failures, shard.randomness()));
    takeWaiting().forEach(request -> request.fail(reason));
  }

  private long expire(long nowNs) {
    if (conversation != null && conversation.earliestDeadlineNs() <= nowNs) {
      conversation.end(new RequestTimeoutException("No response from " + address + " in time"));
    }
    List<PendingRequest<?>> late =
        waiting.stream().filter(request -> request.deadlineNs() <= nowNs).toList();
    waiting.removeAll(late);
    late.forEach(
        request -> request.fail(new RequestTimeoutException("No connection to " + address)));
    return earliestDeadlineNs();
  }

  private long earliestDeadlineNs() {
    long earliestNs = conversation == null ? DeadlineTimer.NONE : conversation.earliestDeadlineNs();
    for (PendingRequest<?> request : waiting) {
      earliestNs = Math.min(earliestNs, request.deadlineNs());
    }
    return earliestNs;
  }

  /** Whether a request failed because the other side closed or reset the connection. */
  public static boolean isHangUp(@Nullable Throwable failure) {
    // Native transports report a reset as a plain IOException.
    return failure instanceof EOFException
        || (failure instanceof IOException
            && String.valueOf(failure.getMessage()).contains("reset"));
  }

  /** Closes the connection; what has no answer fails, and so does all that is asked later. */
  public void close() {
    tasks.close();
    if (silence != null) {
      silence.close();
      silence = null;
    }
    ConnectException reason = new ConnectException("The channel is closed");
    if (conversation != null) {
      conversation.end(reason);
    }
    takeWaiting().forEach(request -> request.fail(reason));
    deadlines.cancel();
  }
}
