package io.barnabas.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.fetch.Fetching;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScheduleAccidentsTest {
  private ClusterImage image;

  private static ByteBuffer scheduled(int key, String delay) {
    return new RecordBatchBuilder()
        .add(
            0,
            UTF_8.encode("k" + key),
            UTF_8.encode("v"),
            List.of(new RecordHeader("schedule-delay", UTF_8.encode(delay))))
        .build();
  }

  @Test
  void aRestoredScheduleTopicDoesNotDeliverByItself() {
    var node = new BackedUpNode().start();
    node.topics.create("now", 1);
    node.topics.create("later", 1, Map.of("schedule.target", "now"));
    assertThat(node.topics.produce("later", 0, scheduled(0, "10m")).errorCode()).isZero();
    node.awaitBackup();
    node.topics.delete("later");
    node.awaitBackup();
    assertThat(node.create(node.prepare("later"))).isEqualTo(ErrorCode.NONE);
    node.broker.runForMs(700_000);
    assertThat(node.read("later", 0)).containsOnlyKeys(0L);
    assertThat(node.read("now", 0)).isEmpty();
  }

  @Test
  void anOfflinePartitionOfTheTargetHoldsOnlyItsOwnRecords() {
    var cluster = new SimulatedCluster(1).withShards(3);
    cluster.await(cluster.begin(1, Map.of())).follow(it -> image = it);
    cluster.start(2, 3);
    new Topics(cluster.connect(1)).create("now", 3);
    var later =
        new CreateTopicsRequest.CreatableTopic()
            .name("later")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(
                List.of(new CreateTopicsRequest.CreatableReplicaAssignment().brokerIds(List.of(1))))
            .configs(
                List.of(
                    new CreateTopicsRequest.CreatableTopicConfig()
                        .name("schedule.target")
                        .value("now")));
    cluster.connect(1).ask(7, new CreateTopicsRequest().timeoutMs(10_000).topics(List.of(later)));
    cluster.world().runFor(1_000_000_000L);
    for (int key = 0; key < 20; key++) {
      assertThat(
              new Topics(cluster.connect(1)).produce("later", 0, scheduled(key, "40s")).errorCode())
          .isZero();
    }
    cluster.world().runFor(5_000_000_000L);
    cluster.kill(3);
    cluster.world().runFor(60_000_000_000L);
    assertThat(delivered(cluster)).isBetween(1L, 19L);
    cluster.start(3);
    cluster.world().runFor(30_000_000_000L);
    assertThat(delivered(cluster)).isEqualTo(20);
  }

  private long delivered(SimulatedCluster cluster) {
    long count = 0;
    for (int index = 0; index < 3; index++) {
      int leader = image.topics().findPartition("now", index).leader();
      if (!image.brokers().get(leader).isFenced()) {
        var data =
            Fetching.only(
                Fetching.ask(cluster.connect(leader), Fetching.of("now", Fetching.from(index, 0))));
        for (RecordBatch batch : RecordBatches.withPartialTail(Fetching.bytes(data))) {
          count += batch.isControl() ? 0 : batch.lastOffset() - batch.baseOffset() + 1;
        }
      }
    }
    return count;
  }
}
