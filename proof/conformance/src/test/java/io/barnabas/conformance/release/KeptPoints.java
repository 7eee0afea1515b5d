package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeptCluster.outputOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * An earlier restore point with records that were deleted afterwards, and a topic that was restored
 * from that point. Releases have restore points since 0.4.0.
 */
final class KeptPoints {
  /** The file that holds the time of the earlier restore point. */
  static final String FILE = "earlier-point";

  private static final TopicPartition PURGED = new TopicPartition("purged", 0);
  private static final TopicPartition COPY = new TopicPartition("purged-before", 0);
  private static final List<String> EARLY = List.of("early 1", "early 2");
  private static final String LATE = "late";
  private static final Pattern POINT = Pattern.compile("at the restore point of (\\S+),");

  /**
   * Fifty years: records from 1970 are expired, but a restored topic's retention hold lasts for
   * decades.
   */
  private static final String RETENTION_MS = "" + Duration.ofDays(50 * 365).toMillis();

  private static final long EXPIRED_TIMESTAMP_MS = 1_000;

  private final KeptCluster cluster;
  private final Path folder;

  KeptPoints(KeptCluster cluster, Path folder) {
    this.cluster = cluster;
    this.folder = folder;
  }

  static boolean areIn(Path folder) {
    return Files.exists(folder.resolve(FILE));
  }

  /** Whether the bucket's newest restore point lacks a partition. */
  static boolean isNewestPartial(Path folder) throws IOException {
    try (Stream<Path> points = Files.list(folder.resolve(KeptBucket.FOLDER, "backup", "points"))) {
      return points
          .map(it -> it.getFileName().toString())
          .sorted()
          .toList()
          .getLast()
          .contains("-partial");
    }
  }

  void write() throws Exception {
    writeExpired(PURGED.topic());
    Matcher point = POINT.matcher(new KeptBucket(cluster, folder).awaitBackupOf(PURGED));
    assertThat(point.find()).as("the dry run prints its restore point").isTrue();
    Files.writeString(folder.resolve(FILE), point.group(1));

    cluster.setConfig(PURGED.topic(), "retention.ms", "-1");
    cluster.send(PURGED.topic(), List.of(LATE));
    var before = Map.of(PURGED, RecordsToDelete.beforeOffset(EARLY.size()));
    cluster.ask(admin -> admin.deleteRecords(before).all());
    outputOf(
        cluster.barnabas(
            "restore --topic %s --as %s --at %s --config %s --bootstrap-server %s"
                .formatted(
                    PURGED.topic(),
                    COPY.topic(),
                    earlierTime(),
                    cluster.propertiesFile(),
                    cluster.bootstrapServers())));
    assertThat(folder.resolve(KeptBucket.FOLDER).resolve("backup/packs")).isNotEmptyDirectory();
  }

  private void writeExpired(String topic) throws Exception {
    cluster.createTopic(topic);
    cluster.setConfig(topic, "retention.ms", RETENTION_MS);
    try (var producer = cluster.producer(Map.of())) {
      for (String value : EARLY) {
        producer.send(new ProducerRecord<>(topic, 0, EXPIRED_TIMESTAMP_MS, null, value)).get();
      }
    }
  }

  /** The value for {@code --at}. */
  String earlierTime() throws IOException {
    return Files.readString(folder.resolve(FILE));
  }

  /** Retention deletes a new topic's expired records, and spares those of the restored topic. */
  void writeOnAndCheck(int round) throws Exception {
    var control = new TopicPartition("expired-" + round, 0);
    writeExpired(control.topic());
    cluster.setConfig(control.topic(), "retention.ms", "1"); // their age counts from their arrival
    Eventually.holds(
        () -> cluster.offset(control, OffsetSpec.earliest()) == EARLY.size(),
        () -> "retention has not run");
    assertThat(cluster.read(COPY, "read_committed", EARLY.getLast())).isEqualTo(EARLY);
    assertThat(cluster.read(PURGED, "read_committed", LATE)).containsExactly(LATE);
  }

  /** Checks a cluster that was restored to the earlier restore point. */
  void checkEarlier() {
    assertThat(cluster.read(PURGED, "read_committed", EARLY.getLast())).isEqualTo(EARLY);
    assertThat(cluster.offset(PURGED, OffsetSpec.latest())).isEqualTo(EARLY.size());
    ConfigResource topic = resource(PURGED.topic());
    var configs = cluster.ask(admin -> admin.describeConfigs(List.of(topic)).all());
    assertThat(configs.values())
        .map(it -> it.get("retention.ms").value())
        .containsExactly(RETENTION_MS);
    Set<String> topics = cluster.ask(admin -> admin.listTopics().names());
    assertThat(topics).doesNotContain(COPY.topic());
  }

  private static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }
}
