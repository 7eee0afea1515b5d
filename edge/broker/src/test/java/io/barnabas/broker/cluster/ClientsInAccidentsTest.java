package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * While the state of a log is open, clients are told nothing that makes them skip or share work.
 */
class ClientsInAccidentsTest {
  private static final String GROUP = "g";
  private static final byte GROUP_RESOURCE = 32;

  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("segment.ms", "1000"),
          Map.of(
              "offsets.topic.num.partitions", "1",
              "share.coordinator.state.topic.num.partitions", "1",
              "share.coordinator.state.topic.replication.factor", "1",
              "share.coordinator.state.topic.min.isr", "1"));

  @Test
  void aShareGroupWaitsForAFirstSegmentThatAnotherReplicaHas() throws IOException {
    Uuid id = shareWithoutFirstSegment();
    assertThat(shareFetch(id).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());

    topic.start(2, 3);
    topic.assertHealed();

    assertThat(shareFetch(id).acquiredRecords().getFirst().firstOffset()).isZero();
  }

  @Test
  void aShareGroupGoesOnWhenNoReplicaBringsTheFirstSegment() throws IOException {
    Uuid id = shareWithoutFirstSegment();
    shareFetch(id);

    topic.pass(31);

    assertThat(shareFetch(id).acquiredRecords().getFirst().firstOffset()).isEqualTo(3);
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
    int node = coordinator();
    WireClient client = topic.cluster.connect(node);
    assertThat(heartbeat(client, 0).assignment().topicPartitions()).isNotEmpty();
    for (int other : List.of(1, 2, 3, 4, SimulatedCluster.CONTROLLER)) {
      if (other != node) {
        topic.cluster.link(node, other).cut();
        topic.cluster.link(other, node).cut();
      }
    }
    assertThat(heartbeat(client, -1).errorCode()).isEqualTo(ErrorCode.NOT_COORDINATOR.code());

    assertThat(heartbeat(client, 0).errorCode())
        .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
    OffsetFetchResponse read = client.ask(5, new OffsetFetchRequest().groupId(GROUP).topics(null));
    assertThat(read.errorCode()).as("reads go on").isZero();
  }

  private static ConsumerGroupHeartbeatResponse heartbeat(WireClient client, int epoch) {
    var request = new ConsumerGroupHeartbeatRequest().groupId(GROUP).memberId("m");
    if (epoch == 0) {
      request.rebalanceTimeoutMs(60_000).subscribedTopicNames(List.of("t"));
      request.topicPartitions(List.of());
    }
    return client.ask(1, request.memberEpoch(epoch));
  }

  private int coordinator() {
    var request = new FindCoordinatorRequest().key(GROUP);
    topic.cluster.connect(4).ask(3, request);
    topic.pass(2);
    return topic.cluster.connect(4).<FindCoordinatorResponse>ask(3, request).nodeId();
  }

  /** Broker 1 leads alone, and lacks offsets 0 to 2. Returns the topic's id. */
  private Uuid shareWithoutFirstSegment() throws IOException {
    topic.produce(3);
    topic.pass(2);
    topic.produce(2);
    topic.stop(3, 2, 1);
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.start(1);
    var earliest = new AlterableConfig().name("share.auto.offset.reset").value("earliest");
    var group = new AlterConfigsResource().resourceType(GROUP_RESOURCE).resourceName(GROUP);
    topic
        .cluster
        .connect(4)
        .ask(
            1,
            new IncrementalAlterConfigsRequest()
                .resources(List.of(group.configs(List.of(earliest)))));
    var join = new ShareGroupHeartbeatRequest().groupId(GROUP).memberId("m");
    ShareGroupHeartbeatResponse joined =
        topic.cluster.connect(coordinator()).ask(1, join.subscribedTopicNames(List.of("t")));
    return joined.assignment().topicPartitions().getFirst().topicId();
  }

  private ShareFetchResponse.PartitionData shareFetch(Uuid topicId) {
    var wanted =
        new ShareFetchRequest.FetchTopic()
            .topicId(topicId)
            .partitions(List.of(new ShareFetchRequest.FetchPartition()));
    var request = new ShareFetchRequest().groupId(GROUP).memberId("m").topics(List.of(wanted));
    ShareFetchResponse response =
        topic
            .cluster
            .connect(topic.partition().leader())
            .ask(2, request.maxWaitMs(1_000).maxRecords(100));
    return response.responses().getFirst().partitions().getFirst();
  }
}
