package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Isolates a leader from the other two nodes, while Java producers with default settings can still
 * reach all three.
 */
public final class IsolatedLeader {
  public static final int PRODUCERS = 12;

  private static final String TOPIC = "orders";
  private static final String RESULT = "waits";
  private static final ProducerRecord<String, String> RECORD = new ProducerRecord<>(TOPIC, "x");

  /** Longer than two request timeouts, and shorter than the producer's metadata.max.age.ms. */
  private static final Duration PATIENCE = Duration.ofSeconds(75);

  private IsolatedLeader() {}

  /** Returns each producer's wait in milliseconds. Omits producers that are still stuck. */
  public static List<Long> run(Path folder, Make make) throws IOException, InterruptedException {
    String isOurs = Boolean.toString(make.equals(Make.barnabas()));
    Namespaces.run(IsolatedLeader.class, Files.createDirectories(folder), isOurs);
    return Files.readAllLines(folder.resolve(RESULT)).stream().map(Long::valueOf).toList();
  }

  public static void main(String[] arguments) throws Exception {
    Make make = Boolean.parseBoolean(arguments[1]) ? Make.barnabas() : KafkaServer.V4_3.make();
    List<Machine> machines = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      Path folder = Path.of(arguments[0], "node-" + id);
      machines.add(new Machine(id, folder, make, Map.of("min.insync.replicas", "2")));
    }
    Map<String, Object> configs =
        Map.of(
            "bootstrap.servers",
            machines.stream()
                .map(it -> it.broker().bootstrapServers())
                .collect(Collectors.joining(",")));
    List<KafkaProducer<String, String>> producers = new ArrayList<>();
    try (Admin admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                configs.get("bootstrap.servers"),
                "default.api.timeout.ms",
                180_000))) {
      createTopic(admin);
      for (int i = 0; i < PRODUCERS; i++) {
        producers.add(new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer()));
        producers.getLast().send(RECORD).get();
      }
      var topic = admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC);
      Machine leader = machines.remove(topic.partitions().getFirst().leader().id() - 1);
      for (Machine peer : machines) {
        leader.cutLinkTo(peer);
        peer.cutLinkTo(leader);
      }
      Files.write(Path.of(arguments[0], RESULT), waitsMs(producers));
    } finally {
      producers.forEach(it -> it.close(Duration.ZERO));
    }
  }

  private static void createTopic(Admin admin) throws Exception {
    for (int tries = 0; admin.describeCluster().nodes().get().size() < 3; tries++) {
      assertThat(tries).as("all brokers register").isLessThan(600);
      Thread.sleep(200);
    }
    admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 3))).all().get();
  }

  private static List<String> waitsMs(List<KafkaProducer<String, String>> producers)
      throws InterruptedException {
    long startNs = System.nanoTime();
    Queue<String> waits = new ConcurrentLinkedQueue<>();
    for (var producer : producers) {
      var _ =
          producer.send(
              RECORD,
              (_, failure) -> {
                if (failure == null) {
                  waits.add(
                      Long.toString(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)));
                }
              });
    }
    while (waits.size() < PRODUCERS && System.nanoTime() - startNs < PATIENCE.toNanos()) {
      Thread.sleep(200);
    }
    return List.copyOf(waits);
  }
}
