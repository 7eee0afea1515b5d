package io.barnabas.conformance.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Three nodes with their consoles, and the webhook that all of them post alerts to. */
final class WatchedCluster implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;
  private final Set<Integer> dedicatedControllers;
  private final int consolePorts = Ports.free(3);
  private final int controllerPorts = Ports.free(3);
  private final Map<Integer, BrokerSettings> settings = new TreeMap<>();
  private final Map<Integer, BrokerProcess> processes = new TreeMap<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final HttpServer webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final List<String> posted = new CopyOnWriteArrayList<>();

  WatchedCluster(Path folder) throws IOException {
    this(folder, Set.of());
  }

  WatchedCluster(Path folder, Set<Integer> dedicatedControllers) throws IOException {
    this.folder = folder;
    this.dedicatedControllers = dedicatedControllers;
    webhook.createContext(
        "/",
        exchange -> {
          posted.add(JSON.readTree(exchange.getRequestBody()).path("text").asText());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    webhook.start();
  }

  /**
   * @param zooKeeper the ZooKeeper address; empty for KRaft
   */
  void start(Optional<String> zooKeeper) throws IOException {
    for (int id = 1; id <= 3; id++) {
      BrokerSettings node =
          BrokerSettings.in(folder.resolve("node-" + id))
              .forGroups()
              .withLogFiles()
              .with("node.id", "" + id)
              .with("broker.rack", "rack-" + id)
              .with("console.port", "" + (consolePorts + id - 1))
              .with("console.alert.channels", "webhook=" + webhookUrl());
      settings.put(
          id,
          zooKeeper.isPresent()
              ? node.with("zookeeper.connect", zooKeeper.get())
              : voter(node, id));
      restart(id);
    }
    for (BrokerProcess process : processes.values()) {
      process.awaitReady();
    }
  }

  String webhookUrl() {
    return "http://127.0.0.1:" + webhook.getAddress().getPort() + "/";
  }

  private BrokerSettings voter(BrokerSettings node, int id) throws IOException {
    Files.createDirectories(node.dataFolder());
    Files.writeString(
        node.dataFolder().resolve("meta.properties"),
        "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n");
    String voters =
        IntStream.rangeClosed(1, 3)
            .mapToObj(it -> it + "@127.0.0.1:" + (controllerPorts + it - 1))
            .collect(Collectors.joining(","));
    boolean isBroker = !dedicatedControllers.contains(id);
    String listener = "CONTROLLER://127.0.0.1:" + (controllerPorts + id - 1);
    return node.with("process.roles", isBroker ? "broker,controller" : "controller")
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.voters", voters)
        // Long timeouts keep a busy machine from causing outages. Alerts must fire without waiting
        // for these timeouts.
        .with("broker.session.timeout.ms", "60000")
        .with("controller.quorum.fetch.timeout.ms", "8000")
        .with("controller.quorum.election.timeout.ms", "3000")
        .with("listeners", isBroker ? node.configs().get("listeners") + "," + listener : listener);
  }

  void restart(int id) throws IOException {
    processes.put(id, BrokerProcess.launch(settings.get(id)));
  }

  BrokerProcess node(int id) {
    return Optional.ofNullable(processes.get(id)).orElseThrow();
  }

  String servers(int id) {
    return node(id).broker().bootstrapServers();
  }

  /** Creates a topic with one partition, led by the first replica. */
  void createTopic(String name, int minIsr, Integer... replicas) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers(1)))) {
      NewTopic topic =
          new NewTopic(name, Map.of(0, List.of(replicas)))
              .configs(Map.of("min.insync.replicas", "" + minIsr));
      admin.createTopics(List.of(topic)).all().get();
    }
  }

  String console(int id) {
    return "http://localhost:" + (consolePorts + id - 1);
  }

  String get(int id, String path) {
    return send(HttpRequest.newBuilder(URI.create(console(id) + path))).body();
  }

  int post(int id, String path, Map<String, ?> body) throws IOException {
    return send(HttpRequest.newBuilder(URI.create(console(id) + path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))))
        .statusCode();
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  /** Polls a node's console until the response matches. */
  JsonNode await(int id, String path, Predicate<JsonNode> wanted) {
    JsonNode[] last = {JSON.nullNode()};
    Eventually.holds(
        () -> {
          String body = get(id, path);
          try {
            last[0] = body.startsWith("{") ? JSON.readTree(body) : JSON.valueToTree(body);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return wanted.test(last[0]);
        },
        () -> last[0]);
    return last[0];
  }

  /** Waits until the given sender has posted each text to the webhook. */
  void awaitPosted(String sender, String... texts) {
    for (String text : texts) {
      Eventually.holds(
          () -> posted.stream().anyMatch(it -> it.startsWith(sender) && it.contains(text)),
          () -> sender + " did not post " + text + ": " + posted);
    }
  }

  List<String> posted() {
    return List.copyOf(posted);
  }

  void forgetPosted() {
    posted.clear();
  }

  String log(int id) throws IOException {
    return Files.readString(settings.get(id).logFolder().resolve("server.log"));
  }

  Command doctor(int id) throws IOException {
    return Tools.ofBarnabas(
        "io.barnabas.cli.front.BarnabasCommand",
        List.of("doctor", "--bootstrap-server", servers(id)));
  }

  /** Kills the nodes, because a clean shutdown would wait for the lost quorum. */
  @Override
  public void close() throws IOException {
    webhook.stop(0);
    http.shutdownNow();
    for (BrokerProcess process : processes.values()) {
      process.kill();
      process.close();
    }
  }
}
