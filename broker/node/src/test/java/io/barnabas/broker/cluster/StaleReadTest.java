package io.barnabas.broker.cluster;

import static io.barnabas.protocol.ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
import static io.barnabas.protocol.ErrorCode.NONE;
import static io.barnabas.protocol.ErrorCode.NOT_COORDINATOR;
import static io.barnabas.protocol.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteGroupsResponse;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.DescribeTransactionsResponse;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest.PartitionData;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest.ReadStateSummaryData;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.Delays;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 initially leads all partitions, and node 2 succeeds it. Time is simulated. */
@Tag("slow")
class StaleReadTest {
  private static final long MS_NS = 1_000_000;

  /** A random network stall would be mistaken for a delayed read. */
  private static final Delays NO_STALLS = new Delays(20_000, 500_000, 300_000, 0, 0);

  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final String TOPIC = "orders";
  private static final String GROUP = "billing";
  private static final String TRANSACTIONAL_ID = "payments";
  private static final int FETCH_VERSION = 9;
  private static final OffsetFetchRequest FETCH =
      new OffsetFetchRequest()
          .groups(List.of(new OffsetFetchRequestGroup().groupId(GROUP).topics(null)));

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void aCoordinatorThatWakesDoesNotAnswerWithItsOldOffset(int seed) {
    SimulatedQuorum cluster = SimulatedQuorum.ofVoters(seed, 3);
    cluster.start(1, 2, 3);
    WireClient old = cluster.connect(1);
    createTopics(old, "2");
    cluster.await(() -> commit(old, 472) == NONE);
    cluster.process(1).pause(15_000 * MS_NS);
    WireClient successor = cluster.connect(2);
    cluster.await(() -> commit(successor, 474) == NONE);

    OffsetFetchResponseGroup response = fetch(old);

    assertThat(response.topics()).isEmpty();
    assertThat(response.errorCode()).isEqualTo(NOT_COORDINATOR.code());
    assertThat(committed(successor)).isEqualTo(474);
  }

  @Test
  void aBrokerThatIsCutOffRefusesEveryReadOfWhatItLed() {
    SimulatedCluster cluster = start(Map.of());
    WireClient old = cluster.connect(1);
    TransactionalProducer ended = new TransactionalProducer(cluster.world(), old, "ended");
    assertThat(ended.write(TOPIC, 0)).isEqualTo(NONE);
    EndTxnRequest repeatedEnd =
        new EndTxnRequest()
            .transactionalId("ended")
            .producerId(ended.producerId())
            .producerEpoch(ended.epoch())
            .committed(true);
    ended.end(true);
    TransactionalProducer open = new TransactionalProducer(cluster.world(), old, TRANSACTIONAL_ID);
    assertThat(open.write(TOPIC, 0)).isEqualTo(NONE);
    cluster.world().runFor(1_000 * MS_NS);
    List<Read<?>> reads = new ArrayList<>(groupReads());
    reads.addAll(transactionReads(open, repeatedEnd));
    reads.addAll(partitionReads());
    reads.forEach(read -> assertThat(read.error(old)).as("%s", read).isNotEqualTo(read.refusal()));

    cutOff(cluster, 1);
    WireClient successor = cluster.connect(2);
    cluster.await(() -> commit(successor, 474) == NONE);

    reads.forEach(read -> assertThat(read.error(old)).as("%s", read).isEqualTo(read.refusal()));
  }

  /** The successor is an eligible leader replica (KIP-966) outside the ISR. */
  @Test
  void theLastReplicaInSyncAnswersUntilItIsReplaced() {
    SimulatedCluster cluster = start(Map.of("min.insync.replicas", "2"));
    WireClient old = cluster.connect(1);
    for (int follower : List.of(3, 2)) {
      cluster.kill(follower);
      cluster.world().runFor(3_000 * MS_NS);
    }
    assertThat(millisOf(cluster, () -> assertThat(committed(old)).isEqualTo(472))).isLessThan(50);

    cutOff(cluster, 1);
    cluster.world().runFor(3_000 * MS_NS);
    cluster.start(2, 3);
    WireClient successor = cluster.connect(2);
    cluster.await(() -> commit(successor, 474) == NONE);

    assertThat(fetch(old).errorCode()).isEqualTo(NOT_COORDINATOR.code());
  }

  /** Node 1 misses that node 3 returns, joins the ISR under node 2, and takes over from it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSuccessorThatHasHandedOverAndStoppedIsNoProof(boolean wasStoppedCleanly) {
    SimulatedCluster cluster = start(Map.of());
    WireClient old = cluster.connect(1);
    if (wasStoppedCleanly) {
      cluster.stop(3);
    } else {
      cluster.kill(3);
    }
    cluster.world().runFor(3_000 * MS_NS);
    cluster.link(1, SimulatedCluster.CONTROLLER).cut();
    cluster.link(SimulatedCluster.CONTROLLER, 1).cut();
    WireClient successor = cluster.connect(2);
    cluster.await(() -> commit(successor, 473) == NONE);
    cluster.start(3);
    cluster.world().runFor(3_000 * MS_NS);
    cluster.stop(2);
    WireClient leader = cluster.connect(3);
    cluster.await(() -> commit(leader, 474) == NONE);
    assertThat(Topics.error(new Topics(leader).produce(TOPIC, 0, Topics.batch(10))))
        .isEqualTo(NONE);
    List<Read<?>> requests = new ArrayList<>(partitionReads());
    requests.addAll(groupReads());
    requests.addAll(requestsWithoutProof());
    // The first request makes node 1 probe its followers.
    assertThat(fetch(old).errorCode()).isEqualTo(NOT_COORDINATOR.code());
    cluster.world().runFor(1_000 * MS_NS);

    assertThat(requests).allSatisfy(it -> assertThat(it.error(old)).isEqualTo(it.refusal()));
  }

  /** Node 1 misses a reassignment to node 4, which it knows as no replica. */
  @Test
  void stoppedFollowersAreNoProofWhileAnotherBrokerLeads() {
    SimulatedCluster cluster = start(Map.of());
    cluster.start(4);
    cluster.world().runFor(1_000 * MS_NS);
    WireClient old = cluster.connect(1);
    cluster.link(1, SimulatedCluster.CONTROLLER).cut();
    cluster.link(SimulatedCluster.CONTROLLER, 1).cut();
    cluster.await(() -> commit(cluster.connect(2), 473) == NONE);

    var move =
        new AlterPartitionReassignmentsRequest.ReassignablePartition().replicas(List.of(4, 2, 3));
    var topic =
        new AlterPartitionReassignmentsRequest.ReassignableTopic()
            .name(InternalTopics.OFFSETS)
            .partitions(List.of(move));
    cluster.connect(2).ask(0, new AlterPartitionReassignmentsRequest().topics(List.of(topic)));
    cluster.world().runFor(3_000 * MS_NS);
    cluster.stop(2);
    cluster.stop(3);
    cluster.await(() -> commit(cluster.connect(4), 474) == NONE);

    assertThat(fetch(old).errorCode()).isEqualTo(NOT_COORDINATOR.code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "100000"})
  void readsNeedNoControllerAndDoNotWaitForTheFollowersFetch(String minBytes) {
    SimulatedCluster cluster =
        start(Map.of("replica.fetch.wait.max.ms", "2000", "replica.fetch.min.bytes", minBytes));
    WireClient client = cluster.connect(1);
    cluster.kill(SimulatedCluster.CONTROLLER);

    for (long idleMs : List.of(20_000L, 0L, 0L, 1L, 777L, 1_999L)) {
      cluster.world().runFor(idleMs * MS_NS);
      assertThat(millisOf(cluster, () -> assertThat(committed(client)).isEqualTo(472)))
          .isLessThan(50);
    }
  }

  /** The disconnected follower has every record, so it stays in the ISR. */
  @Test
  void theControllerStandsInForAFollowerThatCannotReachTheLeader() {
    SimulatedCluster cluster = start(Map.of());
    WireClient client = cluster.connect(1);
    cluster.link(3, 1).cut();

    assertThat(millisOf(cluster, () -> assertThat(committed(client)).isEqualTo(472)))
        .isLessThan(1_000);
  }

  @ParameterizedTest
  @CsvSource({"300, 0", "0, 250", "0, 600"})
  void slowDisksAndLinksRefuseNoRead(int syncMs, int linkMs) {
    SimulatedCluster cluster = start(Map.of());
    List<Integer> all = List.of(1, 2, 3, SimulatedCluster.CONTROLLER);
    for (int node : all) {
      cluster.volume(node).slowSyncsBy(syncMs * MS_NS);
      all.stream()
          .filter(other -> other != node)
          .forEach(other -> cluster.link(node, other).slowBy(linkMs * MS_NS));
    }
    WireClient client = cluster.connect(1);

    for (long offset = 473; offset < 483; offset++) {
      assertThat(commit(client, offset)).isEqualTo(NONE);
      assertThat(committed(client)).isEqualTo(offset);
      cluster.world().runFor(333 * MS_NS);
    }
  }

  @Test
  void heartbeatsDoNotWaitForFollowers() {
    SimulatedCluster cluster = start(Map.of());
    WireClient client = cluster.connect(1);
    ConsumerGroupHeartbeatRequest join = heartbeat(0).subscribedTopicNames(List.of());
    int epoch =
        client
            .<ConsumerGroupHeartbeatResponse>ask(
                1, join.rebalanceTimeoutMs(1_000).topicPartitions(List.of()))
            .memberEpoch();
    cutOff(cluster, 1);

    ConsumerGroupHeartbeatResponse response = client.ask(1, heartbeat(epoch));

    assertThat(response.errorCode()).isEqualTo(NONE.code());
  }

  private record Read<R extends Message>(
      int version, Message request, ErrorCode refusal, Function<R, Short> code) {
    ErrorCode error(WireClient client) {
      return ErrorCode.forCode(code.apply(client.<R>ask(version, request)));
    }
  }

  private static <R extends Message> Read<R> read(
      int version, Message request, Function<R, Short> code) {
    return new Read<>(version, request, NOT_COORDINATOR, code);
  }

  private static List<Read<?>> groupReads() {
    List<String> unknown = List.of("unknown");
    return List.of(
        read(FETCH_VERSION, FETCH, (OffsetFetchResponse it) -> it.groups().getFirst().errorCode()),
        read(
            6,
            new DescribeGroupsRequest().groups(unknown),
            (DescribeGroupsResponse it) -> it.groups().getFirst().errorCode()),
        read(
            1,
            new ConsumerGroupDescribeRequest().groupIds(unknown),
            (ConsumerGroupDescribeResponse it) -> it.groups().getFirst().errorCode()),
        read(
            2,
            new DeleteGroupsRequest().groupsNames(unknown),
            (DeleteGroupsResponse it) -> it.results().getFirst().errorCode()),
        read(1, heartbeat(5), (ConsumerGroupHeartbeatResponse it) -> it.errorCode()),
        read(
            0,
            new ReadShareGroupStateSummaryRequest()
                .groupId(GROUP)
                .topics(
                    List.of(
                        new ReadStateSummaryData()
                            .topicId(new Uuid(7, 7))
                            .partitions(List.of(new PartitionData())))),
            (ReadShareGroupStateSummaryResponse it) ->
                it.results().getFirst().partitions().getFirst().errorCode()),
        new Read<>(
            5,
            new ListGroupsRequest(),
            COORDINATOR_LOAD_IN_PROGRESS,
            (ListGroupsResponse it) -> it.errorCode()));
  }

  private static List<Read<?>> transactionReads(TransactionalProducer open, EndTxnRequest end) {
    AddPartitionsToTxnTransaction verification =
        new AddPartitionsToTxnTransaction()
            .transactionalId(TRANSACTIONAL_ID)
            .producerId(open.producerId())
            .producerEpoch(open.epoch())
            .verifyOnly(true)
            .topics(List.of(new AddPartitionsToTxnTopic().name(TOPIC).partitions(List.of(0))));
    return List.of(
        read(5, end, (EndTxnResponse it) -> it.errorCode()),
        read(
            5,
            new AddPartitionsToTxnRequest().transactions(List.of(verification)),
            (AddPartitionsToTxnResponse it) ->
                it.resultsByTransaction()
                    .getFirst()
                    .topicResults()
                    .getFirst()
                    .resultsByPartition()
                    .getFirst()
                    .partitionErrorCode()),
        read(
            0,
            new DescribeTransactionsRequest().transactionalIds(List.of(TRANSACTIONAL_ID)),
            (DescribeTransactionsResponse it) -> it.transactionStates().getFirst().errorCode()),
        new Read<>(
            0,
            new ListTransactionsRequest(),
            COORDINATOR_LOAD_IN_PROGRESS,
            (ListTransactionsResponse it) -> it.errorCode()));
  }

  /**
   * Returns ListOffsets requests for the latest offset, the maximum timestamp, and a given
   * timestamp.
   */
  private static List<Read<?>> partitionReads() {
    List<Read<?>> reads = new ArrayList<>();
    for (long timestamp : List.of(-1L, -3L, Long.MAX_VALUE)) {
      ListOffsetsTopic topic =
          new ListOffsetsTopic()
              .name(TOPIC)
              .partitions(List.of(new ListOffsetsPartition().timestamp(timestamp)));
      reads.add(
          new Read<ListOffsetsResponse>(
              7,
              new ListOffsetsRequest().replicaId(-1).topics(List.of(topic)),
              NOT_LEADER_OR_FOLLOWER,
              it -> it.topics().getFirst().partitions().getFirst().errorCode()));
    }
    return reads;
  }

  /** Returns a fetch at the end of the empty partition, and a produce with {@code acks=1}. */
  private static List<Read<?>> requestsWithoutProof() {
    FetchTopic topic =
        new FetchTopic()
            .topic(TOPIC)
            .partitions(List.of(new FetchPartition().partitionMaxBytes(1_000)));
    return List.of(
        new Read<FetchResponse>(
            12,
            new FetchRequest().topics(List.of(topic)),
            NOT_LEADER_OR_FOLLOWER,
            it -> it.responses().getFirst().partitions().getFirst().errorCode()),
        new Read<ProduceResponse>(
            9,
            Topics.request(1, TOPIC, Map.of(0, Topics.batch(10))),
            NOT_LEADER_OR_FOLLOWER,
            it -> it.responses().getFirst().partitionResponses().getFirst().errorCode()));
  }

  private static ConsumerGroupHeartbeatRequest heartbeat(int epoch) {
    return new ConsumerGroupHeartbeatRequest().groupId("live").memberId("one").memberEpoch(epoch);
  }

  /** Starts three brokers and a dedicated controller, and commits offset 472. */
  private static SimulatedCluster start(Map<String, String> settings) {
    SimulatedCluster cluster = new SimulatedCluster(7, NO_STALLS);
    NODES.forEach(node -> cluster.start(node, settings));
    WireClient client = cluster.connect(1);
    String minInSync = settings.getOrDefault("min.insync.replicas", "1");
    createTopics(client, minInSync);
    cluster.await(() -> commit(client, 472) == NONE);
    return cluster;
  }

  static void createTopics(WireClient client, String minInSync) {
    List<CreatableTopic> topics = new ArrayList<>();
    for (String name :
        List.of(
            TOPIC,
            InternalTopics.OFFSETS,
            InternalTopics.TRANSACTIONS,
            InternalTopics.SHARE_STATE)) {
      topics.add(
          new CreatableTopic()
              .name(name)
              .numPartitions(-1)
              .replicationFactor((short) -1)
              .configs(
                  List.of(
                      new CreateTopicsRequest.CreatableTopicConfig()
                          .name("min.insync.replicas")
                          .value(minInSync)))
              .assignments(List.of(new CreatableReplicaAssignment().brokerIds(NODES))));
    }
    CreateTopicsResponse created = client.ask(7, new CreateTopicsRequest().topics(topics));
    assertThat(created.topics()).allMatch(topic -> topic.errorCode() == NONE.code());
  }

  private static void cutOff(SimulatedCluster cluster, int node) {
    for (int other : List.of(2, 3, SimulatedCluster.CONTROLLER)) {
      cluster.link(node, other).cut();
      cluster.link(other, node).cut();
    }
  }

  private static long millisOf(SimulatedCluster cluster, Runnable action) {
    long startNs = cluster.world().nowNs();
    action.run();
    return (cluster.world().nowNs() - startNs) / MS_NS;
  }

  static ErrorCode commit(WireClient client, long offset) {
    OffsetCommitRequestTopic topic =
        new OffsetCommitRequestTopic()
            .name(TOPIC)
            .partitions(List.of(new OffsetCommitRequestPartition().committedOffset(offset)));
    OffsetCommitResponse response =
        client.ask(8, new OffsetCommitRequest().groupId(GROUP).topics(List.of(topic)));
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  static OffsetFetchResponseGroup fetch(WireClient client) {
    return client.<OffsetFetchResponse>ask(FETCH_VERSION, FETCH).groups().getFirst();
  }

  static long committed(WireClient client) {
    OffsetFetchResponseGroup response = fetch(client);
    assertThat(response.errorCode()).isEqualTo(NONE.code());
    return response.topics().getFirst().partitions().getFirst().committedOffset();
  }
}
