package io.barnabas.mirror;

import static io.barnabas.mirror.FailedOverTopic.STANDBY;
import static io.barnabas.mirror.FailedOverTopic.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.RestorePoints;
import io.barnabas.backup.TopicRestore;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FailbackTest {
  private static final String BUCKET = "+remote.storage.url=s3://bucket";
  private static final String OFTEN = "+remote.log.manager.task.interval.ms=300";

  @ParameterizedTest
  @CsvSource({"4, 6", "3, 1", "0, 2", "4, 0"})
  void eachReplicaSetsTheTailAsideAndCopiesTheRest(int same, int lost) throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(same, lost);
    try (Warnings warnings = new Warnings()) {
      topic.failBack(1);
      topic.assertFailedBack(numbered("lost", lost));
      assertThat(warnings.with("stay in /disk/data/t-0.diverged")).hasSize(lost == 0 ? 0 : 3);
      topic.failBack(2);
      topic.restartAll();
      topic.assertFailedBack(numbered("lost", lost));
      assertThat(warnings.with("ERROR")).isEmpty();
    }
  }

  @Test
  void theEndsOfAnEarlierRoundAreRefusedOnBothSides() throws IOException {
    var topic = new FailedOverTopic(1, 1).diverge(4, 2);
    topic.failBack(1);
    topic.promote(1);
    topic.produce(1, "back", 3);
    topic.produce(STANDBY, "late", 1);
    assertRefused(topic, 1, "run the failback on the other cluster");
    topic.failBack(STANDBY);
    topic.assertEqualLogs();
    assertThat(topic.setAside(STANDBY)).containsExactly("late0");
    topic.promote(STANDBY);
    assertRefused(topic, STANDBY, "run the failback on the other cluster");
    topic.failBack(1);
    topic.assertFailedBack(numbered("lost", 2));
  }

  private static void assertRefused(FailedOverTopic topic, int node, String cause) {
    Map<Long, String> before = topic.read(node);
    assertThatThrownBy(() -> topic.failBack(node)).hasMessageContaining(cause);
    topic.pass(1);
    assertThat(MirrorTopic.isReadOnly(topic.image(node), "t")).isFalse();
    assertThat(topic.read(node)).isEqualTo(before);
  }

  @Test
  void aTopicThatTheLinkDoesNotSelectStaysAsItIs() {
    var topic = new FailedOverTopic(1, 1);
    topic.diverge(2, 1);
    assertRefused(topic, STANDBY, "has no topic that was a mirror of this cluster");
    topic.command(1, new MirrorCommand.Alter(Map.of("mirror.topics.include", "other"), List.of()));
    assertRefused(topic, 1, "and that the link selects");
    topic.command(1, new MirrorCommand.Alter(Map.of("mirror.topics.exclude", "t"), List.of()));
    assertThatThrownBy(() -> topic.command(1, new MirrorCommand.Failback(List.of("t"))))
        .hasMessageContaining("the link excludes it");
  }

  @Test
  void onlyAPromotedCopyOfThisVeryTopicCounts() {
    var topic = new FailedOverTopic(1, 1);
    assertRefused(topic, 1, "the source still mirrors it");
    topic.diverge(2, 1);
    assertRefused(topic, STANDBY, "has no topic that was a mirror of this cluster");
    assertThatThrownBy(() -> topic.command(1, new MirrorCommand.Failback(List.of("t", "u"))))
        .hasMessageContaining("u: the source has no such topic");
    recreate(topic);
    assertRefused(topic, 1, "was deleted here");
    topic.cluster.kill(STANDBY);
    assertRefused(topic, 1, "127.0.0.1:" + SimulatedCluster.port(STANDBY));
  }

  private static void recreate(FailedOverTopic topic) {
    Topics topics = new Topics(topic.cluster.connect(1));
    topics.delete("t");
    topics.create("t", 1, Map.of("retention.ms", "-1"));
    topic.pass(1);
    topic.produce(1, "other", 2);
  }

  @Test
  void theSourceNeedsAtLeastAsManyPartitions() throws IOException {
    var topic = new FailedOverTopic(1, 1).diverge(4, 2);
    grow(topic, 1, 2);
    assertRefused(topic, 1, "2 partitions here and 1 at the source");
    grow(topic, STANDBY, 3);
    topic.failBack(1);
    topic.assertFailedBack(numbered("lost", 2));
    assertThat(topic.mirror(1).partitions())
        .map(it -> it.cut().offset())
        .containsExactly(4L, 0L, -1L);
  }

  private static void grow(FailedOverTopic topic, int node, int count) {
    topic
        .cluster
        .connect(node)
        .ask(
            3,
            new CreatePartitionsRequest()
                .topics(
                    List.of(
                        new CreatePartitionsRequest.CreatePartitionsTopic()
                            .name("t")
                            .count(count)
                            .assignments(null))));
    topic.pass(1);
  }

  @Test
  void valuesThatTheTailHasCompactedAwayComeBack() throws IOException {
    var topic =
        new FailedOverTopic(1, 1, "cleanup.policy=compact", "min.cleanable.dirty.ratio=0")
            .diverge(4, 12);
    topic.pass(5);
    assertThat(topic.read(1).values()).doesNotContain("same3");
    topic.failBack(1);
    topic.pass(5);
    assertThat(topic.read(1).values())
        .contains("same3", "new1")
        .noneMatch(it -> it.startsWith("lost"));
    assertThat(topic.setAside(1)).isEqualTo(numbered("lost", 12));
  }

  @Test
  void aTransactionThatCommittedInTheTailIsAbortedAsAtTheSource() {
    var topic = new FailedOverTopic(1, 1);
    var producer = new TransactionalProducer(topic.cluster.world(), topic.cluster.connect(1), "p");
    assertThat(producer.write("t", 0)).isEqualTo(ErrorCode.NONE);
    topic.diverge(0, 0);
    producer.end(true);
    topic.pass(1);
    assertThat(producer.write("t", 0)).isEqualTo(ErrorCode.NONE);
    producer.end(false);
    topic.pass(1);
    assertThat(producer.write("t", 0)).isEqualTo(ErrorCode.NONE);
    topic.failBack(1);
    topic.pass(80); // the open transaction times out
    topic.assertEqualLogs();
    assertThat(topic.fetch(1, 0).abortedTransactions())
        .map(it -> it.firstOffset())
        .containsExactly(0L);
    assertThat(topic.fetch(1, 0).lastStableOffset())
        .isEqualTo(topic.fetch(STANDBY, 0).highWatermark());
  }

  @Test
  void aTieredTopicLosesTheTailInItsBucketToo() throws IOException {
    var topic =
        new FailedOverTopic(
                1, 3, BUCKET, OFTEN, "remote.storage.enable=true", "local.retention.bytes=800")
            .diverge(22, 7);
    topic.pass(5);
    topic.failBack(1);
    topic.produce(STANDBY, "more", 30);
    topic.pass(10);
    topic.assertFailedBack(numbered("lost", 7));
    assertThat(topic.cluster.bucket().content().keySet())
        .anyMatch(it -> it.endsWith("22.diverged"));
  }

  @Test
  void aTieredTopicThatIsAllLocalIsCopiedAnew() throws IOException {
    var topic =
        new FailedOverTopic(
                1, 3, BUCKET, OFTEN, "remote.storage.enable=true", "local.retention.bytes=800")
            .diverge(0, 7);
    topic.pass(5);
    topic.failBack(1);
    topic.produce(STANDBY, "more", 30);
    topic.pass(10);
    topic.assertFailedBack(numbered("lost", 7));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void aRestoreFromTheBackupLacksTheTail(int same) {
    var topic =
        new FailedOverTopic(
                1,
                1,
                BUCKET,
                "+remote.backup.enable=true",
                "+remote.backup.key=" + "A".repeat(43),
                "+remote.backup.max.lag.ms=2000")
            .diverge(same, 6);
    SimulatedCluster cluster = topic.cluster;
    topic.pass(4);
    topic.failBack(1);
    topic.promote(1);
    topic.pass(4);
    new Topics(cluster.connect(1)).delete("t");
    topic.pass(4);
    Shard tool =
        cluster.world().start(cluster.world().newVolume(Path.of("/tool")), 1).shards().getFirst();
    var restored =
        cluster.await(
            new TopicRestore(
                    tool,
                    cluster.bucket().connect(),
                    new SimulatedBroker(1).config().backup(),
                    RestorePoints.Choice.NEWEST,
                    _ -> {})
                .plan(topic.image(1).clusterId(), "t", Optional.empty(), 1)
                .thenCompose(TopicRestore.Plan::seal)
                .toCompletableFuture());
    CreateTopicsResponse created =
        cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(restored)));
    assertThat(created.topics().getFirst().errorMessage()).isNull();
    topic.pass(1);
    topic.assertEqualLogs();
  }

  @Test
  void aTailThatIsOnlyInTheBucketIsRefused() {
    var topic =
        new FailedOverTopic(
                1, 3, BUCKET, OFTEN, "remote.storage.enable=true", "local.retention.bytes=200")
            .diverge(4, 20);
    topic.pass(10);
    assertRefused(topic, 1, "only in remote storage");
  }

  @Test
  void groupsInTheTailGoBackToTheCutOnceTheirMembersHaveLeft() {
    var topic = new FailedOverTopic(1, 3).diverge(4, 6);
    Map.of("a", 9, "b", 5, "c", 10, "d", 2)
        .forEach((group, offset) -> commit(topic, 1, group, offset));
    WireClient shares = coordinator(topic, 1, "s");
    shares.ask(
        0,
        new AlterShareGroupOffsetsRequest()
            .groupId("s")
            .topics(
                List.of(
                    new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic()
                        .topicName("t")
                        .partitions(
                            List.of(
                                new AlterShareGroupOffsetsRequest
                                        .AlterShareGroupOffsetsRequestPartition()
                                    .startOffset(9))))));
    var member =
        new ShareGroupHeartbeatRequest()
            .groupId("s")
            .memberId("m")
            .subscribedTopicNames(List.of("t"));
    shares.ask(1, member);
    assertRefused(topic, 1, "the group s consumes it in this cluster");
    assertThat(committed(topic, 1, "a")).isEqualTo(9);

    shares.ask(1, member.memberEpoch(-1));
    topic.failBack(1);
    topic.assertEqualLogs();
    assertThat(Stream.of("a", "b", "c", "d").map(it -> committed(topic, 1, it)))
        .containsExactly(4L, 4L, 4L, 2L);
    DescribeShareGroupOffsetsResponse described =
        shares.ask(
            0,
            new DescribeShareGroupOffsetsRequest()
                .groups(
                    List.of(
                        new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup()
                            .groupId("s")
                            .topics(null))));
    assertThat(
            described.groups().getFirst().topics().getFirst().partitions().getFirst().startOffset())
        .isEqualTo(4);
  }

  @Test
  void aRecoveryCopiesARecreatedTopicAnewAndLeavesAHealthyOneAlone() throws IOException {
    var topic = new FailedOverTopic(1, 1);
    topic.produce(1, "same", 5);
    commit(topic, STANDBY, "g", 5);
    topic.command(STANDBY, new MirrorCommand.Recover(List.of("t")));
    topic.pass(1);
    assertThat(topic.setAside(STANDBY)).isEmpty();
    recreate(topic);
    topic.pass(15);
    topic.command(STANDBY, new MirrorCommand.Recover(List.of("t")));
    topic.assertEqualLogs();
    assertThat(topic.setAside(STANDBY)).isEqualTo(numbered("same", 5));
    assertThat(committed(topic, STANDBY, "g")).isZero();
    assertThatThrownBy(() -> topic.command(1, new MirrorCommand.Recover(List.of("t"))))
        .hasMessageContaining("not a mirror topic of link");
  }

  @Test
  void aFailbackGoesOnBehindWhatTheStandbyHasDeleted() throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(4, 1);
    topic.deleteRecords(STANDBY, 6);
    topic.failBack(1);
    topic.pass(5);
    for (int node : topic.nodes()) {
      assertThat(topic.fetch(node, 6).highWatermark()).isEqualTo(7);
      assertThat(topic.setAside(node)).containsExactly("lost0");
    }
  }

  @Test
  void consumersThatHaveReadNoTailHoldNoFailback() {
    var topic = new FailedOverTopic(1, 1).diverge(4, 0);
    var member =
        new ShareGroupHeartbeatRequest()
            .groupId("s")
            .memberId("m")
            .subscribedTopicNames(List.of("t"));
    coordinator(topic, 1, "s").ask(1, member);

    topic.failBack(1);

    topic.assertEqualLogs();
  }

  @Test
  void aConnectWorkerHoldsNoFailback() throws IOException {
    var topic = new FailedOverTopic(1, 1).diverge(4, 2);
    var protocol =
        new JoinGroupRequest.JoinGroupRequestProtocol()
            .name("sessioned")
            .metadata(ByteBuffer.allocate(1));
    JoinGroupResponse joined =
        coordinator(topic, 1, "workers")
            .ask(
                3,
                new JoinGroupRequest()
                    .groupId("workers")
                    .sessionTimeoutMs(60_000)
                    .rebalanceTimeoutMs(60_000)
                    .protocolType("connect")
                    .protocols(List.of(protocol)));
    assertThat(joined.errorCode()).isZero();

    topic.failBack(1);

    topic.assertFailedBack(numbered("lost", 2));
  }

  @Test
  void aGroupThatOnlyTheOldPrimaryKnowsKeepsItsOffsetAndHoldsNoCutover() {
    var topic = new FailedOverTopic(1, 1).diverge(4, 0);
    commit(topic, 1, "idle", 3);
    topic.failBack(1);

    cutOver(topic);

    assertThat(committed(topic, 1, "idle")).isEqualTo(3);
  }

  /** Each cluster rolls its own segments, so retention leaves different log start offsets. */
  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void recordsThatOnlyTheSourceHasKeptHoldACutoverForAGroupThatIsDueThem(
      long offset, boolean passes) {
    var topic = new FailedOverTopic(1, 1).diverge(6, 0);
    topic.deleteRecords(1, 4);
    topic.deleteRecords(STANDBY, 2);
    commit(topic, STANDBY, "slow", offset);
    topic.failBack(1);

    topic.command(1, new MirrorCommand.Change(MirrorCommand.Action.CUTOVER, List.of()));
    topic.pass(10);

    assertThat(topic.mirror(1).isPromoted()).isEqualTo(passes);
  }

  private static void cutOver(FailedOverTopic topic) {
    topic.command(1, new MirrorCommand.Change(MirrorCommand.Action.CUTOVER, List.of()));
    topic.cluster.await(() -> topic.mirror(1).isPromoted());
  }

  private static WireClient coordinator(FailedOverTopic topic, int node, String group) {
    WireClient client = topic.cluster.connect(node);
    var find = new FindCoordinatorRequest().key(group);
    client.ask(3, find);
    topic.pass(1);
    return topic.cluster.connect(client.<FindCoordinatorResponse>ask(3, find).nodeId());
  }

  private static void commit(FailedOverTopic topic, int node, String group, long offset) {
    var request =
        new OffsetCommitRequest()
            .groupId(group)
            .topics(
                List.of(
                    new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .name("t")
                        .partitions(
                            List.of(
                                new OffsetCommitRequest.OffsetCommitRequestPartition()
                                    .committedOffset(offset)))));
    assertThat(LinkedClusters.error(coordinator(topic, node, group).ask(8, request)))
        .isEqualTo(ErrorCode.NONE);
  }

  private static long committed(FailedOverTopic topic, int node, String group) {
    OffsetFetchResponse response =
        coordinator(topic, node, group)
            .ask(7, new OffsetFetchRequest().groupId(group).topics(null));
    return response.topics().getFirst().partitions().getFirst().committedOffset();
  }
}
