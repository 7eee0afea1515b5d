package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.ElectLeadersResponse.PartitionResult;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulated.SimulatedLink;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Broker 1 leads a topic that is written with acks=1. Clients still reach it while it is cut off
 * from others.
 */
@Tag("slow")
class LeaderAcksTest {
  /** A follower gets one batch with each fetch. */
  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("min.insync.replicas", "2"),
          Map.of("replica.fetch.max.bytes", "100", "log.disk.reserve.bytes", "50000000"));

  /** Writes to whoever leads, and again after an error. */
  private void produce(int count, int pauseMs) {
    for (int end = topic.acknowledged.size() + count; topic.acknowledged.size() < end; ) {
      if (write(topic.partition().leader()) == ErrorCode.NONE) {
        topic.acknowledged.add("value-%04d".formatted(topic.acknowledged.size()));
      }
      topic.cluster.world().runFor(pauseMs * 1_000_000L);
    }
  }

  private ErrorCode write(int node) {
    ProduceResponse response =
        topic.cluster.connect(node).ask(9, Topics.request(1, "t", Map.of(0, topic.nextBatch())));
    return Topics.error(response.responses().getFirst().partitionResponses().getFirst());
  }

  /** The followers need about eight seconds for it. */
  private void burstOverSlowLinks(int leader) {
    IntStream.rangeClosed(1, 3).forEach(it -> topic.cluster.link(leader, it).slowBy(100_000_000));
    produce(80, 1);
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
  @CsvSource({"true, 6", "false, 6", "false, 20"})
  void aCutThatKafkaSitsOutMovesNothing(boolean fromController, int seconds) {
    produce(10, 100);
    List<SimulatedLink> links = cutOff(fromController);
    produce(10 * seconds, 100);
    links.forEach(SimulatedLink::heal);

    topic.assertHealed();
    assertThat(topic.partition().leaderEpoch()).isZero();
  }

  @Test
  void aLeaderThatHasLostOnlyTheControllerLearnsOfItsSuccessorFromIt() {
    topic.cluster.link(1, SimulatedCluster.CONTROLLER).cut();
    topic.cluster.await(() -> topic.partition().leader() == 2);
    ErrorCode _ = write(1);
    topic.pass(4);

    assertThat(write(1)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  @Test
  void aStalledLeaderGoesOnceItsFollowersHaveCaughtUp() {
    burstOverSlowLinks(1);
    topic.cluster.stallSyncs(1, 25 * ReplicatedTopic.SECOND_NS);
    produce(1, 0);
    topic.pass(1); // the observing broker may learn it after the client
    assertThat(topic.partition().leader()).isEqualTo(2);

    topic.pass(25);
    topic.assertHealed();
  }

  @Test
  void aFullLeaderGoesOnceItsFollowersHaveCaughtUp() {
    burstOverSlowLinks(1);
    topic.disk(1).setCapacity(40_000_000);
    topic.cluster.await(() -> topic.partition().leader() == 2);

    topic.disk(1).setCapacity(Long.MAX_VALUE);
    topic.assertHealed();
  }

  @Test
  void aShutdownWaitsForTheFollowers() {
    burstOverSlowLinks(1);
    topic.stop(1);
    topic.start(1);

    topic.assertHealed();
  }

  @Test
  void aShutdownElectsNoFollowerThatHangs() {
    topic.cluster.link(1, 2).cut();
    produce(10, 100);
    topic.stop(1);
    assertThat(topic.partition().leader()).isEqualTo(3);

    topic.cluster.link(1, 2).heal();
    topic.start(1);
    topic.assertHealed();
  }

  @Test
  void aLeaderThatWakesAfterItsSessionAcknowledgesNothingAlone() {
    WireClient client = topic.cluster.connect(1);
    produce(1, 100);
    topic.cluster.pause(1, 12 * ReplicatedTopic.SECOND_NS);
    topic.cluster.link(SimulatedCluster.CONTROLLER, 1).slowBy(200_000_000);
    ProduceResponse response = client.ask(9, Topics.request(1, "t", Map.of(0, topic.nextBatch())));

    assertThat(Topics.error(response.responses().getFirst().partitionResponses().getFirst()))
        .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  /** The controller checks the balance every 20 s. */
  @Test
  void leadershipReturnsOnlyWhenThePreferredReplicaHasEverything() {
    topic.stop(1);
    topic.start(1);
    topic.cluster.await(() -> topic.partition().isr().size() == 3);
    burstOverSlowLinks(2);
    produce(400, 100);
    assertThat(topic.partition().leader()).isEqualTo(2);

    topic.cluster.await(() -> topic.partition().leader() == 1);
    topic.assertHealed();
  }

  /** Null cancels. */
  private void reassign(Integer... replicas) {
    var partition =
        new ReassignablePartition().replicas(replicas == null ? null : List.of(replicas));
    var wish = new ReassignableTopic().name("t").partitions(List.of(partition));
    topic.cluster.connect(4).ask(0, new AlterPartitionReassignmentsRequest().topics(List.of(wish)));
  }

  private PartitionResult electPreferred() {
    ElectLeadersResponse response =
        topic.cluster.connect(4).ask(2, new ElectLeadersRequest().topicPartitions(null));
    return response.replicaElectionResults().getFirst().partitionResult().getFirst();
  }

  @Test
  void anOperatorsElectionWaitsForTheFollowers() {
    reassign(2, 1, 3);
    burstOverSlowLinks(1);

    assertThat(electPreferred().errorCode()).isZero();

    topic.assertHealed();
    assertThat(topic.partition().leader()).isEqualTo(2);
  }

  @Test
  void anOperatorsElectionFailsIfTheSuccessorCannotGetTheRecords() {
    reassign(2, 1, 3);
    List<SimulatedLink> links = cutOff(false);
    produce(10, 10);

    PartitionResult result = electPreferred();

    assertThat(result.errorCode()).isEqualTo(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE.code());
    assertThat(result.errorMessage()).contains("acknowledged");
    links.forEach(SimulatedLink::heal);
    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aReassignmentRemovesTheLeaderOnceItsSuccessorHasEverything(int other) {
    burstOverSlowLinks(1);

    reassign(2, other);
    produce(30, 100);

    topic.cluster.await(() -> topic.partition().replicas().equals(List.of(2, other)));
    topic.pass(20);
    assertThat(topic.read(2)).isEqualTo(topic.acknowledged);
  }

  @Test
  void aReassignmentThatWaitsForItsLeaderEndsWithThatLeadersDeath() {
    var directories = topic.partition().replicaSet().directories();
    burstOverSlowLinks(1);
    reassign(2, 3);

    topic.kill(1);

    assertThat(topic.partition().replicas()).containsExactly(2, 3);
    assertThat(topic.partition().replicaSet().directories()).isEqualTo(directories.subList(1, 3));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aReassignmentEndsAlthoughAFollowerAlwaysLags(int lagging) {
    topic.cluster.link(1, lagging).slowBy(400_000_000);
    produce(5, 10);

    reassign(2);
    for (int i = 0; i < 100 && topic.partition().replicas().size() > 1; i++) {
      produce(1, 300);
    }

    assertThat(topic.partition().replicas()).containsExactly(2);
    topic.pass(1);
    assertThat(topic.read(2)).isEqualTo(topic.acknowledged);
  }

  @Test
  void aCancelledReassignmentWaitsForItsNewLeader() {
    reassign(1);
    topic.pass(1);
    topic.kill(3);
    reassign(2, 3);
    topic.cluster.await(() -> topic.partition().isr().contains(2));
    assertThat(electPreferred().errorCode()).isZero();
    topic.pass(1);
    burstOverSlowLinks(2);

    reassign((Integer[]) null);

    topic.cluster.await(() -> topic.partition().replicas().equals(List.of(1)));
    topic.pass(1);
    assertThat(topic.read(1)).isEqualTo(topic.acknowledged);
  }

  @Test
  void aWaitingElectionHoldsUpNoOtherCommand() {
    reassign(2, 1, 3);
    cutOff(false);
    produce(1, 10);
    topic.cluster.connect(1).send(2, new ElectLeadersRequest().topicPartitions(null));
    topic.pass(1);
    long startNs = topic.cluster.world().nowNs();

    topic.create("other", Map.of());

    assertThat(topic.cluster.world().nowNs() - startNs).isLessThan(2 * ReplicatedTopic.SECOND_NS);
  }
}
