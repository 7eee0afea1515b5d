package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.backup.TopicRestore;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicatedBackupTest {
  private static ReplicatedTopic withGrace(long ms) {
    return new ReplicatedTopic(
        Map.of("min.insync.replicas", "2"),
        Map.of(
            "remote.storage.url",
            "s3://bucket",
            "remote.backup.enable",
            "true",
            "remote.backup.key",
            "A".repeat(43),
            "remote.backup.max.lag.ms",
            "2000",
            "remote.deleted.topic.retention.ms",
            "" + ms));
  }

  @Test
  void aBrokerWithOutdatedMetadataRemovesNoTopicThatItHasNotHeardOf() {
    ReplicatedTopic topic = withGrace(0);
    SimulatedCluster cluster = topic.cluster;
    topic.produce(1);
    topic.pass(2);
    cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    Topics topics = new Topics(cluster.connect(2));
    topics.delete("t");
    topic.pass(1);
    cluster.link(SimulatedCluster.CONTROLLER, 1).cut();
    Uuid id = topics.create("new", 1);
    cluster.bucket().calm();
    cluster.bucket().delay(1_000_000, 2_000_000);
    String key = "topics/new-" + id + "/0/data/upload";
    cluster.bucket().connect().put(key, ByteBuffer.allocate(1));

    topic.pass(20);
    cluster.link(SimulatedCluster.CONTROLLER, 1).heal();
    topic.pass(20);

    assertThat(cluster.bucket().content().keySet())
        .filteredOn(it -> it.startsWith("topics/") || it.startsWith("deleted/"))
        .containsExactly(key);
  }

  @Test
  void aBrokerThatMissedADeletionAndItsRestoreGetsTheRestoredLog() {
    ReplicatedTopic topic = withGrace(600_000);
    SimulatedCluster cluster = topic.cluster;
    topic.produce(5);
    topic.pass(2);
    cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.NONE);
    topic.pass(1);
    topic.stop(3);
    new Topics(cluster.connect(2)).delete("t");
    topic.pass(1);
    cluster.bucket().calm();
    topic.pass(4);
    Shard operator =
        cluster.world().start(cluster.world().newVolume(Path.of("/tool")), 1).shards().getFirst();
    DescribeClusterResponse known = cluster.connect(1).ask(0, new DescribeClusterRequest());
    var restored =
        cluster.await(
            new TopicRestore(operator, cluster.bucket().connect(), _ -> {})
                .run(known.clusterId(), "t", 3, false)
                .toCompletableFuture());
    restored
        .numPartitions(-1)
        .replicationFactor((short) -1)
        .assignments(
            List.of(
                new CreateTopicsRequest.CreatableReplicaAssignment().brokerIds(List.of(1, 2, 3))));

    cluster.bucket().delay(500_000_000, 900_000_000);
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(restored)));
    topic.pass(1);
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    topic.kill(1);
    topic.start(1);
    topic.pass(15);
    topic.start(3);

    topic.assertHealed();
  }
}
