package io.barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.fetch.Fetching;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.FindCoordinatorResponse.Coordinator;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions whose coordinator, partitions and groups are on different brokers. */
@Tag("slow")
class TransactionsAcrossBrokersTest {
  private static final String ID = "payments";
  private static final byte GROUP = 0;
  private static final byte TRANSACTION = 1;
  private static final byte READ_COMMITTED = 1;

  private final SimulatedCluster cluster = new SimulatedCluster(5);

  /** By the broker that leads it. */
  private final Map<Integer, TopicPartition> partitions = new TreeMap<>();

  private int coordinator;
  private TransactionalProducer producer;

  @BeforeEach
  void eachBrokerLeadsAPartition() {
    cluster.start(1, 2, 3);
    new Topics(cluster.connect(1)).create("orders", 3);
    cluster.await(
        () -> {
          metadata().forEach(one -> partitions.put(one.leaderId(), orders(one.partitionIndex())));
          return partitions.keySet().containsAll(List.of(1, 2, 3));
        });
    coordinator = coordinatorOf(TRANSACTION, ID);
    producer = new TransactionalProducer(cluster.world(), cluster.connect(coordinator), ID);
  }

  private static TopicPartition orders(int partition) {
    return new TopicPartition("orders", partition);
  }

  private List<MetadataResponsePartition> metadata() {
    MetadataResponse answer =
        cluster
            .connect(1)
            .ask(
                9,
                new MetadataRequest().topics(List.of(new MetadataRequestTopic().name("orders"))));
    return answer.topics().getFirst().partitions();
  }

  private int coordinatorOf(byte type, String key) {
    FindCoordinatorRequest question =
        new FindCoordinatorRequest().keyType(type).coordinatorKeys(List.of(key));
    WireClient client = cluster.connect(1);
    Coordinator[] found = new Coordinator[1];
    cluster.await(
        () -> {
          found[0] = client.<FindCoordinatorResponse>ask(4, question).coordinators().getFirst();
          return found[0].errorCode() == 0;
        });
    return found[0].nodeId();
  }

  private String groupElsewhere() {
    return IntStream.range(0, 100)
        .mapToObj(i -> "group-" + i)
        .filter(name -> coordinatorOf(GROUP, name) != coordinator)
        .findFirst()
        .orElseThrow();
  }

  private int otherThanCoordinator() {
    return coordinator % 3 + 1;
  }

  private ErrorCode write(int version, int leader) {
    return producer.write(cluster.connect(leader), version, partitions.get(leader));
  }

  /** As clients do, again while the coordinator can't be asked yet. */
  private void writeToAll() {
    for (int leader : partitions.keySet()) {
      cluster.await(
          () -> {
            ErrorCode error = write(TransactionalProducer.PRODUCE_VERSION, leader);
            assertThat(error).isIn(ErrorCode.NONE, ErrorCode.NOT_ENOUGH_REPLICAS);
            return error == ErrorCode.NONE;
          });
    }
  }

  private PartitionData committed(int leader, long offset) {
    return Fetching.only(
        Fetching.ask(
            cluster.connect(leader),
            Fetching.of("orders", Fetching.from(partitions.get(leader).partition(), offset))
                .isolationLevel(READ_COMMITTED)));
  }

  private void awaitEnd(int leader, long endOffset) {
    cluster.await(() -> committed(leader, 0).lastStableOffset() == endOffset);
  }

  @Test
  void partitionsOfAllBrokersHearOfTheEnd() {
    writeToAll();
    partitions
        .keySet()
        .forEach(leader -> assertThat(committed(leader, 0).lastStableOffset()).isZero());
    producer.end(true);
    partitions.keySet().forEach(leader -> awaitEnd(leader, 2));
    assertThat(Fetching.offsets(committed(otherThanCoordinator(), 0))).startsWith(0L);

    // The next one begins only when the coordinator has heard of all markers.
    writeToAll();
    producer.end(false);
    partitions.keySet().forEach(leader -> awaitEnd(leader, 4));
    assertThat(committed(otherThanCoordinator(), 2).abortedTransactions()).hasSize(1);
  }

  @Test
  void theNextTransactionMayComeToALeaderBeforeTheEndOfTheLastOne() {
    int leader = otherThanCoordinator();
    writeToAll();
    cluster.link(coordinator, leader).slowBy(50_000_000);
    producer.end(false);
    assertThat(committed(leader, 0).lastStableOffset()).isZero();
    assertThat(write(TransactionalProducer.PRODUCE_VERSION, leader)).isEqualTo(ErrorCode.NONE);
    producer.end(true);
    awaitEnd(leader, 4);
    assertThat(committed(leader, 0).abortedTransactions()).hasSize(1);
  }

  @Test
  void aLeaderThatWasAwayHearsOfTheEndWhenItIsBack() {
    writeToAll();
    int away = otherThanCoordinator();
    cluster.kill(away);
    producer.end(true);
    partitions.keySet().stream()
        .filter(leader -> leader != away)
        .forEach(leader -> awaitEnd(leader, 2));
    cluster.start(away);
    awaitEnd(away, 2);
  }

  @Test
  void anotherCoordinatorFinishesWhatWasDecided() {
    writeToAll();
    int away = otherThanCoordinator();
    cluster.kill(away);
    producer.end(true);
    cluster.kill(coordinator);
    cluster.start(away, coordinator);
    partitions.keySet().forEach(leader -> awaitEnd(leader, 2));
  }

  @Test
  void anOldClientHasToNameItsPartitionsToTheCoordinator() {
    int leader = otherThanCoordinator();
    assertThat(write(TransactionalProducer.OLD_PRODUCE_VERSION, leader))
        .isEqualTo(ErrorCode.INVALID_TXN_STATE);
    AddPartitionsToTxnRequest names =
        new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId(ID)
            .v3AndBelowProducerId(producer.producerId())
            .v3AndBelowProducerEpoch(producer.epoch())
            .v3AndBelowTopics(
                List.of(
                    new AddPartitionsToTxnTopic()
                        .name("orders")
                        .partitions(List.of(partitions.get(leader).partition()))));
    AddPartitionsToTxnResponse added = cluster.connect(coordinator).ask(3, names);
    assertThat(
            added
                .resultsByTopicV3AndBelow()
                .getFirst()
                .resultsByPartition()
                .getFirst()
                .partitionErrorCode())
        .isZero();
    assertThat(write(TransactionalProducer.OLD_PRODUCE_VERSION, leader)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void offsetsOfAGroupElsewhereAreCommittedWithTheTransaction() {
    String group = groupElsewhere();
    WireClient groups = cluster.connect(coordinatorOf(GROUP, group));
    cluster.await(() -> commitOffset(groups, group) == ErrorCode.NONE);
    assertThat(committedOffset(groups, group)).isEqualTo(-1);
    producer.end(true);
    cluster.await(() -> committedOffset(groups, group) == 42);
  }

  /** One request after each kill: by a second one, the next coordinator may have loaded. */
  @ParameterizedTest
  @CsvSource({"1, COORDINATOR_NOT_AVAILABLE", "2, COORDINATOR_LOAD_IN_PROGRESS"})
  void onlyClientsThatRetryItAreToldThatACoordinatorLoads(int version, ErrorCode told) {
    String group = groupElsewhere();
    WireClient groups = cluster.connect(coordinatorOf(GROUP, group));
    cluster.await(() -> committedOffset(groups, group) == -1);
    cluster.kill(coordinator);

    assertThat(commitOffset(groups, version, group)).isEqualTo(told);
  }

  private ErrorCode commitOffset(WireClient client, String group) {
    return commitOffset(client, 5, group);
  }

  private ErrorCode commitOffset(WireClient client, int version, String group) {
    TxnOffsetCommitRequestPartition partition =
        new TxnOffsetCommitRequestPartition()
            .partitionIndex(0)
            .committedOffset(42)
            .committedMetadata("");
    TxnOffsetCommitResponse answer =
        client.ask(
            version,
            new TxnOffsetCommitRequest()
                .transactionalId(ID)
                .groupId(group)
                .producerId(producer.producerId())
                .producerEpoch(producer.epoch())
                .topics(
                    List.of(
                        new TxnOffsetCommitRequestTopic()
                            .name("orders")
                            .partitions(List.of(partition)))));
    return ErrorCode.forCode(answer.topics().getFirst().partitions().getFirst().errorCode());
  }

  private long committedOffset(WireClient client, String group) {
    OffsetFetchRequestTopics topic =
        new OffsetFetchRequestTopics().name("orders").partitionIndexes(List.of(0));
    OffsetFetchResponse answer =
        client.ask(
            8,
            new OffsetFetchRequest()
                .groups(
                    List.of(new OffsetFetchRequestGroup().groupId(group).topics(List.of(topic)))));
    var topics = answer.groups().getFirst().topics();
    if (topics.isEmpty()) {
      return Long.MIN_VALUE; // the coordinator is still loading
    }
    return topics.getFirst().partitions().getFirst().committedOffset();
  }

  @Test
  void staleMarkersCostNoOtherTransactionItsOffsets() {
    String group = "billing";
    int groupCoordinator = coordinatorOf(GROUP, group);
    WireClient groups = cluster.connect(groupCoordinator);
    cluster.await(() -> commitOffset(groups, group) == ErrorCode.NONE);
    WireClient admin = cluster.connect(groupCoordinator);
    assertThat(markerError(admin.ask(1, abortOfAnother(group, 7)))).isEqualTo(ErrorCode.NONE);
    WriteTxnMarkersRequest stale = abortOfAnother(group, 6);
    WritableTxnMarker commit =
        abortOfAnother(group, 0)
            .markers()
            .getFirst()
            .producerId(producer.producerId())
            .producerEpoch(producer.epoch())
            .transactionResult(true);

    WriteTxnMarkersResponse response =
        admin.ask(1, stale.markers(List.of(stale.markers().getFirst(), commit)));

    assertThat(markerError(response)).isEqualTo(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
    assertThat(response.markers().getLast().topics().getFirst().partitions().getFirst().errorCode())
        .isZero();
    assertThat(committedOffset(groups, group)).isEqualTo(42);
  }

  private static WriteTxnMarkersRequest abortOfAnother(String group, int coordinatorEpoch) {
    WritableTxnMarkerTopic offsets =
        new WritableTxnMarkerTopic()
            .name("__consumer_offsets")
            .partitionIndexes(List.of(Math.abs(group.hashCode() % 50)));
    return new WriteTxnMarkersRequest()
        .markers(
            List.of(
                new WritableTxnMarker()
                    .producerId(999_999)
                    .coordinatorEpoch(coordinatorEpoch)
                    .topics(List.of(offsets))));
  }

  private static ErrorCode markerError(WriteTxnMarkersResponse response) {
    return ErrorCode.forCode(
        response.markers().getFirst().topics().getFirst().partitions().getFirst().errorCode());
  }

  private ProduceRequest batchWithSequence(int leader, int sequence) {
    ByteBuffer batch =
        new RecordBatchBuilder()
            .producer(producer.producerId(), producer.epoch(), sequence)
            .transactional()
            .add(0, null, ByteBuffer.allocate(10))
            .build();
    return Topics.request(-1, "orders", Map.of(partitions.get(leader).partition(), batch))
        .transactionalId(ID);
  }

  private static ErrorCode produceError(ProduceResponse response) {
    return Topics.error(response.responses().getFirst().partitionResponses().getFirst());
  }

  @Test
  void noBatchOvertakesOneThatWaitsForTheCoordinator() {
    int leader = otherThanCoordinator();
    writeToAll();
    cluster.link(coordinator, leader).slowBy(50_000_000);
    WireClient client = cluster.connect(leader);
    for (long gapMs = 0; gapMs <= 60; gapMs += 10) {
      producer.end(true);
      for (int sequence = 0; sequence < 5; sequence++) {
        client.send(TransactionalProducer.PRODUCE_VERSION, batchWithSequence(leader, sequence));
        cluster.world().runFor(gapMs * 1_000_000);
      }
      for (int sequence = 0; sequence < 5; sequence++) {
        assertThat(
                produceError(
                    client.receive(TransactionalProducer.PRODUCE_VERSION, new ProduceRequest())))
            .as("batch %d, %d ms after the one before", sequence, gapMs)
            .isEqualTo(ErrorCode.NONE);
      }
    }
  }

  /** The first batch was refused by a broker that did not know the new topic yet. */
  @Test
  void aTransactionDoesNotBeginWithItsSecondBatch() {
    WireClient client = cluster.connect(coordinator);

    List<ErrorCode> errors =
        IntStream.of(1, 0, 1)
            .mapToObj(sequence -> batchWithSequence(coordinator, sequence))
            .map(
                request -> produceError(client.ask(TransactionalProducer.PRODUCE_VERSION, request)))
            .toList();

    assertThat(errors)
        .containsExactly(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, ErrorCode.NONE, ErrorCode.NONE);
  }
}
