package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Committed;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pauses a group's coordinator with SIGSTOP, while consumers stay connected to it. */
@Tag("long")
class PausedCoordinatorTest {
  private static final String TOPIC = "orders";
  private static final String GROUP = "billing";
  private static final String OFFSETS = "__consumer_offsets";
  private static final int READERS = 8;

  @TempDir Path folder;

  @Test
  @Timeout(300)
  void aCoordinatorThatWakesReturnsNoOffsetFromBeforeItsPause() throws IOException {
    Map<String, String> configs =
        Map.of("offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "3");
    try (ThreeNodes cluster = ThreeNodes.start(folder, configs);
        OfficialAdmin admin = Clients.newest(cluster.broker(1)).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, () -> "brokers");
      admin.createTopic(TOPIC, 1, 3, Map.of());
      commit(Clients.newest(cluster.broker(1)), 0);
      for (long offset = 0; offset < 4; offset += 2) {
        Eventually.holds(
            () -> admin.describeTopic(OFFSETS).get(0).inSync().size() == 3, () -> "all in sync");
        readThroughPause(cluster, admin.describeTopic(OFFSETS).get(0).leader(), offset);
      }
    }
  }

  private static void readThroughPause(ThreeNodes cluster, int coordinator, long offset)
      throws IOException {
    Clients clients = Clients.newest(cluster.broker(coordinator % 3 + 1));
    List<OfficialConsumer> readers =
        Stream.generate(() -> clients.member(GROUP)).limit(READERS).toList();
    try {
      readers.forEach(reader -> assertThat(committed(reader)).isEqualTo(offset));
      List<CompletableFuture<Long>> reads;
      PausedNodeTest.signal("-STOP", cluster.process(coordinator));
      try {
        commit(clients, offset + 1);
        reads =
            readers.stream()
                .map(
                    it ->
                        CompletableFuture.supplyAsync(
                            () -> committed(it), Thread::startVirtualThread))
                .toList();
        // While this commit runs, the readers' requests queue in the paused process's sockets.
        commit(clients, offset + 2);
      } finally {
        PausedNodeTest.signal("-CONT", cluster.process(coordinator));
      }
      assertThat(reads.stream().map(CompletableFuture::join)).allMatch(found -> found > offset);
    } finally {
      readers.forEach(OfficialConsumer::close);
    }
  }

  private static void commit(Clients clients, long offset) {
    try (OfficialConsumer consumer =
        clients.member(
            GROUP, "request.timeout.ms", "1000", "socket.connection.setup.timeout.ms", "1000")) {
      consumer.commit(TOPIC, Map.of(0, Committed.at(offset)));
    }
  }

  private static long committed(OfficialConsumer consumer) {
    return consumer.committed(TOPIC, 0).get(0).offset();
  }
}
