package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.StaleReadTest.commit;
import static io.barnabas.broker.cluster.StaleReadTest.committed;
import static io.barnabas.broker.cluster.StaleReadTest.createTopics;
import static io.barnabas.broker.cluster.StaleReadTest.fetch;
import static io.barnabas.protocol.ErrorCode.NONE;
import static io.barnabas.protocol.ErrorCode.NOT_COORDINATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two of three nodes are down, so there is no controller. As in Kafka, the last node keeps serving
 * the partitions that it leads. Node 1 initially leads all partitions. Time is simulated.
 */
@Tag("slow")
class LastNodeTest {
  private static final long MS_NS = 1_000_000;
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final String TOPIC = "orders";

  private SimulatedQuorum cluster = SimulatedQuorum.ofVoters(3, 3);

  enum Ending {
    ONE_AFTER_THE_OTHER,
    AT_ONCE,
    POWERED_OFF_AFTER_SHUTDOWN,
    KILLED,
    KILLED_WHILE_THE_OTHER_IS_DOWN,
    KILLED_AFTER_THE_OTHER_HAS_VANISHED
  }

  private void start(int minInSync) {
    cluster.start(1, 2, 3);
    fill(minInSync);
  }

  private void fill(int minInSync) {
    WireClient client = cluster.connect(1);
    createTopics(client, "" + minInSync);
    cluster.await(() -> commit(client, 472) == NONE);
    assertThat(new Topics(client).produce(TOPIC, 0, Topics.batch(10)).errorCode()).isZero();
    pass(1_000);
  }

  private void pass(long ms) {
    cluster.world().runFor(ms * MS_NS);
  }

  private void end(Ending how, int first, int second) {
    List<Integer> both = List.of(first, second);
    switch (how) {
      case ONE_AFTER_THE_OTHER -> inTurn(both, cluster::stop);
      case AT_ONCE -> {
        both.stream()
            .map(it -> cluster.broker(it).stop().toCompletableFuture())
            .toList()
            .forEach(cluster::await);
        both.forEach(cluster::kill);
      }
      case POWERED_OFF_AFTER_SHUTDOWN -> {
        inTurn(both, cluster::stop);
        both.forEach(cluster::vanish);
      }
      case KILLED -> both.forEach(cluster::kill);
      case KILLED_WHILE_THE_OTHER_IS_DOWN -> {
        inTurn(List.of(first), cluster::stop);
        cluster.kill(second);
      }
      case KILLED_AFTER_THE_OTHER_HAS_VANISHED -> {
        cluster.vanish(first);
        pass(15_000);
        cluster.kill(second);
      }
    }
  }

  private void inTurn(List<Integer> nodes, IntConsumer action) {
    for (int node : nodes) {
      action.accept(node);
      pass(3_000);
    }
  }

  /** Retries at first, as a real client would. */
  private void assertServes(int node, long committedOffset) {
    WireClient client = cluster.connect(node);
    long startNs = cluster.world().nowNs();
    cluster.await(() -> fetch(client).errorCode() == NONE.code());
    assertThat((cluster.world().nowNs() - startNs) / MS_NS).isLessThan(10_000);
    for (int round = 0; round < 3; round++) {
      assertThat(committed(client)).isEqualTo(committedOffset);
      assertThat(endOffset(client)).isPositive();
      assertThat(leaderToldBy(client)).isEqualTo(node);
      pass(20_000);
    }
  }

  private static long endOffset(WireClient client) {
    ListOffsetsTopic topic =
        new ListOffsetsTopic()
            .name(TOPIC)
            .partitions(List.of(new ListOffsetsPartition().timestamp(-1)));
    ListOffsetsResponse response =
        client.ask(7, new ListOffsetsRequest().replicaId(-1).topics(List.of(topic)));
    return response.topics().getFirst().partitions().getFirst().offset();
  }

  private static int leaderToldBy(WireClient client) {
    MetadataResponse told =
        client.ask(
            12,
            new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(TOPIC))));
    return told.topics().getFirst().partitions().getFirst().leaderId();
  }

  @ParameterizedTest
  @CsvSource({
    "ONE_AFTER_THE_OTHER, 2, 2, 3, 1",
    "ONE_AFTER_THE_OTHER, 2, 1, 2, 3",
    "ONE_AFTER_THE_OTHER, 1, 1, 3, 2",
    "POWERED_OFF_AFTER_SHUTDOWN, 2, 3, 1, 2",
    "AT_ONCE, 1, 2, 3, 1",
    "AT_ONCE, 2, 2, 3, 1",
    "KILLED, 1, 2, 3, 1",
    "KILLED, 2, 2, 3, 1",
    "KILLED_WHILE_THE_OTHER_IS_DOWN, 2, 2, 3, 1",
    "KILLED_AFTER_THE_OTHER_HAS_VANISHED, 2, 2, 3, 1"
  })
  void theLastNodeServesCommittedOffsetsAndEndOffsets(
      Ending how, int minInSync, int first, int second, int last) {
    start(minInSync);

    end(how, first, second);

    assertServes(last, 472);
    NODES.forEach(one -> NODES.forEach(other -> cluster.link(one, other).heal()));
    cluster.start(first, second);
    cluster.await(() -> commit(cluster.connect(last), 473) == NONE);
    assertThat(committed(cluster.connect(last))).isEqualTo(473);
  }

  @Test
  void theOnlyControllerStaysUntilASlowBrokerHasLearntThatItLeads() {
    cluster = SimulatedQuorum.ofVoters(3, 1);
    cluster.start(1);
    for (int node : List.of(2, 3)) {
      cluster.start(
          node,
          Map.of("process.roles", "broker", "listeners", "PLAINTEXT://127.0.0.1:1000" + node));
    }
    fill(1);
    cluster.volume(2).slowSyncsBy(300 * MS_NS);
    new Topics(cluster.connect(1)).create("keeps-the-metadata-log-busy", 1);

    cluster.stop(1);

    assertServes(2, 472);
  }

  @Test
  void theLastNodeTakesWritesThatNeedNoOtherReplica() {
    start(2);
    end(Ending.KILLED, 2, 3);
    assertServes(1, 472);

    var response =
        cluster
            .connect(1)
            .<ProduceResponse>ask(9, Topics.request(1, TOPIC, Map.of(0, Topics.batch(10))));

    assertThat(response.responses().getFirst().partitionResponses().getFirst().errorCode())
        .isZero();
  }

  @Test
  void aCommitThatCannotSucceedDoesNotHoldUpReads() {
    start(2);
    end(Ending.KILLED, 2, 3);
    assertServes(1, 472);

    assertThat(commit(cluster.connect(1), 473)).isNotEqualTo(NONE);

    assertServes(1, 472);
  }

  @Test
  void aCommitThatLostItsLastFollowerDoesNotHoldUpReads() {
    start(2);
    inTurn(List.of(3), cluster::stop);
    cluster.link(1, 2).cut();
    cluster.link(2, 1).cut();
    assertThat(commit(cluster.connect(1), 473)).isNotEqualTo(NONE);
    cluster.link(1, 2).heal();
    cluster.link(2, 1).heal();
    cluster.kill(2);

    assertServes(1, 472);
  }

  /**
   * The new coordinator's log has the last offset commit, but its high watermark does not cover it
   * yet.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aCoordinatorThatTakesOverAloneServesTheLastCommit(int seed) {
    SimulatedCluster brokers = new SimulatedCluster(seed);
    brokers.start(1, 2, 3);
    WireClient client = brokers.connect(1);
    createTopics(client, "2");
    brokers.stop(3);
    brokers.await(() -> commit(client, 472) == NONE);
    assertThat(commit(client, 473)).isEqualTo(NONE);

    brokers.kill(1);

    WireClient successor = brokers.connect(2);
    brokers.await(() -> fetch(successor).errorCode() == NONE.code());
    assertThat(committed(successor)).isEqualTo(473);
    assertThat(commit(successor, 474)).isNotEqualTo(NONE);
    brokers.start(3);
    brokers.await(() -> commit(successor, 475) == NONE);
    assertThat(committed(successor)).isEqualTo(475);
  }

  @Test
  void aFollowerThatFetchesAndOneThatIsDownAreProofTogether() {
    SimulatedCluster brokers = new SimulatedCluster(5);
    brokers.start(1, 2, 3);
    WireClient client = brokers.connect(1);
    createTopics(client, "2");
    brokers.await(() -> commit(client, 472) == NONE);

    brokers.kill(SimulatedCluster.CONTROLLER);
    brokers.kill(3);

    assertThat(committed(client)).isEqualTo(472);
  }

  @Test
  void peersThatReturnWhileItIsPausedEndItsReads() {
    start(2);
    end(Ending.ONE_AFTER_THE_OTHER, 3, 2);
    assertServes(1, 472);
    WireClient old = cluster.connect(1);
    cluster.process(1).pause(30_000 * MS_NS);
    cluster.start(2, 3);
    WireClient successor = cluster.connect(2);
    cluster.await(() -> commit(successor, 474) == NONE);

    assertThat(fetch(old).errorCode()).isEqualTo(NOT_COORDINATOR.code());
  }

  @Test
  void peersThatFallSilentAreNoProof() {
    start(2);

    List.of(2, 3).forEach(cluster::vanish);
    pass(10_000);

    assertThat(fetch(cluster.connect(1)).errorCode()).isEqualTo(NOT_COORDINATOR.code());
  }
}
