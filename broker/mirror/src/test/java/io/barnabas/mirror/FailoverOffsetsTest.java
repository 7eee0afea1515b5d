package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.ConsumerProtocolAssignment;
import io.barnabas.protocol.message.ConsumerProtocolSubscription;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.barnabas.protocol.message.SyncGroupResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorWire;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A consumer that finds no usable offset starts at the end of the log by default. */
@Tag("slow")
class FailoverOffsetsTest {
  private final LinkedClusters both =
      new LinkedClusters(
          Map.of(),
          Map.of("offsets.topic.replication.factor", "1", "default.replication.factor", "2"));

  @Test
  void aGroupStartsAtTheBeginningOfEachPartitionThatItHasNoUsableOffsetFor() {
    both.create("t", 10);
    both.create("unread", 1);
    List.of("a", "b").forEach(it -> both.commit(both.source, it, "t", 5));
    both.commit(both.source, "stale", "t", 1);
    both.setShareStart(both.source, "queue", "t", 5);
    both.link(".*");
    both.commit(both.destination, "excluded", "t", 4);
    both.command(new MirrorCommand.Alter(Map.of("mirror.groups.exclude", "excluded"), List.of()));
    addPartition();
    // The mirror follows the log start offset at once, and the groups only with the next sync.
    new Topics(both.source).deleteRecords("t", 3);
    both.cluster.await(() -> both.progress().stream().anyMatch(it -> it.logStartOffset() == 3));
    assertThat(offsets("stale")).containsExactly(1L, -1L);

    failOver();

    assertThat(offsets("a")).containsExactly(5L, 0L);
    assertThat(offsets("b")).containsExactly(5L, 0L);
    assertThat(offsets("stale")).containsExactly(3L, 0L);
    assertThat(offsets("excluded")).containsExactly(4L, -1L);
    assertThat(offsets("new")).containsOnly(-1L);
    assertThat(both.offset("a", "unread")).isEqualTo(-1);
    assertThat(shareStarts("queue")).containsExactly(5L, 0L);
  }

  @Test
  void aGroupThatHasNotCommittedYetStartsAtTheBeginning() {
    both.create("t", 10);
    joinClassic("classic");
    join("modern", 0);
    join("gone", 0);
    both.link("t");
    join("gone", -1);
    both.settle();
    assertThat(both.differences()).isEmpty();
    both.killSource();
    both.restartCoordinator();

    failOver();

    assertThat(Stream.of("classic", "modern", "gone").map(it -> both.offset(it, "t")))
        .containsExactly(0L, 0L, -1L);
  }

  @Test
  void aCutoverGivesNoOffsetToAGroupThatNeverCommits() {
    both.create("t", 10);
    joinClassic("classic");
    both.link("t");

    both.change(MirrorCommand.Action.CUTOVER);
    both.awaitPromoted("t");

    assertThat(both.offset("classic", "t")).isEqualTo(-1);
  }

  @Test
  void anOfflineCoordinatorDelaysAFailoverButDoesNotPreventIt() {

    both.create("t", 10);
    List.of("a", "b").forEach(it -> both.commit(both.source, it, "t", 1));
    both.link("t");
    new Topics(both.source).deleteRecords("t", 3);
    both.cluster.await(() -> both.progress().stream().anyMatch(it -> it.logStartOffset() == 3));
    both.passMs(1_000); // for the follower to learn that
    both.killSource();
    both.cluster.kill(2);
    WireClient first = both.cluster.connect(1);
    both.passMs(20_000);

    both.destination = first;
    both.change(MirrorCommand.Action.FAILOVER);
    both.passMs(60_000);

    assertThat(
            MirrorWire.description(
                    first.ask(
                        4, MirrorWire.describe(LinkedClusters.LINK, MirrorDescription.Part.TOPICS)))
                .topics())
        .singleElement()
        .matches(it -> it.state() == MirrorState.PROMOTED);
    both.startSecondBroker();
    both.settle();
    assertThat(Stream.of("a", "b").map(it -> both.offset(it, "t"))).containsOnly(3L);
  }

  private void failOver() {
    both.killSource();
    both.change(MirrorCommand.Action.FAILOVER);
    both.awaitPromoted("t");
  }

  private void addPartition() {
    var topic = new CreatePartitionsTopic().name("t").count(2).assignments(null);
    both.source.ask(2, new CreatePartitionsRequest().topics(List.of(topic)));
    both.settle();
  }

  private void join(String group, int epoch) {
    var request =
        new ConsumerGroupHeartbeatRequest()
            .groupId(group)
            .memberId("m")
            .memberEpoch(epoch)
            .rebalanceTimeoutMs(300_000)
            .subscribedTopicNames(List.of("t"))
            .topicPartitions(List.of());
    both.cluster.await(
        () ->
            both.coordinator(both.source, group)
                    .<ConsumerGroupHeartbeatResponse>ask(1, request)
                    .errorCode()
                == 0);
  }

  private void joinClassic(String group) {
    WireClient coordinator = both.coordinator(both.source, group);
    both.passMs(1_000); // lets the coordinator load
    var protocol =
        new JoinGroupRequestProtocol()
            .name("range")
            .metadata(embedded(new ConsumerProtocolSubscription().topics(List.of("t"))));
    JoinGroupResponse joined =
        coordinator.ask(
            3,
            new JoinGroupRequest()
                .groupId(group)
                .protocolType("consumer")
                .sessionTimeoutMs(600_000)
                .rebalanceTimeoutMs(600_000)
                .protocols(List.of(protocol)));
    var partition =
        new ConsumerProtocolAssignment.TopicPartition().topic("t").partitions(List.of(0));
    var assignment =
        new SyncGroupRequestAssignment()
            .memberId(joined.memberId())
            .assignment(
                embedded(new ConsumerProtocolAssignment().assignedPartitions(List.of(partition))));
    SyncGroupResponse synced =
        coordinator.ask(
            2,
            new SyncGroupRequest()
                .groupId(group)
                .memberId(joined.memberId())
                .generationId(joined.generationId())
                .assignments(List.of(assignment)));
    assertThat(synced.errorCode()).isZero();
  }

  private static ByteBuffer embedded(Message message) {
    var out = new MessageWriter();
    out.writeShort((short) 0);
    message.write(out, (short) 0);
    return out.toOutbound().bytes();
  }

  private List<Long> offsets(String group) {
    var topic = new OffsetFetchRequestTopic().name("t").partitionIndexes(List.of(0, 1));
    OffsetFetchResponse response =
        both.coordinator(both.destination, group)
            .ask(7, new OffsetFetchRequest().groupId(group).topics(List.of(topic)));
    return response.topics().getFirst().partitions().stream()
        .map(OffsetFetchResponsePartition::committedOffset)
        .toList();
  }

  private List<Long> shareStarts(String group) {
    var asked = new DescribeShareGroupOffsetsRequestGroup().groupId(group).topics(null);
    DescribeShareGroupOffsetsResponse response =
        both.coordinator(both.destination, group)
            .ask(0, new DescribeShareGroupOffsetsRequest().groups(List.of(asked)));
    return response.groups().getFirst().topics().stream()
        .flatMap(it -> it.partitions().stream())
        .map(it -> it.startOffset())
        .toList();
  }
}
