package io.barnabas.conformance.aged;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * A topic of one partition, and a model of the records that it must hold. The model follows the
 * acknowledgements of writes, never what a consumer gets.
 */
final class AgedLog {
  private static final long SEGMENT_MS = TimeUnit.MINUTES.toMillis(30);

  /** A record, with the line that a reader prints for it. */
  record Entry(
      long offset, @Nullable String key, boolean isTombstone, boolean isAborted, String line) {}

  private final Endpoint endpoint;
  private final String topic;
  private final List<Entry> entries = new ArrayList<>();
  private Endpoint origin;
  private long timestampMs = System.currentTimeMillis();
  private long startOffset;
  private long endOffset;

  AgedLog(Endpoint endpoint, String topic) {
    this.endpoint = endpoint;
    this.topic = topic;
    origin = endpoint;
  }

  /** Creates the topic with segments of 1 MiB. Compaction is off until {@link #compact}. */
  static AgedLog create(Endpoint endpoint, String topic, Integer... replicas) {
    endpoint.create(
        topic,
        List.of(replicas),
        Map.of(
            "segment.bytes", "1048576",
            "segment.ms", "" + SEGMENT_MS,
            "message.timestamp.after.max.ms", "" + Long.MAX_VALUE,
            "min.cleanable.dirty.ratio", "0",
            "min.insync.replicas", "1"));
    return new AgedLog(endpoint, topic);
  }

  Endpoint endpoint() {
    return endpoint;
  }

  String topic() {
    return topic;
  }

  TopicPartition partition() {
    return new TopicPartition(topic, 0);
  }

  /** Returns the model of a copy of this log in another cluster. */
  AgedLog copiedTo(Endpoint other) {
    AgedLog copy = new AgedLog(other, topic);
    copy.entries.addAll(entries);
    copy.timestampMs = timestampMs;
    copy.startOffset = startOffset;
    copy.endOffset = endOffset;
    return copy;
  }

  /** Returns the model of a mirror, which {@link #append} reaches through its source. */
  AgedLog mirroredTo(Endpoint other) {
    AgedLog mirror = copiedTo(other);
    mirror.origin = endpoint;
    return mirror;
  }

  /** Writes the keys {@code from} to {@code to - 1}, with small values. */
  void write(int from, int to) {
    write(endpoint.producer(), keys(IntStream.range(from, to)), 50);
  }

  /** Writes a record for each key, with distinct values. A negative size writes tombstones. */
  void write(
      KafkaProducer<String, String> producer,
      List<? extends @Nullable String> keys,
      int valueBytes) {
    List<ProducerRecord<String, String>> records = new ArrayList<>();
    for (String key : keys) {
      String label = label(endOffset + records.size());
      String value =
          valueBytes < 0 ? null : label + ".".repeat(Math.max(0, valueBytes - label.length()));
      records.add(new ProducerRecord<>(topic, 0, timestampMs, key, value));
    }
    var acknowledgements = records.stream().map(producer::send).toList();
    producer.flush();
    for (int i = 0; i < records.size(); i++) {
      expect(
          Endpoint.get(acknowledgements.get(i)).offset(),
          records.get(i).key(),
          records.get(i).value());
    }
  }

  /** Writes one record of a new key. */
  void append() {
    write(origin.producer(), List.of("new-" + endOffset), 50);
  }

  static List<String> keys(IntStream numbers) {
    return numbers.mapToObj(it -> "key-" + it).toList();
  }

  private String label(long offset) {
    return "<" + topic + "@" + offset + ">";
  }

  void expect(long offset, @Nullable String key, @Nullable String value) {
    entries.add(new Entry(offset, key, value == null, false, JavaReader.line(offset, key, value)));
    endOffset = offset + 1;
  }

  void forget(Predicate<Entry> isRemoved) {
    entries.removeIf(isRemoved);
  }

  /** Writes the keys {@code from} to {@code to - 1} in a transaction. */
  void transact(int from, int to, boolean commits) {
    var producer = endpoint.transactionalProducer();
    int first = entries.size();
    producer.beginTransaction();
    write(producer, keys(IntStream.range(from, to)), 50);
    if (commits) {
      producer.commitTransaction();
    } else {
      producer.abortTransaction();
      entries
          .subList(first, entries.size())
          .replaceAll(it -> new Entry(it.offset(), it.key(), it.isTombstone(), true, it.line()));
    }
    awaitMarker();
  }

  void awaitMarker() {
    endOffset++;
    awaitOffset(OffsetSpec.latest(), endOffset);
  }

  void awaitOffset(OffsetSpec spec, long atLeast) {
    Supplier<Long> offset =
        () ->
            Endpoint.get(
                    endpoint
                        .admin()
                        .listOffsets(Map.of(partition(), spec))
                        .partitionResult(partition()))
                .offset();
    Eventually.holds(() -> offset.get() >= atLeast, () -> topic + " is at " + offset.get());
  }

  /** Moves the timestamps of later writes by a number of {@code segment.ms} periods. */
  void shiftTime(int periods) {
    timestampMs += periods * SEGMENT_MS;
  }

  /** Starts a new segment with a record of a new key, and returns that record's offset. */
  long roll() {
    shiftTime(2);
    append();
    return endOffset - 1;
  }

  /** Turns compaction on. The active segment must hold no record that replaces another. */
  void compact() {
    set("cleanup.policy", "compact");
    forget(it -> it.isAborted() || it.key() == null);
    Map<String, Long> latest = new HashMap<>();
    entries.forEach(it -> latest.put(it.key(), it.offset()));
    forget(it -> it.offset() < latest.getOrDefault(it.key(), 0L));
  }

  void trim(long offset) {
    Endpoint.get(
        endpoint
            .admin()
            .deleteRecords(Map.of(partition(), RecordsToDelete.beforeOffset(offset)))
            .all());
    startsAt(offset);
  }

  void endsAt(long offset) {
    endOffset = offset;
    forget(it -> it.offset() >= offset);
  }

  void startsAt(long offset) {
    startOffset = offset;
    forget(it -> it.offset() < offset);
  }

  void set(String config, String value) {
    var change = new AlterConfigOp(new ConfigEntry(config, value), AlterConfigOp.OpType.SET);
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    Endpoint.get(endpoint.admin().incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
  }

  /** Corrupts a record's value in every segment and backup pack below a folder. */
  void corrupt(Path folder, long offset) throws IOException {
    String label = label(offset);
    int copies = 0;
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(it -> it.toString().matches(".*(\\.log|-pack)")).toList()) {
        String content = Files.readString(file, ISO_8859_1);
        if (content.contains(label)) {
          Files.writeString(file, content.replace(label, "?".repeat(label.length())), ISO_8859_1);
          copies++;
        }
      }
    }
    assertThat(copies).as("copies of %s in %s", label, folder).isPositive();
  }

  /** Waits until background work, such as compaction, has made the log equal to the model. */
  void awaitSettled() {
    var consumer = JavaReader.open(endpoint.server(), topic, "earliest");
    try {
      Eventually.holds(
          () -> difference(consumer).isEmpty(), () -> topic + ": " + difference(consumer));
    } finally {
      // An ordinary close would wait for the pending fetch.
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  private Optional<String> difference(KafkaConsumer<String, String> consumer) {
    consumer.seekToBeginning(List.of());
    Iterator<Entry> expected = entries.iterator();
    while (consumer.position(partition()) < endOffset) {
      var records = consumer.poll(Duration.ofSeconds(5));
      if (records.nextOffsets().isEmpty()) {
        return Optional.of("no progress at offset " + consumer.position(partition()));
      }
      for (var record : records) {
        if (!expected.hasNext() || expected.next().offset() != record.offset()) {
          return Optional.of("unexpected offset " + record.offset());
        }
      }
    }
    return expected.hasNext() ? Optional.of("lacks " + expected.next()) : Optional.empty();
  }

  /**
   * Returns where reads start: at the earliest offset, at the middle record, inside the widest
   * range of offsets without records, and at the beginning of the last such range.
   */
  List<String> starts() {
    long middle = entries.get(entries.size() / 2).offset();
    long insideWidest = middle;
    long atLast = middle;
    long widest = 0;
    long next = startOffset;
    for (long offset :
        LongStream.concat(entries.stream().mapToLong(Entry::offset), LongStream.of(endOffset))
            .toArray()) {
      if (offset - next > widest) {
        widest = offset - next;
        insideWidest = next + widest / 2;
      }
      atLast = offset > next ? next : atLast;
      next = offset + 1;
    }
    return Stream.of("earliest", "" + middle, "" + insideWidest, "" + atLast).distinct().toList();
  }

  List<String> linesFrom(String start, boolean onlyCommitted) {
    long offset = start.equals("earliest") ? 0 : Long.parseLong(start);
    return entries.stream()
        .filter(it -> it.offset() >= offset && !(onlyCommitted && it.isAborted()))
        .map(Entry::line)
        .toList();
  }
}
