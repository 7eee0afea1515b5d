package io.barnabas.metadata.session;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.channel.RequestTimeoutException;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a broker's process is dead: its machine refuses connections to its listener. A
 * machine that does not answer says nothing about it. To be used on one shard.
 */
public final class BrokerProbe {
  private static final long PATIENCE_MS = 2_000;

  /** A process that dies closes one socket after the other. */
  private static final long RETRY_MS = 20;

  private static final int MAX_TRIES = 50;
  private static final ChannelSettings SETTINGS = ChannelSettings.of("controller");

  private final Shard shard;
  private final Transport transport;
  private final String listener;

  /** Connections whose TLS handshake outlasted a probe. A new one would slow the peer further. */
  private final Map<InetSocketAddress, RequestChannel> slow = new HashMap<>();

  /** For a node that does not know the inter-broker listener. */
  public BrokerProbe(Shard shard, Transport transport) {
    this(shard, transport, "");
  }

  /**
   * @param listener the inter-broker listener's name; those for clients may refuse other nodes
   */
  public BrokerProbe(Shard shard, Transport transport, String listener) {
    this.listener = listener;
    this.shard = shard;
    this.transport = transport;
  }

  /** What a probe has found. A broker that is silent, or whose name is unknown, is UNKNOWN. */
  public enum Result {
    ALIVE,
    GONE,
    UNKNOWN
  }

  /** Whether it responds to a request now. */
  public CompletionStage<Boolean> responds(BrokerRegistration broker) {
    return probe(broker).thenApply(result -> result == Result.ALIVE);
  }

  public CompletionStage<Result> probe(BrokerRegistration broker) {
    return probe(broker, MAX_TRIES);
  }

  /** For a broker that is known to live: tells whether its listener refuses this node anyway. */
  CompletionStage<Result> probeOnce(BrokerRegistration broker) {
    return probe(broker, 1);
  }

  /** Whether nobody listens at an address. */
  public CompletionStage<Boolean> refuses(InetSocketAddress address) {
    return probe(address, MAX_TRIES).thenApply(result -> result == Result.GONE);
  }

  /** A dedicated controller may not know the listener's name: then all have to refuse. */
  private CompletionStage<Result> probe(BrokerRegistration broker, int tries) {
    Endpoint named = broker.endpoint(listener);
    CompletionStage<Result> result = CompletableFuture.completedStage(Result.GONE);
    for (Endpoint endpoint : named == null ? broker.endpoints() : List.of(named)) {
      InetSocketAddress address =
          InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port());
      result =
          result.thenCompose(
              last ->
                  last == Result.GONE
                      ? probe(address, tries)
                      : CompletableFuture.completedStage(last));
    }
    return result;
  }

  private CompletionStage<Result> probe(InetSocketAddress address, int tries) {
    RequestChannel channel =
        Objects.requireNonNullElseGet(
            slow.remove(address), () -> new RequestChannel(shard, transport, address, SETTINGS));
    return channel
        .ask(new ApiVersionsRequest(), ApiVersionsResponse.class, PATIENCE_MS)
        .handle(
            outcome(
                (_, failure) -> {
                  release(channel, failure);
                  return conclude(address, tries, failure);
                }))
        .thenCompose(it -> it);
  }

  private void release(RequestChannel channel, @Nullable Throwable failure) {
    if (failure instanceof RequestTimeoutException
        && channel.isEstablished()
        && slow.putIfAbsent(channel.address(), channel) == null) {
      Stages.runAfter(
          Stages.after(shard, SETTINGS.setupTimeoutMs()),
          () -> {
            if (slow.remove(channel.address(), channel)) {
              channel.close();
            }
          });
    } else {
      channel.close();
    }
  }

  private CompletionStage<Result> conclude(
      InetSocketAddress address, int tries, @Nullable Throwable failure) {
    if (failure == null || failure instanceof ConnectException) {
      return CompletableFuture.completedStage(failure == null ? Result.ALIVE : Result.GONE);
    }
    return failure instanceof RequestTimeoutException || tries == 1
        ? CompletableFuture.completedStage(Result.UNKNOWN)
        : Stages.after(shard, RETRY_MS).thenCompose(_ -> probe(address, tries - 1));
  }
}
