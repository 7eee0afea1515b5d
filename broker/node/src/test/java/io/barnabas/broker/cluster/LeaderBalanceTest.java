package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.config.PropertiesText;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 is the preferred leader of twelve partitions, and loses one leadership in a restart. */
class LeaderBalanceTest {
  @ParameterizedTest
  @CsvSource({
    "'', 1",
    "auto.leader.rebalance.enable=false, 2",
    "leader.imbalance.per.broker.percentage=10, 2",
    "leader.imbalance.per.broker.percentage=5, 1"
  })
  void leadershipReturnsUnlessASettingSaysOtherwise(String line, int leader) {
    SimulatedCluster cluster = new SimulatedCluster(3);
    cluster.stop(SimulatedCluster.CONTROLLER);
    cluster.await(
        cluster.begin(
            SimulatedCluster.CONTROLLER,
            PropertiesText.parse(line, List.of("leader.imbalance.check.interval.seconds=2"))));
    cluster.start(1, 2);
    cluster
        .connect(1)
        .ask(7, new CreateTopicsRequest().topics(List.of(topic("t", 1, 1, 2), topic("u", 11, 1))));
    cluster.world().runFor(1_000_000_000L);

    cluster.stop(1);
    cluster.await(() -> leaderOf(cluster) == 2);
    cluster.start(1);
    cluster.world().runFor(8_000_000_000L);

    assertThat(leaderOf(cluster)).isEqualTo(leader);
  }

  private static CreatableTopic topic(String name, int partitions, Integer... replicas) {
    return new CreatableTopic()
        .name(name)
        .numPartitions(-1)
        .replicationFactor((short) -1)
        .assignments(
            IntStream.range(0, partitions)
                .mapToObj(
                    it ->
                        new CreatableReplicaAssignment()
                            .partitionIndex(it)
                            .brokerIds(List.of(replicas)))
                .toList());
  }

  private static int leaderOf(SimulatedCluster cluster) {
    var topic = new MetadataRequest.MetadataRequestTopic().name("t");
    MetadataResponse response =
        cluster.connect(2).ask(9, new MetadataRequest().topics(List.of(topic)));
    return response.topics().getFirst().partitions().getFirst().leaderId();
  }
}
