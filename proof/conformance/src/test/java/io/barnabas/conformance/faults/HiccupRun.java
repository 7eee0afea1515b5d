package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.durability.XfsDisk;
import io.barnabas.conformance.faults.Machine.Repair;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Puts three brokers through the hiccups of {@code HiccupTest} with real processes. A Java producer
 * and kcat write with their defaults. Prints what each hiccup has cost them.
 */
final class HiccupRun {
  private static final String TOPIC = "orders";
  private static final String KCAT_TOPIC = "lines";
  private static final int PARTITIONS = 6;
  private static final int RECORDS_PER_SECOND = 120;

  private final Path folder;
  private final boolean isOurs;
  private final List<Machine> brokers = new ArrayList<>();
  private final List<Path> devices = new ArrayList<>();
  private final Queue<Long> waitsMs = new ConcurrentLinkedQueue<>();
  private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();

  /** Each hiccup, by the number of the first record that was sent in it. */
  private final TreeMap<Long, String> hiccups = new TreeMap<>(Map.of(0L, "the start"));

  private Admin admin;

  private interface Trouble {
    void run() throws Exception;
  }

  private HiccupRun(Path folder, boolean isOurs) {
    this.folder = folder;
    this.isOurs = isOurs;
  }

  /** Takes a folder, whether the nodes are ours, and whether the controller is dedicated. */
  public static void main(String[] arguments) throws Exception {
    new HiccupRun(Path.of(arguments[0]), Boolean.parseBoolean(arguments[1]))
        .run(Boolean.parseBoolean(arguments[2]));
    System.exit(0);
  }

  private void run(boolean isDedicated) throws Exception {
    // Packets to the name server are dropped, so only the hosts file resolves names.
    Files.writeString(folder.resolve("resolv.conf"), "nameserver 10.0.9.9\n");
    setLookUps(true);
    Machine.shell(
        "ip route add blackhole 10.0.9.9; cd '%s'; for it in hosts resolv.conf; do mount --bind $it /etc/$it; done"
            .formatted(folder));
    Machine controller = isDedicated ? start(4, true) : null;
    for (int id = 1; id <= 3; id++) {
      brokers.add(start(id, isDedicated));
    }
    String servers = "10.0.1.2:9092,10.0.2.2:9092,10.0.3.2:9092";
    admin = Admin.create(Map.of("bootstrap.servers", servers, "default.api.timeout.ms", 180_000));
    await(() -> admin.describeCluster().nodes().get().size() == 3);
    admin
        .createTopics(
            Stream.of(TOPIC, KCAT_TOPIC)
                .map(it -> new NewTopic(it, PARTITIONS, (short) 3))
                .toList())
        .all()
        .get();
    Process kcat =
        new ProcessBuilder("kcat", "-P", "-E", "-K:", "-b", servers, "-t", KCAT_TOPIC)
            .redirectError(folder.resolve("kcat.log").toFile())
            .start();
    var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    PrintWriter lines = new PrintWriter(kcat.outputWriter(), true);
    var _ =
        load.scheduleAtFixedRate(
            () -> send(producer, lines), 0, 1_000_000 / RECORDS_PER_SECOND, TimeUnit.MICROSECONDS);
    Thread.sleep(15_000);

    if (controller != null) {
      troubleNetwork(controller);
    } else {
      troubleNodes();
    }

    load.close();
    producer.close();
    lines.close();
    assertThat(kcat.waitFor()).isZero();
    assertThat(failures).isEmpty();
    assertThat(stored(servers, TOPIC)).hasSize((int) sent.get()).doesNotHaveDuplicates();
    List<String> ofKcat = stored(servers, KCAT_TOPIC);
    assertThat(Set.copyOf(ofKcat)).hasSize((int) sent.get());
    Set<String> seen = new HashSet<>();
    Map<String, Long> repeats =
        ofKcat.stream()
            .filter(it -> !seen.add(it))
            .collect(
                Collectors.groupingBy(
                    it -> hiccups.floorEntry(Long.parseLong(it)).getValue(),
                    Collectors.counting()));
    System.out.printf("%d records of each producer; kcat repeated %s%n", sent.get(), repeats);
  }

  /**
   * The disk is a file on another one. Freezing that stalls syncs, and no write to the page cache.
   */
  private Machine start(int id, boolean isDedicated) throws IOException {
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

  private void setLookUps(boolean work) throws IOException {
    String nodes =
        IntStream.rangeClosed(1, 4)
            .mapToObj(id -> "10.0.%d.2 node%d\n".formatted(id, id))
            .collect(Collectors.joining());
    String own = "127.0.0.1 localhost " + Machine.shell("uname -n");
    Files.writeString(folder.resolve("hosts"), own + (work ? nodes : ""));
  }

  private void troubleNetwork(Machine controller) throws Exception {
    measure(
        "forgotten connections to the controller",
        true,
        () -> {
          List<Repair> repairs = new ArrayList<>();
          for (Machine broker : brokers) {
            repairs.add(broker.forgetConnectionsTo(controller));
          }
          endure(15, repairs);
        });
    measure("controller unreachable for 4 s", true, () -> endure(4, List.of(controller.unplug())));
    measure(
        "followers cut from a leader for 20 s",
        false,
        () -> {
          List<Repair> repairs = new ArrayList<>();
          for (Machine peer : brokers.subList(1, 3)) {
            repairs.add(peer.cutLinkTo(brokers.getFirst()));
            repairs.add(brokers.getFirst().cutLinkTo(peer));
          }
          endure(20, repairs);
        });
  }

  private void troubleNodes() throws Exception {
    measure(
        "a standby's disk stalls for 5 s",
        false,
        () -> stall(5, List.of(devices.get(active() % 3))));
    measure(
        "the active controller's disk stalls for 5 s",
        false,
        () -> stall(5, List.of(devices.get(active() - 1))));
    measure("all disks stall for 15 s", true, () -> stall(15, devices));
    measure(
        "no DNS, and a node unplugged for 3 s",
        false,
        () -> {
          Machine standby = brokers.get(active() % 3);
          setLookUps(false);
          Thread.sleep(31_000); // what the JVMs have cached expires
          endure(3, List.of(standby.unplug()));
          Thread.sleep(20_000);
          setLookUps(true);
        });
    awaitHealth();
    Machine failing = brokers.get(active() - 1);
    report("the active controller's disk fails", failing::failDisk);
  }

  private int active() throws Exception {
    return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
  }

  private static void endure(int seconds, List<Repair> repairs) throws Exception {
    Thread.sleep(Duration.ofSeconds(seconds));
    for (Repair repair : repairs) {
      repair.run();
    }
  }

  private static void stall(int seconds, List<Path> frozen) throws IOException {
    String all = frozen.stream().map(it -> "'" + it + "'").collect(Collectors.joining(" "));
    Machine.shell(
        "each() { for it in %s; do fsfreeze $1 \"$it\" & done; wait; }; trap 'each -u' EXIT; each -f; sleep %d"
            .formatted(all, seconds));
  }

  private void measure(String name, boolean electsNobody, Trouble trouble) throws Exception {
    awaitHealth();
    int epochs = leaderEpochs();
    report(name, trouble);
    await(() -> partitions().stream().allMatch(it -> it.isr().size() == 3));
    int elections = leaderEpochs() - epochs;
    System.out.println("  elections: " + elections);
    if (isOurs && electsNobody) {
      assertThat(elections).as(name).isZero();
    }
  }

  private void report(String name, Trouble trouble) throws Exception {
    hiccups.put(sent.get() - RECORDS_PER_SECOND, name); // kcat reads its input in blocks
    waitsMs.clear();
    trouble.run();
    Thread.sleep(10_000);
    await(() -> sent.get() - answered.get() < RECORDS_PER_SECOND / 4);
    System.out.printf("%s: longest wait %d ms%n", name, Collections.max(waitsMs));
  }

  private void awaitHealth() throws Exception {
    await(() -> partitions().stream().allMatch(it -> it.isr().size() == 3));
    admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
    await(() -> partitions().stream().allMatch(it -> it.replicas().getFirst().equals(it.leader())));
    Thread.sleep(3_000);
  }

  private List<TopicPartitionInfo> partitions() throws Exception {
    return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions();
  }

  private int leaderEpochs() throws Exception {
    Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
    IntStream.range(0, PARTITIONS)
        .forEach(it -> ends.put(new TopicPartition(TOPIC, it), OffsetSpec.latest()));
    return admin.listOffsets(ends).all().get().values().stream()
        .mapToInt(it -> it.leaderEpoch().orElseThrow())
        .sum();
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    for (int tries = 0; !condition.call(); tries++) {
      assertThat(tries).as("tries").isLessThan(600);
      Thread.sleep(200);
    }
  }

  private void send(KafkaProducer<String, String> producer, PrintWriter kcat) {
    long number = sent.getAndIncrement();
    long startNs = System.nanoTime();
    var _ =
        producer.send(
            new ProducerRecord<>(TOPIC, (int) (number % PARTITIONS), null, Long.toString(number)),
            (_, failure) -> {
              waitsMs.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
              answered.incrementAndGet();
              Optional.ofNullable(failure).ifPresent(failures::add);
            });
    kcat.println(number + ":" + number);
  }

  private static List<String> stored(String servers, String topic) throws IOException {
    return Machine.shell("kcat -C -e -q -b %s -t %s".formatted(servers, topic)).lines().toList();
  }
}
