package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.BrokerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of "Verify and salvage" on a cluster node that has the only replica of a
 * partition.
 */
@Tag("long")
@Timeout(600)
class SalvagePageTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String EXAMPLE = "/var/lib/barnabas";

  /** The value of the record to corrupt. Its bytes spell "LOST". */
  private static final int DOOMED = 0x4c4f5354;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void aLastCopyIsSalvagedOnlyWhenItIsCalledThat() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters();
        ManualPageRunner page =
            new ManualPageRunner(
                folder, "docs/operations/self-repair.md", "## Verify and salvage")) {
      fill(cluster);
      page.with("localhost:9092", cluster.broker(2).bootstrapServers()).type("--bootstrap-server");
      cluster.stop(1);
      Path data = BrokerSettings.in(cluster.folder(1)).dataFolder();
      Path segment = data.resolve("orders-0/00000000000000000000.log");
      String intact = Files.readString(segment, ISO_8859_1);
      Files.writeString(segment, intact.replace("LOST", "lost"), ISO_8859_1);

      page.with(EXAMPLE, data);
      assertThat(page.begin("changes nothing").awaitExit(1)).contains("offsets 1 to 1 are lost");
      assertThat(page.begin("--salvage").awaitExit(1)).contains("add --last-copy");
      page.with(EXAMPLE, data + " --last-copy").type("--salvage");
      assertThat(page.untyped()).isEmpty();

      cluster.start(1, BARNABAS);
      assertRead(cluster, 1, 3);
    }
  }

  private static void fill(MixedCluster cluster) throws Exception {
    for (int id = 1; id <= 3; id++) {
      cluster.begin(id, BARNABAS);
    }
    cluster.awaitWhole();
    NewTopic topic =
        new NewTopic(ORDERS.topic(), Map.of(0, List.of(1)))
            .configs(Map.of("min.insync.replicas", "1"));
    cluster.admin().createTopics(List.of(topic)).all().get();
    try (var producer = Load.producer(cluster, Map.of())) {
      for (int value : List.of(1, DOOMED, 3)) {
        producer.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
      }
    }
  }

  private static void assertRead(MixedCluster cluster, Integer... values) {
    try (var consumer = Load.consumer(cluster, Map.of())) {
      consumer.assign(List.of(ORDERS));
      consumer.seek(ORDERS, 0);
      List<Integer> read = new ArrayList<>();
      cluster.await(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> read.add(it.value()));
            assertThat(read).containsExactly(values);
          });
    }
  }
}
