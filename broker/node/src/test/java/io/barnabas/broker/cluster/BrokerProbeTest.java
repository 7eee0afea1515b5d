package io.barnabas.broker.cluster;

import static io.barnabas.broker.simulated.SimulatedCluster.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.session.BrokerProbe;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.simulated.SimulatedNetwork;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that refused connections fence a dead broker, but never a live broker. Time is simulated.
 */
@Tag("slow")
class BrokerProbeTest {
  private static final long MS_NS = 1_000_000;
  private static final List<Integer> NODES = List.of(1, 2, 3);

  /** A port on which nothing listens, like a port that is mapped only on a Docker host. */
  private static final int UNMAPPED = 30_000;

  private final Warnings warnings = new Warnings();

  @AfterEach
  void close() {
    warnings.close();
  }

  private static Map<String, String> listeners(int node, int internalPort, String more) {
    return Map.of(
        "listeners",
        "HOST://127.0.0.1:%d,INTERNAL://127.0.0.1:%d%s"
            .formatted(11_000 + node, 10_000 + node, more),
        "advertised.listeners",
        "HOST://localhost:%d,INTERNAL://127.0.0.1:%d".formatted(UNMAPPED + node, internalPort),
        "listener.security.protocol.map",
        "HOST:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name",
        "INTERNAL");
  }

  private static SimulatedQuorum combined(int internalPorts) {
    SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3);
    NODES.stream()
        .map(
            node ->
                cluster.begin(
                    node,
                    listeners(
                        node,
                        internalPorts + node,
                        ",CONTROLLER://127.0.0.1:" + SimulatedQuorum.controllerPort(node))))
        .toList()
        .forEach(cluster::await);
    cluster.world().runFor(2_000 * MS_NS);
    return cluster;
  }

  private static SimulatedCluster dedicated(int internalPorts) {
    SimulatedCluster cluster = new SimulatedCluster(7);
    NODES.forEach(
        node -> cluster.await(cluster.begin(node, listeners(node, internalPorts + node, ""))));
    cluster.world().runFor(2_000 * MS_NS);
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void onlyTheKilledNodeIsFencedAndAtOnce(int killed) {
    SimulatedQuorum cluster = combined(10_000);
    cluster.kill(killed);

    cluster.world().runFor(900 * MS_NS);
    assertThat(warnings.with("Broker " + killed + " is fenced")).hasSize(1);
    cluster.world().runFor(12_000 * MS_NS);
    assertThat(warnings.with("is fenced")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void whereEveryListenerRefusesTheSessionDecides(int killed) {
    SimulatedQuorum cluster = combined(UNMAPPED + 10);
    cluster.kill(killed);

    cluster.world().runFor(10_000 * MS_NS);
    assertThat(warnings.with("Broker " + killed + " is fenced")).hasSize(1);
    cluster.world().runFor(12_000 * MS_NS);
    assertThat(warnings.with("is fenced")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {10_000, UNMAPPED + 10})
  void aControllersRestartFencesNobodyWhoIsSlowToFindIt(int internalPorts) {
    SimulatedCluster cluster = dedicated(internalPorts);
    cluster.link(1, CONTROLLER).cut();
    cluster.kill(CONTROLLER);
    cluster.start(CONTROLLER);
    cluster.world().runFor(4_000 * MS_NS);
    cluster.link(1, CONTROLLER).heal();
    cluster.world().runFor(12_000 * MS_NS);

    assertThat(warnings.with("is fenced")).isEmpty();
  }

  @Test
  void aDedicatedControllerFindsTheListenerThatItReaches() {
    SimulatedCluster cluster = dedicated(10_000);
    cluster.kill(2);
    cluster.world().runFor(500 * MS_NS);

    assertThat(warnings.with("is fenced")).singleElement().asString().contains("Broker 2");
  }

  @Test
  void aDedicatedControllerNeedsNoProtocolForTheBrokersListeners() {
    SimulatedCluster cluster = dedicated(10_000);
    cluster.kill(CONTROLLER);
    cluster.await(
        cluster.begin(
            CONTROLLER, Map.of("listener.security.protocol.map", "CONTROLLER:PLAINTEXT")));
    cluster.world().runFor(2_000 * MS_NS);
    cluster.kill(2);
    cluster.world().runFor(500 * MS_NS);

    assertThat(warnings.with("is fenced")).singleElement().asString().contains("Broker 2");
  }

  /** Three voters, and the brokers 4 to 6. Broker 4 advertises the given port. */
  private static SimulatedQuorum withObservers(int portOfFour) {
    // With this seed and one shard, the brokers find a new controller within one heartbeat.
    SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3).withShards(1);
    cluster.start(1, 2, 3);
    for (int node = 6; node >= 4; node--) {
      Map<String, String> own =
          new HashMap<>(listeners(node, node == 4 ? portOfFour : 10_000 + node, ""));
      own.put("process.roles", "broker");
      cluster.await(cluster.begin(node, own));
    }
    cluster.world().runFor(2_000 * MS_NS);
    return cluster;
  }

  private static int activeController(SimulatedQuorum cluster) {
    DescribeQuorumRequest.TopicData log =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData()));
    DescribeQuorumResponse quorum =
        cluster.connect(1).ask(0, new DescribeQuorumRequest().topics(List.of(log)));
    return quorum.topics().getFirst().partitions().getFirst().leaderId();
  }

  @Test
  void aBrokerThatDiedWithTheControllerIsFencedSoonByOneThatHadReachedIt() {
    SimulatedQuorum cluster = withObservers(10_004);
    cluster.kill(activeController(cluster));
    cluster.kill(4);

    cluster.world().runFor(3_200 * MS_NS);
    assertThat(warnings.with("Broker 4 is fenced")).hasSize(1);
    cluster.world().runFor(12_000 * MS_NS);
    assertThat(warnings.with("is fenced")).hasSize(2);
  }

  @Test
  void aListenerThatAlwaysRefusedDoesNotHurryItsBrokerAtAnElection() {
    SimulatedQuorum cluster = withObservers(UNMAPPED);
    NODES.forEach(voter -> cluster.link(4, voter).slowBy(150 * MS_NS));
    cluster.kill(activeController(cluster));
    cluster.world().runFor(12_000 * MS_NS);

    assertThat(warnings.with("Broker 4 is fenced")).isEmpty();
  }

  /** Broker 5 acts as a proxy in front of broker 4. */
  @Test
  void aListenerThatBeganToRefuseDoesNotOutweighTheFirstHeartbeatAfterAnElection() {
    SimulatedQuorum cluster = withObservers(11_005);
    cluster.kill(5);
    cluster.kill(activeController(cluster));
    cluster.world().runFor(12_000 * MS_NS);

    assertThat(warnings.with("Broker 4 is fenced")).isEmpty();
  }

  /** Broker 1 advertises the port of broker 3, which acts as a proxy that goes down. */
  @Test
  void aRefusalDoesNotOutweighHeartbeats() {
    SimulatedCluster cluster = new SimulatedCluster(7);
    cluster.await(cluster.begin(3, listeners(3, 10_003, "")));
    cluster.await(cluster.begin(1, listeners(1, 11_003, "")));
    cluster.world().runFor(2_000 * MS_NS);
    cluster.kill(3);
    // Broker 1's connection for metadata fetches times out and is closed.
    cluster.stallSyncs(CONTROLLER, 5_000 * MS_NS);
    cluster.world().runFor(12_000 * MS_NS);

    assertThat(warnings.with("Broker 1 is fenced")).isEmpty();
  }

  @Test
  void aHandshakeThatOutlastsAProbeServesTheNext() {
    SimulatedQuorum cluster = combined(10_000);
    cluster.world().runFor(30_000 * MS_NS); // until the nodes open no more connections
    cluster.link(1, 2).slowHandshakesBy(3_000 * MS_NS);
    Shard shard = cluster.process(1).shards().getFirst();
    var probe = new BrokerProbe(shard, cluster.process(1).transport(), "INTERNAL");
    Supplier<Boolean> isRefused =
        () -> {
          var result = new CompletableFuture<Boolean>();
          var address = SimulatedNetwork.address(10_002);
          shard.execute(() -> Stages.onSuccess(probe.refuses(address), result::complete));
          return cluster.await(result);
        };
    long connections = cluster.world().network().acceptedConnections();

    assertThat(List.of(isRefused.get(), isRefused.get())).containsOnly(false);
    assertThat(cluster.world().network().acceptedConnections()).isEqualTo(connections + 1);

    assertThat(isRefused.get()).isFalse();
    cluster.kill(2);
    assertThat(isRefused.get()).isTrue();
  }

  @Test
  void aSlowLinkDoesNotFenceABrokerAgainAndAgain() {
    SimulatedCluster cluster = dedicated(10_000);
    cluster.link(1, CONTROLLER).slowBy(900 * MS_NS);
    cluster.link(CONTROLLER, 1).slowBy(900 * MS_NS);
    cluster.world().runFor(40_000 * MS_NS);

    assertThat(warnings.with("is fenced")).hasSizeLessThan(2);
  }

  /** Brokers 2 and 3 follow broker 1 if there is a topic. */
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void aFirewallOfTheControllerThatRejectsOneBrokerFencesNobody(
      boolean hasTopic, boolean dropsOthers) {
    SimulatedCluster cluster = dedicated(10_000);
    if (hasTopic) {
      var topic = new CreatableTopic().name("t").numPartitions(3).replicationFactor((short) 3);
      cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
      cluster.world().runFor(3_000 * MS_NS);
    }
    cluster.link(1, CONTROLLER).reject();
    cluster.link(CONTROLLER, 1).reject();
    if (dropsOthers) {
      List.of(2, 3).forEach(it -> cluster.link(it, CONTROLLER).cut());
    }
    cluster.world().runFor(6_000 * MS_NS);
    for (int node : NODES) {
      cluster.link(node, CONTROLLER).heal();
      cluster.link(CONTROLLER, node).heal();
    }
    cluster.world().runFor(12_000 * MS_NS);

    assertThat(warnings.with("is fenced")).isEmpty();
  }

  @Test
  void aKilledLeaderIsFencedAtOnceOnItsFollowersWord() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(1);
    topic.pass(2);
    topic.cluster.kill(1);
    topic.cluster.world().runFor(100 * MS_NS);

    assertThat(topic.partition().leader()).isEqualTo(2);
  }
}
