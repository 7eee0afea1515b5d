package io.barnabas.broker.request;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.access.AuthorizationDecisions;
import io.barnabas.broker.access.Rights;
import io.barnabas.broker.metrics.RequestKind;
import io.barnabas.broker.metrics.RequestPhases;
import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.quota.ClientQuotas;
import io.barnabas.broker.quota.Usage;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Exchange.Shortage;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.plugin.Asker;
import io.barnabas.plugin.KafkaMessages;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.Throttled;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One decoded request and the place of its answer. To be used on the connection's shard. */
public final class Call<Q extends Message> {
  private static final Logger log = LoggerFactory.getLogger(Call.class);
  private static final Logger requestLog = LoggerFactory.getLogger("kafka.request.logger");

  private static final int HEAP_BYTES_PER_RESPONSE_BYTE = 4;

  private final Exchange exchange;
  private final RequestInfo info;
  private final Q request;
  private final CallContext context;
  private final Rights rights;
  private final int requestBytes;
  private final @Nullable RequestKind kind;

  /** Takes the answer of a request that came inside another one. */
  private @Nullable Consumer<Message> envelope;

  /** How long its shard was busy with it, until it has left the handler for the first time. */
  private long workNs = -1;

  /** Waiting for an authorizer plugin is no work of the shard's. */
  private long waitedNs;

  private final long startedNs;

  /** When it left the handler for the first time, for requests whose phases are measured. */
  private OptionalLong handledNs = OptionalLong.empty();

  private int throttleTimeMs;
  private @Nullable Runnable endAction;

  Call(Exchange exchange, RequestInfo info, Q request, CallContext context, AccessControl access) {
    this.exchange = exchange;
    this.info = info;
    this.request = request;
    this.context = context;
    this.requestBytes = exchange.frame().limit();
    this.kind = kindOf(info, request);
    this.startedNs = kind == null ? 0 : context.metrics().nowNs();
    this.rights =
        access.external().isEmpty()
            ? access.of(info.requester(), info.apiKey())
            : access.of(asker(), shard());
  }

  private static @Nullable RequestKind kindOf(RequestInfo info, Message request) {
    return switch (info.apiKey()) {
      case PRODUCE -> RequestKind.PRODUCE;
      case METADATA -> RequestKind.METADATA;
      case FETCH ->
          Usages.isOfBroker(info, request)
              ? RequestKind.FETCH_FOLLOWER
              : RequestKind.FETCH_CONSUMER;
      default -> null;
    };
  }

  /**
   * Has a request handled that came inside this one, with the rights of who first sent it.
   *
   * @param sealing makes the answer to this call of the answer to that request
   * @return false, with nothing done, where that request is not served here
   * @throws MalformedMessageException if its body is damaged
   */
  public boolean handOn(RequestFrame frame, Requester sender, UnaryOperator<Message> sealing) {
    ApiKey key = frame.apiKey();
    @SuppressWarnings("unchecked") // a request's class is that of its API
    ServedApi<Message> api = key == null ? null : (ServedApi<Message>) apis().find(key);
    if (api == null || !api.serves(frame.version())) {
      return false;
    }
    RequestInfo innerInfo =
        new RequestInfo(
            api.key(),
            frame.version(),
            frame.correlationId(),
            Objects.requireNonNullElse(frame.clientId(), ""),
            sender);
    Call<Message> inner =
        new Call<>(exchange, innerInfo, frame.readBody(), context, apis().access().ofClients());
    inner.envelope =
        response -> answer(CompletableFuture.completedStage(response).thenApply(sealing));
    if (inner.rights.verdicts() == null) {
      api.handler().handle(inner);
    } else {
      Supplier<Call<Message>> prepared =
          () -> {
            inner.prepareRights();
            return inner;
          };
      Stages.onFailure(
          inner.rights.decide(prepared).thenAccept(api.handler()::handle), inner::fail);
    }
    return true;
  }

  public Q request() {
    return request;
  }

  public short version() {
    return info.version();
  }

  /** Who sent the request, and so whose permission it needs. */
  public Principal principal() {
    return info.requester().principal();
  }

  /** What the sender may do. Whatever a handler does for it has to be asked for here first. */
  public Rights rights() {
    return rights;
  }

  /** The request as plugins are told of it. */
  public Asker asker() {
    return new Asker(
        info.requester(),
        connection().remoteAddress().getPort(),
        info.apiKey(),
        info.version(),
        info.correlationId(),
        info.clientId(),
        Objects.requireNonNullElse(clientSoftware(), ""),
        String.valueOf(context.softwareVersion().get()));
  }

  /** The node's. */
  public Plugins plugins() {
    return apis().access().plugins();
  }

  /** Asks an authorizer plugin what the handler and the quotas need. On the plugin's thread. */
  void prepareRights() {
    rights.prepare(request, version());
    if (info.clientId().equals(ListenerAccess.PROXY_CLIENT_ID)
        || Usages.isOfBroker(info, request)) {
      var _ = rights.areOfNamedBroker();
    }
  }

  /** The calls before it may only now be waiting for a next request. */
  void onAdmitted() {
    waitedNs = shard().clock().monotonicNs() - receivedNs();
    context.nextRequestActions().run();
  }

  public RequestInfo info() {
    return info;
  }

  /**
   * The client's software name (KIP-511). Empty if its ApiVersions request had none, and null if it
   * has sent no such request since it authenticated.
   */
  public @Nullable String clientSoftware() {
    return context.software().get();
  }

  /** Notes the software name for the connection's later calls. */
  public void clientSoftware(String name) {
    context.software().set(name);
  }

  public void clientSoftwareVersion(String version) {
    context.softwareVersion().set(version);
  }

  /** What is served where the request came in. */
  public ApiTable apis() {
    return context.apis();
  }

  public Connection connection() {
    return exchange.connection();
  }

  public Shard shard() {
    return exchange.connection().shard();
  }

  /** Where to count what is done for this call. */
  public ShardMetrics metrics() {
    return context.metrics();
  }

  /** See {@link Exchange#shortage}. */
  public @Nullable Shortage shortage() {
    return exchange.shortage();
  }

  /** Logs why the request is refused, unless its client has caused too many lines. */
  public void logRefusal(String reason) {
    apis()
        .logLimit()
        .admit(connection().remoteAddress(), reason, receivedNs())
        .ifPresent(
            it ->
                log.warn("Refused {} of {}: {}", info.apiKey(), connection().remoteAddress(), it));
  }

  public long receivedNs() {
    return exchange.receivedNs();
  }

  /**
   * Has something done when the connection closes before the call has ended, so that what waits
   * need not wait any longer. The call has still to be ended.
   */
  public void onConnectionClosed(Runnable action) {
    context.closeActions().add(this, action);
  }

  /**
   * Has something done when the connection closes, also after the call has ended. It replaces what
   * the same owner has given before.
   */
  public void onDisconnect(Object owner, Runnable action) {
    context.closeActions().add(owner, action);
  }

  /**
   * Has something done when another request comes by the connection before the call has ended:
   * answers go out in order, so that one waits for this call.
   */
  public void onNextRequest(Runnable action) {
    context.nextRequestActions().add(this, action);
  }

  /**
   * Gives the request's memory back before the answer: nothing of its records and bytes is used any
   * more.
   */
  public void releaseRequest() {
    exchange.release();
  }

  /** See {@link Exchange#retain}. */
  public Runnable retainRequest() {
    return exchange.retain();
  }

  /** Has something done when the call ends, in whatever way. */
  void onEnd(Runnable action) {
    endAction = action;
  }

  /** The quotas of those who call. */
  public ClientQuotas quotas() {
    return context.apis().quotas();
  }

  /** Notes that the handler has done what it does at once. */
  void onHandled() {
    if (kind != null && handledNs.isEmpty()) {
      handledNs = OptionalLong.of(context.metrics().nowNs());
    }
    if (workNs < 0 && quotas().isOn()) {
      workNs = shard().clock().monotonicNs() - exchange.receivedNs() - waitedNs;
    }
  }

  /**
   * Answers; a response that can't be written, a defect of ours, closes the connection. A client
   * above its quota is told how long to wait, and its next requests wait that long.
   */
  public void answer(Message response) {
    if (!quotas().isOn()) {
      send(response);
      return;
    }
    Stages.whenDone(
        charge(response),
        (quotaTimeMs, failure) -> {
          if (failure == null && response instanceof Throttled throttled) {
            throttleTimeMs = Math.max(throttled.throttleTimeMs(), quotaTimeMs);
            throttled.throttleTimeMs(throttleTimeMs);
            context.pace().pause(throttleTimeMs);
          }
          send(response);
        });
  }

  private CompletionStage<Integer> charge(@Nullable Message response) {
    onHandled();
    // Anybody can call itself a broker.
    boolean isExempt =
        isOfProxy()
            || (Usages.isOfBroker(info, request)
                && rights().coverCluster(Operation.CLUSTER_ACTION));
    return quotas()
        .charge(
            shard(),
            info.requester(),
            info.clientId(),
            isExempt ? Usage.EXEMPT : Usages.of(info, requestBytes, response, workNs));
  }

  /** Another node's HTTP proxy has charged its user. Only an authorizer can tell that it is one. */
  private boolean isOfProxy() {
    return info.clientId().equals(ListenerAccess.PROXY_CLIENT_ID) && rights().areOfNamedBroker();
  }

  private void send(Message response) {
    rights.takeChanges().onResponse(request, response);
    AuthorizationDecisions verdicts = rights.verdicts();
    if (verdicts != null && verdicts.hasGap()) {
      // A denial is final to clients, whereas they ask again on a new connection.
      log.warn(
          "Closing the connection of {}: {} lacks a verdict of the authorizer",
          connection().remoteAddress(),
          info.apiKey());
      abandon();
      return;
    }
    if (envelope != null) {
      envelope.accept(response);
      return;
    }
    Outbound frame;
    try {
      long maxBytes = shard().budget().heapBytes() / HEAP_BYTES_PER_RESPONSE_BYTE;
      MessageWriter out =
          MessageWriter.within(maxBytes).reportErrorCodesTo(metrics().errorsOf(info.apiKey()));
      frame =
          ResponseFrame.encode(info.correlationId(), info.apiKey(), info.version(), response, out);
    } catch (RefusedException e) {
      log.warn(
          "Closing the connection of {}: the response to {} {}",
          connection().remoteAddress(),
          info.apiKey(),
          e.getMessage());
      abandon();
      return;
    } catch (RuntimeException e) {
      Defects.report(e);
      fail(e);
      return;
    }
    end();
    exchange.respond(frame);
  }

  /**
   * Answers when the stage, which must complete on this shard, does; a failure closes the
   * connection.
   */
  public void answer(CompletionStage<? extends Message> response) {
    Stages.whenDone(
        response,
        (message, failure) -> {
          if (failure == null) {
            answer(message);
          } else {
            fail(failure);
          }
        });
  }

  /** Ends the call without an answer, as acks=0 wants it. */
  public void answerNothing() {
    if (quotas().isOn()) {
      Stages.onSuccess(charge(null), context.pace()::pause);
    }
    end();
    exchange.complete();
  }

  private void end() {
    rights.takeChanges().onNoResponse(request);
    if (endAction != null) {
      endAction.run();
    }
    context.closeActions().ended(this);
    context.nextRequestActions().ended(this);
    context.metrics().onRequest(info.apiKey(), info.version(), exchange.receivedNs());
    if (kind != null) {
      long nowNs = context.metrics().nowNs();
      long localEndNs = handledNs.orElse(nowNs);
      context
          .metrics()
          .onPhases(
              kind,
              version(),
              new RequestPhases(
                  startedNs - receivedNs(),
                  localEndNs - startedNs,
                  nowNs - localEndNs,
                  throttleTimeMs,
                  requestBytes));
    }
    if (requestLog.isDebugEnabled()) {
      logCompleted();
    }
  }

  /** Never the body: it may hold records or passwords. */
  private void logCompleted() {
    requestLog.debug(
        "Completed request {} v{} (correlation id {}, client id {}) of {} from {}: {} bytes, {} us",
        info.apiKey().apiName(),
        version(),
        info.correlationId(),
        info.clientId(),
        principal(),
        connection().remoteAddress(),
        requestBytes,
        TimeUnit.NANOSECONDS.toMicros(context.metrics().nowNs() - receivedNs()));
  }

  /**
   * Ends a call that a defect of ours left without an answer. The client sees its connection close
   * and tries again, which is better than one that waits for ever.
   */
  public void fail(@Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Defects.check(failure);
    if (rights.verdicts() != null && cause instanceof RefusedException ofPlugin) {
      refuse(ofPlugin);
      return;
    }
    log.error(
        "{} v{} of {} from {} failed",
        info.apiKey(),
        version(),
        principal(),
        connection().remoteAddress(),
        cause == null || Defects.isDefect(cause) ? null : cause);
    abandon();
  }

  /** A plugin has thrown, or missed its deadline; that is logged already. */
  private void refuse(RefusedException why) {
    Optional<Message> response =
        why.error() == ErrorCode.UNKNOWN_SERVER_ERROR
            ? KafkaMessages.errorResponse(info.apiKey(), version(), request)
            : Optional.empty();
    response.ifPresentOrElse(this::send, this::abandon);
  }

  private void abandon() {
    end();
    exchange.connection().close("the response to " + info.apiKey() + " failed");
    exchange.complete();
  }
}
