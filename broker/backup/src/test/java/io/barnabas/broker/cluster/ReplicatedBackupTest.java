package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.RestorePoint;
import io.barnabas.backup.RestorePoints;
import io.barnabas.backup.TopicRestore;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.SavedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ReplicatedBackupTest {
  private static ReplicatedTopic withGrace(long ms) {
    return backedUp(Map.of("min.insync.replicas", "2"), ms);
  }

  private static ReplicatedTopic backedUp(Map<String, String> configs, long ms) {
    return new ReplicatedTopic(
        configs,
        Map.of(
            "remote.backup.retention.ms",
            "5000",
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

  private static Collection<String> troubles(ReplicatedTopic topic, int broker) {
    DescribeLogDirsResponse answer =
        topic
            .cluster
            .connect(broker)
            .ask(
                4,
                new DescribeLogDirsRequest()
                    .unknownTaggedFields(
                        List.of(new RawTaggedField(RemoteStatus.TAG, ByteBuffer.allocate(0)))));
    return RemoteStatus.decode(answer.unknownTaggedFields().getFirst()).troubles().values();
  }

  private static List<RestorePoint> points(ReplicatedTopic topic) {
    return topic.cluster.bucket().content().entrySet().stream()
        .flatMap(
            it ->
                RestorePoint.Name.of(it.getKey(), 0)
                    .map(name -> RestorePoint.decode(name, it.getValue()))
                    .stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "false,false,true",
    "false,true,true",
    "true,false,true",
    "true,true,true",
    "false,false,false",
    "true,false,false",
    "false,true,false"
  })
  void theBucketOutranksEmptyReplicas(boolean isTiered, boolean isStoreDown, boolean isWholeDisk)
      throws IOException {
    ReplicatedTopic topic =
        backedUp(
            Map.of(
                "remote.storage.enable",
                "" + isTiered,
                "local.retention.bytes",
                "100",
                "segment.index.bytes",
                "24",
                "index.interval.bytes",
                "0"),
            0);
    topic.produce(9);
    topic.pass(3);
    topic.stop(1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      if (isWholeDisk) {
        topic.restore(node, Map.of());
      } else {
        topic.damage(node, ReplicatedTopic.FOLDER, "delete");
      }
    }
    topic
        .cluster
        .bucket()
        .refuse(ObjectStoreException.Reason.UNAVAILABLE, isStoreDown ? Long.MAX_VALUE : 0);
    topic.start(1, 2, 3);
    for (int node = 1; isWholeDisk && node <= 3; node++) {
      Path folder = SimulatedBroker.LOG_DIR;
      DirectorySurvey.read(
              topic.disk(node),
              node,
              List.of(folder),
              Optional.of(SimulatedBroker.ROOT.resolve("metadata")))
          .giveUp(topic.disk(node), folder);
    }
    if (isStoreDown) {
      topic.pass(40);
      assertThat(topic.tryProduce()).isNotEqualTo(ErrorCode.NONE);
      topic.kill(3, 2, 1);
      topic.cluster.bucket().calm();
      topic.start(1, 2, 3);
    }
    topic.pass(15);

    topic.assertHealed();
    assertThat(points(topic).getLast().logs().values())
        .singleElement()
        .extracting(SavedLog::endOffset)
        .isEqualTo(10L);
  }

  @ParameterizedTest
  @CsvSource({
    "remote.backup.enable,false,lacks remote.backup.enable",
    "remote.backup.key,QQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQQ,remote.backup.key or remote.backup.retention.ms differs"
  })
  void aBrokerWithOtherSettingsIsNamedBeforeItLeads(String name, String value, String trouble) {
    ReplicatedTopic topic = withGrace(0);
    topic.stop(3);
    topic.set(name, value);
    topic.start(3);
    topic.pass(3);

    assertThat(troubles(topic, 1)).singleElement().asString().contains("[3]", trouble);
  }

  @Test
  void anOfflinePartitionIsNamedWhileOthersAreSavedAndTheLastCompletePointStays() {
    ReplicatedTopic topic = withGrace(0);
    new Topics(topic.cluster.connect(1)).create("single", 4);
    topic.produce(1);
    topic.pass(15);
    String offline = "single-" + topic.partitionLedBy("single", 3);
    topic.kill(3);
    topic.produce(3);
    topic.pass(20);

    assertThat(troubles(topic, 2)).singleElement().asString().contains("the backup is 2", offline);
    assertThat(points(topic).getFirst().name().isComplete()).isTrue();
    RestorePoint newest = points(topic).getLast();
    assertThat(newest.gaps()).singleElement().asString().startsWith(offline + " (");
    assertThat(newest.logs().values()).hasSize(5).anyMatch(it -> it.endOffset() == 4);

    var all =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name("t")
            .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(4)));
    topic
        .cluster
        .connect(1)
        .ask(2, new DeleteRecordsRequest().timeoutMs(10_000).topics(List.of(all)));
    topic.pass(15);
    assertThat(points(topic)).hasSizeLessThan(15).first().matches(it -> it.name().isComplete());
    assertThat(
            topic.cluster.bucket().content().values().stream()
                .map(it -> StandardCharsets.ISO_8859_1.decode(it).toString()))
        .anyMatch(it -> it.contains("value-0000"))
        .noneMatch(it -> it.contains("value-0003"));

    topic.start(3);
    topic.pass(3);
    assertThat(troubles(topic, 2)).isEmpty();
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
            new TopicRestore(
                    operator,
                    cluster.bucket().connect(),
                    new SimulatedBroker(1).config().backup(),
                    RestorePoints.Choice.NEWEST,
                    _ -> {})
                .plan(known.clusterId(), "t", Optional.empty(), 3)
                .thenCompose(TopicRestore.Plan::seal)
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

  /** Leaves 3 of 5 records in the bucket, and a group at offset 5 whose coordinator is broker 5. */
  private static ReplicatedTopic loseAllReplicas() throws IOException {
    ReplicatedTopic topic = withGrace(0);
    topic.start(5);
    topic.produce(3);
    var replicas = new CreateTopicsRequest.CreatableReplicaAssignment().brokerIds(List.of(5, 1, 2));
    var minimum =
        new CreateTopicsRequest.CreatableTopicConfig().name("min.insync.replicas").value("1");
    var offsets =
        new CreateTopicsRequest.CreatableTopic()
            .name(InternalTopics.OFFSETS)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(replicas))
            .configs(List.of(minimum));
    topic.cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(offsets)));
    topic.pass(3);
    topic.cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    topic.tryProduce();
    topic.tryProduce();
    var position =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name("t")
            .partitions(
                List.of(new OffsetCommitRequest.OffsetCommitRequestPartition().committedOffset(5)));
    topic
        .cluster
        .connect(5)
        .ask(7, new OffsetCommitRequest().groupId("g").topics(List.of(position)));
    assertThat(committed(topic)).isEqualTo(5);
    topic.stop(1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, ReplicatedTopic.FOLDER, "delete");
    }
    topic.cluster.bucket().calm();
    return topic;
  }

  private static long committed(ReplicatedTopic topic) {
    OffsetFetchResponse answer =
        topic.cluster.connect(5).ask(7, new OffsetFetchRequest().groupId("g").topics(null));
    return answer.topics().getFirst().partitions().getFirst().committedOffset();
  }

  @Test
  void aRefillWaitsForACoordinatorOnAnotherBrokerAndRewindsItsGroups() throws IOException {
    ReplicatedTopic topic = loseAllReplicas();
    topic.kill(5);
    topic.start(1, 2, 3);
    topic.pass(30);
    assertThat(IntStream.rangeClosed(1, 3)).allMatch(it -> topic.read(it).isEmpty());

    topic.start(5);
    topic.pass(20);

    assertThat(committed(topic)).isEqualTo(3);
    assertThat(IntStream.rangeClosed(1, 3))
        .allMatch(it -> topic.read(it).equals(topic.acknowledged));
  }

  @Test
  void uncleanElectionsEndTheWaitForACoordinatorAndKeepTheRecords() throws IOException {
    ReplicatedTopic topic = loseAllReplicas();
    topic.kill(5);
    topic.start(1, 2, 3);
    topic.pass(10);
    var unclean =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 2)
            .resourceName("t")
            .configs(
                List.of(
                    new AlterConfigsRequest.AlterableConfig().name("retention.ms").value("-1"),
                    new AlterConfigsRequest.AlterableConfig()
                        .name("unclean.leader.election.enable")
                        .value("true")));
    topic.cluster.connect(1).ask(2, new AlterConfigsRequest().resources(List.of(unclean)));
    topic.pass(30);

    assertThat(IntStream.rangeClosed(1, 3))
        .allMatch(it -> topic.read(it).equals(topic.acknowledged));
  }

  @Test
  void aCoordinatorThatCannotRewindKeepsNoPartitionOffline() throws IOException {
    ReplicatedTopic topic = loseAllReplicas();
    topic.kill(5);
    topic.start(1, 2, 3);
    topic.cluster.await(
        topic.cluster.begin(
            5, Map.of("metadata.log.dir", SimulatedBroker.ROOT.resolve("metadata").toString())));
    topic.pass(20);

    assertThat(IntStream.rangeClosed(1, 3))
        .allMatch(it -> topic.read(it).equals(topic.acknowledged));
  }

  @Test
  void aNewBrokerJoinsBesideTheBackupAlsoWhileTheStoreIsDown() {
    ReplicatedTopic topic = withGrace(0);
    new Topics(topic.cluster.connect(1)).delete("t");
    topic.pass(3);

    topic.start(5);
    topic.cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    topic.start(6);

    DescribeClusterResponse known = topic.cluster.connect(6).ask(0, new DescribeClusterRequest());
    assertThat(known.brokers()).hasSize(6);
  }

  @Test
  void aClusterThatIsFormattedAnewBesideTheBackupIsRefused() {
    ReplicatedTopic old = withGrace(0);
    old.pass(3);
    SimulatedCluster empty = new SimulatedCluster(6);
    old.cluster.bucket().content().forEach(empty.bucket().connect()::put);
    Map<String, String> settings =
        Map.of(
            "remote.storage.url",
            "s3://bucket",
            "remote.backup.enable",
            "true",
            "remote.backup.key",
            "A".repeat(43));

    assertThatThrownBy(() -> empty.await(empty.begin(1, settings)))
        .hasStackTraceContaining("barnabas restore");
  }

  @Test
  void aRollingRestartRaisesNoAlertAndKeepsTheTimesInOrder() {
    ReplicatedTopic topic = withGrace(0);
    for (int node = 1; node <= 3; node++) {
      topic.stop(node);
      topic
          .cluster
          .world()
          .runFor(ReplicatedTopic.SECOND_NS / 10); // the new leader learns of its election
      topic.produce(1);
      topic.start(node);
      topic.pass(2);
      assertThat(IntStream.rangeClosed(1, 4)).allMatch(it -> troubles(topic, it).isEmpty());
      assertThat(points(topic)).extracting(it -> it.name().timeMs()).isSorted();
    }
  }
}
