package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.message.RemoveRaftVoterRequest;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import io.barnabas.simulated.SimulatedLink;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes, each a broker and a controller, simulated with Kafka's own Raft library. */
@Tag("slow")
class QuorumTest {
  private SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3);

  private void create(int throughNode, String name) {
    CreatableTopic topic =
        new CreatableTopic().name(name).numPartitions(3).replicationFactor((short) 1);
    CreateTopicsResponse response =
        cluster
            .connect(throughNode)
            .ask(7, new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(30_000));
    assertThat(response.topics().getFirst().errorMessage()).isNull();
  }

  private List<String> topics(int node) {
    MetadataResponse response = cluster.connect(node).ask(9, new MetadataRequest().topics(null));
    return response.topics().stream().map(MetadataResponseTopic::name).sorted().toList();
  }

  private List<Integer> voters(int askedNode) {
    return voterStates(askedNode).stream().map(ReplicaState::replicaId).sorted().toList();
  }

  /** The voters that node 1 is ahead of. */
  private List<Integer> lagging() {
    List<ReplicaState> states = voterStates(1);
    long end = states.stream().mapToLong(ReplicaState::logEndOffset).max().orElseThrow();
    return states.stream()
        .filter(it -> it.logEndOffset() < end)
        .map(ReplicaState::replicaId)
        .toList();
  }

  private List<ReplicaState> voterStates(int askedNode) {
    return voterStates(askedNode, 2);
  }

  private List<ReplicaState> voterStates(int askedNode, int version) {
    return quorum(askedNode, version).currentVoters();
  }

  private DescribeQuorumResponse.PartitionData quorum(int askedNode, int version) {
    DescribeQuorumRequest question =
        new DescribeQuorumRequest()
            .topics(
                List.of(
                    new DescribeQuorumRequest.TopicData()
                        .topicName("__cluster_metadata")
                        .partitions(
                            List.of(new DescribeQuorumRequest.PartitionData().partitionIndex(0)))));
    DescribeQuorumResponse answer = cluster.connect(askedNode).ask(version, question);
    return answer.topics().getFirst().partitions().getFirst();
  }

  private RemoveRaftVoterRequest removal(int voter) {
    ReplicaState state =
        voterStates(1).stream().filter(it -> it.replicaId() == voter).findFirst().orElseThrow();
    return new RemoveRaftVoterRequest()
        .clusterId(null)
        .voterId(voter)
        .voterDirectoryId(state.replicaDirectoryId());
  }

  private void remove(int voter) {
    RemoveRaftVoterResponse answer = cluster.connect(1).ask(0, removal(voter));
    assertThat(answer.errorMessage()).isNull();
    assertThat(answer.errorCode()).isZero();
  }

  @Test
  void aNodeAloneBecomesTheFirstOfThreeAndLosesNothing() {
    cluster = SimulatedQuorum.growing(8);
    cluster.startAlone(1);
    create(1, "old");
    cluster.stop(1);
    cluster.start(1);
    assertThat(topics(1)).containsExactly("old");
    cluster.start(2, 3);
    cluster.await(() -> voters(2).equals(List.of(1, 2, 3)));
    create(2, "new");
    cluster.kill(1);
    create(3, "newest");
    cluster.await(() -> topics(2).equals(List.of("new", "newest", "old")));
  }

  @ParameterizedTest
  @CsvSource({"1800", "2500", "3800", "7000"})
  void aLeaderIsReplacedAlthoughEachHandshakeOutlastsARaftRequest(long handshakeMs) {
    cluster.start(1, 2, 3);
    int leader = quorum(1, 2).leaderId();
    int other = leader % 3 + 1;
    int third = other % 3 + 1;
    for (var link : List.of(cluster.link(other, third), cluster.link(third, other))) {
      link.slowHandshakesBy(handshakeMs * 1_000_000);
      link.forgetConnections();
    }

    cluster.kill(leader);
    cluster.world().runFor(60_000_000_000L);

    create(other, "a");
    cluster.await(() -> topics(third).equals(List.of("a")));
  }

  @ParameterizedTest
  @CsvSource({"2, 8", "2, 9", "3, 8", "3, 9"})
  void aLeaderIsReplacedBeforeAllHaveHeardOfANewVoter(int unaware, long seed) {
    cluster = SimulatedQuorum.growing(seed);
    cluster.start(1, 2);
    cluster.await(() -> voters(1).equals(List.of(1, 2)));
    cluster.start(3);
    cluster.link(1, unaware).slowBy(400_000_000);
    cluster.await(() -> voters(1).size() == 3 && lagging().equals(List.of(unaware)));

    cluster.link(1, unaware).cut();
    cluster.kill(1);

    create(2, "a");
    assertThat(voters(3)).containsExactly(1, 2, 3);
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true", "3, false"})
  void aLeaderComesBackWithARemovalThatNobodyElseHas(int size, boolean removesItself) {
    cluster = SimulatedQuorum.ofInitialVoters(9);
    cluster.start(1, 2, 3);
    int leader = quorum(1, 2).leaderId();
    int other = leader % 3 + 1;
    int third = other % 3 + 1;
    if (size == 2) {
      remove(third);
    }

    restartAmidRemoval(leader, removesItself ? leader : other, List.of(other, third));

    create(other, "a");
  }

  @Test
  void aLeaderOfTwoThatIsAskedToRemoveItselfComesBack() {
    int leader = leaderOfTwo(9);
    int other = leader % 3 + 1;
    RemoveRaftVoterRequest removal = removal(leader);
    cluster.link(leader, other).cut();
    cluster.connectToController(leader).send(0, removal);
    cluster.world().runFor(500_000_000);
    cluster.kill(leader);
    cluster.world().runFor(10_000_000_000L);
    cluster.link(leader, other).heal();

    cluster.start(leader);

    create(other, "a");
  }

  @ParameterizedTest
  @CsvSource({"9, 0", "10, 1", "11, 2"})
  void aLeaderOfTwoIsRemovedThroughAnyBroker(long seed, int distance) {
    int leader = leaderOfTwo(seed);
    int other = leader % 3 + 1;

    RemoveRaftVoterResponse answer =
        cluster.connect((leader + distance - 1) % 3 + 1).ask(0, removal(leader));

    assertThat(answer.errorCode()).isZero();
    cluster.kill(leader);
    assertThat(voters(other)).containsExactly(other);
  }

  /** Kafka's admin client looks for the next leader only once. */
  @Test
  void aLeaderOfTwoRefusesItsRemovalOnlyWhenTheNextCanAcceptIt() {
    int leader = leaderOfTwo(9);
    RemoveRaftVoterRequest removal = removal(leader);
    var next = cluster.connectToController(leader % 3 + 1);

    RemoveRaftVoterResponse first = cluster.connectToController(leader).ask(0, removal);
    RemoveRaftVoterResponse second = next.ask(0, removal);

    assertThat(first.errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    assertThat(second.errorCode()).isZero();
  }

  /** A broker asks again as soon as it hears of the next leader. */
  @Test
  void aLeaderThatWasJustElectedAcceptsARemoval() {
    int leader = leaderOfTwo(9);
    RemoveRaftVoterRequest removal = removal(leader);
    var next = cluster.connectToController(leader % 3 + 1);
    cluster.connectToController(leader).send(0, removal);

    RemoveRaftVoterResponse answer;
    do {
      answer = next.ask(0, removal);
    } while (answer.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code());

    assertThat(answer.errorMessage()).isNull();
    assertThat(answer.errorCode()).isZero();
  }

  /** The next node votes too, and the third observes. */
  private int leaderOfTwo(long seed) {
    cluster = SimulatedQuorum.ofInitialVoters(seed);
    cluster.start(1, 2, 3);
    int leader = quorum(1, 2).leaderId();
    remove((leader + 1) % 3 + 1);
    return leader;
  }

  @Test
  void aLeaderComesBackWithARemovalThatOnlyTheRemovedVoterHas() {
    cluster = SimulatedQuorum.ofInitialVoters(9);
    cluster.start(1, 2, 3);
    int leader = quorum(1, 2).leaderId();
    int removed = leader % 3 + 1;
    int third = removed % 3 + 1;

    restartAmidRemoval(leader, removed, List.of(third));

    create(third, "a");
  }

  /** The leader crashes with a removal that some nodes never get from it. */
  private void restartAmidRemoval(int leader, int removed, List<Integer> unaware) {
    int size = voters(leader).size();
    RemoveRaftVoterRequest removal = removal(removed);
    List<SimulatedLink> links = unaware.stream().map(it -> cluster.link(leader, it)).toList();
    links.forEach(SimulatedLink::cut);
    cluster.connectToController(leader).send(0, removal);
    cluster.await(() -> voters(leader).size() == size - 1);
    cluster.world().runFor(500_000_000);
    cluster.kill(leader);
    // What the links hold back is lost once its requests have timed out.
    cluster.world().runFor(10_000_000_000L);
    links.forEach(SimulatedLink::heal);
    cluster.start(leader);
  }

  @Test
  void controllersThatWereFormattedTogetherAgree() {
    cluster = SimulatedQuorum.ofInitialVoters(9);
    cluster.start(1, 2, 3);
    cluster.await(() -> voters(1).equals(List.of(1, 2, 3)));
    remove(3);
    cluster.await(() -> voters(2).equals(List.of(1, 2)));
    cluster.kill(3);
    create(1, "a");
  }

  @Test
  void aChangeOfVotersIsSeenWhereItReplacesRecordsThatWereNeverCommitted() {
    cluster = SimulatedQuorum.ofInitialVoters(9);
    cluster.start(1, 2, 3);
    int deposed = quorum(1, 2).leaderId();
    int other = deposed % 3 + 1;
    int third = other % 3 + 1;
    List<SimulatedLink> links = List.of(cluster.link(deposed, other), cluster.link(deposed, third));
    links.forEach(SimulatedLink::cut);
    cluster
        .connect(deposed)
        .send(
            7,
            new CreateTopicsRequest()
                .topics(
                    List.of(
                        new CreatableTopic()
                            .name("never")
                            .numPartitions(100)
                            .replicationFactor((short) 1))));
    cluster.world().runFor(500_000_000);
    cluster.kill(deposed);
    create(other, "a");
    links.forEach(SimulatedLink::heal);
    cluster.start(deposed);

    remove(other);
    remove(third);

    cluster.kill(other);
    cluster.kill(third);
    cluster.await(() -> voters(deposed).equals(List.of(deposed)));
  }

  @Test
  void theClusterGoesOnWhicheverNodeDies() {
    cluster.start(1, 2, 3);
    create(1, "a");
    for (int node = 1; node <= 3; node++) {
      int killed = node;
      int other = node % 3 + 1;
      cluster.kill(killed);
      create(other, "after-" + killed);
      cluster.start(killed);
      cluster.await(() -> topics(killed).contains("after-" + killed));
    }
    cluster.await(() -> topics(2).equals(List.of("a", "after-1", "after-2", "after-3")));
  }

  @Test
  void everyNodeDescribesTheQuorumToOldClients() {
    cluster.start(1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      assertThat(voterStates(node, 0)).hasSize(3);
      assertThat(voterStates(node, 1)).hasSize(3);
    }
  }

  @Test
  void fixedVotersCanBeRemovedAfterKraftVersionIsUpgraded() {
    cluster.start(1, 2, 3);
    UpdateFeaturesRequest upgrade =
        new UpdateFeaturesRequest()
            .featureUpdates(
                List.of(
                    new FeatureUpdateKey().feature("kraft.version").maxVersionLevel((short) 1)));
    cluster.await(
        () -> cluster.connect(1).<UpdateFeaturesResponse>ask(2, upgrade).errorCode() == 0);
    create(1, "a");
    remove(3);
    cluster.await(() -> voters(2).equals(List.of(1, 2)));
  }

  @Test
  void aControllerWithoutAQuorumNamesItsAdvertisedHost() {
    int port = SimulatedQuorum.controllerPort(1);
    var _ =
        cluster.begin(
            1,
            Map.of(
                "advertised.listeners",
                "PLAINTEXT://one.example:9092,CONTROLLER://one.example:" + port));
    cluster.world().runFor(2_000_000_000L);

    DescribeClusterResponse response =
        cluster.connectToController(1).ask(1, new DescribeClusterRequest().endpointType((byte) 2));

    assertThat(response.brokers())
        .map(it -> it.host() + ":" + it.port())
        .containsExactly("one.example:" + port);
  }

  @Test
  void everyControllerNamesAllAndTheActiveOne() {
    cluster.start(1, 2, 3);
    Set<Integer> active = new HashSet<>();
    for (int node = 1; node <= 3; node++) {
      WireClient controller = cluster.connectToController(node);
      Supplier<DescribeClusterResponse> answer =
          () -> controller.ask(1, new DescribeClusterRequest().endpointType((byte) 2));
      cluster.await(() -> answer.get().brokers().size() == 3);
      active.add(answer.get().controllerId());
    }
    assertThat(active).hasSize(1).isSubsetOf(1, 2, 3);
  }
}
