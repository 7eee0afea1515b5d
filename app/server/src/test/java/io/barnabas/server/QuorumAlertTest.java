package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.broker.BrokerBudget;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.StartControl;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.console.cluster.HealthReading;
import io.barnabas.network.ProcessResources;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.server.console.ConsoleStart;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops two of three in-process nodes, and checks that the remaining node's console raises alerts.
 */
@Timeout(400)
@Tag("long")
class QuorumAlertTest {
  private static final int TIMEOUT_MS = 8_000;

  @TempDir Path folder;
  private final BlockingQueue<String> posted = new LinkedBlockingQueue<>();
  private final StringBuilder seen = new StringBuilder();

  private HttpServer webhook() throws IOException {
    HttpServer webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          posted.add(text(exchange.getRequestBody()));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    webhook.start();
    return webhook;
  }

  @Test
  void theLastNodeAlertsOnADeadBrokerAndThenOnTheLostQuorum() throws Exception {
    HttpServer webhook = webhook();
    List<BrokerConfig> configs = configs(webhook.getAddress().getPort());
    List<BrokerProcess> nodes = new ArrayList<>(start(configs));
    try (Console console =
            ConsoleStart.beside(
                    new Probes(nodes.getFirst().observed(), Optional::empty),
                    configs.getFirst(),
                    Optional.empty())
                .orElseThrow();
        Cluster client = nodes.getFirst().observed().connect()) {
      createTopics(client);
      nodes.removeLast().stop();
      awaitPosted("Broker 3 is down.");
      awaitPosted("Offline partitions: 1.");
      awaitPosted("Partitions under min ISR: 1.");
      ClusterHealth outside = HealthReading.of(client, TIMEOUT_MS).health();
      assertThat(outside.quorum()).isEqualTo(Quorum.AVAILABLE);
      assertThat(outside.brokersDown()).containsExactly(3);
      assertThat(outside.partitions().offline().count()).isOne();
      assertThat(outside.partitions().underMinIsr().examples()).containsExactly("strict-0");
      assertThat(overview(console))
          .contains("Broker 3 is down.", "\"controllerId\":" + outside.controllerId());

      nodes.removeLast().stop();
      awaitPosted("Controller quorum lost");
      awaitPosted("Broker 2 is down.");
      assertThat(seen).contains("[node 1] ");
      assertThat(overview(console)).contains("\"quorum\":\"LOST\"", "\"brokersDown\":[2,3]");
      assertThat(HealthReading.of(client, TIMEOUT_MS / 4).health().quorum()).isEqualTo(Quorum.LOST);
    } finally {
      webhook.stop(0);
      nodes.forEach(BrokerProcess::stop);
    }
  }

  /**
   * Creates an unreplicated topic with a partition on each broker, and a topic that needs all three
   * brokers.
   */
  private static void createTopics(Cluster client) {
    CreatableTopic lonely =
        new CreatableTopic().name("lonely").numPartitions(3).replicationFactor((short) 1);
    CreatableTopic strict =
        new CreatableTopic()
            .name("strict")
            .numPartitions(1)
            .replicationFactor((short) 3)
            .configs(List.of(new CreatableTopicConfig().name("min.insync.replicas").value("3")));
    CreateTopicsRequest request = new CreateTopicsRequest().topics(List.of(lonely, strict));
    assertThat(client.askAny(request, CreateTopicsResponse.class).topics())
        .allMatch(topic -> topic.errorCode() == 0);
  }

  private void awaitPosted(String text) throws InterruptedException {
    while (seen.indexOf(text) < 0) {
      seen.append(posted.take());
    }
  }

  private static String overview(Console console) throws IOException {
    return text(URI.create(console.url() + "/api/overview").toURL().openStream());
  }

  private static String text(InputStream body) throws IOException {
    try (body) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Starts the nodes concurrently, because none is ready until a majority is running. */
  private static List<BrokerProcess> start(List<BrokerConfig> configs) {
    List<CompletableFuture<BrokerProcess>> starting =
        configs.stream()
            .map(config -> BrokerBudget.of(config, ProcessResources.budget(1)))
            .map(
                budget ->
                    CompletableFuture.supplyAsync(
                        () -> BrokerProcess.start(budget, StartControl.none()),
                        Thread.ofPlatform()::start))
            .toList();
    return starting.stream().map(CompletableFuture::join).toList();
  }

  private List<BrokerConfig> configs(int webhookPort) throws IOException {
    List<Integer> ports = freePorts();
    String voters = "1@127.0.0.1:%d,2@127.0.0.1:%d,3@127.0.0.1:%d".formatted(ports.toArray());
    List<BrokerConfig> configs = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      Path data = Files.createDirectory(folder.resolve("node-" + id));
      Files.writeString(
          data.resolve("meta.properties"),
          "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n");
      Map<String, Object> settings =
          Map.of(
              "node.id",
              id,
              "process.roles",
              "broker,controller",
              "controller.listener.names",
              "CONTROLLER",
              "controller.quorum.voters",
              voters,
              "controller.quorum.fetch.timeout.ms",
              6_000,
              "broker.session.timeout.ms",
              60_000,
              "initial.broker.registration.timeout.ms",
              300_000,
              "listeners",
              "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
                  .formatted(ports.get(id + 2), ports.get(id - 1)),
              "console.port",
              0,
              "console.alert.channels",
              "webhook=http://127.0.0.1:" + webhookPort + "/");
      configs.add(config(settings, data));
    }
    return configs;
  }

  private static BrokerConfig config(Map<String, Object> settings, Path data) {
    List<String> arguments =
        settings.entrySet().stream()
            .flatMap(it -> Stream.of("--override", it.getKey() + "=" + it.getValue()))
            .toList();
    return CommandLine.parse(arguments).config(HostDefaults.of(1, data.toString()));
  }

  /** Returns free ports below the ephemeral range. */
  private static List<Integer> freePorts() {
    List<Integer> ports = new ArrayList<>();
    // Parallel test processes start at different ports.
    int first = 22_000 + (int) (ProcessHandle.current().pid() % 1_000) * 8;
    for (int port = first; ports.size() < 6; port++) {
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
        ports.add(port);
      } catch (IOException _) {
        // The port is in use.
      }
    }
    return ports;
  }
}
