package io.barnabas.broker.fetch;

import static io.barnabas.broker.fetch.Fetching.from;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.message.DescribeProducersResponse.ProducerState;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommittedFetchTest {
  private static final byte READ_COMMITTED = 1;
  private static final long LATEST = -1;
  private static final long FROM_THE_FIRST = 0;

  private final SimulatedBroker broker = SimulatedBroker.started(2);
  private final WireClient client = broker.connect();
  private TransactionalProducer producer;

  @BeforeEach
  void aRecordThatIsNotCommitted() {
    new Topics(client).create("orders", 1);
    producer = new TransactionalProducer(broker, "payments");
    assertThat(producer.write("orders", 0)).isEqualTo(ErrorCode.NONE);
  }

  private PartitionData fetch() {
    return Fetching.only(
        Fetching.ask(client, Fetching.of("orders", from(0, 0)).isolationLevel(READ_COMMITTED)));
  }

  /** The coordinator answers when it has decided; the partitions hear of it soon after. */
  private PartitionData fetchWhenEnded() {
    PartitionData told = fetch();
    for (int i = 0; i < 100 && told.lastStableOffset() < told.highWatermark(); i++) {
      broker.runForMs(1);
      told = fetch();
    }
    return told;
  }

  private long offsetAt(long timestamp) {
    return offsetAt(timestamp, -1);
  }

  private long offsetAt(long timestamp, int replicaId) {
    ListOffsetsPartition partition =
        new ListOffsetsPartition().partitionIndex(0).timestamp(timestamp).currentLeaderEpoch(-1);
    ListOffsetsResponse answer =
        client.ask(
            6,
            new ListOffsetsRequest()
                .replicaId(replicaId)
                .isolationLevel(READ_COMMITTED)
                .topics(
                    List.of(new ListOffsetsTopic().name("orders").partitions(List.of(partition)))));
    return answer.topics().getFirst().partitions().getFirst().offset();
  }

  private ErrorCode mark(int partition, int epoch) {
    WritableTxnMarker marker =
        new WritableTxnMarker()
            .producerId(producer.producerId())
            .producerEpoch((short) epoch)
            .transactionResult(false)
            .topics(
                List.of(
                    new WritableTxnMarkerTopic()
                        .name("orders")
                        .partitionIndexes(List.of(partition))));
    WriteTxnMarkersResponse answer =
        client.ask(1, new WriteTxnMarkersRequest().markers(List.of(marker)));
    WritableTxnMarkerPartitionResult result =
        answer.markers().getFirst().topics().getFirst().partitions().getFirst();
    return ErrorCode.forCode(result.errorCode());
  }

  @Test
  void whatIsNotCommittedIsNotSeen() {
    PartitionData told = fetch();
    assertThat(told.highWatermark()).isEqualTo(1);
    assertThat(told.lastStableOffset()).isZero();
    assertThat(Fetching.sizeBytes(told)).isZero();
    assertThat(offsetAt(LATEST)).isZero();
    assertThat(offsetAt(FROM_THE_FIRST)).isEqualTo(-1);
    assertThat(offsetAt(LATEST, 2)).as("a replica hears the log's end").isEqualTo(1);

    producer.end(true);
    told = fetchWhenEnded();
    assertThat(Fetching.offsets(told)).startsWith(0L);
    assertThat(told.abortedTransactions()).isEmpty();
    assertThat(offsetAt(LATEST)).isEqualTo(2);
    assertThat(offsetAt(FROM_THE_FIRST)).isZero();
  }

  @Test
  void theEndOfATransactionEndsAWaitForMoreThanAMarkerHas() {
    FetchRequest request =
        Fetching.of("orders", from(0, 0))
            .isolationLevel(READ_COMMITTED)
            .minBytes(100)
            .maxWaitMs(1_000_000);
    client.send(Fetching.VERSION, request);
    producer.end(true);
    FetchResponse answer = client.receive(Fetching.VERSION, request);
    assertThat(Fetching.offsets(Fetching.only(answer))).startsWith(0L);
  }

  @Test
  void whatWasAbortedIsNamed() {
    long producerId = producer.producerId();
    producer.end(false);
    PartitionData told = fetchWhenEnded();
    assertThat(told.abortedTransactions())
        .extracting(AbortedTransaction::producerId, AbortedTransaction::firstOffset)
        .containsExactly(tuple(producerId, 0L));
  }

  @Test
  void anOpenTransactionCanBeFoundAndEnded() {
    DescribeProducersResponse described =
        client.ask(
            0,
            new DescribeProducersRequest()
                .topics(
                    List.of(
                        new DescribeProducersRequest.TopicRequest()
                            .name("orders")
                            .partitionIndexes(List.of(0)))));
    ProducerState found =
        described.topics().getFirst().partitions().getFirst().activeProducers().getFirst();
    assertThat(found.producerId()).isEqualTo(producer.producerId());
    assertThat(found.currentTxnStartOffset()).isZero();

    assertThat(mark(0, found.producerEpoch() - 1)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    assertThat(mark(7, found.producerEpoch())).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    assertThat(mark(0, found.producerEpoch())).isEqualTo(ErrorCode.NONE);
    assertThat(fetch().lastStableOffset()).isEqualTo(2);
  }

  @Test
  void aTransactionThatItsCoordinatorDoesNotKnowIsRefused() {
    producer.end(true);
    fetchWhenEnded();
    int old = TransactionalProducer.OLD_PRODUCE_VERSION;
    assertThat(producer.write(old, "payments", "orders", 0)).isEqualTo(ErrorCode.INVALID_TXN_STATE);
    assertThat(producer.write(old, null, "orders", 0)).isEqualTo(ErrorCode.INVALID_TXN_STATE);
    assertThat(fetch().highWatermark()).isEqualTo(2);
  }
}
