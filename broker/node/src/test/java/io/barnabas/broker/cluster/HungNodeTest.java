package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters in which a node hangs. Time is simulated. */
@Tag("slow")
class HungNodeTest {
  private static final long MS_NS = 1_000_000;
  private static final List<Integer> NODES = List.of(1, 2, 3);

  private final SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3);
  private final Warnings warnings = new Warnings();

  @AfterEach
  void close() {
    warnings.close();
  }

  /**
   * Creates a topic whose partition n - 1 is led by node n, with the next node as its successor.
   */
  private static void createTopic(WireClient client) {
    List<CreatableReplicaAssignment> assignments =
        NODES.stream()
            .map(
                node ->
                    new CreatableReplicaAssignment()
                        .partitionIndex(node - 1)
                        .brokerIds(List.of(node, next(node), next(next(node)))))
            .toList();
    client.ask(
        7,
        new CreateTopicsRequest()
            .topics(
                List.of(
                    new CreatableTopic()
                        .name("orders")
                        .numPartitions(-1)
                        .replicationFactor((short) -1)
                        .assignments(assignments))));
  }

  private static int next(int node) {
    return node % 3 + 1;
  }

  private void start(Map<String, String> settings) {
    NODES.stream().map(node -> cluster.begin(node, settings)).toList().forEach(cluster::await);
    createTopic(cluster.connect(1));
    pass(2_000);
  }

  private void pass(long ms) {
    cluster.world().runFor(ms * MS_NS);
  }

  private long nowMs() {
    return cluster.world().nowNs() / MS_NS;
  }

  private static ErrorCode write(WireClient client, int partition) {
    return Topics.error(new Topics(client).produce("orders", partition, Topics.batch(10)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void writesGoOnAfterKafkasTimeoutsWhicheverNodeHangs(int hung) {
    start(Map.of());
    long startMs = nowMs();
    cluster.process(hung).pause(14_000 * MS_NS);

    WireClient successor = cluster.connect(next(hung));
    assertThat(write(successor, next(hung) - 1))
        .as("with a hung follower")
        .isEqualTo(ErrorCode.NONE);
    cluster.await(() -> write(successor, hung - 1) == ErrorCode.NONE);

    assertThat(nowMs() - startMs)
        .as("a session, and perhaps an election")
        .isBetween(7_000L, 12_000L);
    pass(15_000);
    assertThat(warnings.with("is fenced")).singleElement().asString().contains("Broker " + hung);
  }

  @Test
  void aMarkerDoesNotWaitForAFencedBroker() {
    start(Map.of("transaction.state.log.num.partitions", "1"));
    FindCoordinatorRequest find = new FindCoordinatorRequest().key("id").keyType((byte) 1);
    WireClient client = cluster.connect(1);
    cluster.await(() -> client.<FindCoordinatorResponse>ask(3, find).errorCode() == 0);
    int coordinator = client.<FindCoordinatorResponse>ask(3, find).nodeId();
    int hung = next(coordinator);
    TransactionalProducer producer =
        new TransactionalProducer(cluster.world(), cluster.connect(coordinator), "id");
    assertThat(
            producer.write(
                cluster.connect(hung),
                TransactionalProducer.PRODUCE_VERSION,
                new TopicPartition("orders", hung - 1)))
        .isEqualTo(ErrorCode.NONE);
    cluster.link(coordinator, hung).slowBy(100 * MS_NS);
    producer.end(true);
    long startMs = nowMs();
    cluster.process(hung).pause(60_000 * MS_NS);

    cluster.await(() -> producer.write("orders", coordinator - 1) == ErrorCode.NONE);

    assertThat(nowMs() - startMs).as("a session, and perhaps an election").isLessThan(12_000);
  }

  @ParameterizedTest
  @CsvSource({"broker.session.timeout.ms, 9000", "broker.heartbeat.interval.ms, 2000"})
  void timesThatTheOperatorSetHold(String name, String value) {
    start(Map.of(name, value));
    cluster.process(2).pause(20_000 * MS_NS);

    pass(6_500);
    assertThat(warnings.with("is fenced")).isEmpty();
    pass(8_000);
    assertThat(warnings.with("Broker 2 is fenced")).hasSize(1);
  }

  @Test
  void slowDisksOnAllNodesFenceNobody() {
    start(Map.of());
    NODES.forEach(node -> cluster.process(node).stallSyncs((3_000 + 1_000L * node) * MS_NS));
    cluster
        .connect(1)
        .send(
            7,
            new CreateTopicsRequest()
                .topics(
                    List.of(
                        new CreatableTopic()
                            .name("other")
                            .numPartitions(1)
                            .replicationFactor((short) 1))));
    pass(20_000);

    assertThat(warnings.with("is fenced")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_900, 2_200, 9_200, 15_000})
  void aControllerThatIsPausedOrWaitsForItsDiskFencesNobody(int ms) {
    SimulatedQuorum one = SimulatedQuorum.ofVoters(7, 1);
    one.start(1);
    one.await(
        one.begin(
            2, Map.of("process.roles", "broker", "listeners", "PLAINTEXT://127.0.0.1:10002")));

    one.process(1).pause(ms * MS_NS);
    one.world().runFor((ms + 3_000) * MS_NS);
    one.process(1).stallSyncs(ms * MS_NS);
    new Topics(one.connect(2)).create("other", 1);
    one.world().runFor(3_000 * MS_NS);

    assertThat(warnings.with("is fenced")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void anIsolatedLeaderServesOnAsKafkasDoes(int isolated) {
    start(Map.of());
    isolate(isolated);
    pass(6_000);

    ProduceResponse response =
        cluster
            .connect(isolated)
            .ask(9, Topics.request(1, "orders", Map.of(isolated - 1, Topics.batch(10))));
    assertThat(Topics.error(response.responses().getFirst().partitionResponses().getFirst()))
        .isEqualTo(ErrorCode.NONE);
  }

  /** These delays prevent any controller election. Kafka's leaders still accept writes, slowly. */
  @ParameterizedTest
  @CsvSource({"1500, 0", "0, 1900"})
  void slowFollowersCauseNoError(int linkMs, int syncMs) {
    start(Map.of());
    for (int node : NODES) {
      cluster.volume(node).slowSyncsBy(syncMs * MS_NS);
      cluster.link(node, next(node)).slowBy(linkMs * MS_NS);
      cluster.link(next(node), node).slowBy(linkMs * MS_NS);
    }
    WireClient client = cluster.connect(1);
    for (int i = 0; i < 20; i++) {
      assertThat(write(client, 0)).isEqualTo(ErrorCode.NONE);
      pass(1_000);
    }
  }

  /** Kafka's nodes wait longer for each handshake that has timed out. */
  @Test
  void handshakesOfTwelveSecondsStillElectAController() {
    start(Map.of());
    NODES.forEach(cluster::kill);
    for (int node : NODES) {
      cluster.link(node, next(node)).slowHandshakesBy(12_000 * MS_NS);
      cluster.link(next(node), node).slowHandshakesBy(12_000 * MS_NS);
    }
    NODES.stream()
        .map(node -> cluster.begin(node, Map.of()))
        .toList()
        .forEach(
            it -> {
              assertThat(cluster.world().runUntil(it::isDone, 600_000 * MS_NS)).isTrue();
              assertThat(it).isCompleted();
            });
  }

  private void isolate(int node) {
    for (int other : List.of(next(node), next(next(node)))) {
      cluster.link(node, other).cut();
      cluster.link(other, node).cut();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"500", "8000"})
  void brokersWithoutControllersServeOn(String fetchWaitMs) {
    SimulatedCluster apart = new SimulatedCluster(7);
    NODES.forEach(
        node -> apart.await(apart.begin(node, Map.of("replica.fetch.wait.max.ms", fetchWaitMs))));
    WireClient client = apart.connect(1);
    createTopic(client);
    apart.world().runFor(1_000 * MS_NS);
    apart.kill(SimulatedCluster.CONTROLLER);

    for (int i = 0; i < 3; i++) {
      apart.world().runFor(5_000 * MS_NS);
      assertThat(write(client, 0)).isEqualTo(ErrorCode.NONE);
    }
  }

  @ParameterizedTest
  @CsvSource({"1,2", "1,3", "3,1"})
  void clientsOfALeaderThatLosesOnePeerGoOn(int leader, int peer) {
    start(Map.of());
    cluster.link(leader, peer).cut();
    cluster.link(peer, leader).cut();
    WireClient client = cluster.connect(leader);
    long startMs = nowMs();
    cluster.await(
        () -> {
          MetadataResponse told = client.ask(12, new MetadataRequest().topics(null));
          int named = told.topics().getFirst().partitions().get(leader - 1).leaderId();
          return write(cluster.connect(named), leader - 1) == ErrorCode.NONE;
        });

    assertThat(nowMs() - startMs).as("1.5 times replica.lag.time.max.ms").isLessThan(46_000);
  }

  /** The first follower has left the ISR by then, which is at its minimum. */
  @Test
  void aLeaderThatLosesItsFollowersOneAfterTheOtherHandsOver() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(1);
    topic.cluster.link(2, 1).cut();
    topic.tryProduce();
    topic.pass(9);
    assertThat(topic.partition().isr()).containsExactly(1, 3);

    topic.cluster.link(3, 1).cut();
    topic.tryProduce();
    topic.pass(9);
    assertThat(topic.partition().isr()).containsExactlyInAnyOrder(2, 3);
    topic.produce(1);
  }
}
