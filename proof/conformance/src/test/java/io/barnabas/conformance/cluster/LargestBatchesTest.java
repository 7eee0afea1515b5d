package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The smallest broker reads several of its largest batches at once, which its heap can't hold. */
@Tag("slow")
@Timeout(120)
class LargestBatchesTest {
  private static final int RECORDS = 100;
  private static final int BATCH_BYTES = 11_000_000;
  private static final int READERS = 8;

  @TempDir Path folder;

  private BrokerSettings settings() {
    return BrokerSettings.in(folder)
        .forGroups()
        .withMemory(80, 48)
        .with("num.worker.threads", "3")
        .with("message.max.bytes", "" + (BATCH_BYTES + 100_000));
  }

  @Test
  void shareGroupsTakeTurns() throws Exception {
    BrokerSettings settings = settings().with("share.coordinator.state.topic.num.partitions", "1");
    try (BrokerProcess process = BrokerProcess.start(settings);
        Admin admin = Admin.create(addressOf(process));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      String topic = Topics.create(process.broker(), "shared", 1, Map.of());
      produce(process, topic, largestBatch());
      List<Callable<Integer>> groups = new ArrayList<>();
      for (int i = 0; i < READERS; i++) {
        String group = "group-" + i;
        set(admin, ConfigResource.Type.GROUP, List.of(group), "share.auto.offset.reset=earliest");
        groups.add(() -> consume(process, group, topic));
      }

      assertThat(threads.invokeAll(groups)).extracting(Future::get).containsOnly(RECORDS);
    }
  }

  private static int consume(BrokerProcess process, String group, String topic) {
    Map<String, Object> config =
        Map.of("bootstrap.servers", process.broker().bootstrapServers(), "group.id", group);
    var bytes = new ByteArrayDeserializer();
    var consumer = new KafkaShareConsumer<>(config, bytes, bytes);
    try {
      consumer.subscribe(List.of(topic));
      int count = 0;
      while (count < RECORDS && process.isAlive()) {
        for (var record : consumer.poll(Duration.ofMillis(200))) {
          assertThat(record.deliveryCount()).contains((short) 1);
          count++;
        }
      }
      return count;
    } finally {
      consumer.close(Duration.ZERO);
    }
  }

  @Test
  void compactionsTakeTurns() throws Exception {
    BrokerSettings settings =
        settings()
            .with("log.cleaner.threads", "3")
            .with("log.cleaner.backoff.ms", "50")
            .with("log.roll.ms", "1");
    try (BrokerProcess process = BrokerProcess.start(settings);
        Admin admin = Admin.create(addressOf(process));
        Wire wire = Wire.to(process.broker())) {
      List<String> topics =
          IntStream.range(0, READERS)
              .mapToObj(it -> Topics.create(process.broker(), "keys" + it, 1, Map.of()))
              .toList();
      for (String topic : topics) {
        produce(process, topic, largestBatch());
        RecordBatchBuilder later = new RecordBatchBuilder(CompressionType.NONE, 1);
        later.add(System.currentTimeMillis() + 1_000, keyOf(RECORDS), null);
        produce(process, topic, later.build());
      }

      set(admin, ConfigResource.Type.TOPIC, topics, "cleanup.policy=compact");

      for (String topic : topics) {
        Eventually.holds(
            () -> sizeOfFirstBatch(wire, topic) < BATCH_BYTES, () -> "not compacted: " + topic);
      }
    }
  }

  private static int sizeOfFirstBatch(Wire wire, String topic) {
    try {
      return Requests.records(Requests.fetched(wire, 11, topic, 0)).remaining();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, Object> addressOf(BrokerProcess process) {
    return Map.of("bootstrap.servers", process.broker().bootstrapServers());
  }

  private static void set(Admin admin, ConfigResource.Type type, List<String> names, String config)
      throws Exception {
    String[] parts = config.split("=", 2);
    var change = new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET);
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    names.forEach(name -> changes.put(new ConfigResource(type, name), List.of(change)));
    admin.incrementalAlterConfigs(changes).all().get();
  }

  private static void produce(BrokerProcess process, String topic, ByteBuffer batch)
      throws IOException {
    try (Wire wire = Wire.to(process.broker())) {
      assertThat(Requests.produced(wire, 9, topic, batch).errorCode()).isZero();
    }
  }

  /** Its last record replaces its first. */
  private static ByteBuffer largestBatch() {
    byte[] value = new byte[BATCH_BYTES / RECORDS];
    new Random(1).nextBytes(value);
    RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE, 1);
    for (int i = 0; i < RECORDS; i++) {
      batch.add(System.currentTimeMillis(), keyOf(i % (RECORDS - 1)), ByteBuffer.wrap(value));
    }
    return batch.build();
  }

  private static ByteBuffer keyOf(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(0, number);
  }
}
