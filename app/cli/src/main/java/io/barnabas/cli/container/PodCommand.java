package io.barnabas.cli.container;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.config.BrokerConfig;
import io.barnabas.console.cluster.HealthReading;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.NodeFacts;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.server.console.MetricsPort;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Commands that the Helm chart's pods use to wait for a condition. Each prints what it is waiting
 * for to standard error.
 */
@Command(name = "pod", hidden = true, description = "For the Helm chart: the waits of its pods.")
public final class PodCommand {
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final byte CONTROLLERS = 2;
  private static final String ANSWER_MS = "10000";

  private final Console console;

  @Option(names = "--command-config", paramLabel = "FILE", required = true)
  private Path clientSettings = Path.of("");

  @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", required = true)
  private String bootstrapServer = "";

  @Option(names = "--state-port", paramLabel = "PORT")
  private int statePort = 9095;

  public PodCommand(Console console) {
    this.console = console;
  }

  /**
   * The first voter bootstraps the quorum only if all other pods also report empty volumes.
   * Otherwise, losing the first voter's volume would create a second cluster.
   */
  @Command(description = "With an empty volume: print 'join CLUSTER_ID' or 'found DIRECTORY_ID'.")
  void join(
      @Option(names = "--config", required = true) Path file,
      @Option(names = "--host", required = true) String host,
      @Option(names = "--voter", required = true, split = ",") List<String> addresses,
      @Option(names = "--node", required = true, split = ",") List<String> nodes,
      @Option(names = "--restoring") boolean isRestoring,
      @Option(names = "--cluster-id-prefix", required = true) String idPrefix)
      throws IOException, InterruptedException {
    BrokerConfig config = ServerConfigFile.read(file);
    PodVolume volume = new PodVolume(config);
    List<BrokerAddress> voters = addresses.stream().map(BrokerAddress::parse).toList();
    List<BrokerAddress> others = voters.stream().filter(it -> !it.host().equals(host)).toList();
    List<String> peers = nodes.stream().filter(it -> !it.equals(host)).toList();
    boolean isFirst = voters.getFirst().host().equals(host);
    try (Closeable _ = standIn(config, host, PodState.EMPTY);
        Cluster cluster = cluster()) {
      String id =
          await(
              () -> {
                List<String> reasons = new ArrayList<>();
                if (isFirst) {
                  Optional<String> used = firstNot(PodState.EMPTY, peers);
                  if (used.isEmpty()) {
                    return "";
                  }
                  reasons.add(used.get() + " has data, or is not running");
                }
                String found = clusterId(cluster, others, idPrefix, reasons);
                if (config.cluster().isBroker()) {
                  volume.requireRoom(cluster, BrokerAddress.parse(bootstrapServer));
                }
                return found;
              });
      if (id.isEmpty() && !isRestoring) {
        volume.requireNoBackup();
      }
      console.out().println(id.isEmpty() ? "found " + Uuid.random(UUID::randomUUID) : "join " + id);
    }
  }

  /** Fetches the cluster id from a voter that knows the quorum's leader. */
  private static String clusterId(
      Cluster cluster, List<BrokerAddress> voters, String idPrefix, List<String> reasons) {
    for (BrokerAddress voter : voters) {
      try (BrokerConnection connection = cluster.newConnection(voter)) {
        DescribeClusterResponse answer =
            connection.ask(
                new DescribeClusterRequest().endpointType(CONTROLLERS),
                DescribeClusterResponse.class);
        ServerErrorException.check(answer.errorCode(), answer.errorMessage());
        if (!answer.clusterId().startsWith(idPrefix)) {
          reasons.add(voter + " belongs to the cluster " + answer.clusterId());
        } else if (answer.controllerId() < 0) {
          reasons.add(voter + " knows no leader");
        } else {
          return answer.clusterId();
        }
      } catch (ClientException e) {
        reasons.add(String.valueOf(e.getMessage()));
      }
    }
    throw new ClientException(
        "there is no quorum, and not all pods have empty volumes: " + String.join("; ", reasons));
  }

  @Command(description = "Stand in for the node until this is stopped.")
  void hold(
      @Option(names = "--config", required = true) Path file,
      @Option(names = "--host", required = true) String host)
      throws IOException, InterruptedException {
    try (Closeable _ = standIn(ServerConfigFile.read(file), host, PodState.PAUSED)) {
      Thread.currentThread().join();
    }
  }

  @Command(description = "Print the safeguards that the data was last served with.")
  void protection(@Option(names = "--config", required = true) Path file) throws IOException {
    console
        .out()
        .println(String.join(" ", new PodVolume(ServerConfigFile.read(file)).protection()));
  }

  @Command(name = "await", description = "Wait for brokers to serve, and for pods to pause.")
  void awaitOthers(
      @Option(names = "--brokers", paramLabel = "COUNT") int brokers,
      @Option(
              names = "--fenced-wait",
              paramLabel = "SECONDS",
              description = "After this time, wait no longer for brokers that are registered.")
          @Nullable Integer fencedWaitSeconds,
      @Parameters(paramLabel = "PAUSED_HOST") @Nullable List<String> paused)
      throws InterruptedException {
    long startNs = System.nanoTime();
    try (Cluster cluster = cluster()) {
      await(
          () -> {
            Optional<String> running =
                firstNot(PodState.PAUSED, paused == null ? List.of() : paused);
            if (running.isPresent()) {
              throw new ClientException(running.get() + " has not paused");
            }
            if (brokers > 0) {
              cluster.refresh();
              boolean countsFenced =
                  fencedWaitSeconds != null
                      && Duration.ofNanos(System.nanoTime() - startNs).toSeconds()
                          >= fencedWaitSeconds;
              Set<Integer> serving =
                  countsFenced ? registered(cluster) : cluster.view().nodes().keySet();
              List<Integer> missing =
                  IntStream.range(0, brokers).filter(id -> !serving.contains(id)).boxed().toList();
              if (!missing.isEmpty()) {
                throw new ClientException("these brokers are not in service: " + missing);
              }
            }
            return true;
          });
    }
  }

  private Set<Integer> registered(Cluster cluster) {
    try (BrokerConnection broker = cluster.newConnection(BrokerAddress.parse(bootstrapServer))) {
      return broker
          .ask(
              new DescribeClusterRequest().includeFencedBrokers(true),
              DescribeClusterResponse.class)
          .brokers()
          .stream()
          .map(it -> it.brokerId())
          .collect(Collectors.toSet());
    }
  }

  /**
   * Prints nothing if there is no quorum: a rolling restart can't make that worse, and may repair
   * it.
   */
  @Command(description = "Print the ids of the nodes that are down, if the others have a quorum.")
  void down() {
    try (Cluster cluster = cluster()) {
      ClusterHealth health = HealthReading.of(cluster, Integer.parseInt(ANSWER_MS)).health();
      if (health.quorum() == ClusterHealth.Quorum.AVAILABLE) {
        Stream.concat(health.brokersDown().stream(), health.controllersDown().stream())
            .distinct()
            .forEach(console.out()::println);
      }
    } catch (ClientException e) {
      console.err().println("Can't determine which nodes are down: " + e.getMessage());
    }
  }

  @Command(description = "Print the ids of the brokers that run a release before 0.7.0.")
  void older() {
    try (Cluster cluster = cluster()) {
      cluster.refresh();
      for (int id : cluster.view().nodes().keySet()) {
        var response = cluster.ask(id, TaskStatus.request(id), DescribeClusterResponse.class);
        ServerErrorException.check(response.errorCode(), response.errorMessage());
        if (NodeFacts.in(response).isEmpty()) {
          console.out().println(id);
        }
      }
    }
  }

  private Optional<String> firstNot(String state, List<String> hosts) {
    return hosts.stream()
        .filter(it -> !PodState.is(new BrokerAddress(it, statePort), state))
        .findFirst();
  }

  /** Responds to the kubelet's probes like a starting node, so that the pod is not restarted. */
  private Closeable standIn(BrokerConfig config, String host, String state) throws IOException {
    Optional<MetricsPort> probes = config.metrics().map(it -> new MetricsPort(it, config));
    PodState told = new PodState(new BrokerAddress(host, statePort), state);
    return () -> {
      probes.ifPresent(MetricsPort::close);
      told.close();
    };
  }

  private Cluster cluster() {
    // Cache DNS results only briefly, because pod addresses change.
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    ClientProperties settings =
        new ClientProperties(ClientSettings.merged(clientSettings, List.of()).values())
            .overriddenBy(
                Map.of(
                    "bootstrap.servers", bootstrapServer,
                    "request.timeout.ms", ANSWER_MS,
                    "default.api.timeout.ms", ANSWER_MS));
    return Cluster.of(settings, "barnabas-cli");
  }

  /** Retries until the supplier stops throwing. */
  private <T> T await(Supplier<T> look) throws InterruptedException {
    String told = "";
    while (true) {
      try {
        return look.get();
      } catch (ClientException e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(told)) {
          console.err().println("Waiting: " + reason);
        }
        told = reason;
      }
      Thread.sleep(LOOK);
    }
  }
}
