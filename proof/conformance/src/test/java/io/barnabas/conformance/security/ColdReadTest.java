package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.security.SecuredBroker.Protocol;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fetches are served from the page cache, and data read from the device is verified before it is
 * sent.
 */
class ColdReadTest {
  private static final int RECORDS = 400;
  private static final int VALUE_BYTES = 50_001;

  @TempDir static Path folder;
  private static SecuredBroker broker;

  @BeforeAll
  static void start() throws Exception {
    broker =
        SecuredBroker.start(
            folder, Map.of("log.tail.cache.bytes", "1048576", "log.scrub.bytes.per.second", "0"));
  }

  @AfterAll
  static void stop() throws Exception {
    broker.close();
  }

  private static byte[] value(long offset) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(offset).nextBytes(value);
    return value;
  }

  private static Map<String, Object> settings(Protocol protocol) {
    Map<String, Object> settings = new HashMap<>(broker.clientSettings(protocol, ""));
    settings.put("bootstrap.servers", broker.at(protocol).bootstrapServers());
    return settings;
  }

  private static Path segmentOf(String topic) {
    return folder.resolve("data/" + topic + "-0/" + "0".repeat(20) + ".log");
  }

  private static String filledTopic() {
    String topic = Topics.create(broker.at(Protocol.PLAINTEXT), "backlog", 1, Map.of());
    produce(topic);
    return topic;
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAINTEXT", "SSL"})
  void freshDataIsCachedAndColdDataIsCachedByItsFirstReader(Protocol protocol) throws Exception {
    double fresh = 0;
    double reread = 0;
    // A kernel with proactive reclaim (DAMON) may evict any page at any time.
    // A broker that bypasses the page cache fails every attempt.
    for (int attempt = 0; attempt < 3 && !(fresh == 1 && reread > 0.9); attempt++) {
      String topic = filledTopic();
      fresh = cachedShare(segmentOf(topic));
      consume(protocol, topic);
      evict(segmentOf(topic));
      consume(protocol, topic);
      reread = cachedShare(segmentOf(topic));
    }

    assertThat(fresh).isEqualTo(1);
    assertThat(reread).isGreaterThan(0.9);
  }

  /** How a byte goes bad after it was verified. */
  enum Damage {
    ANOTHER_WRITER,
    /** The data on the device changes without the file system noticing. */
    ROT_AFTER_EVICTION
  }

  @ParameterizedTest
  @EnumSource
  void aByteThatGoesBadAfterItWasVerifiedReachesNoConsumer(Damage damage) throws Exception {
    String topic = filledTopic();
    consume(Protocol.PLAINTEXT, topic);
    Path segment = segmentOf(topic);
    FileTime modified = Files.getLastModifiedTime(segment);
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.seek(100L * VALUE_BYTES + VALUE_BYTES / 2);
      int intact = file.read();
      file.seek(file.getFilePointer() - 1);
      file.write(~intact);
    }
    if (damage == Damage.ROT_AFTER_EVICTION) {
      Files.setLastModifiedTime(segment, modified);
      evict(segment);
    }

    try (var consumer = consumerOf(Protocol.PLAINTEXT, topic, Map.of())) {
      assertThatThrownBy(
              () -> Eventually.holds(() -> pollWhileThereIsMore(consumer) == RECORDS, () -> topic))
          .hasStackTraceContaining("corrupt");
      assertThat(consumer.position(new TopicPartition(topic, 0))).isBetween(80L, 100L);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 60_000, 1 << 20, 8 << 20})
  void readersStartAnywhereAndStopBeforeAnOpenTransaction(int fetchBytes) throws Exception {
    String topic = filledTopic();
    Map<String, Object> settings = settings(Protocol.PLAINTEXT);
    settings.put("transactional.id", topic);
    var limits =
        Map.<String, Object>of(
            "max.partition.fetch.bytes", fetchBytes, "isolation.level", "read_committed");
    try (var producer =
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        var consumer = consumerOf(Protocol.PLAINTEXT, topic, limits)) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int i = 0; i < 60; i++) {
        var _ = producer.send(new ProducerRecord<>(topic, new byte[VALUE_BYTES]));
      }
      producer.flush();

      for (int offset : new int[] {RECORDS - 1, 13, 14, 207, 0}) {
        consumer.seek(new TopicPartition(topic, 0), offset);
        Eventually.holds(() -> pollWhileThereIsMore(consumer) == RECORDS, () -> topic);
      }
    }
  }

  /**
   * Evicts the segment from the page cache. GNU dd calls posix_fadvise(2) when given iflag=nocache
   * and count=0.
   */
  private static void evict(Path segment) throws Exception {
    try (FileChannel channel = FileChannel.open(segment)) {
      channel.force(false);
    }
    Process dd = new ProcessBuilder("dd", "if=" + segment, "iflag=nocache", "count=0").start();
    Assumptions.assumeTrue(
        dd.waitFor() == 0 && cachedShare(segment) < 0.5, "files stay in memory in " + folder);
  }

  private static void produce(String topic) {
    Map<String, Object> settings = settings(Protocol.PLAINTEXT);
    settings.putAll(Map.of("batch.size", 700_000, "linger.ms", 60_000));
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        var _ = producer.send(new ProducerRecord<>(topic, value(i)));
      }
    }
  }

  /** Disables the consumer's CRC check, so that only the broker can catch corruption. */
  private static KafkaConsumer<byte[], byte[]> consumerOf(
      Protocol protocol, String topic, Map<String, Object> more) {
    Map<String, Object> settings = settings(protocol);
    settings.putAll(Map.of("check.crcs", false, "fetch.max.wait.ms", 10));
    settings.putAll(more);
    var consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.assign(List.of(new TopicPartition(topic, 0)));
    consumer.seekToBeginning(List.of());
    return consumer;
  }

  private static void consume(Protocol protocol, String topic) {
    try (var consumer = consumerOf(protocol, topic, Map.of())) {
      Eventually.holds(() -> pollWhileThereIsMore(consumer) == RECORDS, () -> topic);
    }
  }

  /** Returns the total number of records read. */
  private static long pollWhileThereIsMore(KafkaConsumer<byte[], byte[]> consumer) {
    TopicPartition partition = consumer.assignment().iterator().next();
    long next = consumer.position(partition);
    for (long before = -1; before < next && next < RECORDS; ) {
      before = next;
      for (var record : consumer.poll(Duration.ofSeconds(1))) {
        assertThat(Arrays.mismatch(record.value(), value(next++))).isEqualTo(-1);
      }
    }
    return next;
  }

  private static double cachedShare(Path segment) throws IOException {
    int pieceBytes = 64 << 10;
    try (VolumeFile file = new NioVolume().open(segment, OpenMode.READ)) {
      long pieces = file.size() / pieceBytes;
      return LongStream.range(0, pieces)
              .filter(piece -> file.isInMemory(piece * pieceBytes, pieceBytes))
              .count()
          / (double) pieces;
    }
  }
}
