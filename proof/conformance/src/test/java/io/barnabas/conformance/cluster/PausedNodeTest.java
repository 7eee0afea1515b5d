package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pauses each of three nodes with SIGSTOP, and prints how long each partition's writer waited. */
@Tag("long")
class PausedNodeTest {
  private static final String TOPIC = "orders";
  private static final List<Integer> PARTITIONS = List.of(0, 1, 2);

  @TempDir Path folder;

  @Test
  @Timeout(240)
  void writesGoOnAndNoneIsLostWhicheverNodeIsPaused() throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(folder);
        OfficialAdmin admin = Clients.newest(cluster.broker(1)).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, () -> "brokers");
      for (int node = 1; node <= 3; node++) {
        String topic = TOPIC + node;
        admin.createTopic(topic, 3, 3, Map.of("min.insync.replicas", "2"));
        writeThroughPause(cluster, node, topic);
        assertBothWrites(Clients.newest(cluster.broker(node)), topic);
        Eventually.holds(
            () ->
                PARTITIONS.stream()
                    .allMatch(it -> admin.describeTopic(topic).get(it).inSync().size() == 3),
            () -> "all in sync");
        assertBothWrites(Clients.newest(cluster.broker(node)), topic);
      }
    }
  }

  private static void assertBothWrites(Clients resumed, String topic) {
    try (OfficialConsumer consumer = resumed.consumer()) {
      assertThat(consumer.endOffsets(topic, 0, 1, 2).values()).containsExactly(2L, 2L, 2L);
    }
  }

  private static void writeThroughPause(ThreeNodes cluster, int node, String topic)
      throws IOException {
    Clients clients = Clients.newest(cluster.broker(node % 3 + 1));
    List<OfficialProducer> producers =
        PARTITIONS.stream().map(_ -> clients.producer("request.timeout.ms", "1000")).toList();
    try {
      writeToAll(producers, topic);
      int active = cluster.activeController(node);
      signal("-STOP", cluster.process(node));
      System.out.printf(
          "Node %d paused, controller %d active: writes took %s ms%n",
          node, active, writeToAll(producers, topic));
    } finally {
      signal("-CONT", cluster.process(node));
      producers.forEach(OfficialProducer::close);
    }
  }

  private static List<Long> writeToAll(List<OfficialProducer> producers, String topic) {
    long startNs = System.nanoTime();
    List<CompletableFuture<Long>> writes =
        PARTITIONS.stream()
            .map(
                partition ->
                    CompletableFuture.runAsync(
                            () ->
                                producers
                                    .get(partition)
                                    .send(List.of(Outgoing.of(topic, partition, null, "order"))),
                            Thread::startVirtualThread)
                        .thenApply(_ -> (System.nanoTime() - startNs) / 1_000_000))
            .toList();
    return writes.stream().map(CompletableFuture::join).toList();
  }

  static void signal(String signal, BrokerProcess process) throws IOException {
    assertThat(Command.run("", List.of("kill", signal, Long.toString(process.pid()))).exitCode())
        .isZero();
  }
}
