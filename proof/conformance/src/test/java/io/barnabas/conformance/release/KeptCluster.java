package io.barnabas.conformance.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.zookeeper.Ensemble;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs the cluster whose data is archived. Every release gets the same settings, on new ports. */
final class KeptCluster implements AutoCloseable {
  static final Path ARCHIVES = Path.of("src", "test", "resources", "data-by-mode");
  static final String USER = "alice";
  static final String PASSWORD = "wonderland";
  static final String JAAS =
      "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=%s;"
          .formatted(USER, PASSWORD);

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
    CONSOLE,
    REGISTRY
  }

  private final Path folder;
  private final Mode mode;
  private final UnaryOperator<BrokerSettings> adjustment;
  private final int firstPort;
  private final Optional<Ensemble> ensemble;
  private final List<BrokerProcess> processes = new ArrayList<>();
  private final Map<Integer, String> sessions = new HashMap<>();
  private Make tools = Make.barnabas();

  KeptCluster(Path folder, Mode mode, UnaryOperator<BrokerSettings> adjustment) throws IOException {
    this.adjustment = adjustment;
    this.folder = folder;
    this.mode = mode;
    firstPort = Ports.free(Port.values().length * (mode.nodes + 1));
    ensemble = mode == Mode.ZOOKEEPER ? Optional.of(Ensemble.of(folder, 1)) : Optional.empty();
  }

  void format(Make make) throws IOException {
    for (int id = 1; mode == Mode.KRAFT && id <= spare(); id++) {
      Path file = Files.writeString(folder.resolve("format"), settings(id).properties());
      Command format =
          make.storageTool(
              List.of("format", "-t", "KeptKeptKeptKeptKeptKQ", "-c", file.toString()));
      assertThat(format.exitCode()).as(format.errors()).isZero();
    }
  }

  /** Starts all nodes except the spare broker. */
  void start(Make make) throws IOException {
    tools = make;
    for (int id = 1; id <= mode.nodes; id++) {
      processes.add(BrokerProcess.launch(settings(id).madeBy(make)));
    }
    for (BrokerProcess process : processes) {
      process.awaitReady();
    }
  }

  boolean hasSpare() {
    return mode != Mode.SINGLE;
  }

  /** The id of the spare: an extra, non-voting broker with only explicitly assigned replicas. */
  int spare() {
    return mode.nodes + 1;
  }

  void startSpare(Make make) throws IOException {
    processes.add(BrokerProcess.launch(settings(spare()).madeBy(make)));
    processes.getLast().awaitReady();
  }

  void stopSpare() throws IOException {
    processes.remove(spare() - 1).stop();
  }

  /** By default the tools are those of the release that was started last. */
  void useToolsOf(Make make) {
    tools = make;
  }

  /** Runs {@code bin/barnabas}. */
  Command barnabas(String arguments) {
    return new KeptTools(tools).barnabas(arguments);
  }

  /** Runs {@code kafka-cluster-mirrors.sh} against this cluster. */
  Command mirrors(String options) {
    return new KeptTools(tools).mirrors("--bootstrap-server " + bootstrapServers() + " " + options);
  }

  /** Asserts that the command succeeded, and returns its output. */
  static String outputOf(Command command) {
    assertThat(command.exitCode()).as("%s", command).isZero();
    return command.output();
  }

  /** The first node's {@code server.properties}. */
  Path propertiesFile() throws IOException {
    return Files.writeString(
        Files.createDirectories(folder).resolve("server.properties"), settings(1).properties());
  }

  /** Does a rolling restart onto another release. Waits for full ISRs before each node. */
  void rollTo(Make make) throws IOException {
    tools = make;
    for (int id = 1; id <= processes.size(); id++) {
      awaitInSync();
      assertThat(processes.get(id - 1).stop()).as("exit code of node %d", id).isIn(0, 143);
      sessions.remove(id);
      processes.set(id - 1, BrokerProcess.launch(settings(id).madeBy(make)));
      processes.get(id - 1).awaitReady();
    }
    awaitInSync();
  }

  void awaitInSync() {
    try (Admin admin = admin()) {
      Eventually.holds(() -> underReplicated(admin).isEmpty(), () -> underReplicated(admin));
    }
  }

  private List<TopicDescription> underReplicated(Admin admin) {
    var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names();
    return names
        .toCompletionStage()
        .thenCompose(it -> admin.describeTopics(it).allTopicNames().toCompletionStage())
        .toCompletableFuture()
        .join()
        .values()
        .stream()
        .filter(
            topic ->
                topic.partitions().stream().anyMatch(it -> it.isr().size() < it.replicas().size()))
        .toList();
  }

  private BrokerSettings settings(int id) {
    String listeners = listener(id, Port.PLAINTEXT) + "," + listener(id, Port.SASL_PLAINTEXT);
    BrokerSettings common =
        BrokerSettings.in(folder.resolve("node-" + id))
            .with("node.id", "" + id)
            .with("listeners", listeners)
            .with("console.port", "" + port(id, Port.CONSOLE))
            .with("schema.registry.port", "" + port(id, Port.REGISTRY))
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
            .with("transaction.state.log.min.isr", "1")
            .with("share.coordinator.state.topic.num.partitions", "1")
            .with("share.coordinator.state.topic.replication.factor", "" + mode.nodes)
            .with("share.coordinator.state.topic.min.isr", "1")
            .with("group.share.min.heartbeat.interval.ms", "100")
            .with("group.share.heartbeat.interval.ms", "100");
    return adjustment.apply(inMode(id, common, listeners));
  }

  private BrokerSettings inMode(int id, BrokerSettings common, String listeners) {
    return switch (mode) {
      case SINGLE -> common;
      case KRAFT ->
          (id == spare()
                  ? common.with("process.roles", "broker")
                  : common
                      .with("process.roles", "broker,controller")
                      .with("listeners", listeners + "," + listener(id, Port.CONTROLLER)))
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

  /** With ZooKeeper a cluster has the features of Kafka 3.9. */
  boolean hasShareGroups() {
    return mode != Mode.ZOOKEEPER;
  }

  Mode mode() {
    return mode;
  }

  String bootstrapServers() {
    return address(1, Port.PLAINTEXT);
  }

  Admin admin() {
    return Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrapServers()));
  }

  /** Creates a topic with one partition, a replica on each node, and unlimited retention. */
  void createTopic(String name) throws Exception {
    createTopic(name, Map.of());
  }

  void createTopic(String name, Map<String, String> more) throws Exception {
    Map<String, String> configs = new HashMap<>(more);
    configs.put("retention.ms", "-1");
    var topic = new NewTopic(name, 1, mode.nodes).configs(configs);
    ask(admin -> admin.createTopics(List.of(topic)).all());
  }

  void setConfig(String topic, String name, String value) {
    var set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    ask(admin -> admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all());
  }

  /** Creates the SCRAM user that is part of the archived data. */
  void createUser() throws Exception {
    var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    var user = new UserScramCredentialUpsertion(USER, scram, PASSWORD);
    ask(admin -> admin.alterUserScramCredentials(List.of(user)).all());
  }

  TopicPartitionInfo partition(String topic) {
    return ask(admin -> admin.describeTopics(List.of(topic)).allTopicNames())
        .get(topic)
        .partitions()
        .getFirst();
  }

  long offset(TopicPartition partition, OffsetSpec spec) {
    return ask(it -> it.listOffsets(Map.of(partition, spec)).partitionResult(partition)).offset();
  }

  /** Makes one admin client call and returns its result. */
  <T> T ask(Function<Admin, KafkaFuture<T>> call) {
    try (Admin admin = admin()) {
      return call.apply(admin).toCompletionStage().toCompletableFuture().join();
    }
  }

  /** Sends each value as a separate, uncompressed batch. */
  void send(String topic, List<String> values) throws Exception {
    try (var producer = producer(Map.of())) {
      for (String value : values) {
        producer.send(new ProducerRecord<>(topic, value)).get();
      }
    }
  }

  /**
   * Always uses the same transactional id, so the new producer aborts its predecessor's open
   * transaction.
   */
  KafkaProducer<String, String> producer(String compression) {
    Map<String, Object> settings =
        Map.of(
            "transactional.id",
            "till",
            "transaction.timeout.ms",
            900_000,
            "compression.type",
            compression);
    var producer = producer(settings);
    producer.initTransactions();
    return producer;
  }

  KafkaProducer<String, String> producer(Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("linger.ms", 0);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  /** The values from the partition's start up to {@code last}. */
  List<String> read(TopicPartition partition, String isolationLevel, String last) {
    return records(partition, isolationLevel, last).stream().map(ConsumerRecord::value).toList();
  }

  List<ConsumerRecord<String, String>> records(
      TopicPartition partition, String isolationLevel, String last) {
    List<ConsumerRecord<String, String>> read = new ArrayList<>();
    try (var consumer = consumer(isolationLevel)) {
      consumer.assign(List.of(partition));
      Eventually.holds(
          () -> {
            // Poll without pausing: a fetch from the bucket returns one segment, and there are
            // hundreds.
            for (int before = -1; before < read.size() && !has(read, last); ) {
              before = read.size();
              consumer.poll(Duration.ofMillis(100)).forEach(read::add);
            }
            return has(read, last);
          },
          () -> read.size() + " records of " + partition);
    }
    return read;
  }

  private static boolean has(List<ConsumerRecord<String, String>> records, String value) {
    return records.stream().anyMatch(it -> value.equals(it.value()));
  }

  /** Authenticates as the SCRAM user from the archived data. */
  private KafkaConsumer<String, String> consumer(String isolationLevel) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            address(1, Port.SASL_PLAINTEXT),
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "SCRAM-SHA-256",
            "sasl.jaas.config",
            JAAS,
            "auto.offset.reset",
            "earliest",
            "fetch.max.wait.ms",
            50,
            "allow.auto.create.topics",
            false,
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

  String askConsole(int id, String path) {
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

  /** Returns the body of a successful response. Retries while the registry is loading. */
  String askRegistry(String method, String path, String body) {
    String login = Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + address(1, Port.REGISTRY) + path))
            .header("Authorization", "Basic " + login)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      Eventually.holds(
          () -> last.updateAndGet(_ -> send(http, request)).statusCode() != 503,
          () -> last.get().body());
    }
    assertThat(last.get().statusCode()).as("%s: %s", path, last.get().body()).isEqualTo(200);
    return last.get().body();
  }

  private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  void shutDownCleanly() throws IOException {
    for (BrokerProcess process : processes) {
      process.stop();
    }
  }

  /** Kills the nodes, like kill -9. */
  @Override
  public void close() throws IOException {
    for (BrokerProcess process : processes) {
      process.kill();
    }
    ensemble.ifPresent(Ensemble::close);
  }
}
