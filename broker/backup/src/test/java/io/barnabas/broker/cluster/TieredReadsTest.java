package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.barnabas.protocol.message.ShareFetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the responses to clients while part of a tiered log is slow or missing. */
class TieredReadsTest {
  @Test
  void aShareGroupSkipsDeletedRemoteRecordsWhileTheFirstSegmentIsAwaited() throws IOException {
    TieredTopic tiered =
        new TieredTopic(
            "offsets.topic.num.partitions=1",
            "share.coordinator.state.topic.num.partitions=1",
            "share.coordinator.state.topic.replication.factor=1",
            "share.coordinator.state.topic.min.isr=1");
    ReplicatedTopic topic = tiered.topic;
    tiered.fill(31).deleteRecords(9);
    topic.stop(3, 2, 1);
    Path first = ReplicatedTopic.FOLDER.resolve("%020d.log".formatted(tiered.localStart(1)));
    topic.damage(1, first, "delete");
    topic.start(1);
    topic.cluster.await(() -> topic.partition().leader() == 1);

    GroupTestClient member = new GroupTestClient(topic);
    ShareFetchResponse.PartitionData fetched = member.shareFetch(member.share("earliest"));

    assertThat(fetched.errorCode()).isZero();
    assertThat(fetched.acquiredRecords().getFirst().firstOffset()).isEqualTo(9);
  }

  @Test
  void aTieredLookUpEndsWithTheTimeOutOfItsRequest() {
    TieredTopic tiered = new TieredTopic().fill(31);
    tiered.bucket.delay(150_000_000, 150_000_000);

    var request = new ListOffsetsRequest().replicaId(-1);
    assertThat(listOffset(tiered.cluster, 0, request.timeoutMs(100)).errorCode())
        .isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    assertThat(listOffset(tiered.cluster, 0, request.timeoutMs(10_000)).errorCode()).isZero();
  }

  private static ListOffsetsPartitionResponse listOffset(
      SimulatedCluster cluster, long timestamp, ListOffsetsRequest request) {
    var wanted = List.of(new ListOffsetsPartition().timestamp(timestamp));
    request.topics(List.of(new ListOffsetsTopic().name("t").partitions(wanted)));
    ListOffsetsResponse response = cluster.connect(1).ask(11, request);
    return response.topics().getFirst().partitions().getFirst();
  }
}
