package io.barnabas.conformance.faults;

import static io.barnabas.conformance.faults.Testbed.await;
import static io.barnabas.conformance.faults.Testbed.endure;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.faults.Machine.Repair;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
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
  private final Queue<Long> waitsMs = new ConcurrentLinkedQueue<>();
  private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();

  /** Each hiccup, by the number of the first record that was sent in it. */
  private final TreeMap<Long, String> hiccups = new TreeMap<>(Map.of(0L, "the start"));

  private final Testbed machines;

  private interface Trouble {
    void run() throws Exception;
  }

  private HiccupRun(Path folder, boolean isOurs, boolean isDedicated) throws Exception {
    machines = new Testbed(folder, isOurs, isDedicated, "");
    this.folder = folder;
    this.isOurs = isOurs;
  }

  /** Takes a folder, whether the nodes are ours, and whether the controller is dedicated. */
  public static void main(String[] arguments) throws Exception {
    boolean isDedicated = Boolean.parseBoolean(arguments[2]);
    new HiccupRun(Path.of(arguments[0]), Boolean.parseBoolean(arguments[1]), isDedicated)
        .run(isDedicated);
    System.exit(0);
  }

  private void run(boolean isDedicated) throws Exception {
    machines.create(TOPIC, PARTITIONS, 1);
    machines.create(KCAT_TOPIC, PARTITIONS, 1);
    Process kcat =
        new ProcessBuilder("kcat", "-P", "-E", "-K:", "-b", Testbed.SERVERS, "-t", KCAT_TOPIC)
            .redirectError(folder.resolve("kcat.log").toFile())
            .start();
    var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", Testbed.SERVERS),
            new StringSerializer(),
            new StringSerializer());
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    PrintWriter lines = new PrintWriter(kcat.outputWriter(), true);
    var _ =
        load.scheduleAtFixedRate(
            () -> send(producer, lines), 0, 1_000_000 / RECORDS_PER_SECOND, TimeUnit.MICROSECONDS);
    Thread.sleep(15_000);

    if (isDedicated) {
      troubleNetwork(machines.node(4));
    } else {
      troubleNodes();
    }

    load.close();
    producer.close();
    lines.close();
    assertThat(kcat.waitFor()).isZero();
    assertThat(failures).isEmpty();
    assertThat(Testbed.stored(TOPIC)).hasSize((int) sent.get()).doesNotHaveDuplicates();
    List<String> ofKcat = Testbed.stored(KCAT_TOPIC);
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

  private void troubleNetwork(Machine controller) throws Exception {
    measure(
        "forgotten connections to the controller",
        true,
        () -> {
          List<Repair> repairs = new ArrayList<>();
          for (Machine broker : machines.all.subList(0, 3)) {
            repairs.add(broker.forgetConnectionsTo(controller));
          }
          endure(15, repairs);
        });
    measure("controller unreachable for 4 s", true, () -> endure(4, List.of(controller.unplug())));
    measure("followers cut from a leader for 20 s", false, () -> endure(20, machines.cutOff(1)));
  }

  private void troubleNodes() throws Exception {
    measure(
        "a standby's disk stalls for 8 s",
        false,
        () -> machines.stall(8, machines.active() % 3 + 1));
    measure(
        "the active controller's disk stalls for 8 s",
        false,
        () -> machines.stall(8, machines.active()));
    measure("all disks stall for 15 s", true, () -> machines.stall(15, 1, 2, 3));
    measure(
        "no DNS, and a node unplugged for 3 s",
        true,
        () -> {
          Machine standby = machines.node(machines.active() % 3 + 1);
          machines.setLookUps(false);
          Thread.sleep(31_000); // what the JVMs have cached expires
          endure(3, List.of(standby.unplug()));
          Thread.sleep(20_000);
          machines.setLookUps(true);
        });
    awaitHealth();
    Machine failing = machines.node(machines.active());
    report("the active controller's disk fails", failing::failDisk);
  }

  private void measure(String name, boolean electsNobody, Trouble trouble) throws Exception {
    awaitHealth();
    int epochs = machines.leaderEpochs(TOPIC);
    report(name, trouble);
    machines.awaitInSync(TOPIC);
    int elections = machines.leaderEpochs(TOPIC) - epochs;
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
    machines.awaitInSync(TOPIC);
    machines.admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
    await(
        () ->
            machines.partitions(TOPIC).stream()
                .allMatch(it -> it.replicas().getFirst().equals(it.leader())));
    Thread.sleep(3_000);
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
}
