package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Controllers of 10,000 partitions fail over. It prints how long that takes. */
@Tag("long")
@Timeout(400)
class ManyPartitionsTest {
  private static final int TOPICS = 100;
  private static final int PARTITIONS = 100;
  private static final int SESSION_MS = 6_000;

  @TempDir Path folder;

  @Test
  void theNextControllerElectsForAllThatTheLastOneLed() throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 3)) {
      cluster.set("zookeeper.session.timeout.ms", "" + SESSION_MS);
      cluster.start(Make.barnabas());
      try (Admin admin = cluster.admin()) {
        for (int topic = 0; topic < TOPICS; topic++) {
          admin
              .createTopics(List.of(new NewTopic("topic-" + topic, PARTITIONS, (short) 2)))
              .all()
              .get();
        }
      }
      cluster.await(() -> folders(cluster) == 2 * TOPICS * PARTITIONS);
      Set<Integer> alive = new TreeSet<>(Set.of(0, 1, 2));
      failOver(cluster, alive, "STOP");
      try (Admin admin = cluster.admin()) {
        assertThat(
                admin
                    .describeTopics(admin.listTopics().names().get())
                    .allTopicNames()
                    .get()
                    .values())
            .flatMap(it -> it.partitions())
            .hasSize(TOPICS * PARTITIONS)
            .allMatch(it -> it.leader() != null && alive.contains(it.leader().id()));
      }
      failOver(cluster, alive, "KILL");
      cluster
          .said()
          .lines()
          .filter(it -> it.contains("is the active controller"))
          .forEach(System.out::println);
    }
  }

  private static int folders(Installation cluster) {
    return IntStream.range(0, 3)
        .map(
            id ->
                cluster
                    .settings(id)
                    .dataFolder()
                    .toFile()
                    .list((_, name) -> name.startsWith("topic-"))
                    .length)
        .sum();
  }

  /** A broker leaves the metadata in the same change that gives its partitions to others. */
  private static void failOver(Installation cluster, Set<Integer> alive, String signal)
      throws IOException {
    int controller = cluster.ensemble().controller();
    alive.remove(controller);
    long startNs = System.nanoTime();
    cluster.signal(signal, controller);
    for (int id : alive) {
      cluster.await(() -> brokersKnownTo(cluster.process(id).broker()) == alive.size());
    }
    System.out.printf(
        "SIG%s: all brokers know the new leaders after %d ms; a session lasts %d ms%n",
        signal, (System.nanoTime() - startNs) / 1_000_000, SESSION_MS);
    cluster.process(controller).kill();
  }

  private static int brokersKnownTo(Broker broker) throws IOException {
    try (Wire wire = Wire.to(broker)) {
      return ((DescribeClusterResponse)
              wire.call(ApiKey.DESCRIBE_CLUSTER, 0, new DescribeClusterRequest()))
          .brokers()
          .size();
    }
  }
}
