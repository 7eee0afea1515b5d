package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that while a log's state is uncertain, no response makes clients skip records or duplicate
 * work.
 */
@Tag("slow")
class ClientsInAccidentsTest {
  private static final String GROUP = GroupTestClient.GROUP;
  private static final long EARLIEST = -2;
  private static final long LATEST = -1;

  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("segment.ms", "1000"),
          Map.of(
              "offsets.topic.num.partitions", "1",
              "share.coordinator.state.topic.num.partitions", "1",
              "share.coordinator.state.topic.replication.factor", "1",
              "share.coordinator.state.topic.min.isr", "1"));
  private final GroupTestClient member = new GroupTestClient(topic);

  @Test
  void aShareGroupWaitsForAFirstSegmentThatAnotherReplicaHas() throws IOException {
    Uuid id = shareWithoutFirstSegment("earliest");
    assertThat(member.shareFetch(id).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());

    topic.start(2, 3);
    topic.assertHealed();

    assertThat(member.shareFetch(id).acquiredRecords().getFirst().firstOffset()).isZero();
  }

  @Test
  void aShareGroupGoesOnWhenNoReplicaBringsTheFirstSegment() throws IOException {
    Uuid id = shareWithoutFirstSegment("earliest");
    member.shareFetch(id);

    topic.pass(31);

    assertThat(member.shareFetch(id).acquiredRecords().getFirst().firstOffset()).isEqualTo(3);
  }

  @Test
  void aShareGroupThatBeginsAtATimeWaitsForTheFirstSegmentToo() throws IOException {
    Uuid id = shareWithoutFirstSegment("by_duration:P36500D");
    assertThat(member.shareFetch(id).acquiredRecords()).isEmpty();

    topic.start(2, 3);
    topic.assertHealed();

    assertThat(member.shareFetch(id).acquiredRecords().getFirst().firstOffset()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {EARLIEST, 0})
  void aConsumerIsNotToldToBeginBehindAFirstSegmentThatAnotherReplicaHas(long timestamp)
      throws IOException {
    loseFirstSegment();
    assertThat(listOffset(timestamp).errorCode()).isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE.code());
    assertThat(listOffset(LATEST).offset()).isEqualTo(5);

    topic.start(2, 3);
    topic.assertHealed();

    assertThat(listOffset(timestamp).offset()).isZero();
  }

  @Test
  void theLaterStartIsListedWhenNoReplicaBringsTheFirstSegment() throws IOException {
    loseFirstSegment();

    topic.pass(31);

    assertThat(listOffset(EARLIEST).offset()).isEqualTo(3);
  }

  @Test
  void aCoordinatorWaitsForAFirstSegmentThatAnotherReplicaHas() throws IOException {
    loseFirstSegmentOfOffsets();
    assertThat(committed(1, GROUP).errorCode())
        .isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code());

    topic.start(2, 3);
    topic.pass(10);

    assertThat(committed(member.coordinator(), GROUP).topics()).hasSize(1);
  }

  @Test
  void aCoordinatorGoesOnWhenNoReplicaBringsTheFirstSegment() throws IOException {
    loseFirstSegmentOfOffsets();

    topic.pass(31);

    assertThat(committed(1, "later").topics()).hasSize(1);
  }

  @Test
  void aLeaderThatWaitsToCompareLogsDoesNotMakeConsumersResetTheirOffsets() throws IOException {
    topic.produce(5);
    topic.stop(3, 2, 1);
    topic.damage(1, FIRST_SEGMENT, "truncate 0");
    topic.start(1);
    topic.pass(2);

    assertThat(topic.partition().leader()).isEqualTo(1);
    assertThat(topic.fetch(1, 5).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());

    topic.start(2, 3);
    topic.assertHealed();
  }

  @Test
  void aMemberWhoseLeaveMayStillBeCommittedIsNotGivenItsPartitionsBack() {
    int node = member.coordinator();
    WireClient client = topic.cluster.connect(node);
    assertThat(heartbeat(client, 0).assignment().topicPartitions()).isNotEmpty();
    for (int other : List.of(1, 2, 3, 4, SimulatedCluster.CONTROLLER)) {
      if (other != node) {
        topic.cluster.link(node, other).cut();
        topic.cluster.link(other, node).cut();
      }
    }
    assertThat(heartbeat(client, -1).errorCode())
        .as("its commit times out")
        .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());

    assertThat(heartbeat(client, 0).errorCode())
        .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
    OffsetFetchResponse read = client.ask(5, new OffsetFetchRequest().groupId(GROUP).topics(null));
    assertThat(read.errorCode())
        .as("it may be deposed")
        .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
  }

  private static ConsumerGroupHeartbeatResponse heartbeat(WireClient client, int epoch) {
    var request = new ConsumerGroupHeartbeatRequest().groupId(GROUP).memberId("m");
    if (epoch == 0) {
      request.rebalanceTimeoutMs(60_000).subscribedTopicNames(List.of("t"));
      request.topicPartitions(List.of());
    }
    return client.ask(1, request.memberEpoch(epoch));
  }

  /**
   * Leaves broker 1 as the coordinator and only live replica, without the commit of {@link #GROUP}.
   */
  private void loseFirstSegmentOfOffsets() throws IOException {
    topic.create("__consumer_offsets", Map.of("segment.ms", "1000"));
    for (String group : List.of(GROUP, "later")) {
      topic.pass(2);
      var offset =
          new OffsetCommitRequestTopic()
              .name("t")
              .partitions(List.of(new OffsetCommitRequestPartition().committedOffset(1)));
      var commit = new OffsetCommitRequest().groupId(group).topics(List.of(offset));
      topic.cluster.connect(1).ask(7, commit);
    }
    topic.stop(3, 2, 1);
    Path folder = SimulatedBroker.LOG_DIR.resolve("__consumer_offsets-0");
    topic.damage(1, folder.resolve(FIRST_SEGMENT.getFileName()), "delete");
    topic.start(1);
    topic.pass(2);
  }

  private OffsetFetchResponse committed(int node, String group) {
    return topic.cluster.connect(node).ask(5, new OffsetFetchRequest().groupId(group).topics(null));
  }

  private ListOffsetsPartitionResponse listOffset(long timestamp) {
    var wanted =
        new ListOffsetsTopic()
            .name("t")
            .partitions(List.of(new ListOffsetsPartition().timestamp(timestamp)));
    var request = new ListOffsetsRequest().replicaId(-1).topics(List.of(wanted));
    ListOffsetsResponse response =
        topic.cluster.connect(topic.partition().leader()).ask(5, request);
    return response.topics().getFirst().partitions().getFirst();
  }

  /** Leaves broker 1 as the leader and only live replica, without offsets 0 to 2. */
  private void loseFirstSegment() throws IOException {
    topic.produce(3);
    topic.pass(2);
    topic.produce(2);
    topic.stop(3, 2, 1);
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.start(1);
    topic.cluster.await(() -> topic.partition().leader() == 1);
  }

  private Uuid shareWithoutFirstSegment(String reset) throws IOException {
    loseFirstSegment();
    return member.share(reset);
  }
}
