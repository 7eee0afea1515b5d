package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeptCluster.outputOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.KeptCluster.Mode;
import io.barnabas.log.partition.LocalTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** A bucket with the backup of the whole cluster, and a tiered, a compacted and a deleted topic. */
final class KeptBucket {
  static final String FOLDER = "bucket";

  private static final TopicPartition TIERED = new TopicPartition("tiered", 0);
  private static final TopicPartition COMPACTED = new TopicPartition("compacted", 0);
  private static final TopicPartition DELETED = new TopicPartition("deleted", 0);
  private static final List<String> OF_DELETED = List.of("gone", "but not lost");
  private static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;

  /** Records a minute apart are in different segments. */
  private static final long MINUTE_MS = 60_000;

  /** More segments than fit in one catalog page. */
  private static final int MANY_SEGMENTS = 260;

  private static final int FEW_SEGMENTS = 5;
  private static final int START_OFFSET = 2;

  private final KeptCluster cluster;
  private final Path bucket;
  private final int segments;

  KeptBucket(KeptCluster cluster, Path folder) {
    this(cluster, folder, cluster.mode());
  }

  /**
   * @param writtenIn the mode of the cluster that wrote the bucket
   */
  KeptBucket(KeptCluster cluster, Path folder, Mode writtenIn) {
    this.cluster = cluster;
    bucket = folder.resolve(FOLDER);
    segments = writtenIn == Mode.SINGLE ? MANY_SEGMENTS : FEW_SEGMENTS;
  }

  static BrokerSettings usedBy(BrokerSettings node, Path folder) {
    return node.with("remote.storage.url", folder.resolve(FOLDER).toUri().toString())
        .with("remote.backup.enable", "true")
        .with("remote.backup.key", "KeptKeptKeptKeptKeptKeptKeptKeptKeptKeptKeA=")
        .with("remote.backup.max.lag.ms", "2000")
        .with("remote.log.manager.task.interval.ms", "300")
        .with("remote.deleted.topic.retention.ms", "" + Duration.ofDays(365_000).toMillis())
        .with("log.cleaner.backoff.ms", "500");
  }

  void write() throws Exception {
    cluster.createTopic(DELETED.topic(), Map.of("max.message.bytes", "54321"));
    cluster.send(DELETED.topic(), OF_DELETED);
    writeTiered();
    writeCompacted();
    awaitBackupOf(DELETED);
    cluster.ask(admin -> admin.deleteTopics(List.of(DELETED.topic())).all());
    Eventually.holds(() -> !keys("deleted").isEmpty(), () -> keys(""));
    if (segments == MANY_SEGMENTS) {
      assertThat(keys("topics")).anyMatch(it -> it.endsWith(".page"));
    }
  }

  private void writeTiered() throws Exception {
    cluster.createTopic(
        TIERED.topic(),
        Map.of(
            "remote.storage.enable",
            "true",
            "local.retention.bytes",
            "1",
            "message.timestamp.after.max.ms",
            "" + Long.MAX_VALUE,
            "segment.ms",
            "1000"));
    try (var producer = cluster.producer(Map.of())) {
      for (int minute = 0; minute < segments; minute++) {
        send(producer, TIERED, minute, null, "minute " + minute);
      }
    }
    try (var producer = cluster.producer(Map.of("transactional.id", "tiered"))) {
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, TIERED, segments, null, "aborted");
      producer.abortTransaction();
      producer.beginTransaction();
      send(producer, TIERED, segments + 1, null, "committed");
      producer.commitTransaction();
    }
    appendAndAwaitOffload(0);
    var before = Map.of(TIERED, RecordsToDelete.beforeOffset(START_OFFSET));
    cluster.ask(admin -> admin.deleteRecords(before).all());
  }

  private void writeCompacted() throws Exception {
    cluster.createTopic(
        COMPACTED.topic(),
        Map.of(
            "cleanup.policy", "compact", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0"));
    try (var producer = cluster.producer(Map.of())) {
      send(producer, COMPACTED, 0, "a", "replaced");
      send(producer, COMPACTED, 1, "b", "removed");
      send(producer, COMPACTED, 2, "a", "latest");
      send(producer, COMPACTED, 3, "b", null);
      send(producer, COMPACTED, 4, "round", "0");
    }
    Eventually.holds(
        () -> !cluster.read(COMPACTED, "read_committed", "0").contains("removed"),
        () -> "not compacted");
  }

  private static long send(
      Producer<String, String> producer,
      TopicPartition partition,
      int minute,
      @Nullable String key,
      @Nullable String value)
      throws Exception {
    long timestamp = FIRST_TIMESTAMP_MS + minute * MINUTE_MS;
    var record = new ProducerRecord<>(partition.topic(), 0, timestamp, key, value);
    return producer.send(record).get().offset();
  }

  /**
   * Also shows that the cluster owns the bucket, because a local segment is deleted only after its
   * upload.
   */
  private void appendAndAwaitOffload(int round) throws Exception {
    try (var producer = cluster.producer(Map.of())) {
      // Use timestamps later than any transaction marker's, so that each record starts a new
      // segment.
      int minute = 100_000_000 + 2 * round;
      long first = send(producer, TIERED, minute, null, "sealed " + round);
      send(producer, TIERED, minute + 1, null, "active " + round);
      Eventually.holds(
          () -> cluster.offset(TIERED, OffsetSpec.earliestLocal()) > first,
          () -> "local start " + cluster.offset(TIERED, OffsetSpec.earliestLocal()));
    }
  }

  /** Waits until the backup covers everything written so far. The spare broker may be down. */
  void awaitBackup() throws Exception {
    cluster.createTopic("last");
    cluster.send("last", List.of("written last"));
    String options = cluster.hasSpare() ? " --allow-gaps" : "";
    awaitInBackup(lineOf(new TopicPartition("last", 0)), options);
    awaitInBackup(lineOf(KeepData.PARTITION), options);
    awaitInBackup("tiered-0: start offset " + START_OFFSET, options);
  }

  /** Returns the output of the first dry run that has all of the partition's records. */
  String awaitBackupOf(TopicPartition partition) throws IOException {
    return awaitInBackup(lineOf(partition), "");
  }

  private String lineOf(TopicPartition partition) {
    return "%s: start offset 0, end offset %d"
        .formatted(partition, cluster.offset(partition, OffsetSpec.latest()));
  }

  /** Repeats a restore dry run until it prints the line. */
  private String awaitInBackup(String line, String options) throws IOException {
    String dryRun = "restore --dry-run --config " + cluster.propertiesFile() + options;
    AtomicReference<String> output = new AtomicReference<>("");
    Eventually.holds(
        () -> output.updateAndGet(_ -> cluster.barnabas(dryRun).output()).contains(line),
        () -> cluster.barnabas(dryRun));
    return output.get();
  }

  /** Verifies all data, then makes the cluster upload more. Rounds start at 1. */
  void writeOnAndCheck(int round) throws Exception {
    List<String> owners = keys("owner");
    String sequence = keys("sequence").getLast();
    checkCompacted(round - 1);
    checkTiered(round - 1);
    if (round == 1) {
      outputOf(
          cluster.barnabas(
              "restore --topic %s --config %s --bootstrap-server %s"
                  .formatted(
                      DELETED.topic(), cluster.propertiesFile(), cluster.bootstrapServers())));
    }
    checkDeleted();

    try (var producer = cluster.producer(Map.of())) {
      send(producer, COMPACTED, 4 + round, "round", "" + round);
    }
    appendAndAwaitOffload(round);
    checkTiered(round);
    awaitBackupOf(COMPACTED);
    // Keep writing: an idle cluster increments the bucket's sequence number only after minutes.
    try (var producer = cluster.producer(Map.of())) {
      var again = new ProducerRecord<>(COMPACTED.topic(), "round", "" + round);
      Eventually.holds(
          () -> {
            var _ = producer.send(again);
            return keys("sequence").getLast().compareTo(sequence) > 0;
          },
          () -> keys("sequence"));
    }
    assertThat(keys("owner")).isEqualTo(owners);
  }

  /** Checks that each replica has noted its offloading, under the name that is looked for now. */
  void checkRetentionFlags() {
    for (int node = 1; node <= cluster.mode().nodes; node++) {
      Path replica = bucket.resolveSibling("node-" + node).resolve("data", TIERED.toString());
      assertThat(replica.resolve(LocalTier.COMPLETE_FLAG)).isEmptyFile();
    }
  }

  private void checkTiered(int round) {
    List<String> expected = new ArrayList<>();
    IntStream.range(START_OFFSET, segments).forEach(it -> expected.add("minute " + it));
    expected.add("committed");
    IntStream.rangeClosed(0, round)
        .forEach(it -> expected.addAll(List.of("sealed " + it, "active " + it)));
    var read = cluster.records(TIERED, "read_committed", expected.getLast());

    assertThat(read).map(ConsumerRecord::value).isEqualTo(expected);
    assertThat(read.subList(0, segments - START_OFFSET))
        .allMatch(it -> it.value().equals("minute " + it.offset()))
        .allMatch(it -> it.timestamp() == FIRST_TIMESTAMP_MS + it.offset() * MINUTE_MS);
    assertThat(cluster.offset(TIERED, OffsetSpec.earliestLocal())).isGreaterThan(segments);
    int middle = segments / 2 + 1;
    assertThat(
            cluster.offset(
                TIERED, OffsetSpec.forTimestamp(FIRST_TIMESTAMP_MS + middle * MINUTE_MS - 1)))
        .isEqualTo(middle);
  }

  /**
   * Checks only each key's latest value, because a backup may still have records that compaction
   * has removed.
   */
  private void checkCompacted(int round) {
    Map<String, String> latest = new HashMap<>();
    cluster
        .records(COMPACTED, "read_committed", "" + round)
        .forEach(it -> latest.compute(it.key(), (_, _) -> it.value()));
    assertThat(latest).isEqualTo(Map.of("a", "latest", "round", "" + round));
  }

  private void checkDeleted() {
    assertThat(cluster.read(DELETED, "read_committed", OF_DELETED.getLast())).isEqualTo(OF_DELETED);
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, DELETED.topic());
    var configs = cluster.ask(admin -> admin.describeConfigs(List.of(topic)).all()).get(topic);
    assertThat(configs.get("max.message.bytes").value()).isEqualTo("54321");
  }

  /** Returns the sorted object keys under the prefix. */
  private List<String> keys(String prefix) {
    while (Files.isDirectory(bucket.resolve(prefix))) {
      try (Stream<Path> files = Files.walk(bucket.resolve(prefix))) {
        return files
            .filter(Files::isRegularFile)
            .map(it -> bucket.relativize(it).toString())
            .sorted()
            .toList();
      } catch (UncheckedIOException deletedMeanwhile) {
        if (!(deletedMeanwhile.getCause() instanceof NoSuchFileException)) {
          throw deletedMeanwhile;
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return List.of();
  }
}
