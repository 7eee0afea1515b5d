package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which nodes fail the readiness probe of the Helm chart. */
@Tag("slow")
class CutOffNodeTest {
  private static final long SECOND_NS = 1_000_000_000;

  private SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3);

  private void startCombined() {
    cluster.start(1, 2, 3);
    monitor(1, 2, 3);
  }

  /** Node 1 is the only controller. */
  private void startWithBrokers() {
    cluster = SimulatedQuorum.ofVoters(7, 1);
    cluster.start(1);
    for (int node = 2; node <= 4; node++) {
      String listener = "PLAINTEXT://127.0.0.1:" + (10_000 + node);
      cluster.start(node, Map.of("process.roles", "broker", "listeners", listener));
    }
    monitor(2, 3, 4);
  }

  private void monitor(int... nodes) {
    for (int node : nodes) {
      cluster.broker(node).metrics().monitor(cluster.process(node).transport(), _ -> {});
    }
    cluster.world().runFor(SECOND_NS);
  }

  /** Those of the nodes that call themselves cut off at any time in the next 20 s. */
  private List<Integer> cutOffAmong(int... nodes) {
    return IntStream.range(0, 20)
        .flatMap(
            _ -> {
              cluster.world().runFor(SECOND_NS);
              return IntStream.of(nodes).filter(it -> cluster.broker(it).metrics().isCutOff());
            })
        .distinct()
        .boxed()
        .toList();
  }

  private void cut(int node, int... others) {
    for (int other : others) {
      cluster.link(node, other).cut();
      cluster.link(other, node).cut();
    }
  }

  @Test
  void aNodeThatWasCutOffWaitsForItsReplicasAgain() {
    startWithBrokers();
    var replicas = new CreatableReplicaAssignment().brokerIds(List.of(2, 3, 4));
    var topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(replicas));
    cluster.connect(2).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    cluster.world().runFor(SECOND_NS);
    var observed = cluster.broker(4).observed();
    assertThat(observed.whyNotCaughtUp()).isEmpty();

    cut(4, 1, 2);
    cluster.await(cluster.broker(4).metrics()::isCutOff);
    assertThat(observed.whyBroken()).contains("this node is cut off from its cluster");
    cluster.world().runFor(10 * SECOND_NS);
    cluster.link(4, 1).heal();
    cluster.link(1, 4).heal();
    cluster.world().runFor(10 * SECOND_NS);

    assertThat(observed.whyNotCaughtUp()).contains("replicas not yet in sync: 1");
  }

  @Test
  void aBrokerIsCutOffUntilTheNetworkReturns() {
    startWithBrokers();
    cut(3, 1, 2);
    assertThat(cutOffAmong(2, 3, 4)).containsExactly(3);

    for (int other : List.of(1, 2)) {
      cluster.link(3, other).heal();
      cluster.link(other, 3).heal();
    }
    cluster.await(() -> !cluster.broker(3).metrics().isCutOff());
  }

  @Test
  void aBrokerLearnsFromItsPeersThatItWasFenced() {
    startWithBrokers();
    cut(4, 1);
    assertThat(cutOffAmong(2, 3, 4)).containsExactly(4);
  }

  @Test
  void aControllerThatVanishesCutsOffNoBroker() {
    startWithBrokers();
    cluster.vanish(1);
    assertThat(cutOffAmong(2, 3, 4)).isEmpty();
  }

  @Test
  void theSurvivorOfTwoCrashesIsNotCutOff() {
    startCombined();
    cluster.kill(1);
    cluster.kill(2);
    assertThat(cutOffAmong(3)).isEmpty();
  }

  @Test
  void theSurvivorOfAFailureDuringARestartIsNotCutOff() {
    startCombined();
    cluster.stop(1);
    cut(1, 2, 3);
    cluster.vanish(2);
    assertThat(cutOffAmong(3)).isEmpty();
  }

  @Test
  void theIdleSurvivorOfTwoMachinesIsNotCutOff() {
    startCombined();
    cluster.vanish(1);
    cluster.vanish(2);

    assertThat(cutOffAmong(3)).isEmpty();
  }

  @Test
  void anUnregisteredBrokerReportsALostQuorumOnlyIfItIsLost() {
    startWithBrokers();
    cluster.connect(2).ask(0, new UnregisterBrokerRequest().brokerId(4));
    cluster.world().runFor(20 * SECOND_NS);
    assertThat(cluster.broker(4).metrics().reachesController()).isTrue();
    assertThat(cluster.broker(4).observed().whyBroken().orElseThrow()).contains("registered");

    cluster.kill(1);
    cluster.world().runFor(20 * SECOND_NS);
    assertThat(cluster.broker(4).metrics().reachesController()).isFalse();
  }

  @Test
  void withoutAControllerANodeProbesOnlyAFewBrokersEachSecond() {
    startWithBrokers();
    for (int node = 5; node <= 20; node++) {
      String listener = "PLAINTEXT://127.0.0.1:" + (10_000 + node);
      cluster.start(node, Map.of("process.roles", "broker", "listeners", listener));
    }
    cluster.kill(1);
    cluster.world().runFor(10 * SECOND_NS);
    long connections = cluster.world().network().acceptedConnections();
    cluster.world().runFor(10 * SECOND_NS);

    // Three nodes are monitored. Each probes three brokers, and asks them whether it is fenced.
    assertThat(cluster.world().network().acceptedConnections() - connections)
        .isBetween(1L, 10 * 3 * 6L);
  }
}
