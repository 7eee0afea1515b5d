package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeepData.CODECS;
import static io.barnabas.conformance.release.KeepData.GROUP;
import static io.barnabas.conformance.release.KeepData.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This version finds all that {@link KeepData} had earlier releases write, and writes on. */
@Timeout(240)
class KeptDataTest {
  static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(KeptCluster.ARCHIVES)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  void opensWhole(Path archive, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    Command.run("", List.of("tar", "-zxf", archive.toString(), "-C", folder.toString()));
    Mode mode =
        Mode.valueOf(archive.toString().replaceAll(".*-|\\.tgz", "").toUpperCase(Locale.ROOT));
    long firstSample = makeHistoryRecent(folder);
    try (KeptCluster cluster = new KeptCluster(folder, mode)) {
      cluster.start(Make.barnabas());
      try (var producer = cluster.producer("none")) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(PARTITION.topic(), "new")).get();
        producer.commitTransaction();
      }

      assertThat(oldRecords(cluster, "read_committed")).isEqualTo(CODECS);
      assertThat(oldRecords(cluster, "read_uncommitted"))
          .isEqualTo(CODECS.stream().flatMap(codec -> Stream.of(codec, "uncommitted")).toList());
      assertThat(cluster.lagHistory(GROUP)).contains(Long.toString(firstSample));
      try (Admin admin = cluster.admin()) {
        assertMetadata(admin);
        Eventually.holds(() -> inSyncReplicas(admin) == mode.nodes, () -> inSyncReplicas(admin));
      }
    }
  }

  /**
   * A console forgets samples after a week, so the kept ones are moved to an hour ago.
   *
   * @return the new time of the first, in seconds since the epoch
   */
  private static long makeHistoryRecent(Path folder) throws IOException, SQLException {
    long kept = Long.parseLong(Files.readString(folder.resolve("first-sample")));
    long recent = Instant.now().minus(Duration.ofHours(1)).getEpochSecond();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(it -> it.endsWith("console.mv.db")).toList()) {
        // As in the console: H2's compaction at close would lose rows.
        String url = "jdbc:h2:file:" + file.resolveSibling("console") + ";MAX_COMPACT_TIME=0";
        try (Connection database = DriverManager.getConnection(url);
            PreparedStatement move = database.prepareStatement("update lag set at = at + ?")) {
          move.setLong(1, TimeUnit.SECONDS.toMillis(recent - kept));
          move.executeUpdate();
        }
      }
    }
    return recent;
  }

  private static List<String> oldRecords(KeptCluster cluster, String isolationLevel) {
    List<String> read = new ArrayList<>();
    try (var consumer = cluster.consumer(isolationLevel)) {
      consumer.assign(List.of(PARTITION));
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
            return read.remove("new");
          },
          () -> read);
    }
    return read;
  }

  private static void assertMetadata(Admin admin) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, PARTITION.topic());
    var configs = admin.describeConfigs(List.of(topic)).all().get().get(topic);
    var offsets = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
    assertThat(configs.get("retention.ms").value()).isEqualTo("-1");
    assertThat(offsets.get(PARTITION).offset()).isEqualTo(2);
    assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
        .containsExactly(KeepData.ACL);
  }

  private static int inSyncReplicas(Admin admin) {
    var topics = admin.describeTopics(List.of(PARTITION.topic())).allTopicNames();
    var topic = topics.toCompletionStage().toCompletableFuture().join().get(PARTITION.topic());
    return topic.partitions().getFirst().isr().size();
  }
}
