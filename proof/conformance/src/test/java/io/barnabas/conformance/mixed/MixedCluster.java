package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Line;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * Runs the nodes of one cluster, each as a process of either make on the same settings and data.
 */
final class MixedCluster implements AutoCloseable {
  static final Make BARNABAS = Make.barnabas();
  static final String BOTH = "broker,controller";

  private final Path folder;
  private final String clusterId = "M" + Uuid.randomUuid().toString().substring(1);
  private final Map<Integer, BrokerSettings> nodes = new TreeMap<>();
  private final Map<Integer, String> controllers = new TreeMap<>();
  private final Map<Integer, Broker> brokers = new TreeMap<>();
  private final Map<Integer, BrokerProcess> processes = new TreeMap<>();
  private final List<String> faults = new ArrayList<>();
  private final List<Line> links = new ArrayList<>();
  private Admin admin;

  /** Nodes 1 and on, with these roles; none is formatted yet. */
  MixedCluster(Path folder, String... roles) {
    this.folder = folder;
    for (int id = 1; id <= roles.length; id++) {
      nodes.put(id, settings(id, roles[id - 1]));
    }
    giveAddresses();
  }

  private BrokerSettings settings(int id, String roles) {
    return BrokerSettings.in(folder.resolve("node-" + id))
        .with("node.id", Integer.toString(id))
        .with("process.roles", roles)
        .with("controller.listener.names", "CONTROLLER")
        .with("broker.heartbeat.interval.ms", "500")
        .with("group.initial.rebalance.delay.ms", "0")
        .with("offsets.topic.num.partitions", "3")
        .with("transaction.state.log.num.partitions", "3")
        .with("min.insync.replicas", "2")
        .with("replica.fetch.backoff.ms", "200")
        .with("log.cleaner.dedupe.buffer.size", "2097152");
  }

  /** Gives every node new ports, for its next start. */
  void giveAddresses() {
    for (int id : nodes.keySet()) {
      String roles = nodes.get(id).configs().get("process.roles");
      List<String> listeners = new ArrayList<>();
      if (roles.contains("broker")) {
        brokers.put(id, Broker.at(Ports.free()));
        listeners.add("PLAINTEXT://" + brokers.get(id).bootstrapServers());
      }
      if (roles.contains("controller")) {
        controllers.put(id, "127.0.0.1:" + Ports.free());
        listeners.add("CONTROLLER://" + controllers.get(id));
      }
      set(id, "listeners", String.join(",", listeners));
    }
    closeAdmin();
  }

  /** Clients and other nodes reach each listener by a line. The configuration names the voters. */
  List<Line> behindLines() throws IOException {
    for (int id : nodes.keySet()) {
      List<String> advertised = new ArrayList<>();
      for (String listener : nodes.get(id).configs().get("listeners").split(",", -1)) {
        Line line = Line.to(Integer.parseInt(listener.replaceFirst(".*:", "")));
        links.add(line);
        advertised.add(listener.replaceFirst("//.*", "//" + line.broker().bootstrapServers()));
        if (listener.startsWith("CONTROLLER")) {
          controllers.put(id, line.broker().bootstrapServers());
        } else {
          brokers.put(id, line.broker());
        }
      }
      set(id, "advertised.listeners", String.join(",", advertised));
    }
    withFixedVoters();
    return links;
  }

  /** The configuration names the voters. */
  MixedCluster withFixedVoters() {
    set("controller.quorum.bootstrap.servers", "");
    return set(
        "controller.quorum.voters",
        controllers.entrySet().stream()
            .map(it -> it.getKey() + "@" + it.getValue())
            .collect(Collectors.joining(",")));
  }

  /** The log names the voters. */
  MixedCluster withVotersInTheLog() {
    return set("controller.quorum.voters", "")
        .set("controller.quorum.bootstrap.servers", controllerAddresses());
  }

  /** A value for {@code --initial-controllers}. */
  String initialControllers() {
    return controllers.entrySet().stream()
        .map(it -> it.getKey() + "@" + it.getValue() + ":" + new Uuid(7, it.getKey()))
        .collect(Collectors.joining(","));
  }

  MixedCluster set(String name, String value) {
    nodes.keySet().forEach(id -> set(id, name, value));
    return this;
  }

  void set(int id, String name, String value) {
    nodes.put(id, nodes.get(id).with(name, value));
  }

  MixedCluster unset(String name) {
    nodes.replaceAll((_, settings) -> settings.without(name));
    return this;
  }

  Path folder(int id) {
    return nodes.get(id).folder();
  }

  /** Writes a node's settings as they are now. */
  String configFile(int id) throws IOException {
    return Files.writeString(
            Files.createDirectories(folder(id)).resolve("broker.properties"),
            nodes.get(id).properties())
        .toString();
  }

  /** Formats a node with the tool of a make, and starts it. */
  void begin(int id, Make make, String... options) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("format", "-t", clusterId, "-c", configFile(id)));
    arguments.addAll(List.of(options));
    Command format = make.storageTool(arguments);
    assertThat(format.exitCode()).as(format.toString()).isZero();
    start(id, make);
  }

  void start(int id, Make make) throws IOException {
    nodes.put(id, nodes.get(id).madeBy(make));
    processes.put(id, BrokerProcess.launch(nodes.get(id)));
  }

  BrokerProcess process(int id) {
    return processes.get(id);
  }

  boolean hasLiveNode() {
    return processes.values().stream().anyMatch(BrokerProcess::isAlive);
  }

  Make make(int id) {
    return nodes.get(id).make();
  }

  /** One step of a migration: stop, start the other make, wait until all is in sync. */
  void replace(int id, Make make) throws IOException {
    stop(id);
    start(id, make);
    awaitWhole();
  }

  void stop(int id) throws IOException {
    ProcessHandle running = ProcessHandle.of(processes.get(id).pid()).orElseThrow();
    running.destroy();
    // On a busy machine Kafka needs longer to hand over than a single node is given.
    running.onExit().orTimeout(2, TimeUnit.MINUTES).join();
    processes.get(id).awaitExit();
    forget(id);
  }

  /** Has a node stand still; nobody notices before its session ends. */
  void freeze(int id) throws IOException {
    assertThat(Command.run("", List.of("kill", "-STOP", "" + processes.get(id).pid())).exitCode())
        .isZero();
  }

  void kill(int id) throws IOException {
    processes.get(id).kill();
    forget(id);
  }

  private void forget(int id) throws IOException {
    BrokerProcess ended = processes.remove(id);
    List<String> lines = Stream.concat(ended.stdout().stream(), ended.stderr().stream()).toList();
    Files.write(
        folder(id).resolve("earlier-runs"),
        lines,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    lines.stream()
        .filter(
            it ->
                it.matches(
                    ".*(Encountered .*fault|A request failed|is not served here|, [1-9]\\d* skipped).*"))
        .forEach(faults::add);
  }

  /**
   * Waits until all nodes follow the metadata and all replicas are in sync; each leads its share
   * then.
   */
  void awaitWhole() {
    long sinceMs = System.currentTimeMillis();
    await(
        () -> {
          QuorumInfo quorum = admin().describeMetadataQuorum().quorumInfo().get();
          assertThat(
                  Stream.concat(quorum.voters().stream(), quorum.observers().stream())
                      .filter(it -> it.lastCaughtUpTimestamp().orElse(0) > sinceMs))
              .extracting(QuorumInfo.ReplicaState::replicaId)
              .containsAll(nodes.keySet());
          assertThat(admin().describeCluster().nodes().get()).hasSameSizeAs(brokers.keySet());
          admin().describeLogDirs(brokers.keySet()).allDescriptions().get();
          assertThat(partitions()).allMatch(it -> it.isr().size() == it.replicas().size());
          admin().electLeaders(ElectionType.PREFERRED, null).all().get();
          assertThat(partitions()).allMatch(it -> it.replicas().getFirst().equals(it.leader()));
        });
  }

  /** Waits until assertions hold; a node that ends by itself ends the wait. */
  void await(ThrowingCallable assertions) {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    Throwable failure;
    while ((failure = Assertions.catchThrowable(assertions)) != null) {
      processes.forEach(
          (id, it) -> assertThat(it.isAlive()).as("the node in %s lives", folder(id)).isTrue());
      if (System.nanoTime() > endNs || failure instanceof InterruptedException) {
        throw new AssertionError("Not in time; the nodes are in " + folder, failure);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }

  /**
   * With three replicas. An election may take the answer, and the next try then finds the topic.
   */
  void createTopic(String name, int partitions) {
    await(
        () -> {
          if (!admin().listTopics().names().get().contains(name)) {
            admin().createTopics(List.of(new NewTopic(name, partitions, (short) 3))).all().get();
          }
        });
  }

  Collection<TopicDescription> topics() throws Exception {
    Set<String> names =
        admin().listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    return admin().describeTopics(names).allTopicNames().get().values();
  }

  List<TopicPartitionInfo> partitions() throws Exception {
    return topics().stream().flatMap(it -> it.partitions().stream()).toList();
  }

  int activeController() throws Exception {
    return admin().describeMetadataQuorum().quorumInfo().get().leaderId();
  }

  Admin admin() {
    if (admin == null) {
      admin =
          Admin.create(
              Map.of("bootstrap.servers", bootstrapServers(), "request.timeout.ms", 10_000));
    }
    return admin;
  }

  Broker broker(int id) {
    return brokers.get(id);
  }

  String bootstrapServers() {
    return brokers.values().stream().map(Broker::bootstrapServers).collect(Collectors.joining(","));
  }

  String controllerAddresses() {
    return String.join(",", controllers.values());
  }

  private void closeAdmin() {
    if (admin != null) {
      admin.close(Duration.ZERO);
      admin = null;
    }
  }

  /** Ends all nodes. Fails if one has met a record or a request that it could not deal with. */
  @Override
  public void close() throws IOException {
    closeAdmin();
    for (int id : List.copyOf(processes.keySet())) {
      kill(id);
    }
    for (Line line : links) {
      line.close();
    }
    assertThat(faults).isEmpty();
  }
}
