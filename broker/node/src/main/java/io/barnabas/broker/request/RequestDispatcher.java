package io.barnabas.broker.request;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.frame.RequestFrame;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one connection's frames apart and hands each request to the class that answers its API.
 * What can't be read closes the connection, as in Kafka: without a readable header and body there
 * is no format in which an error could be told. The one exception is ApiVersions, which is answered
 * in version 0 whatever its version is (KIP-511).
 */
public final class RequestDispatcher implements FrameHandler {
  private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);

  /** Decoded and answered, a list of names or partitions takes many times its size. */
  private static final int HEAP_BYTES_PER_LIST_BYTE = 64;

  /** Two bytes of a frame can become an object, the work on it, and its part of the response. */
  private static final int BYTES_PER_ELEMENT = 256;

  private static final int UNCHARGED_ELEMENTS = 32;

  private final long maxElements;
  private final ApiTable apis;
  private final CallContext context;
  private final Connection connection;
  private final Requester requester;
  private final AccessControl access;
  private final @Nullable AuthorizerGate gate;

  /**
   * The dispatcher of a connection.
   *
   * @param principal who is at its other end
   * @param metrics of the connection's shard
   */
  public RequestDispatcher(
      ApiTable apis, Connection connection, Principal principal, ShardMetrics metrics) {
    this(apis, connection, principal, () -> UserGroups.NONE, metrics);
  }

  public RequestDispatcher(
      ApiTable apis,
      Connection connection,
      Principal principal,
      Supplier<UserGroups> groups,
      ShardMetrics metrics) {
    this.apis = apis;
    this.access = apis.access().withGroups(groups);
    this.maxElements = connection.shard().budget().heapBytes() / 4 / BYTES_PER_ELEMENT;
    this.connection = connection;
    this.gate =
        apis.access().external().map(it -> new AuthorizerGate(it, connection.shard())).orElse(null);
    this.requester = Requester.of(principal, connection.remoteAddress().getAddress());
    this.context =
        new CallContext(
            apis,
            new CallActions(),
            new CallActions(),
            new Pace(connection, this::take, metrics),
            metrics,
            new AtomicReference<>(),
            new AtomicReference<>(""));
  }

  @Override
  public void onFrame(Exchange exchange) {
    context.pace().onFrame(exchange);
  }

  private void take(Exchange exchange) {
    context.nextRequestActions().run();
    try {
      dispatch(exchange, RequestFrame.read(exchange.frame()));
    } catch (MalformedMessageException e) {
      refuse(exchange, e.getMessage());
    }
  }

  private void dispatch(Exchange exchange, RequestFrame frame) {
    ApiKey apiKey = frame.apiKey();
    ServedApi<?> api = apiKey == null ? null : apis.find(apiKey);
    if (apiKey == null || api == null) {
      refuse(exchange, "API key " + frame.apiKeyId() + " is not served here");
    } else if (frame.body().remaining() > maxBodyBytes(apiKey)) {
      refuse(
          exchange,
          "%s exceeds the %d bytes that the broker's memory allows. Send smaller requests, or add memory"
              .formatted(apiKey, maxBodyBytes(apiKey)));
    } else if (api.serves(frame.version())) {
      call(api, exchange, frame);
    } else if (apiKey == ApiKey.API_VERSIONS) {
      exchange.respond(apis.unsupportedApiVersions(frame.correlationId()));
    } else {
      refuse(exchange, apiKey + " v" + frame.version() + " is not served here");
    }
  }

  private long maxBodyBytes(ApiKey apiKey) {
    return switch (apiKey) {
      case FETCH, METADATA, LIST_OFFSETS, DESCRIBE_CONFIGS ->
          connection.shard().budget().heapBytes() / HEAP_BYTES_PER_LIST_BYTE;
      case PRODUCE -> Long.MAX_VALUE;
      // Other handlers copy what they get, for which a frame on the heap leaves no room.
      default -> connection.shard().budget().largestDirectFrame();
    };
  }

  private <Q extends Message> void call(ServedApi<Q> api, Exchange exchange, RequestFrame frame) {
    MessageReader reader = new MessageReader(frame.body(), maxElements);
    @SuppressWarnings("unchecked") // a request's class is that of its API
    Q request = (Q) frame.readBody(reader);
    if (reader.elements() > UNCHARGED_ELEMENTS) {
      exchange.charge(Math.clamp(reader.elements() * BYTES_PER_ELEMENT, 0, Integer.MAX_VALUE));
    }
    String clientId = frame.clientId();
    RequestInfo info =
        new RequestInfo(
            api.key(),
            frame.version(),
            frame.correlationId(),
            clientId == null ? "" : clientId,
            requester);
    Call<Q> call = new Call<>(exchange, info, request, context, access);
    if (gate == null) {
      admit(api, call);
    } else {
      gate.add(call, () -> admit(api, call));
    }
  }

  private <Q extends Message> void admit(ServedApi<Q> api, Call<Q> call) {
    Q request = call.request();
    if (Listings.isOne(request)) {
      Listings.dropRepeats(request);
      apis.turnsOf(api.key(), connection.shard()).add(call, () -> list(api, call));
      // Waiting for its turn does not count against a client's quota of request time.
      call.onHandled();
    } else {
      handle(api, call);
    }
  }

  /**
   * Clients that time out and retry would otherwise keep the heap full of lists that nobody reads.
   */
  private <Q extends Message> void list(ServedApi<Q> api, Call<Q> call) {
    if (context.closeActions().isClosed()) {
      call.answerNothing();
    } else {
      handle(api, call);
    }
  }

  private static <Q extends Message> void handle(ServedApi<Q> api, Call<Q> call) {
    try {
      api.handler().handle(call);
      call.onHandled();
    } catch (RuntimeException e) {
      call.fail(e);
    }
  }

  private void refuse(Exchange exchange, @Nullable String why) {
    long nowNs = connection.shard().clock().monotonicNs();
    apis.logLimit()
        .admit(connection.remoteAddress(), String.valueOf(why), nowNs)
        .ifPresent(
            it -> log.warn("Closing the connection of {}: {}", connection.remoteAddress(), it));
    connection.close("bad request: " + why);
    exchange.complete();
  }

  @Override
  public void onClosed() {
    // Calls in progress end all the same; their answers go nowhere.
    context.closeActions().onClosed();
    context.pace().onClosed();
  }
}
