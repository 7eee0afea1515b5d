package io.barnabas.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatPaceTest {
  private static final List<String> TOPICS = List.of("t");

  @ParameterizedTest
  @CsvSource({
    "4, apache-kafka-java, 200",
    "0, '', 200",
    "3, librdkafka, 5000",
    "3, confluent-kafka-python, 5000",
    "3, yet-to-be-written, 5000",
    "-1, '', 5000"
  })
  void onlyAClientKnownToWaitForSlowResponsesGetsAShortInterval(
      int apiVersionsVersion, String software, int intervalMs) {
    SimulatedBroker broker =
        new SimulatedBroker(1)
            .set("offsets.topic.num.partitions", "1")
            .set("share.coordinator.state.topic.num.partitions", "1");
    broker.start();
    new Topics(broker.connect()).create("t", 1);
    var client = broker.connect();
    client.ask(6, new FindCoordinatorRequest().coordinatorKeys(List.of("g")));
    broker.runForMs(1_000);
    if (apiVersionsVersion >= 0) {
      client.ask(
          apiVersionsVersion,
          new ApiVersionsRequest().clientSoftwareName(software).clientSoftwareVersion("1"));
    }

    ConsumerGroupHeartbeatResponse consumer = client.ask(1, consumerJoin());
    ShareGroupHeartbeatResponse share = client.ask(1, shareJoin());
    StreamsGroupHeartbeatResponse streams = client.ask(0, streamsJoin());

    assertThat(
            List.of(
                consumer.heartbeatIntervalMs(),
                share.heartbeatIntervalMs(),
                streams.heartbeatIntervalMs()))
        .containsOnly(intervalMs);
  }

  private static ConsumerGroupHeartbeatRequest consumerJoin() {
    return new ConsumerGroupHeartbeatRequest()
        .groupId("consumer")
        .memberId("a")
        .rebalanceTimeoutMs(60_000)
        .subscribedTopicNames(TOPICS)
        .topicPartitions(List.of());
  }

  private static ShareGroupHeartbeatRequest shareJoin() {
    return new ShareGroupHeartbeatRequest()
        .groupId("share")
        .memberId("a")
        .subscribedTopicNames(TOPICS);
  }

  private static StreamsGroupHeartbeatRequest streamsJoin() {
    Subtopology only = new Subtopology().subtopologyId("0").sourceTopics(TOPICS);
    return new StreamsGroupHeartbeatRequest()
        .groupId("streams")
        .memberId("a")
        .processId("a")
        .rebalanceTimeoutMs(60_000)
        .topology(new Topology().subtopologies(List.of(only)))
        .activeTasks(List.of())
        .standbyTasks(List.of())
        .warmupTasks(List.of());
  }
}
