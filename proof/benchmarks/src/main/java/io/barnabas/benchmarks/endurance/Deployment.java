package io.barnabas.benchmarks.endurance;

import io.barnabas.benchmarks.scale.Node;
import io.barnabas.benchmarks.server.Certificates;
import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.environment.Defects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/** Three nodes with all features, their bucket, and a single node that they mirror. */
final class Deployment implements AutoCloseable {
  static final int NODES = 3;

  /** Only this node restarts, so that the other two carry their leaks to the end. */
  static final int RESTARTED_ID = 2;

  static final String USER = "endurance";

  /** A node's ports, as distances from its first. */
  enum Port {
    CONSOLE(1),
    CONTROLLER(2),
    SECURE(3),
    REGISTRY(4),
    PROXY(5);

    private final int distance;

    Port(int distance) {
      this.distance = distance;
    }
  }

  private static final int PORTS_PER_NODE = 6;

  private static final String SHORT_RETENTION =
      """
      log.retention.ms=180000
      log.retention.check.interval.ms=5000
      log.roll.ms=30000
      log.segment.delete.delay.ms=5000
      log.cleaner.delete.retention.ms=60000
      log.cleaner.max.compaction.lag.ms=60000
      log.journal.file.bytes=1048576
      metadata.log.max.record.bytes.between.snapshots=65536
      offsets.retention.minutes=3
      offsets.retention.check.interval.ms=10000
      producer.id.expiration.ms=180000
      producer.id.expiration.check.interval.ms=10000
      transactional.id.expiration.ms=180000
      transaction.remove.expired.transaction.cleanup.interval.ms=10000
      share.coordinator.cold.partition.snapshot.interval.ms=30000
      share.coordinator.snapshot.update.records.per.snapshot=20
      share.coordinator.state.topic.prune.interval.ms=30000
      console.session.max.ms=120000
      remote.log.manager.task.interval.ms=5000
      remote.backup.max.lag.ms=60000
      remote.backup.retention.ms=60000
      remote.deleted.topic.retention.ms=60000
      """;

  private static final String FEATURES =
      """
      process.roles=broker,controller
      controller.listener.names=CONTROLLER
      sasl.enabled.mechanisms=PLAIN
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      super.users=User:ANONYMOUS
      allow.everyone.if.no.acl.found=true
      auto.create.topics.enable=false
      default.replication.factor=3
      min.insync.replicas=2
      group.initial.rebalance.delay.ms=0
      offsets.topic.num.partitions=3
      transaction.state.log.num.partitions=3
      share.coordinator.state.topic.num.partitions=3
      remote.log.storage.system.enable=true
      remote.backup.enable=true
      """;

  /** A busy machine, or the full GC of a sample, must not look like the loss of a node. */
  private static final String LONG_TIMEOUTS =
      """
      broker.session.timeout.ms=18000
      controller.quorum.fetch.timeout.ms=10000
      controller.quorum.request.timeout.ms=10000
      controller.quorum.election.timeout.ms=3000
      """;

  private final Path home;
  private final Path results;
  private final int firstPort;
  private final String password = UUID.randomUUID().toString();
  private final List<Node> nodes = new ArrayList<>();
  private @Nullable Admin admin;

  Deployment(Path home, Path results, int firstPort) {
    this.home = home;
    this.results = results;
    this.firstPort = firstPort;
  }

  void start() throws IOException, InterruptedException {
    List<String> shared = new ArrayList<>(Certificates.settings(results));
    shared.addAll(
        List.of(
            SHORT_RETENTION,
            FEATURES,
            LONG_TIMEOUTS,
            "remote.storage.url=" + Files.createDirectory(bucket()).toUri(),
            "remote.backup.key=" + Base64.getEncoder().encodeToString(new byte[32]),
            "listener.name.sasl_ssl.plain.sasl.jaas.config=" + jaas("user_" + USER),
            "controller.quorum.voters="
                + ofAllNodes(id -> id + "@" + address(id, Port.CONTROLLER))));
    for (int id = 0; id < NODES; id++) {
      if (id == RESTARTED_ID) {
        // Makes one of the lasting nodes the active controller.
        node(0).awaitReady();
      }
      List<String> own = new ArrayList<>(shared);
      own.add("node.id=" + id);
      own.add(
          "listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://%s,SASL_SSL://%s"
              .formatted(port(id), address(id, Port.CONTROLLER), address(id, Port.SECURE)));
      own.add(
          "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL");
      own.add("schema.registry.port=" + (port(id) + Port.REGISTRY.distance));
      own.add("http.port=" + (port(id) + Port.PROXY.distance));
      nodes.add(new Node(home, port(id), own));
    }
    nodes.add(
        new Node(
            home,
            port(NODES),
            "bWlycm9yLXNvdXJjZS0wMQ",
            List.of(SHORT_RETENTION, "console.port=-1")));
    for (Node node : nodes) {
      node.awaitReady();
    }
    admin = Admin.create(client(Map.of()));
  }

  private String jaas(String options) {
    return "org.apache.kafka.common.security.plain.PlainLoginModule required %s=\"%s\";"
        .formatted(options, password);
  }

  private static String ofAllNodes(IntFunction<String> text) {
    return IntStream.range(0, NODES).mapToObj(text).collect(Collectors.joining(","));
  }

  private int port(int id) {
    return firstPort + PORTS_PER_NODE * id;
  }

  String address(int id, Port port) {
    return "localhost:" + (port(id) + port.distance);
  }

  String secureServers() {
    return ofAllNodes(id -> address(id, Port.SECURE));
  }

  String password() {
    return password;
  }

  Path authority() {
    return Certificates.authorityIn(results);
  }

  Path bucket() {
    return results.resolve("bucket");
  }

  Node node(int id) {
    return nodes.get(id);
  }

  Node mirrorSource() {
    return nodes.get(NODES);
  }

  Admin admin() {
    return Objects.requireNonNull(admin);
  }

  /** The configs of a Java client with TLS and SASL. Its client id is new. */
  Map<String, Object> client(Map<String, String> overrides) {
    return new HashMap<>(configs(overrides));
  }

  Barnabas library() {
    return Barnabas.connect(new ClientProperties(configs(Map.of())));
  }

  private Map<String, String> configs(Map<String, String> overrides) {
    Map<String, String> configs = new HashMap<>();
    configs.put("bootstrap.servers", secureServers());
    configs.put("client.id", UUID.randomUUID().toString());
    configs.put("security.protocol", "SASL_SSL");
    configs.put("ssl.truststore.type", "PEM");
    configs.put("ssl.truststore.location", authority().toString());
    configs.put("sasl.mechanism", "PLAIN");
    configs.put("sasl.jaas.config", jaas("username=\"" + USER + "\" password"));
    configs.put("auto.offset.reset", "earliest");
    configs.putAll(overrides);
    return configs;
  }

  void createTopic(String name, Map<String, String> configs) throws Exception {
    NewTopic topic = new NewTopic(name, Ledger.PARTITIONS, (short) NODES).configs(configs);
    try {
      admin().createTopics(List.of(topic)).all().get();
    } catch (ExecutionException e) {
      // The client repeats the request if the controller changes meanwhile.
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
  }

  /** Creates the topic on the source, and a link that mirrors it. */
  void createMirrorTopic(String name) throws Exception {
    String source = mirrorSource().address();
    try (Admin other = Admin.create(Map.<String, Object>of("bootstrap.servers", source))) {
      other.createTopics(List.of(new NewTopic(name, Ledger.PARTITIONS, (short) 1))).all().get();
    }
    Node.run(
        home + "/bin/kafka-cluster-mirrors.sh",
        "--bootstrap-server",
        node(0).address(),
        "--create",
        "--mirror",
        "source",
        "--topics",
        name,
        "--config",
        "bootstrap.servers=" + source);
  }

  /**
   * Rehearses before it takes a restore point, which would replace objects that expired too early.
   */
  void requireRestorable() throws InterruptedException {
    String tool = home + "/bin/barnabas";
    try {
      Node.run(tool, "restore", "--config", node(0).folder() + "/server.properties", "--rehearse");
      Node.run(tool, "backup", "--bootstrap-server", node(0).address());
    } catch (IOException e) {
      throw new AssertionError("The backup is not usable", e);
    }
  }

  /** Clients retry, so an unexpected exception in a node may show only in its log. */
  void requireNoDefects() throws IOException {
    for (Node node : nodes) {
      try (var logs = Files.newDirectoryStream(node.folder(), "server.log*")) {
        for (Path log : logs) {
          for (String line : Files.readAllLines(log)) {
            Ledger.require(!line.contains(Defects.LOG_PREFIX), line);
          }
        }
      }
    }
  }

  /** Kills the nodes, and keeps their logs. */
  @Override
  public void close() throws IOException {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    for (int id = 0; id < nodes.size(); id++) {
      for (String name : List.of("output", "server.log")) {
        Path log = node(id).folder().resolve(name);
        if (Files.exists(log)) {
          Files.copy(log, results.resolve("node-" + id + "-" + name));
        }
      }
    }
    for (Node node : nodes) {
      node.close();
    }
  }
}
