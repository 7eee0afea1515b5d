package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.release.PreviousRelease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of Apache Kafka is replaced node by node and given back, while clients work. */
@Tag("long")
@Timeout(600)
class ReplacementTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void threeNodesOfKafka43AreReplacedAndGivenBack() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters()) {
      replaceAndGiveBack(cluster, KafkaServer.V4_3.make());
    }
  }

  @Test
  void soAreThoseOfKafka44WithVotersInTheLogAndSeveralDisks() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withVotersInTheLog()) {
      for (int id = 1; id <= 3; id++) {
        Path home = cluster.folder(id);
        cluster.set(id, "log.dirs", home.resolve("a") + "," + home.resolve("b"));
        cluster.set(id, "metadata.log.dir", home.resolve("metadata").toString());
      }
      replaceAndGiveBack(
          cluster, KafkaServer.V4_4.make(), "--initial-controllers", cluster.initialControllers());
    }
  }

  @Test
  @Timeout(1200)
  void thePreviousReleaseIsUpgradedAndRolledBack() throws Exception {
    Make previous = PreviousRelease.build();
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters()) {
      replaceAndGiveBack(cluster, previous);
    }
  }

  private static void replaceAndGiveBack(MixedCluster cluster, Make kafka, String... format)
      throws Exception {
    // Each make has to read the snapshots of the other.
    cluster.set("metadata.log.max.record.bytes.between.snapshots", "4096");
    for (int id = 1; id <= 3; id++) {
      cluster.begin(id, kafka, format);
    }
    cluster.awaitWhole();
    try (Load load = Load.start(cluster)) {
      load.awaitProgress();
      replaceAll(cluster, load, BARNABAS, "there");
      replaceAll(cluster, load, kafka, "back");
      load.assertNothingLost();
      ReplicaBytes.assertEqual(cluster);
    }
  }

  /** One make creates a topic and begins a transaction in it; the other ends that. */
  private static void replaceAll(MixedCluster cluster, Load load, Make make, String topic)
      throws Exception {
    cluster.createTopic(topic, 1);
    try (var producer = Load.producer(cluster, Map.of("transactional.id", "patient"));
        var consumer = Load.consumer(cluster, Map.of())) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int id = 1; id <= 3; id++) {
        producer.send(new ProducerRecord<>(topic, id)).get();
        cluster.replace(id, make);
        load.awaitProgress();
      }
      List<TopicPartition> partition = List.of(new TopicPartition(topic, 0));
      consumer.assign(partition);
      assertThat(consumer.endOffsets(partition).values())
          .as("last stable offset")
          .containsExactly(0L);
      producer.commitTransaction();
      List<Integer> read = new ArrayList<>();
      cluster.await(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> read.add(it.value()));
            assertThat(read).containsExactly(1, 2, 3);
          });
    }
  }
}
