package io.barnabas.cli.quorum;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.RequestTimeoutException;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the options that say how to reach brokers or, past them, controllers. */
final class NodeConnection {
  private static final byte BROKERS = 1;
  private static final byte CONTROLLERS = 2;

  @Option(
      names = {"--bootstrap-server", "-b"},
      paramLabel = "HOST:PORT",
      description = "A broker of the cluster, or several separated by commas.")
  private @Nullable String brokers;

  @Option(
      names = {"--bootstrap-controller", "-C"},
      paramLabel = "HOST:PORT",
      description = "A controller of the cluster, or several, instead of brokers.")
  private @Nullable String controllers;

  /**
   * Asks the nodes that are named, one after the other, until one can answer: brokers ask the
   * active controller, but a controller that does not lead has no answer.
   *
   * @param config a file with settings for the client
   * @throws ClientException if none can
   */
  <R extends Message> R ask(
      Message request, Class<R> answerType, Predicate<R> isAnswer, @Nullable Path config) {
    List<ClientException> failures = new ArrayList<>();
    boolean hasAnyAnswered = false;
    for (String address : addresses().split(",", -1)) {
      try (Cluster node = ClientSettings.cluster(address, config)) {
        R answer = node.askAny(request, answerType);
        if (isAnswer.test(answer)) {
          return answer;
        }
        hasAnyAnswered = true;
      } catch (ClientException e) {
        failures.add(e);
      }
    }
    throw explain(failures, hasAnyAnswered);
  }

  /** Chooses the error when no node gave a usable response. */
  private ClientException explain(List<ClientException> failures, boolean hasAnyAnswered) {
    List<String> reasons = new ArrayList<>();
    if (hasAnyAnswered) {
      reasons.add(
          isOfControllers()
              ? "none of the controllers that responded is the active one. List all controllers in --bootstrap-controller, and check that a majority of them is running"
              : "there is no active controller. Check that a majority of the controllers is running");
    }
    for (ClientException failure : failures) {
      if (!(failure instanceof ConnectionException && failure.isRetriable())) {
        return failure;
      }
      // A broker that forwards the request stays silent while there is no active controller.
      reasons.add(
          failure.getMessage()
              + (failure.getCause() instanceof RequestTimeoutException
                  ? ". Check that this node is responsive, and that a majority of the controllers is running"
                  : ""));
    }
    String message = String.join(". Also, ", reasons);
    return failures.isEmpty()
        ? new ClientException(message)
        : new ClientException(message, failures.getLast());
  }

  /** Goes on to the active controller if those that are named do not lead, or no longer. */
  <R extends Message> R askLeader(
      Message request, Class<R> answerType, Predicate<R> isAnswer, @Nullable Path config) {
    try {
      return ask(request, answerType, isAnswer, config);
    } catch (ClientException e) {
      if (!isOfControllers()) {
        throw e;
      }
      try (Cluster cluster = ClientSettings.cluster(addresses(), config)) {
        // The first that is asked as the leader may be the one that hands over.
        for (int i = 0; i < 2; i++) {
          cluster.useControllers();
          R answer = cluster.askController(request, answerType);
          if (isAnswer.test(answer)) {
            return answer;
          }
        }
      }
      throw e;
    }
  }

  String clusterId(@Nullable Path config) {
    return describe(describing(), config).clusterId();
  }

  private DescribeClusterResponse describe(DescribeClusterRequest request, @Nullable Path config) {
    return ask(
        request,
        DescribeClusterResponse.class,
        it -> {
          ServerErrorException.check(it.errorCode(), it.errorMessage());
          return true;
        },
        config);
  }

  /** The nodes of the kind that is named, by id. */
  List<DescribeClusterBroker> nodes(boolean withFenced, @Nullable Path config) {
    return describe(describing().includeFencedBrokers(withFenced), config).brokers().stream()
        .sorted(Comparator.comparingInt(DescribeClusterBroker::brokerId))
        .toList();
  }

  private DescribeClusterRequest describing() {
    return new DescribeClusterRequest().endpointType(isOfControllers() ? CONTROLLERS : BROKERS);
  }

  boolean isOfControllers() {
    return brokers == null;
  }

  /** What one node serves; any node where the id is null. */
  ApiVersionsResponse apiVersions(@Nullable Integer nodeId, @Nullable Path config) {
    var request =
        new ApiVersionsRequest().clientSoftwareName("barnabas").clientSoftwareVersion("1");
    if (nodeId == null) {
      return ask(request, ApiVersionsResponse.class, _ -> true, config);
    }
    try (Cluster cluster = ClientSettings.cluster(addresses(), config)) {
      if (isOfControllers()) {
        cluster.useControllers();
      }
      return cluster.ask(nodeId, request, ApiVersionsResponse.class);
    }
  }

  /** Has the cluster forget a controller (KIP-1312). */
  void unregisterController(int nodeId, @Nullable Path config) {
    UnregisterControllerResponse answer =
        askLeader(
            new UnregisterControllerRequest().controllerId(nodeId),
            UnregisterControllerResponse.class,
            it -> it.errorCode() != ErrorCode.NOT_CONTROLLER.code(),
            config);
    ServerErrorException.check(answer.errorCode(), answer.errorMessage());
  }

  private String addresses() {
    if (brokers != null && controllers == null) {
      return brokers;
    }
    if (controllers != null && brokers == null) {
      return controllers;
    }
    throw new UsageException(
        "name the cluster by one of --bootstrap-server and --bootstrap-controller");
  }
}
