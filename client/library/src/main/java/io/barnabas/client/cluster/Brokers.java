package io.barnabas.client.cluster;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.MisroutedException;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reaches the brokers of a cluster: first those that the configuration names, then those that they
 * tell of. One shard.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Brokers {
  private final ClientConfig config;
  private final Connections connections;
  private Map<Integer, Node> nodes = Map.of();
  private @Nullable String clusterId;
  private @Nullable BrokerAddress lastAnswered;
  private @Nullable BrokerAddress misroutedBootstrap;

  /**
   * @param connections for questions that are answered at once
   */
  public Brokers(ClientConfig config, Connections connections) {
    this.config = config;
    this.connections = connections;
  }

  public ClientConfig config() {
    return config;
  }

  /** Null until a broker has told it. */
  public @Nullable String clusterId() {
    return clusterId;
  }

  /** Those that are shared by all who ask what is answered at once. */
  public Connections connections() {
    return connections;
  }

  /** Asks any broker about the cluster, and takes over which brokers there are now. */
  public CompletionStage<ClusterView> describe(MetadataRequest request) {
    return askAny(request, MetadataResponse.class).thenApply(this::learn);
  }

  private ClusterView learn(MetadataResponse response) {
    ClusterView view = MetadataReading.clusterOf(response);
    nodes = view.nodes();
    clusterId = view.clusterId();
    connections.expect(view);
    return view;
  }

  /**
   * When no known broker answers, the bootstrap servers say again which cluster is meant, as in
   * Kafka's clients. That is how a cluster is replaced under its name.
   */
  private CompletionStage<?> bootstrapAgain() {
    BrokerAddress server = misroutedBootstrap;
    misroutedBootstrap = null;
    if (server == null) {
      return Stages.done();
    }
    Connections once = connections.unchecked();
    MetadataRequest request = MetadataReading.of(List.of(), false);
    return once.ask(server, request, MetadataResponse.class, config.requestTimeoutMs())
        .whenComplete((response, failure) -> once.close())
        .thenApply(this::learn)
        .thenAccept(
            view ->
                LoggerFactory.getLogger(Brokers.class)
                    .warn(
                        "No known broker answers: going on with cluster {}, to which {} leads now",
                        view.clusterId(),
                        server));
  }

  /**
   * Where a broker listens.
   *
   * @throws ServerErrorException BROKER_NOT_AVAILABLE if none of that id is known
   */
  public BrokerAddress address(int nodeId) {
    Node node = nodes.get(nodeId);
    if (node == null) {
      throw ServerErrorException.of(
          ErrorCode.LEADER_NOT_AVAILABLE.code(), "there is no broker " + nodeId + " at the moment");
    }
    return node.address();
  }

  /** Where a broker listens that answers; fails as the first one did if none does. */
  public CompletionStage<BrokerAddress> anyAddress() {
    return askAny(new ApiVersionsRequest(), (short) 0, ApiVersionsResponse.class)
        .thenApply(ignored -> Objects.requireNonNull(lastAnswered));
  }

  /** Asks one broker; the stage fails with a {@link ClientException}. */
  public <R extends Message> CompletionStage<R> ask(
      int nodeId, Message request, Class<R> answerType) {
    return ask(nodeId, request, request.highestVersion(), answerType);
  }

  /** As above, in no higher version than the caller knows how to fill. */
  public <R extends Message> CompletionStage<R> ask(
      int nodeId, Message request, short highestVersion, Class<R> answerType) {
    try {
      return connections.ask(
          address(nodeId), request, highestVersion, answerType, config.requestTimeoutMs());
    } catch (ServerErrorException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /** Sends one broker a request that it does not answer; completes when it has left. */
  public CompletionStage<Void> tell(int nodeId, Message request) {
    try {
      return connections.tell(
          address(nodeId), request, request.highestVersion(), config.requestTimeoutMs());
    } catch (ServerErrorException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /** Asks one broker after the other until one answers; fails as the first one did. */
  public <R extends Message> CompletionStage<R> askAny(Message request, Class<R> answerType) {
    return askAny(request, request.highestVersion(), answerType);
  }

  /** As above, in no higher version than the caller knows how to fill. */
  public <R extends Message> CompletionStage<R> askAny(
      Message request, short highestVersion, Class<R> answerType) {
    CompletableFuture<R> answer = new CompletableFuture<>();
    int timeoutMs = config.requestTimeoutMs();
    askNext(
        candidates(),
        broker -> connections.ask(broker, request, highestVersion, answerType, timeoutMs),
        null,
        answer);
    return answer;
  }

  /** Takes one question from broker to broker. */
  private <R> void askNext(
      List<BrokerAddress> left,
      Function<BrokerAddress, CompletionStage<R>> question,
      @Nullable ClientException firstFailure,
      CompletableFuture<R> answer) {
    BrokerAddress broker = left.removeFirst();
    Stages.whenDone(
        question.apply(broker),
        (message, failure) -> {
          if (failure == null) {
            lastAnswered = broker;
            misroutedBootstrap = null;
            answer.complete(message);
            return;
          }
          if (failure.getCause() instanceof MisroutedException
              && config.bootstrapServers().contains(broker)) {
            misroutedBootstrap = broker;
          }
          ClientException first = firstFailure == null ? explain(failure) : firstFailure;
          if (!(failure instanceof ConnectionException)) {
            lastAnswered = null;
            answer.completeExceptionally(first);
          } else if (left.isEmpty()) {
            lastAnswered = null;
            Stages.whenDone(
                bootstrapAgain(), (done, failed) -> answer.completeExceptionally(first));
          } else {
            askNext(left, question, first, answer);
          }
        });
  }

  private ClientException explain(Throwable failure) {
    return nodes.isEmpty() && failure instanceof ConnectionException lost
        ? lost.atFirstContact(config.security())
        : ClientException.of(failure);
  }

  private List<BrokerAddress> candidates() {
    SequencedSet<BrokerAddress> candidates = new LinkedHashSet<>();
    if (lastAnswered != null) {
      candidates.add(lastAnswered);
    }
    nodes.values().forEach(node -> candidates.add(node.address()));
    candidates.addAll(config.bootstrapServers());
    return new ArrayList<>(candidates);
  }
}
