package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests requests that need far more heap than their own size, on a broker with a 1 MB heap budget.
 */
class SmallHeapTest {
  private final SimulatedBroker broker = new SimulatedBroker(1);
  private WireClient client;
  private Topics topics;

  @BeforeEach
  void start() {
    broker.world().useBudget(new ResourceBudget(1 << 20, 64 << 20, 65_536, 1));
    broker.start();
    client = broker.connect();
    topics = new Topics(client);
    topics.create("orders", 50, Map.of("compression.type", "uncompressed"));
  }

  private static FetchRequest longPoll(int partitions) {
    List<FetchPartition> wanted =
        IntStream.range(0, partitions)
            .mapToObj(i -> new FetchPartition().partition(i).partitionMaxBytes(1000))
            .toList();
    return new FetchRequest()
        .minBytes(1)
        .maxWaitMs(60_000)
        .topics(List.of(new FetchTopic().topic("orders").partitions(wanted)));
  }

  @Test
  void fetchesOfManyPartitionsTakeTurns() {
    List<WireClient> consumers = Stream.generate(broker::connect).limit(13).toList();
    client.send(4, longPoll(1));
    consumers.forEach(consumer -> consumer.send(4, longPoll(50)));
    broker.runForMs(5_000);
    List<WireClient> polling = consumers.stream().filter(it -> !it.hasAnswer()).toList();
    assertThat(polling).hasSizeBetween(1, 5);
    assertThat(client.hasAnswer()).isFalse();

    new Topics(broker.connect()).produce("orders", 0, Topics.batch(10));
    for (WireClient consumer : polling) {
      FetchResponse response = consumer.receive(4, longPoll(50));
      assertThat(response.responses().getFirst().partitions().getFirst().highWatermark()).isOne();
    }
  }

  @Test
  void aRequestThatListsTooMuchClosesItsConnection() {
    client.send(4, longPoll(2_000));
    client.awaitClosed();
    assertThat(client.hasAnswer()).isFalse();
  }

  @Test
  void configsThatDoNotFitOneResponseAreRefused() {
    var orders = new DescribeConfigsResource().resourceType((byte) 2).resourceName("orders");
    DescribeConfigsResponse response =
        client.ask(4, new DescribeConfigsRequest().resources(Collections.nCopies(300, orders)));
    assertThat(response.results()).hasSize(300);
    assertThat(response.results().stream().map(it -> ErrorCode.forCode(it.errorCode())).distinct())
        .containsExactly(ErrorCode.NONE, ErrorCode.POLICY_VIOLATION);
  }

  @Test
  void aPartitionWithTooManySegmentsIsRefusedWhileOthersGoOn() {
    topics.delete("orders");
    topics.create("history", 2, Map.of("segment.ms", "60000"));
    broker.runForMs(2_000);
    int days = 0;
    while (days < 300 && produceOfDay(0, days) == ErrorCode.NONE) {
      days++;
    }
    assertThat(days).isBetween(220, 253);
    broker.runForMs(2_000);
    assertThat(produceOfDay(0, days)).isEqualTo(ErrorCode.POLICY_VIOLATION);
    assertThat(produceOfDay(0, days - 1)).as("into the last segment").isEqualTo(ErrorCode.NONE);
    assertThat(List.of(produceOfDay(1, 0), produceOfDay(1, 1))).containsOnly(ErrorCode.NONE);

    topics.delete("history");
    topics.create("history", 1, Map.of("segment.ms", "1"));
    broker.runForMs(2_000);
    assertThat(IntStream.range(0, 20).mapToObj(day -> produceOfDay(0, day)))
        .containsOnly(ErrorCode.NONE);
  }

  private ErrorCode produceOfDay(int partition, int day) {
    ByteBuffer batch = new RecordBatchBuilder().add(day * 86_400_000L, null, null).build();
    return Topics.error(topics.produce("history", partition, batch));
  }

  @Test
  void aBatchThatOutgrowsTheHeapInTheTopicsCodecIsRefused() {
    assertThat(produce(CompressionType.GZIP, 900_000)).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
    assertThat(produce(CompressionType.GZIP, 50_000)).isEqualTo(ErrorCode.NONE);
    assertThat(produce(CompressionType.NONE, 900_000)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void batchesThatGrowInTheTopicsCodecTakeTurnsAndKeepTheirOrder() {
    topics.delete("orders");
    topics.create(
        "stamped",
        20,
        Map.of("compression.type", "uncompressed", "message.timestamp.type", "LogAppendTime"));
    ProduceRequest growing = toEachPartition(CompressionType.GZIP, 0, 60_000);
    ProduceRequest plain = toEachPartition(CompressionType.NONE, 1, 10);
    client.send(9, growing);
    client.send(9, plain);

    ProduceResponse first = client.receive(9, growing);
    ProduceResponse second = client.receive(9, plain);
    var grown = first.responses().getFirst().partitionResponses();
    assertThat(grown).hasSize(20).allMatch(it -> it.errorCode() == 0 && it.baseOffset() == 0);
    // Only two batches fit the budget, so later batches are appended after earlier ones are
    // written.
    assertThat(grown.stream().map(it -> it.logAppendTimeMs()).distinct()).hasSizeGreaterThan(4);
    assertThat(second.responses().getFirst().partitionResponses())
        .allMatch(it -> it.errorCode() == 0 && it.baseOffset() == 1);
  }

  private static ProduceRequest toEachPartition(CompressionType codec, int sequence, int bytes) {
    Map<Integer, ByteBuffer> batches = new TreeMap<>();
    for (int partition = 0; partition < 20; partition++) {
      batches.put(
          partition,
          new RecordBatchBuilder(codec, 1)
              .producer(7, (short) 0, sequence)
              .add(0, null, ByteBuffer.allocate(bytes))
              .build());
    }
    return Topics.request(-1, "stamped", batches);
  }

  private ErrorCode produce(CompressionType codec, int valueBytes) {
    ByteBuffer batch =
        new RecordBatchBuilder(codec, 1).add(0, null, ByteBuffer.allocate(valueBytes)).build();
    return Topics.error(topics.produce("orders", 0, batch));
  }
}
