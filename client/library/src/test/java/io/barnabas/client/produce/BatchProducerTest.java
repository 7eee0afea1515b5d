package io.barnabas.client.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.SimulatedBroker;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.TopicProduceResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The producer in a simulated world, against a leader that keeps sequences as brokers do. */
class BatchProducerTest {
  private static final String INVALID = "an invalid record";

  private final List<String> log = new ArrayList<>();
  private final Queue<ErrorCode> troubles = new ArrayDeque<>();
  private final Map<Long, Integer> nextSequences = new HashMap<>();
  private final SimulatedBroker broker = new SimulatedBroker(this::answer);
  private final Topics topics = broker.newTopics();
  private int requests;
  private int maxMessageBytes = Integer.MAX_VALUE;
  private long producerIds = 100;

  private Optional<Message> answer(Message request) {
    return switch (request) {
      case InitProducerIdRequest _ ->
          Optional.of(
              new InitProducerIdResponse().producerId(producerIds++).producerEpoch((short) 0));
      case ProduceRequest produce -> answer(produce);
      default -> throw new AssertionError(request);
    };
  }

  /** An error is answered before anything is written; REQUEST_TIMED_OUT after it was. */
  private Optional<Message> answer(ProduceRequest request) {
    requests++;
    if (request.acks() == 0) {
      append(request.topicData().getFirst().partitionData().getFirst());
      return Optional.empty();
    }
    return Optional.of(
        new ProduceResponse()
            .responses(
                request.topicData().stream()
                    .map(
                        topic ->
                            new TopicProduceResponse()
                                .topicId(topic.topicId())
                                .partitionResponses(
                                    topic.partitionData().stream().map(this::answer).toList()))
                    .toList()));
  }

  private PartitionProduceResponse answer(PartitionProduceData data) {
    if (data.records().bytes().remaining() > maxMessageBytes) {
      troubles.add(ErrorCode.MESSAGE_TOO_LARGE);
    }
    if (UTF_8.decode(data.records().bytes().duplicate()).toString().contains(INVALID)) {
      troubles.add(ErrorCode.INVALID_RECORD);
    }
    ErrorCode trouble = troubles.isEmpty() ? ErrorCode.NONE : troubles.remove();
    int offset = log.size();
    ErrorCode error =
        trouble == ErrorCode.NONE || trouble == ErrorCode.REQUEST_TIMED_OUT
            ? append(data)
            : trouble;
    return new PartitionProduceResponse()
        .index(data.index())
        .baseOffset(offset)
        .errorCode((error == ErrorCode.NONE ? trouble : error).code());
  }

  private ErrorCode append(PartitionProduceData data) {
    RecordBatch batch = RecordBatch.at(data.records().bytes(), data.records().bytes().position());
    assertThat(batch.isCrcValid()).isTrue();
    if (batch.hasProducerId()) {
      // Brokers take any sequence number from a producer they do not know.
      int expected = nextSequences.getOrDefault(batch.producerId(), batch.baseSequence());
      if (batch.baseSequence() < expected) {
        return ErrorCode.DUPLICATE_SEQUENCE_NUMBER;
      }
      if (batch.baseSequence() > expected) {
        return ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
      }
      nextSequences.put(batch.producerId(), batch.lastSequence() + 1);
    }
    batch.records(1 << 20).forEach(record -> log.add(UTF_8.decode(record.value()).toString()));
    return ErrorCode.NONE;
  }

  private BatchProducer producer(String... settings) {
    return producer(ProducerConfig::from, settings);
  }

  private BatchProducer producer(
      Function<ClientProperties, ProducerConfig> config, String... settings) {
    Map<String, String> values = new HashMap<>();
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      values.put(parts[0], parts[1]);
    }
    broker.run(() -> topics.topic("t", 1_000), 100);
    return new BatchProducer(
        broker.shard(),
        broker.brokers(),
        topics,
        broker.retries(),
        config.apply(new ClientProperties(values)),
        broker.shard().randomness()::nextInt);
  }

  private Sent send(BatchProducer producer, String value) {
    TopicView topic = topics.known("t");
    return producer.trySend(
        topic, 0, new SerializedRecord(1, null, ByteBuffer.wrap(value.getBytes(UTF_8)), List.of()));
  }

  @Test
  void recordsWaitForOthersAndGoTogether() {
    BatchProducer producer = producer("linger.ms=50");
    Sent first = send(producer, "a");
    broker.pass(20);
    Sent second = send(producer, "b");
    broker.pass(20);
    assertThat(requests).isZero();
    broker.pass(60);
    assertThat(requests).isEqualTo(1);
    assertThat(first.toFuture().join().offset()).isZero();
    assertThat(second.toFuture().join().offset()).isEqualTo(1);
  }

  @Test
  void keylessRecordsLeaveAPartitionThatWentWithItsTopic() {
    broker.setPartitionCount(1000);
    BatchProducer producer = producer("linger.ms=0");
    SerializedRecord record = new SerializedRecord(1, null, UTF_8.encode("a"), List.of());
    Sent before = producer.trySend(topics.known("t"), Partitioner.ANY, record);
    broker.pass(1_000);
    assertThat(before.toFuture().join().partition().partition()).isPositive();

    broker.setPartitionCount(1);
    broker.run(topics::refresh, 1_000);
    Sent after = producer.trySend(topics.known("t"), Partitioner.ANY, record);
    broker.pass(1_000);
    assertThat(after.toFuture())
        .isCompletedWithValueMatching(it -> it.partition().partition() == 0);
  }

  @Test
  void aFullBatchWaitsForNothing() {
    BatchProducer producer =
        producer("linger.ms=100000", "batch.size=200", "delivery.timeout.ms=200000");
    for (int i = 0; i < 20; i++) {
      Sent _ = send(producer, "a value of some length " + i);
    }
    broker.pass(1_000);
    assertThat(log).hasSizeBetween(15, 19);
    broker.run(producer::flush, 100);
    assertThat(log).hasSize(20);
  }

  /** Sends a megabyte at once, and returns how many requests that took. */
  private int requestsForAMegabyte(BatchProducer producer) {
    List<String> values = IntStream.range(0, 5_000).mapToObj("%0200d"::formatted).toList();
    log.clear();
    requests = 0;
    values.forEach(value -> send(producer, value));
    broker.run(producer::flush, 10_000);
    assertThat(log).isEqualTo(values);
    return requests;
  }

  @Test
  void bulkBatchesGrowOnceTheLeaderHasAcknowledgedOne() {
    BatchProducer producer = producer(ProducerConfig::forBulk);
    assertThat(requestsForAMegabyte(producer)).isGreaterThan(60);
    assertThat(requestsForAMegabyte(producer)).isEqualTo(6);
  }

  @Test
  void batchesDoNotGrowForApplicationsNorWithASizeNorWithoutIdempotence() {
    for (BatchProducer producer :
        List.of(
            producer(),
            producer(ProducerConfig::forBulk, "batch.size=16384"),
            producer(ProducerConfig::forBulk, "acks=1"))) {
      requestsForAMegabyte(producer);
      assertThat(requestsForAMegabyte(producer)).isGreaterThan(60);
    }
  }

  @Test
  void batchesStopGrowingAfterTheTopicHasRefusedOne() {
    maxMessageBytes = 20_000;
    BatchProducer producer = producer(ProducerConfig::forBulk);
    int ofSmallBatches = requestsForAMegabyte(producer);
    requestsForAMegabyte(producer);
    assertThat(producer.metrics().splitBatches()).isPositive();
    assertThat(requestsForAMegabyte(producer)).isEqualTo(ofSmallBatches);
  }

  @Test
  void anInvalidRecordFailsNoMoreOfAGrownBatchThanOfASmallOne() {
    BatchProducer producer = producer(ProducerConfig::forBulk);
    requestsForAMegabyte(producer);
    log.clear();
    List<String> values =
        IntStream.range(0, 5_000)
            .mapToObj(it -> it == 2_500 ? INVALID : "%0200d".formatted(it))
            .toList();
    values.forEach(value -> send(producer, value));
    broker.run(producer::flush, 10_000);

    assertThat(log).isSorted().doesNotHaveDuplicates().doesNotContain(INVALID);
    assertThat(values.size() - log.size()).isBetween(1, 16_384 / 200);
    assertThat(producer.metrics().failedRecords()).isEqualTo(values.size() - log.size());
  }

  @Test
  void batchesDoNotGrowOnASlowLink() {
    ProducerConfig.Batching bulk =
        ProducerConfig.forBulk(new ClientProperties(Map.of())).batching();
    PartitionQueue queue = new PartitionQueue(new TopicPartition("t", 0));
    Batch full = new Batch(queue.partition(), new RecordBatchBuilder(), 16_384, 1, 0);
    full.add(1, null, ByteBuffer.allocate(16_000), List.of());
    queue.add(full);
    queue.acknowledgedAfter(Duration.ofMillis(10).toNanos());
    assertThat(queue.nextBatchBytes(bulk)).isEqualTo(4 * full.expectedBytes());
    queue.acknowledgedAfter(Duration.ofSeconds(1).toNanos());
    assertThat(queue.nextBatchBytes(bulk)).isEqualTo(16_384);
  }

  @Test
  void whatFailsIsSentAgainInOrder() {
    BatchProducer producer = producer("linger.ms=0", "batch.size=1");
    troubles.addAll(
        List.of(
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NONE,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NONE));
    List<Sent> sent = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      sent.add(send(producer, "value " + i));
    }
    broker.pass(3_000);
    assertThat(sent).allMatch(Sent::isDone);
    assertThat(log).isEqualTo(IntStream.range(0, 10).mapToObj(i -> "value " + i).toList());
  }

  @Test
  void aBatchThatIsRefusedForGoodTakesNoOtherWithIt() {
    BatchProducer producer = producer("linger.ms=0", "batch.size=1");
    troubles.add(ErrorCode.MESSAGE_TOO_LARGE);
    Sent refused = send(producer, "too large");
    Sent other = send(producer, "fine");
    broker.pass(3_000);
    assertThat(refused.toFuture())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(DeliveryException.class);
    assertThat(other.toFuture()).isCompleted();
    assertThat(log).containsExactly("fine");
  }

  @Test
  void whatNobodyTakesInTimeIsGivenUp() {
    BatchProducer producer = producer("delivery.timeout.ms=40000");
    troubles.addAll(Collections.nCopies(10_000, ErrorCode.NOT_ENOUGH_REPLICAS));
    Sent sent = send(producer, "a");
    broker.pass(39_000);
    assertThat(sent.isDone()).isFalse();
    broker.pass(2_000);
    assertThat(sent.toFuture().exceptionNow()).hasMessageContaining("min.insync.replicas");
  }

  @Test
  void withoutAcknowledgementsNothingIsWaitedFor() {
    BatchProducer producer = producer("acks=0", "linger.ms=0");
    Sent sent = send(producer, "a");
    broker.pass(100);
    assertThat(sent.toFuture().join().offset()).isEqualTo(-1);
    assertThat(log).containsExactly("a");
  }

  @Test
  void memoryIsBoundedAndComesBack() {
    BatchProducer producer = producer("buffer.memory=32768", "linger.ms=0");
    byte[] large = new byte[15_000];
    int taken = 0;
    while (producer.trySend(
            topics.known("t"), 0, new SerializedRecord(1, null, ByteBuffer.wrap(large), List.of()))
        != null) {
      taken++;
    }
    assertThat(taken).isEqualTo(2);
    broker.pass(200);
    assertThat(send(producer, "room again")).isNotNull();
  }

  @Test
  void settingsThatContradictEachOtherAreRefused() {
    assertThat(refusal("acks=1", "enable.idempotence=true")).contains("acks=all");
    assertThat(refusal("max.in.flight.requests.per.connection=6")).contains("use 5");
    assertThat(refusal("delivery.timeout.ms=1000")).contains("request.timeout.ms");
  }

  @Test
  void onlyRetriesWithoutIdempotenceMayReorder() {
    assertThat(mayReorder(Map.of("acks", "1"))).isTrue();
    assertThat(mayReorder(Map.of())).isFalse();
    assertThat(mayReorder(Map.of("acks", "1", "retries", "0"))).isFalse();
    assertThat(mayReorder(Map.of("acks", "1", "max.in.flight.requests.per.connection", "1")))
        .isFalse();
  }

  private static boolean mayReorder(Map<String, String> settings) {
    return ProducerConfig.from(new ClientProperties(settings)).delivery().mayReorder();
  }

  private String refusal(String... settings) {
    return catchThrowableOfType(ClientException.class, () -> producer(settings)).getMessage();
  }
}
