package io.barnabas.cli.container;

import io.barnabas.broker.console.MetricsPort;
import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.environment.Internal;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The waits of the Helm chart's pods. Each says on standard error what it waits for. */
@Internal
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
   * The first voter founds the quorum only when all others say that their volumes are empty too.
   * Otherwise the loss of its volume would make a second cluster.
   */
  @Command(description = "With an empty volume: print 'join CLUSTER_ID' or 'found DIRECTORY_ID'.")
  void join(
      @Option(names = "--config", required = true) Path file,
      @Option(names = "--host", required = true) String host,
      @Option(names = "--voter", required = true, split = ",") List<String> addresses,
      @Option(names = "--cluster-id-prefix", required = true) String idPrefix)
      throws IOException, InterruptedException {
    BrokerConfig config = ServerConfigFile.read(file);
    List<BrokerAddress> voters = addresses.stream().map(BrokerAddress::parse).toList();
    List<BrokerAddress> others = voters.stream().filter(it -> !it.host().equals(host)).toList();
    boolean isFirst = voters.getFirst().host().equals(host);
    try (Closeable _ = standIn(config, host, PodState.EMPTY);
        Cluster cluster = cluster()) {
      await(
          () -> {
            if (isFirst && not(PodState.EMPTY, hostsOf(others)).isEmpty()) {
              console.out().println("found " + Uuid.random(UUID::randomUUID));
              return;
            }
            String id = clusterId(cluster, others, idPrefix);
            if (config.cluster().isBroker()) {
              requireRoom(cluster, config);
            }
            console.out().println("join " + id);
          });
    }
  }

  /** As told by a voter that knows a leader. */
  private static String clusterId(Cluster cluster, List<BrokerAddress> voters, String idPrefix) {
    List<String> reasons = new ArrayList<>();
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
        "there is no quorum, and not all voters have empty volumes: " + String.join("; ", reasons));
  }

  /** A replaced claim has the size of the StatefulSet's template, even if the others were grown. */
  private void requireRoom(Cluster cluster, BrokerConfig config) {
    long needed = bytesOf(cluster, config.nodeId());
    long free = Path.of(config.storage().logDirs().getFirst()).toFile().getUsableSpace();
    if (needed > free) {
      throw new ClientException(
          "the replicas of broker %d take %d MB, and its volume has %d MB free. Grow the claim"
              .formatted(config.nodeId(), needed / 1_000_000, free / 1_000_000));
    }
  }

  /** Of a broker's replicas, as the others have them; 0 while no broker tells. */
  private long bytesOf(Cluster cluster, int broker) {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    try (BrokerConnection first = cluster.newConnection(BrokerAddress.parse(bootstrapServer))) {
      // One attempt, so that a new cluster's brokers do not wait for each other.
      first.ask(new DescribeClusterRequest(), DescribeClusterResponse.class);
      ClusterView view = cluster.describeAllTopics();
      Map<TopicPartition, PartitionView> partitions = view.partitions();
      for (int other : view.nodes().keySet()) {
        if (other != broker) {
          new LogDirAdmin(cluster)
              .describe(other).stream()
                  .flatMap(it -> it.replicas().stream())
                  .forEach(it -> sizes.merge(it.partition(), it.sizeBytes(), Math::max));
        }
      }
      return partitions.entrySet().stream()
          .filter(it -> it.getValue().replicas().contains(broker))
          .mapToLong(it -> sizes.getOrDefault(it.getKey(), 0L))
          .sum();
    } catch (ClientException _) {
      return 0;
    }
  }

  @Command(description = "Stand in for the node while a file lists this pod, or a tool runs.")
  void pause(
      @Option(names = "--config", required = true) Path file,
      @Option(names = "--host", required = true) String host,
      @Option(names = "--list", required = true) Path list)
      throws IOException, InterruptedException {
    ProcessHandle self = ProcessHandle.current();
    try (Closeable _ = standIn(ServerConfigFile.read(file), host, PodState.PAUSED)) {
      await(
          () -> {
            if (linesOf(list).contains(host)) {
              throw new ClientException("the value maintenance lists this pod");
            }
            if (ProcessHandle.allProcesses()
                .anyMatch(
                    it -> !it.equals(self) && it.info().command().equals(self.info().command()))) {
              throw new ClientException("a tool still runs in this pod");
            }
          });
    }
  }

  private static List<String> linesOf(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new ClientException("can't read " + file + ": " + e, e);
    }
  }

  @Command(name = "await", description = "Wait for brokers to serve, and for pods to pause.")
  void awaitOthers(
      @Option(names = "--brokers", paramLabel = "COUNT") int brokers,
      @Parameters(paramLabel = "PAUSED_HOST") @Nullable List<String> paused)
      throws InterruptedException {
    try (Cluster cluster = cluster()) {
      await(
          () -> {
            List<String> running = not(PodState.PAUSED, paused == null ? List.of() : paused);
            if (!running.isEmpty()) {
              throw new ClientException("these pods have not paused: " + running);
            }
            if (brokers > 0) {
              cluster.refresh();
              Set<Integer> serving = cluster.view().nodes().keySet();
              List<Integer> missing =
                  IntStream.range(0, brokers).filter(id -> !serving.contains(id)).boxed().toList();
              if (!missing.isEmpty()) {
                throw new ClientException("these brokers are not in service: " + missing);
              }
            }
          });
    }
  }

  private static List<String> hostsOf(List<BrokerAddress> addresses) {
    return addresses.stream().map(BrokerAddress::host).toList();
  }

  private List<String> not(String state, List<String> hosts) {
    return hosts.stream()
        .filter(it -> !PodState.is(new BrokerAddress(it, statePort), state))
        .toList();
  }

  /** Answers the kubelet as a starting node does, so that it leaves the pod alone. */
  private Closeable standIn(BrokerConfig config, String host, String state) throws IOException {
    Optional<MetricsPort> probes = config.metrics().map(it -> new MetricsPort(it, config));
    PodState told = new PodState(new BrokerAddress(host, statePort), state);
    return () -> {
      probes.ifPresent(MetricsPort::close);
      told.close();
    };
  }

  private Cluster cluster() {
    // Pods come and go.
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    ClientProperties settings =
        new ClientProperties(ClientSettings.merged(clientSettings, List.of()).values())
            .overriddenBy(
                Map.of(
                    "bootstrap.servers", bootstrapServer,
                    "request.timeout.ms", ANSWER_MS,
                    "default.api.timeout.ms", ANSWER_MS));
    return new Cluster(ClientConfig.from(settings, "barnabas-cli"));
  }

  /** Repeats a look until it throws nothing. */
  private void await(Runnable look) throws InterruptedException {
    String told = "";
    while (true) {
      try {
        look.run();
        return;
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
