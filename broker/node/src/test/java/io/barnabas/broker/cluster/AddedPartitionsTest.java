package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AddedPartitionsTest {
  private final ReplicatedTopic topic = new ReplicatedTopic(Map.of(), Map.of());
  private final GroupTestClient group = new GroupTestClient(topic);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoppedGroupGetsTheStartOfANewPartition(boolean isCoordinatorCutOff) {
    int coordinator = group.coordinator();
    for (int epoch : List.of(0, -1)) {
      var heartbeat =
          new ConsumerGroupHeartbeatRequest()
              .groupId(GroupTestClient.GROUP)
              .memberId("m")
              .memberEpoch(epoch)
              .rebalanceTimeoutMs(1_000)
              .subscribedTopicNames(List.of("t"))
              .topicPartitions(List.of());
      topic.cluster.connect(coordinator).ask(1, heartbeat);
    }
    group.commit("t", 7);
    if (isCoordinatorCutOff) {
      topic.cluster.pause(coordinator, 12 * ReplicatedTopic.SECOND_NS);
    }

    var growth = new CreatePartitionsTopic().name("t").count(2).assignments(null);
    topic
        .cluster
        .connect(coordinator % 4 + 1)
        .ask(3, new CreatePartitionsRequest().topics(List.of(growth)));
    topic.pass(20);

    assertThat(group.committed("t", 1)).isZero();
    assertThat(group.committed("t", 0)).isEqualTo(7);
  }
}
