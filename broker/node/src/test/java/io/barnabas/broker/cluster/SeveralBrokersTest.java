package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Brokers in processes of their own that follow one controller. */
class SeveralBrokersTest {
  private final SimulatedCluster cluster = new SimulatedCluster(3);

  private MetadataResponse metadata(int node, String... topics) {
    List<MetadataRequestTopic> asked =
        List.of(topics).stream().map(name -> new MetadataRequestTopic().name(name)).toList();
    return cluster
        .connect(node)
        .ask(9, new MetadataRequest().topics(asked).allowAutoTopicCreation(false));
  }

  private List<Integer> brokersSeenBy(int node) {
    return metadata(node).brokers().stream().map(MetadataResponseBroker::nodeId).toList();
  }

  private List<MetadataResponsePartition> partitions(int node) {
    return metadata(node, "t").topics().getFirst().partitions();
  }

  private void create(int throughNode, int partitions, int replicas) {
    WireClient client = cluster.connect(throughNode);
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(partitions)
            .replicationFactor((short) replicas);
    CreateTopicsResponse response = client.ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    assertThat(response.topics().getFirst().errorMessage()).isNull();
  }

  @Test
  void allBrokersSeeTheSameClusterAndLeadTheirShare() {
    cluster.start(1, 2, 3);
    cluster.await(() -> brokersSeenBy(1).equals(List.of(1, 2, 3)));
    cluster.await(() -> brokersSeenBy(3).equals(List.of(1, 2, 3)));
    create(2, 6, 3);
    cluster.await(() -> partitions(1).size() == 6);
    assertThat(partitions(1).stream().map(MetadataResponsePartition::leaderId))
        .containsExactlyInAnyOrder(1, 1, 2, 2, 3, 3);
    cluster.await(() -> partitions(3).equals(partitions(1)));
  }

  @Test
  void othersLeadSoonWhenAProcessDies() {
    cluster.start(1, 2, 3);
    create(1, 6, 3);
    cluster.await(() -> partitions(3).size() == 6);
    long killedNs = cluster.world().nowNs();
    cluster.kill(2);
    cluster.await(() -> partitions(3).stream().noneMatch(partition -> partition.leaderId() == 2));
    assertThat(cluster.world().nowNs() - killedNs).isLessThan(1_000_000_000L);
    assertThat(brokersSeenBy(3)).containsExactly(1, 3);
    cluster.start(2);
    cluster.await(() -> brokersSeenBy(3).equals(List.of(1, 2, 3)));
    cluster.await(
        () -> partitions(3).stream().filter(partition -> partition.leaderId() == 2).count() == 2);
  }

  @Test
  void othersLeadBeforeABrokerStops() {
    cluster.start(1, 2, 3);
    create(1, 6, 3);
    cluster.stop(2);
    cluster.await(
        () ->
            partitions(3).stream()
                .allMatch(partition -> List.of(1, 3).contains(partition.leaderId())));
  }

  @Test
  void aCoordinatorsTopicGetsMoreReplicasWhenBrokersJoin() {
    cluster.start(1);
    FindCoordinatorRequest question =
        new FindCoordinatorRequest().keyType((byte) 0).coordinatorKeys(List.of("group"));
    // The first question makes the topic, and a client asks again until it is there.
    cluster.await(() -> coordinator(1, question) == 1);
    cluster.start(2, 3);
    cluster.await(
        () ->
            metadata(3, InternalTopics.OFFSETS).topics().getFirst().partitions().stream()
                .allMatch(partition -> partition.isrNodes().size() == 3));
    cluster.kill(1);
    cluster.await(() -> List.of(2, 3).contains(coordinator(3, question)));
  }

  private int coordinator(int askedNode, FindCoordinatorRequest question) {
    FindCoordinatorResponse answer = cluster.connect(askedNode).ask(4, question);
    return answer.coordinators().getFirst().nodeId();
  }

  @Test
  void aBrokerGoesOnWhenTheControllerIsAwayForAWhile() {
    cluster.start(1, 2);
    cluster.kill(SimulatedCluster.CONTROLLER);
    assertThat(brokersSeenBy(2)).containsExactly(1, 2);
    cluster.start(SimulatedCluster.CONTROLLER);
    create(2, 4, 2);
    cluster.await(() -> partitions(1).size() == 4);
  }

  @Test
  void aLeaderThatIsCutOffSendsProducersAwayAfterItsSession() {
    cluster.start(1, 2);
    create(1, 1, 2);
    cluster.world().runFor(1_000_000_000L);
    int leader = partitions(1).getFirst().leaderId();
    cluster.link(leader, 3 - leader).cut();
    cluster.link(leader, SimulatedCluster.CONTROLLER).cut();

    assertThat(errorOfWrite(leader, 1_000)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    assertThat(errorOfWrite(leader, 10_000)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  private ErrorCode errorOfWrite(int broker, int timeoutMs) {
    ProduceResponse answer =
        cluster
            .connect(broker)
            .ask(9, Topics.request(-1, "t", Map.of(0, Topics.batch(10))).timeoutMs(timeoutMs));
    return Topics.error(answer.responses().getFirst().partitionResponses().getFirst());
  }

  @Test
  void aSecondBrokerWithTheSameIdIsRefused() {
    cluster.start(1);
    SimulatedCluster other = cluster;
    assertThatThrownBy(
            () ->
                cluster.await(
                    other.begin(
                        2,
                        Map.of("node.id", "1", "initial.broker.registration.timeout.ms", "3000"))))
        .hasRootCauseMessage(
            "Another broker with the id 1 is alive: give this one another node.id");
    assertThat(brokersSeenBy(1)).containsExactly(1);
  }

  @Test
  void aBrokerThatReachesNoControllerSaysSo() {
    assertThatThrownBy(
            () ->
                cluster.await(
                    cluster.begin(
                        1,
                        Map.of(
                            "controller.quorum.bootstrap.servers",
                            "127.0.0.1:9",
                            "initial.broker.registration.timeout.ms",
                            "3000"))))
        .hasMessageContaining("No controller answers at");
  }

  @Test
  void aCommandIsRefusedWhileNoControllerAnswers() {
    cluster.start(1);
    cluster.kill(SimulatedCluster.CONTROLLER);
    CreateTopicsResponse response =
        cluster
            .connect(1)
            .ask(
                7,
                new CreateTopicsRequest()
                    .topics(
                        List.of(
                            new CreatableTopic()
                                .name("t")
                                .numPartitions(1)
                                .replicationFactor((short) 1))));
    assertThat(response.topics().getFirst().errorCode()).isEqualTo(ErrorCode.NOT_CONTROLLER.code());
  }
}
