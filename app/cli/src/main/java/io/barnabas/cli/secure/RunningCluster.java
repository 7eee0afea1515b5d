package io.barnabas.cli.secure;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.config.SecurityFiles;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Asks a secured cluster as the nodes' own user, whose password no client can change.
 *
 * @param servers addresses of the inter-broker listener
 * @param authority the CA's certificate
 */
record RunningCluster(String servers, Path authority, String nodePassword) {
  private static final int TIMEOUT_MS = 15_000;

  Cluster connect() {
    return connect(servers, Map.of("ssl.truststore.location", authority.toString()), nodePassword);
  }

  /**
   * @param trust the setting that has the CA's certificate
   */
  static Cluster connect(String servers, Map<String, String> trust, String nodePassword) {
    Map<String, String> settings = new HashMap<>(trust);
    settings.put("bootstrap.servers", servers);
    settings.put("bootstrap.patience.ms", "0");
    settings.put("default.api.timeout.ms", Integer.toString(TIMEOUT_MS));
    settings.put("security.protocol", "SASL_SSL");
    settings.put("sasl.mechanism", SecurityFolder.MECHANISM);
    settings.put(
        "sasl.jaas.config", SecurityFolder.loginModule(SecurityFiles.NODE_USER, nodePassword));
    settings.put("ssl.truststore.type", "PEM");
    return Cluster.of(new ClientProperties(settings), "barnabas-cli");
  }

  /**
   * Logs in at every broker and controller, and returns the lines of their status.
   *
   * @throws ClientException if one does not let the nodes' user in
   */
  List<String> status() {
    List<String> lines = new ArrayList<>();
    try (Cluster cluster = connect()) {
      Set<Integer> brokers = cluster.view().nodes().keySet();
      requireAllRun(cluster, brokers);
      brokers.forEach(id -> lines.addAll(statusOf(id, () -> cluster.connection(id))));
      controllersOf(cluster)
          .forEach(
              (id, address) -> {
                if (!brokers.contains(id)) {
                  lines.addAll(statusOf(id, () -> cluster.connection(address, TIMEOUT_MS)));
                }
              });
    }
    return lines;
  }

  private static void requireAllRun(Cluster cluster, Set<Integer> running) {
    var request = new DescribeClusterRequest().includeFencedBrokers(true);
    for (var broker : cluster.askAny(request, DescribeClusterResponse.class).brokers()) {
      if (!running.contains(broker.brokerId())) {
        throw new ClientException("node %d: it is down".formatted(broker.brokerId()));
      }
    }
  }

  private static List<String> statusOf(int node, Supplier<BrokerConnection> connection) {
    try {
      var response = connection.get().ask(TaskStatus.request(node), DescribeClusterResponse.class);
      ServerErrorException.check(response.errorCode(), response.errorMessage());
      return TaskStatus.in(response).map(TaskStatus::lines).orElse(List.of());
    } catch (ClientException e) {
      throw new ClientException("node %d: %s".formatted(node, e.getMessage()), e);
    }
  }

  /** None without a quorum. */
  private static Map<Integer, BrokerAddress> controllersOf(Cluster cluster) {
    Map<Integer, BrokerAddress> found = new TreeMap<>();
    if (cluster.anyConnection().serves(ApiKey.DESCRIBE_QUORUM)) {
      for (var node : cluster.askAny(QuorumProbe.request(), DescribeQuorumResponse.class).nodes()) {
        node.listeners().stream()
            .findFirst()
            .ifPresent(it -> found.put(node.nodeId(), new BrokerAddress(it.host(), it.port())));
      }
    }
    return found;
  }
}
