package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.durability.XfsDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Three brokers with default timeouts, which find each other by name. They are the controllers too,
 * unless machine 4 is.
 */
final class Testbed {
  static final String SERVERS = "10.0.1.2:9092,10.0.2.2:9092,10.0.3.2:9092";

  final List<Machine> all = new ArrayList<>();
  final Admin admin;
  private final Path folder;
  private final boolean isOurs;
  private final boolean isDedicated;
  private final List<Path> devices = new ArrayList<>();

  /**
   * @param deadAddresses lines for the hosts file, which come before those of the machines
   */
  Testbed(Path folder, boolean isOurs, boolean isDedicated, String deadAddresses) throws Exception {
    this.folder = folder;
    this.isOurs = isOurs;
    this.isDedicated = isDedicated;
    // Packets to the name server are dropped, so only the hosts file resolves names.
    Files.writeString(folder.resolve("resolv.conf"), "nameserver 10.0.9.9\n");
    writeHosts(deadAddresses + names());
    Machine.shell(
        "ip route add blackhole 10.0.9.9; cd '%s'; for it in hosts resolv.conf; do mount --bind $it /etc/$it; done"
            .formatted(folder));

    for (int id = 1; id <= (isDedicated ? 4 : 3); id++) {
      all.add(start(id));
    }
    admin = Admin.create(Map.of("bootstrap.servers", SERVERS, "default.api.timeout.ms", 180_000));
    await(() -> admin.describeCluster().nodes().get().size() == 3);
  }

  /**
   * The disk is a file on another one. Freezing that stalls syncs, and no write to the page cache.
   */
  private Machine start(int id) throws IOException {
    Path device =
        XfsDisk.mountedUnder(Files.createDirectories(folder.resolve("node-" + id))).folder();
    devices.add(device);
    String host = "10.0." + id + ".2";
    String ofBroker = "PLAINTEXT://%s:9092,PEERS://node%d:9094".formatted(host, id);
    String ofController = "CONTROLLER://%s:9093".formatted(host);
    Map<String, String> settings = new HashMap<>();
    settings.put("min.insync.replicas", "2");
    settings.put("leader.imbalance.check.interval.seconds", "300");
    settings.put(
        "listener.security.protocol.map",
        "PLAINTEXT:PLAINTEXT,PEERS:PLAINTEXT,CONTROLLER:PLAINTEXT");
    settings.put(
        "controller.quorum.voters",
        isDedicated ? "4@node4:9093" : "1@node1:9093,2@node2:9093,3@node3:9093");
    settings.put(
        "process.roles", !isDedicated ? "broker,controller" : id == 4 ? "controller" : "broker");
    settings.put(
        "listeners",
        !isDedicated ? ofBroker + "," + ofController : id == 4 ? ofController : ofBroker);
    if (id < 4) {
      settings.put("inter.broker.listener.name", "PEERS");
    }
    return new Machine(
        id,
        device,
        folder.resolve("node-" + id),
        isOurs ? Make.barnabas() : KafkaServer.V4_4.make(),
        settings);
  }

  Machine node(int id) {
    return all.get(id - 1);
  }

  int active() throws Exception {
    return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
  }

  private static String names() {
    return IntStream.rangeClosed(1, 4)
        .mapToObj(id -> "10.0.%d.2 node%d\n".formatted(id, id))
        .collect(Collectors.joining());
  }

  private void writeHosts(String lines) throws IOException {
    Files.writeString(
        folder.resolve("hosts"), "127.0.0.1 localhost " + Machine.shell("uname -n") + lines);
  }

  void setLookUps(boolean work) throws IOException {
    writeHosts(work ? names() : "");
  }

  /** Cuts a broker off from the other two. Clients still reach it. */
  List<Machine.Repair> cutOff(int id) throws IOException {
    List<Machine.Repair> repairs = new ArrayList<>();
    for (int peer : List.of(id % 3 + 1, (id + 1) % 3 + 1)) {
      repairs.add(node(peer).cutLinkTo(node(id)));
      repairs.add(node(id).cutLinkTo(node(peer)));
    }
    return repairs;
  }

  static void endure(int seconds, List<Machine.Repair> repairs) throws Exception {
    Thread.sleep(Duration.ofSeconds(seconds));
    for (Machine.Repair repair : repairs) {
      repair.run();
    }
  }

  void stall(int seconds, Integer... ids) throws IOException {
    String frozen =
        Stream.of(ids).map(it -> "'" + devices.get(it - 1) + "'").collect(Collectors.joining(" "));
    Machine.shell(
        "each() { for it in %s; do fsfreeze $1 \"$it\" & done; wait; }; trap 'each -u' EXIT; each -f; sleep %d"
            .formatted(frozen, seconds));
  }

  /** Its first partition is led by a given broker, and the others by the next ones in turn. */
  void create(String topic, int partitions, int firstLeader) throws Exception {
    Map<Integer, List<Integer>> replicas = new HashMap<>();
    for (int it = 0; it < partitions; it++) {
      int first = firstLeader - 1 + it;
      replicas.put(it, List.of(first % 3 + 1, (first + 1) % 3 + 1, (first + 2) % 3 + 1));
    }
    admin.createTopics(List.of(new NewTopic(topic, replicas))).all().get();
    Thread.sleep(2_000); // until all brokers know it
  }

  List<TopicPartitionInfo> partitions(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }

  void awaitInSync(String topic) throws Exception {
    await(() -> partitions(topic).stream().allMatch(it -> it.isr().size() == 3));
  }

  int leaderEpochs(String topic) throws Exception {
    Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
    partitions(topic)
        .forEach(it -> ends.put(new TopicPartition(topic, it.partition()), OffsetSpec.latest()));
    return admin.listOffsets(ends).all().get().values().stream()
        .mapToInt(it -> it.leaderEpoch().orElseThrow())
        .sum();
  }

  static void await(Callable<Boolean> condition) throws Exception {
    for (int tries = 0; !condition.call(); tries++) {
      assertThat(tries).as("tries").isLessThan(600);
      Thread.sleep(200);
    }
  }

  /** The values of a topic, each up to its first blank. */
  static List<String> stored(String topic) throws IOException {
    return Machine.shell("kcat -C -e -q -b %s -t %s | cut -d ' ' -f 1".formatted(SERVERS, topic))
        .lines()
        .toList();
  }
}
