package io.barnabas.conformance.release;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.zookeeper.Ensemble;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs the cluster whose data is kept: the same settings for every release, on new ports. */
final class KeptCluster implements AutoCloseable {
  static final Path ARCHIVES = Path.of("src", "test", "resources", "data-by-mode");
  static final String USER = "alice";
  static final String PASSWORD = "wonderland";
  private static final String SCRAM =
      "org.apache.kafka.common.security.scram.ScramLoginModule required";

  enum Mode {
    SINGLE(1),
    KRAFT(3),
    ZOOKEEPER(2);

    final short nodes;

    Mode(int nodes) {
      this.nodes = (short) nodes;
    }
  }

  private enum Port {
    PLAINTEXT,
    SASL_PLAINTEXT,
    CONTROLLER,
    CONSOLE
  }

  private final Path folder;
  private final Mode mode;
  private final int firstPort;
  private final Optional<Ensemble> ensemble;
  private final List<BrokerProcess> processes = new ArrayList<>();
  private final Map<Integer, String> sessions = new HashMap<>();

  KeptCluster(Path folder, Mode mode) throws IOException {
    this.folder = folder;
    this.mode = mode;
    firstPort = Ports.free(Port.values().length * mode.nodes);
    ensemble = mode == Mode.ZOOKEEPER ? Optional.of(Ensemble.of(folder, 1)) : Optional.empty();
  }

  void format(Make make) throws IOException {
    for (int id = 1; mode == Mode.KRAFT && id <= mode.nodes; id++) {
      Path file = Files.writeString(folder.resolve("format"), settings(id).properties());
      Command format =
          make.storageTool(
              List.of("format", "-t", "KeptKeptKeptKeptKeptKQ", "-c", file.toString()));
      assertThat(format.exitCode()).as(format.errors()).isZero();
    }
  }

  void start(Make make) throws IOException {
    for (int id = 1; id <= mode.nodes; id++) {
      processes.add(BrokerProcess.launch(settings(id).madeBy(make)));
    }
    for (BrokerProcess process : processes) {
      process.awaitReady();
    }
  }

  private BrokerSettings settings(int id) {
    String listeners = listener(id, Port.PLAINTEXT) + "," + listener(id, Port.SASL_PLAINTEXT);
    BrokerSettings common =
        BrokerSettings.in(folder.resolve("node-" + id))
            .with("node.id", "" + id)
            .with("listeners", listeners)
            .with("console.port", "" + port(id, Port.CONSOLE))
            .with("sasl.enabled.mechanisms", "SCRAM-SHA-256")
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("super.users", "User:ANONYMOUS;User:" + USER)
            .with("log.journal.file.bytes", "1048576")
            .with("offsets.retention.minutes", "" + Integer.MAX_VALUE)
            .with("offsets.topic.num.partitions", "1")
            .with("offsets.topic.replication.factor", "" + mode.nodes)
            .with("transaction.state.log.num.partitions", "1")
            .with("transaction.state.log.replication.factor", "" + mode.nodes)
            .with("transaction.state.log.min.isr", "1");
    return switch (mode) {
      case SINGLE -> common;
      case KRAFT ->
          common
              .with("process.roles", "broker,controller")
              .with("listeners", listeners + "," + listener(id, Port.CONTROLLER))
              .with(
                  "listener.security.protocol.map",
                  "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
              .with("controller.listener.names", "CONTROLLER")
              .with("controller.quorum.voters", voters());
      case ZOOKEEPER ->
          common
              .with("zookeeper.connect", ensemble.orElseThrow().address())
              .with("zookeeper.connection.timeout.ms", "60000");
    };
  }

  private String voters() {
    return IntStream.rangeClosed(1, mode.nodes)
        .mapToObj(id -> id + "@" + address(id, Port.CONTROLLER))
        .collect(joining(","));
  }

  private String listener(int id, Port port) {
    return port + "://" + address(id, port);
  }

  private String address(int id, Port port) {
    return "127.0.0.1:" + port(id, port);
  }

  private int port(int id, Port port) {
    return firstPort + Port.values().length * (id - 1) + port.ordinal();
  }

  Admin admin() {
    return Admin.create(Map.<String, Object>of("bootstrap.servers", address(1, Port.PLAINTEXT)));
  }

  /** Always with the same transactional id, so it aborts what the one before has left open. */
  KafkaProducer<String, String> producer(String compression) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            address(1, Port.PLAINTEXT),
            "transactional.id",
            "till",
            "transaction.timeout.ms",
            900_000,
            "compression.type",
            compression);
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    return producer;
  }

  /** Authenticates as the kept SCRAM user. */
  KafkaConsumer<String, String> consumer(String isolationLevel) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            address(1, Port.SASL_PLAINTEXT),
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "SCRAM-SHA-256",
            "sasl.jaas.config",
            "%s username=%s password=%s;".formatted(SCRAM, USER, PASSWORD),
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            isolationLevel);
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  /** What the consoles of all nodes have recorded of a group's lag, as JSON. */
  String lagHistory(String group) {
    return IntStream.rangeClosed(1, mode.nodes)
        .mapToObj(id -> askConsole(id, "/api/groups/" + group + "/history"))
        .collect(joining("\n"));
  }

  private String askConsole(int id, String path) {
    URI console = URI.create("http://" + address(id, Port.CONSOLE));
    String login = "{\"user\":\"%s\",\"password\":\"%s\"}".formatted(USER, PASSWORD);
    try (HttpClient http = HttpClient.newHttpClient()) {
      String cookie =
          sessions.computeIfAbsent(
              id,
              _ ->
                  send(
                          http,
                          HttpRequest.newBuilder(console.resolve("/api/session"))
                              .POST(HttpRequest.BodyPublishers.ofString(login)))
                      .headers()
                      .firstValue("Set-Cookie")
                      .orElseThrow()
                      .replaceFirst(";.*", ""));
      return send(http, HttpRequest.newBuilder(console.resolve(path)).header("Cookie", cookie))
          .body();
    }
  }

  private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  void shutDownCleanly() throws IOException {
    for (BrokerProcess process : processes) {
      process.stop();
    }
  }

  /** As by kill -9. */
  @Override
  public void close() throws IOException {
    for (BrokerProcess process : processes) {
      process.kill();
    }
    ensemble.ifPresent(Ensemble::close);
  }
}
