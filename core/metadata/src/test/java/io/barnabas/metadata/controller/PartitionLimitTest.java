package io.barnabas.metadata.controller;

import static io.barnabas.metadata.controller.ControllerFixture.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PartitionLimitTest {
  private static final short OK = 0;
  private static final short REFUSED = ErrorCode.POLICY_VIOLATION.code();

  private final ControllerFixture cluster =
      new ControllerFixture(7, Map.of("max.broker.partitions", "10"));

  @BeforeEach
  void fill() {
    cluster.registerBrokers(1);
    assertThat(create(topic("first", 6, 1))).containsExactly(OK);
  }

  private List<Short> create(CreatableTopic... topics) {
    return cluster.create(topics).topics().stream().map(CreatableTopicResult::errorCode).toList();
  }

  @Test
  void theTopicsOfARequestCountTogetherAndInternalOnesAlwaysFit() {
    assertThat(
            create(
                topic("a", 3, 1),
                topic("b", 2, 1),
                topic("c", 1, 1),
                topic("__consumer_offsets", 50, 1)))
        .containsExactly(OK, REFUSED, OK, OK);
  }

  @Test
  void aBackupLeavesRoomForFewerReplicas() {
    Map<String, String> backup =
        Map.of(
            "remote.storage.url",
            "s3://bucket",
            "remote.backup.enable",
            "true",
            "remote.backup.key",
            "A".repeat(43));
    var host = new HostDefaults(1, "data");
    long without = PartitionLimit.of(BrokerConfig.parse(Map.of(), host), ResourceBudget.DEFAULT);

    assertThat(PartitionLimit.of(BrokerConfig.parse(backup, host), ResourceBudget.DEFAULT))
        .isEqualTo(without / 2);
  }

  @Test
  void deletingMakesRoom() {
    cluster.crashAndReopen();
    assertThat(create(topic("a", 10, 1))).containsExactly(REFUSED);
    cluster.run(new Command.DeleteTopics(new DeleteTopicsRequest().topicNames(List.of("first"))));
    assertThat(create(topic("a", 10, 1))).containsExactly(OK);
    assertThat(cluster.controller.image().topics().partitionCount()).isEqualTo(10);
  }

  @Test
  void addingPartitionsIsRefusedWithTheLimit() {
    var request =
        new CreatePartitionsRequest()
            .topics(List.of(new CreatePartitionsTopic().name("first").count(11)));
    assertThat(
            cluster.run(new Command.CreatePartitions(request)).results().getFirst().errorMessage())
        .startsWith("Broker 1 would have 11 partitions, and the limit is 10.");
  }

  @Test
  void aFullBrokerCanHandPartitionsOverButTakesNone() {
    cluster.registerBrokers(2);
    assertThat(create(topic("spread", 8, 1))).containsExactly(OK);
    int onSecond =
        cluster.controller.image().topics().find("spread").partition(0).leader() == 2 ? 0 : 1;
    assertThat(move("spread", onSecond, 1)).isEqualTo(REFUSED);
    assertThat(move("first", 0, 2)).isEqualTo(OK);
  }

  private short move(String topic, int partition, int broker) {
    var wish = new ReassignablePartition().partitionIndex(partition).replicas(List.of(broker));
    var request =
        new AlterPartitionReassignmentsRequest()
            .topics(List.of(new ReassignableTopic().name(topic).partitions(List.of(wish))));
    return cluster
        .run(new Command.AlterReassignments(request))
        .responses()
        .getFirst()
        .partitions()
        .getFirst()
        .errorCode();
  }
}
