package io.barnabas.conformance.durability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.record.CompressionType;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests storage with little memory, few file descriptors and large blocks, before and after kill
 * -9.
 */
@Tag("long")
@Timeout(600)
class StorageLimitsTest {
  private static final Pattern COMPACTED = Pattern.compile("compacted from");
  private static final Map<String, String> COMPACT =
      Map.of("cleanup.policy", "compact", "segment.ms", "1000");

  private final long nowMs = System.currentTimeMillis();
  @TempDir Path folder;
  private List<String> through = List.of();
  private BrokerSettings settings;
  private BrokerProcess broker;
  private Wire wire;

  private BrokerSettings heapOf(int megabytes) {
    return BrokerSettings.in(folder).withMemory(megabytes).with("log.cleaner.backoff.ms", "100");
  }

  private void start(BrokerSettings chosen) throws IOException {
    settings = chosen;
    broker = BrokerProcess.launch(through, settings);
    broker.awaitReady();
    wire = Wire.to(broker.broker(), 120_000);
  }

  @AfterEach
  void kill() throws IOException {
    broker.kill();
    wire.close();
  }

  private void killAndStart() throws IOException {
    kill();
    start(settings);
  }

  private String topic(int partitions, Map<String, String> configs) {
    return Topics.create(broker.broker(), "limits", partitions, configs);
  }

  private ByteBuffer batch(long laterMs, String text) {
    return new RecordBatchBuilder()
        .add(nowMs + laterMs, UTF_8.encode(text), UTF_8.encode(text))
        .build();
  }

  private ByteBuffer firstBatchOf(long producerId) {
    return new RecordBatchBuilder()
        .producer(producerId, (short) 0, 0)
        .add(nowMs, null, null)
        .build();
  }

  private long append(String topic, ByteBuffer batch) throws IOException {
    PartitionProduceResponse response = Requests.produced(wire, 9, topic, batch);
    assertThat(response.errorCode()).as(response.errorMessage()).isZero();
    return response.baseOffset();
  }

  private List<PartitionProduceResponse> produce(
      String topic, int partitions, int batches, IntFunction<ByteBuffer> batch) throws IOException {
    ProduceRequest request = Requests.produce(topic, null);
    request
        .topicData()
        .getFirst()
        .partitionData(
            IntStream.range(0, batches)
                .mapToObj(
                    i ->
                        new PartitionProduceData()
                            .index(i % partitions)
                            .records(Outbound.of(batch.apply(i))))
                .toList());
    return ((ProduceResponse) wire.call(ApiKey.PRODUCE, 9, request))
        .responses()
        .getFirst()
        .partitionResponses();
  }

  private RecordBatch firstFetched(String topic, int version) throws IOException {
    return RecordBatch.at(Requests.records(Requests.fetched(wire, version, topic, 0)).slice(), 0);
  }

  @Test
  void aValueLargerThanTheHeapIsCompactedConvertedAndSearched() throws IOException {
    ByteBuffer key = UTF_8.encode("key");
    ByteBuffer huge =
        new RecordBatchBuilder(CompressionType.GZIP, 1)
            .expecting(101_000_000)
            .add(nowMs, key, key)
            .add(nowMs + 1, key, ByteBuffer.allocate(100_000_000))
            .build();
    start(heapOf(64));
    String topic = topic(1, COMPACT);
    append(topic, huge);
    append(topic, batch(5000, "end"));
    broker.awaitOutput(COMPACTED);
    killAndStart();

    assertThat(firstFetched(topic, 11).recordCount()).isEqualTo(1);
    assertThat(
            Requests.listed(wire, topic, new ListOffsetsPartition().timestamp(nowMs + 1)).offset())
        .isEqualTo(1);
    String zstd = topic(1, Map.of("compression.type", "zstd"));
    assertThat(Requests.produced(wire, 2, zstd, firstFetched(topic, 3).bytes()).errorCode())
        .isZero();
    try (RecordScanner record = firstFetched(zstd, 11).scan(Long.MAX_VALUE)) {
      assertThat(record.next()).isTrue();
      assertThat(record.valueBytes()).isEqualTo(100_000_000);
    }
    String capped = topic(1, Map.of("max.decompressed.message.bytes", "1000000"));
    assertThat(Requests.produced(wire, 9, capped, huge).errorMessage())
        .contains("max.decompressed.message.bytes");
    assertThat(Requests.produced(wire, 9, topic, firstBatchOf(1)).recordErrors()).hasSize(1);
  }

  @Test
  void aJournalLargerThanTheHeapIsReplayed() throws IOException {
    byte[] value = new byte[45_000_000];
    new Random(1).nextBytes(value);
    ByteBuffer batch = new RecordBatchBuilder().add(nowMs, null, ByteBuffer.wrap(value)).build();
    start(heapOf(256).with("message.max.bytes", "50000000"));
    List<String> topics = Stream.generate(() -> topic(1, Map.of())).limit(8).toList();
    for (String topic : topics) {
      append(topic, batch);
    }
    killAndStart();

    broker.awaitOutput(Pattern.compile("from the journal"));
    for (String topic : topics) {
      assertThat(firstFetched(topic, 11).records(50_000_000))
          .map(Record::value)
          .containsExactly(ByteBuffer.wrap(value));
      assertThat(append(topic, batch(0, "next"))).isEqualTo(1);
    }
  }

  @Test
  void aDedupeBufferLargerThanTheHeapIsClampedAndTheCleanerFollowsItsSettings() throws Exception {
    start(
        heapOf(64)
            .with("log.cleaner.dedupe.buffer.size", "268435456")
            .with("log.cleaner.backoff.ms", "3600000")
            .with("log.cleaner.io.max.bytes.per.second", "1"));
    String topic = topic(1, COMPACT);
    RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.ZSTD, 1);
    IntStream.range(0, 100_000)
        .forEach(i -> builder.add(nowMs, UTF_8.encode("k" + i % 10), UTF_8.encode("")));
    ByteBuffer batch = builder.build();
    for (int i = 0; i < 120; i++) {
      append(topic, batch);
    }
    append(topic, batch(5000, "end"));
    try (Admin admin =
        Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()))) {
      admin
          .incrementalAlterConfigs(
              Map.of(
                  new ConfigResource(ConfigResource.Type.BROKER, ""),
                  List.of(
                      set("log.cleaner.backoff.ms", "100"),
                      set("log.cleaner.io.max.bytes.per.second", "1e12"))))
          .all()
          .get();
    }
    broker.awaitOutput(COMPACTED);
    assertThat(firstFetched(topic, 11).records(1000))
        .hasSize(10)
        .allMatch(record -> record.offset() >= 11_999_990);
  }

  private static AlterConfigOp set(String name, String value) {
    return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
  }

  @ParameterizedTest
  @CsvSource({"27600, 50", "1000000, 1"})
  void shortLivedProducersAreAllRemembered(int producers, int partitions) throws IOException {
    start(heapOf(320));
    String topic = topic(partitions, Map.of());
    for (int id = 0; id < producers; id += 1000 / partitions) {
      long first = id;
      assertThat(produce(topic, partitions, 1000, i -> firstBatchOf(first + i / partitions)))
          .allMatch(response -> response.errorCode() == 0);
    }
    killAndStart();
    assertThat(append(topic, firstBatchOf(producers - 1))).as("a retry").isEqualTo(producers - 1);
    assertThat(broker.stop()).isIn(0, 143);
    killAndStart();
    assertThat(append(topic, firstBatchOf(7))).as("a retry").isEqualTo(7);
  }

  @Test
  void tooManyProducersAreRefusedWhileOthersGoOn() throws IOException {
    start(heapOf(48));
    String flooded = topic(1, Map.of());
    String quiet = topic(1, Map.of());
    short error = 0;
    for (long id = 0; error == 0; id += 1000) {
      long first = id;
      error = produce(flooded, 1, 1000, i -> firstBatchOf(first + i)).getLast().errorCode();
    }
    assertThat(error).isEqualTo(ErrorCode.POLICY_VIOLATION.code());

    try (OfficialAdmin admin = Clients.newest(broker.broker()).admin()) {
      assertThatThrownBy(() -> admin.producerIds(flooded, 0)).hasStackTraceContaining("Policy");
    }
    assertThat(append(quiet, firstBatchOf(1))).isZero();
    killAndStart();
    assertThat(append(flooded, firstBatchOf(7))).as("a retry").isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal", "pagecache"})
  void thereMayBeMorePartitionsThanDescriptors(String durability) throws IOException {
    through = List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh");
    start(heapOf(256).with("log.durability", durability));
    String topic = topic(2000, Map.of());
    assertThat(produce(topic, 2000, 2000, i -> batch(0, ("p" + i).repeat(500))))
        .allMatch(response -> response.errorCode() == 0);
    killAndStart();
    FetchRequest all = Requests.fetch(topic, new FetchPartition()).maxBytes(50 << 20);
    all.topics()
        .getFirst()
        .partitions(
            IntStream.range(0, 2000)
                .mapToObj(i -> new FetchPartition().partition(i).partitionMaxBytes(1 << 20))
                .toList());
    FetchResponse response = (FetchResponse) wire.call(ApiKey.FETCH, 11, all);
    assertThat(response.responses().getFirst().partitions())
        .hasSize(2000)
        .allSatisfy(
            partition ->
                assertThat(RecordBatch.at(Requests.records(partition).slice(), 0).records(1 << 20))
                    .map(Record::value)
                    .containsExactly(UTF_8.encode(("p" + partition.partitionIndex()).repeat(500))));
    assertThat(broker.openDescriptors()).isLessThan(600);
  }

  @Test
  void onLargeBlocksWhatWasAcknowledgedSurvivesAPowerCut() throws IOException {
    try (XfsDisk disk = XfsDisk.mountedUnder(folder, 16 << 10)) {
      try {
        start(heapOf(128).with("log.dirs", disk.folder().resolve("data").toString()));
        String topic = topic(1, Map.of());
        for (int i = 0; i < 20; i++) {
          append(topic, batch(0, "x".repeat(100_000)));
        }
        broker.awaitOutput(Pattern.compile("No direct I/O"));
        disk.cutPower();
        kill();
        disk.restorePower();
        start(settings);
        assertThat(append(topic, batch(0, "next"))).isEqualTo(20);
        assertThat(firstFetched(topic, 11).isCrcValid()).isTrue();
      } finally {
        broker.kill();
      }
    }
  }
}
