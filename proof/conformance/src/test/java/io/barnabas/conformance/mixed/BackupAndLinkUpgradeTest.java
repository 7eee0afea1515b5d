package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.release.PreviousRelease;
import io.barnabas.conformance.store.RestorePoints;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the previous release, with backup and a mirror link, is upgraded under load. */
@Tag("long")
@Timeout(1200)
class BackupAndLinkUpgradeTest {
  /**
   * The broker with the lowest id takes the restore points. Upgrading it second tests both releases
   * in that role.
   */
  private static final List<Integer> UPGRADE_ORDER = List.of(2, 1, 3);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path bucket;

  /** A complete restore point, and the counts of produced and mirrored records that preceded it. */
  private record Point(Instant time, int numbers, int mirrored) {}

  @Test
  void nothingIsLostAndRestorePointsStayComplete() throws Exception {
    List<Point> points = upgradeUnderLoad(PreviousRelease.build());
    for (Point point : points) {
      assertRestores(point);
    }
  }

  /** Returns one restore point taken after each node's upgrade. */
  private List<Point> upgradeUnderLoad(PreviousRelease previous) throws Exception {
    List<Point> points = new ArrayList<>();
    try (MixedCluster source = MirroredLoad.source(folder.resolve("source"));
        MixedCluster cluster = withBackup(folder.resolve("cluster"), BOTH, BOTH, BOTH);
        MirroredLoad mirrored = MirroredLoad.start(source, previous)) {
      for (int id = 1; id <= 3; id++) {
        cluster.begin(id, previous);
      }
      cluster.awaitWhole();
      createLink(previous, cluster, source);
      try (Load load = Load.start(cluster)) {
        load.awaitProgress();
        awaitNumbers(cluster, MirroredLoad.TOPIC, mirrored.awaitProgress());
        for (int id : UPGRADE_ORDER) {
          cluster.replace(id, BARNABAS);
          points.add(awaitPoint(cluster, load, mirrored));
        }
        load.assertNothingLost();
        int copied = mirrored.stop();
        awaitNumbers(cluster, MirroredLoad.TOPIC, copied);
        points.set(points.size() - 1, new Point(awaitCompletePoint(cluster), load.sent(), copied));
        ReplicaBytes.assertEqual(cluster);
      }
    }
    return points;
  }

  private MixedCluster withBackup(Path home, String... roles) {
    return new MixedCluster(home, roles)
        .withFixedVoters()
        .set("num.network.threads", "3")
        .set("default.replication.factor", "" + roles.length)
        .set("remote.storage.url", bucket.toUri().toString())
        .set("remote.backup.enable", "true")
        .set("remote.backup.key", "A".repeat(43))
        .set("remote.backup.max.lag.ms", "5000");
  }

  private static void createLink(PreviousRelease release, MixedCluster cluster, MixedCluster source)
      throws IOException {
    String options =
        "--bootstrap-server %s --mirror east --create --topics %s --config bootstrap.servers=%s"
            .formatted(cluster.bootstrapServers(), MirroredLoad.TOPIC, source.bootstrapServers());
    Command created =
        release.tool("io.barnabas.cli.mirrors.ClusterMirrorsCommand", List.of(options.split(" ")));
    assertThat(created.exitCode()).as("%s", created).isZero();
  }

  /**
   * Waits for a complete restore point. Every broker leads partitions, so every broker must take
   * part.
   */
  private Point awaitPoint(MixedCluster cluster, Load load, MirroredLoad mirrored)
      throws Exception {
    int numbers = load.sent();
    load.awaitProgress();
    int copied = mirrored.awaitProgress();
    awaitNumbers(cluster, MirroredLoad.TOPIC, copied);
    assertThat(cluster.partitions()).map(it -> it.leader().id()).contains(1, 2, 3);
    return new Point(awaitCompletePoint(cluster), numbers, copied);
  }

  /** Waits for a complete restore point taken after this call, and returns its time. */
  private Instant awaitCompletePoint(MixedCluster cluster) throws IOException {
    Instant now = Instant.now();
    cluster.await(() -> assertThat(RestorePoints.newestComplete(bucket)).isAfter(now));
    return RestorePoints.newestComplete(bucket);
  }

  private void assertRestores(Point point) throws IOException {
    long timeMs = point.time().toEpochMilli();
    try (MixedCluster restored = withBackup(folder.resolve("restored-" + timeMs), BOTH)) {
      String options =
          "restore --take-over --brokers 1 --cluster-id %s --at %s --config %s"
              .formatted(new Uuid(1, timeMs), point.time(), restored.configFile(1));
      Command restore =
          Tools.ofBarnabas("io.barnabas.cli.front.BarnabasCommand", List.of(options.split(" ")));
      assertThat(restore.exitCode()).as("%s", restore).isZero();
      assertThat(restore.output()).contains(point.time().toString()).doesNotContain("Gap");
      restored.start(1, BARNABAS);

      awaitNumbers(restored, "numbers", point.numbers());
      awaitNumbers(restored, "copies", point.numbers());
      awaitNumbers(restored, MirroredLoad.TOPIC, point.mirrored());
    }
  }

  /**
   * Reads at least the numbers below {@code count}, and asserts that each appears once and in
   * order.
   */
  private static void awaitNumbers(MixedCluster cluster, String topic, int count) {
    List<List<Integer>> read =
        Stream.<List<Integer>>generate(ArrayList::new).limit(Load.PARTITIONS).toList();
    try (var consumer = Load.consumer(cluster, Map.of("allow.auto.create.topics", false))) {
      consumer.assign(
          IntStream.range(0, Load.PARTITIONS)
              .mapToObj(it -> new TopicPartition(topic, it))
              .toList());
      cluster.await(
          () -> {
            consumer
                .poll(Duration.ofMillis(200))
                .forEach(it -> read.get(it.partition()).add(it.value()));
            assertThat(read.stream().flatMap(List::stream).filter(it -> it < count).count())
                .as(topic)
                .isGreaterThanOrEqualTo(count);
          });
    }
    for (int partition = 0; partition < Load.PARTITIONS; partition++) {
      List<Integer> numbers = read.get(partition);
      assertThat(numbers)
          .as("%s-%d", topic, partition)
          .isEqualTo(
              Stream.iterate(partition, it -> it + Load.PARTITIONS).limit(numbers.size()).toList());
    }
  }
}
