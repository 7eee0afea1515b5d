package io.barnabas.console.cluster;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Finds which brokers respond. They are probed in parallel, so any number of dead brokers costs
 * only one timeout.
 */
public final class BrokerProbe {
  /**
   * How many brokers {@link #askSome} queries. A single broker may be cut off from the controllers,
   * or fail during the request.
   */
  private static final int WITNESSES = 3;

  /** The first version of DescribeCluster that lists fenced brokers (KIP-1073). */
  private static final int WITH_FENCED_BROKERS = 2;

  private final Cluster cluster;
  private final ClusterView view;
  private final int timeoutMs;
  private final NavigableMap<Integer, ApiVersionsResponse> responding;

  private BrokerProbe(Cluster cluster, ClusterView view, int timeoutMs) {
    this.cluster = cluster;
    this.view = view;
    this.timeoutMs = timeoutMs;
    this.responding =
        ask(view.nodes().keySet(), new ApiVersionsRequest(), (short) 0, ApiVersionsResponse.class);
  }

  public static BrokerProbe of(Cluster cluster, ClusterView view, int timeoutMs) {
    return new BrokerProbe(cluster, view, timeoutMs);
  }

  public Set<Integer> unreachable() {
    Set<Integer> silent = new TreeSet<>(view.nodes().keySet());
    silent.removeAll(responding.keySet());
    return silent;
  }

  boolean reachesAny() {
    return !responding.isEmpty();
  }

  boolean usesZooKeeper() {
    return reachesAny() && !serves(ApiKey.DESCRIBE_QUORUM, 0);
  }

  boolean listsFencedBrokers() {
    return serves(ApiKey.DESCRIBE_CLUSTER, WITH_FENCED_BROKERS);
  }

  boolean serves(ApiKey api, int version) {
    return responding.values().stream()
        .flatMap(response -> response.apiKeys().stream())
        .anyMatch(served -> served.apiKey() == api.id() && served.maxVersion() >= version);
  }

  /**
   * Sends the request to a few brokers, including the one that Metadata names as controller.
   * Returns the responses that arrive in time.
   */
  <R extends Message> List<R> askSome(Message request, Class<R> type) {
    List<Integer> asked =
        Stream.concat(Stream.of(view.controllerId()), responding.keySet().stream())
            .filter(responding::containsKey)
            .distinct()
            .limit(WITNESSES)
            .toList();
    return List.copyOf(ask(asked, request, request.highestVersion(), type).values());
  }

  private <R extends Message> NavigableMap<Integer, R> ask(
      Collection<Integer> brokers, Message request, short version, Class<R> type) {
    Map<Integer, CompletableFuture<R>> asked = new TreeMap<>();
    for (int id : brokers) {
      asked.put(
          id,
          cluster
              .loop()
              .begin(
                  () ->
                      cluster
                          .brokers()
                          .connections()
                          .ask(view.node(id).address(), request, version, type, timeoutMs)));
    }
    NavigableMap<Integer, R> responses = new TreeMap<>();
    asked.forEach(
        (id, response) ->
            response
                .thenApply(Optional::of)
                .exceptionally(recovery(_ -> Optional.empty()))
                .join()
                .ifPresent(it -> responses.put(id, it)));
    return responses;
  }
}
