package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulated.SimulatedLink;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 leads the topics t and safe. Clients still reach it while it is cut off from others. */
@Tag("slow")
class LeaderAcksTest {
  private final ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);

  private void produceWithLeaderAck(int count) {
    for (int i = 0; i < count; i++) {
      ProduceResponse response =
          topic.cluster.connect(1).ask(9, Topics.request(1, "t", Map.of(0, topic.nextBatch())));
      if (response.responses().getFirst().partitionResponses().getFirst().errorCode() == 0) {
        topic.acknowledged.add("value-%04d".formatted(topic.acknowledged.size()));
      }
      topic.cluster.world().runFor(ReplicatedTopic.SECOND_NS / 10);
    }
  }

  private List<SimulatedLink> cutOff(boolean fromController) {
    List<SimulatedLink> links =
        IntStream.of(2, 3, fromController ? SimulatedCluster.CONTROLLER : 2)
            .boxed()
            .flatMap(it -> Stream.of(topic.cluster.link(1, it), topic.cluster.link(it, 1)))
            .toList();
    links.forEach(SimulatedLink::cut);
    return links;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCutThatKafkaSitsOutLosesNoRecordAndMovesOnlyOtherTopics(boolean fromController) {
    topic.create("safe", Map.of("min.insync.replicas", "2"));
    topic.pass(10);
    produceWithLeaderAck(10);
    List<SimulatedLink> links = cutOff(fromController);
    produceWithLeaderAck(60);
    assertThat(topic.partitionLedBy("safe", 1)).isNegative();
    links.forEach(SimulatedLink::heal);

    assertThat(topic.acknowledged).hasSizeGreaterThan(20);
    topic.assertHealed();
  }

  @Test
  void aKilledLeaderIsReplacedAtOnce() {
    produceWithLeaderAck(10);
    topic.cluster.kill(1);
    topic.pass(1);
    assertThat(topic.partition().leader()).isEqualTo(2);
  }

  @Test
  void aTopicIsForgottenAfterTwoMinutes() {
    produceWithLeaderAck(1);
    topic.pass(121);
    cutOff(false);
    topic.pass(6);
    assertThat(topic.partition().leader()).isEqualTo(2);
  }
}
