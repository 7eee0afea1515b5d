package io.barnabas.mirrorsource;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.channel.MisroutedException;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.replication.Brokers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client for the brokers of a source cluster. Failures name the broker and the cause. Confined to
 * one shard.
 */
public final class SourceCluster {
  public static final int ANY = -1;

  /**
   * Rotates to another broker after this long, because a broker isolated from its controller serves
   * stale metadata.
   */
  private static final long TURN_NS = 10_000_000_000L;

  private static final int MAX_TRIES = 4;

  private final Shard shard;
  private final SourceLink link;
  private final Map<Integer, InetSocketAddress> brokers = new TreeMap<>();
  private final Map<InetSocketAddress, RequestChannel> channels = new LinkedHashMap<>();
  private List<InetSocketAddress> candidates;
  private int turn;
  private long turnEndNs;
  private boolean isClosed;

  public SourceCluster(Shard shard, SourceLink link) {
    this.shard = shard;
    this.link = link;
    this.candidates = link.bootstrap();
    this.turnEndNs = shard.clock().monotonicNs() + TURN_NS;
  }

  /**
   * Fetches metadata and updates the broker list, without auto-creating topics.
   *
   * @param topics null for all topics
   */
  public CompletionStage<MetadataResponse> metadata(@Nullable Collection<String> topics) {
    MetadataRequest request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(
                topics == null
                    ? null
                    : topics.stream()
                        .map(it -> new MetadataRequest.MetadataRequestTopic().name(it))
                        .toList());
    return ask(ANY, request, ApiKey.METADATA.highestVersion(), MetadataResponse.class)
        .thenApply(this::learn);
  }

  private MetadataResponse learn(MetadataResponse response) {
    if (response.errorCode() != ErrorCode.NONE.code() || response.brokers().isEmpty()) {
      nextTurn();
      throw new RefusedException(
          ErrorCode.BROKER_NOT_AVAILABLE, "the source's metadata lists no brokers");
    }
    if (!link.clusterId().isEmpty() && !link.clusterId().equals(response.clusterId())) {
      nextTurn();
      throw otherCluster(response.clusterId());
    }
    brokers.clear();
    response
        .brokers()
        .forEach(it -> brokers.put(it.nodeId(), Brokers.address(it.host(), it.port())));
    candidates =
        Stream.concat(link.bootstrap().stream(), brokers.values().stream()).distinct().toList();
    closeAllBut(candidates);
    return response;
  }

  private RefusedException otherCluster(@Nullable String found) {
    return new RefusedException(
        ErrorCode.INCONSISTENT_CLUSTER_ID,
        "the source has the cluster id %s, and the link was made for %s. If it was restored from that cluster's backup, use --alter --config %s=%s"
            .formatted(found, link.clusterId(), LinkSettings.SOURCE_CLUSTER_ID, found));
  }

  /** Returns the highest version of an API that a broker supports, or -1. */
  public static int versionOf(ApiKey api, ApiVersionsResponse served) {
    return served.apiKeys().stream()
        .filter(it -> it.apiKey() == api.id())
        .mapToInt(ApiVersionsResponse.ApiVersion::maxVersion)
        .max()
        .orElse(-1);
  }

  @Nullable InetSocketAddress addressOf(int broker) {
    return brokers.get(broker);
  }

  /** Sends a request to a broker from the last metadata response, or to {@link #ANY} broker. */
  public <R extends Message> CompletionStage<R> ask(
      int broker, Message request, short highestVersion, Class<R> answerType) {
    Function<RequestChannel, CompletionStage<R>> question =
        it -> it.ask(request, highestVersion, answerType, link.timeoutMs());
    if (broker == ANY) {
      return askAny(question, Math.min(candidates.size(), MAX_TRIES));
    }
    InetSocketAddress address = brokers.get(broker);
    return address == null
        ? failed("source broker " + broker + " is down")
        : askAt(address, question);
  }

  private <R> CompletionStage<R> askAny(
      Function<RequestChannel, CompletionStage<R>> question, int tries) {
    if (shard.clock().monotonicNs() > turnEndNs) {
      nextTurn();
    }
    int asked = turn;
    return askAt(candidates.get(Math.floorMod(turn, candidates.size())), question)
        .exceptionallyCompose(
            recovery(
                failure -> {
                  if (turn == asked) {
                    nextTurn();
                  }
                  return tries > 1
                      ? askAny(question, tries - 1)
                      : CompletableFuture.failedStage(failure);
                }));
  }

  private void nextTurn() {
    turn++;
    turnEndNs = shard.clock().monotonicNs() + TURN_NS;
  }

  private <R> CompletionStage<R> askAt(
      InetSocketAddress address, Function<RequestChannel, CompletionStage<R>> question) {
    return isClosed
        ? failed("the link was changed")
        : question
            .apply(channels.computeIfAbsent(address, it -> link.open(shard, it)))
            .exceptionallyCompose(
                recovery(
                    failure ->
                        CompletableFuture.failedStage(
                            failure instanceof MisroutedException other
                                ? otherCluster(other.foundClusterId())
                                : new IOException(link.explain(address, failure), failure))));
  }

  private static <R> CompletionStage<R> failed(String why) {
    return CompletableFuture.failedStage(new IOException(why));
  }

  public void close() {
    isClosed = true;
    closeAllBut(List.of());
  }

  private void closeAllBut(List<InetSocketAddress> kept) {
    List<RequestChannel> gone =
        channels.values().stream().filter(it -> !kept.contains(it.address())).toList();
    channels.keySet().retainAll(kept);
    gone.forEach(RequestChannel::close);
  }
}
