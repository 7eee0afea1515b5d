package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeepData.CODECS;
import static io.barnabas.conformance.release.KeepData.GROUP;
import static io.barnabas.conformance.release.KeepData.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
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
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This version finds all that {@link KeepData} had earlier releases write, and writes on. */
@Timeout(240)
class KeptDataTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private long firstSample;

  static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(KeptCluster.ARCHIVES)) {
      return files.sorted().toList();
    }
  }

  static List<Path> archivesOfThePreviousRelease() throws IOException {
    String name = PreviousRelease.name() + "-";
    return archives().stream().filter(it -> it.getFileName().toString().startsWith(name)).toList();
  }

  @ParameterizedTest
  @MethodSource("archives")
  void opensWhole(Path archive) throws Exception {
    try (KeptCluster cluster = unpack(archive)) {
      cluster.start(Make.barnabas());
      writeOnAndCheck(cluster, archive, 1);
    }
  }

  @Tag("long")
  @Timeout(1200)
  @ParameterizedTest
  @MethodSource("archivesOfThePreviousRelease")
  void isUpgradedAndRolledBackNodeByNode(Path archive) throws Exception {
    Make previous = PreviousRelease.build();
    try (KeptCluster cluster = unpack(archive)) {
      cluster.start(previous);
      cluster.rollTo(Make.barnabas());
      writeOnAndCheck(cluster, archive, 1);
      cluster.rollTo(previous);
      writeOnAndCheck(cluster, archive, 2);
    }
  }

  private KeptCluster unpack(Path archive) throws IOException, SQLException {
    Command.run("", List.of("tar", "-zxf", archive.toString(), "-C", folder.toString()));
    firstSample = makeHistoryRecent(folder);
    String mode = archive.toString().replaceAll(".*-|\\.tgz", "");
    return new KeptCluster(folder, Mode.valueOf(mode.toUpperCase(Locale.ROOT)));
  }

  /** Each round, counted from 1, finds the kept data and what the rounds before it wrote. */
  private void writeOnAndCheck(KeptCluster cluster, Path archive, int round) throws Exception {
    writeOnAndCheckTransactions(cluster, round);
    assertThat(cluster.lagHistory(GROUP)).contains(Long.toString(firstSample));
    try (Admin admin = cluster.admin()) {
      assertMetadata(admin);
    }
    // The first release had none of these.
    if (!archive.getFileName().toString().startsWith(PreviousRelease.FIRST)) {
      new KeptSchemas(cluster).writeOnAndCheck(round);
      if (cluster.hasShareGroups()) {
        new KeptShareGroup(cluster).writeOnAndCheck(round);
      }
      new KeptLargeBatches(cluster).writeOnAndCheck(round);
    }
    cluster.awaitInSync();
  }

  private static void writeOnAndCheckTransactions(KeptCluster cluster, int round) throws Exception {
    List<String> added = IntStream.rangeClosed(1, round).mapToObj(it -> "new " + it).toList();
    try (var producer = cluster.producer("none")) {
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(PARTITION.topic(), added.getLast())).get();
      producer.commitTransaction();
    }
    Stream<String> withAborted = CODECS.stream().flatMap(codec -> Stream.of(codec, "uncommitted"));
    assertThat(cluster.read(PARTITION, "read_committed", added.getLast()))
        .isEqualTo(Stream.concat(CODECS.stream(), added.stream()).toList());
    assertThat(cluster.read(PARTITION, "read_uncommitted", added.getLast()))
        .isEqualTo(Stream.concat(withAborted, added.stream()).toList());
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

  private static void assertMetadata(Admin admin) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, PARTITION.topic());
    var configs = admin.describeConfigs(List.of(topic)).all().get().get(topic);
    var offsets = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
    assertThat(configs.get("retention.ms").value()).isEqualTo("-1");
    assertThat(offsets.get(PARTITION).offset()).isEqualTo(2);
    assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
        .containsExactly(KeepData.ACL);
  }
}
