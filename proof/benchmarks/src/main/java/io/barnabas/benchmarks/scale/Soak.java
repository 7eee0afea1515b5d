package io.barnabas.benchmarks.scale;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Serializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows whether three nodes leak memory or file descriptors as clients, topics and groups come and
 * go.
 */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    description =
        "Churns clients, topics and groups on three nodes. Fails if memory or descriptors grow from the second third of the run to the last.")
final class Soak implements Callable<Integer> {
  private static final int SAMPLES = 15;
  private static final int RECORDS = 100;
  private static final int ROUND_MS = 2_000;

  @Option(names = "--port", description = "The first of nine ports to use.")
  int port = 19_400;

  @Option(names = "--minutes", description = "How long it runs.")
  int minutes = 30;

  private final Map<Node, List<Node.Usage>> nodes = new LinkedHashMap<>();
  private int rounds;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Node first = start(0);
        Node second = start(1);
        Node third = start(2)) {
      for (Node node : List.of(first, second, third)) {
        node.awaitReady();
        nodes.put(node, new ArrayList<>());
      }
      commitLastingGroups(first.address());
      System.out.println("minute, rounds; for each node: heap MB, resident MB, descriptors");
      long startNs = System.nanoTime();
      for (int sample = 1; sample <= SAMPLES; sample++) {
        long dueNs = TimeUnit.MINUTES.toNanos(minutes) * sample / SAMPLES;
        do {
          churn(first.address(), "soak-" + rounds++);
          Thread.sleep(ROUND_MS);
        } while (System.nanoTime() - startNs < dueNs);
        sample((double) minutes * sample / SAMPLES);
      }
    }
    boolean isFlat =
        isFlat(Node.Usage::heapMb, 2)
            && isFlat(Node.Usage::residentMb, 20)
            && isFlat(Node.Usage::descriptors, 10);
    System.out.println(isFlat ? "Memory and descriptors are flat." : "Memory or descriptors grow.");
    return isFlat ? 0 : 1;
  }

  private Node start(int id) throws IOException, InterruptedException {
    int own = port + 3 * id;
    return new Node(
        Scale.home(),
        own,
        List.of(
            "process.roles=broker,controller",
            "node.id=" + id,
            "listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d".formatted(own, own + 2),
            "controller.listener.names=CONTROLLER",
            "controller.quorum.voters=0@127.0.0.1:%d,1@127.0.0.1:%d,2@127.0.0.1:%d"
                .formatted(port + 2, port + 5, port + 8),
            "auto.create.topics.enable=false",
            "group.initial.rebalance.delay.ms=0",
            "offsets.topic.num.partitions=5"));
  }

  /**
   * Creates permanent groups during the warm-up, because a console opens its history when its node
   * gets the first group.
   */
  private static void commitLastingGroups(String address) {
    try (Barnabas client = Barnabas.connect(address)) {
      new TopicAdmin(client.cluster()).createIfAbsent(NewTopic.of("lasting", 1, 3));
      client.send("lasting", null, "kept");
      for (int i = 0; i < 5; i++) {
        new GroupOffsets(client.cluster())
            .commit(
                "lasting-" + i,
                Committer.OUTSIDE,
                Map.of(new TopicPartition("lasting", 0), CommittedOffset.at(1)));
      }
    }
  }

  /** A new client writes to a new topic and reads it in a new group, then deletes both. */
  private static void churn(String address, String name) {
    try (Barnabas client =
        Barnabas.connect(
            new ClientProperties(
                Map.of(
                    "bootstrap.servers",
                    address,
                    "client.id",
                    name,
                    "auto.offset.reset",
                    "earliest")))) {
      TopicAdmin topics = new TopicAdmin(client.cluster());
      topics.createIfAbsent(NewTopic.of(name, 3, 3));
      try (Producer<String, String> producer =
          client.producer(Serializer.string(), Serializer.string())) {
        for (int i = 0; i < RECORDS; i++) {
          Sent _ = producer.send(new ProducerRecord<>(name, "key-" + i, "x".repeat(1000)));
        }
      }
      consume(client, name);
      new GroupAdmin(client.cluster()).delete(name);
      topics.delete(List.of(name));
    }
  }

  private static void consume(Barnabas client, String name) {
    try (var consumer = client.consumer(name, Deserializer.buffers(), Deserializer.buffers())) {
      consumer.subscribe(List.of(name));
      int read = 0;
      for (int polls = 0; read < RECORDS && polls < 2 * RECORDS; polls++) {
        read += consumer.poll(Duration.ofSeconds(1)).size();
      }
      if (read != RECORDS) {
        throw new IllegalStateException(name + ": read " + read + " of " + RECORDS + " records");
      }
      consumer.commit();
    }
  }

  private void sample(double minute) throws IOException, InterruptedException {
    System.out.printf("%5.1f %5d", minute, rounds);
    for (Map.Entry<Node, List<Node.Usage>> node : nodes.entrySet()) {
      Node.Usage usage = node.getKey().usage();
      node.getValue().add(usage);
      System.out.printf(
          " | %5.1f %4.0f %4d", usage.heapMb(), usage.residentMb(), usage.descriptors());
    }
    System.out.println();
  }

  private boolean isFlat(ToDoubleFunction<Node.Usage> measure, double tolerance) {
    return nodes.values().stream()
        .allMatch(it -> median(it, 2, measure) - median(it, 1, measure) <= tolerance);
  }

  private static double median(
      List<Node.Usage> samples, int third, ToDoubleFunction<Node.Usage> measure) {
    int size = SAMPLES / 3;
    return samples.subList(third * size, (third + 1) * size).stream()
        .mapToDouble(measure)
        .sorted()
        .toArray()[size / 2];
  }
}
