package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a partition with a Barnabas leader (node 2) and a Kafka follower (node 3). */
@Tag("long")
@Timeout(300)
class KafkaFollowerTest {
  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

  @TempDir Path folder;

  @Test
  void theControllerOrTheFollowerConfirmsOurLeaderThoughBothAreKafkas() throws Exception {
    try (MixedCluster cluster =
        new MixedCluster(folder, "controller", "broker", "broker").withFixedVoters()) {
      cluster.set("replica.fetch.wait.max.ms", "9000");
      cluster.begin(1, KafkaServer.V4_4.make());
      cluster.begin(2, BARNABAS);
      cluster.begin(3, KafkaServer.V4_4.make());
      cluster.awaitWhole();
      NewTopic topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(2, 3)));
      cluster
          .admin()
          .createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "2"))))
          .all()
          .get();

      cluster.stop(3);
      assertEndIsTold(cluster);

      cluster.start(3, KafkaServer.V4_4.make());
      cluster.awaitWhole();
      cluster.kill(1);
      assertEndIsTold(cluster);
    }
  }

  /**
   * Reads the end offset repeatedly. Each read must complete the follower's pending fetch early,
   * because that fetch waits longer than the read may take.
   */
  private static void assertEndIsTold(MixedCluster cluster) throws Exception {
    for (int i = 0; i < 20; i++) {
      var ends = cluster.admin().listOffsets(Map.of(PARTITION, OffsetSpec.latest()));
      assertThat(ends.partitionResult(PARTITION).get().offset()).isZero();
    }
  }
}
