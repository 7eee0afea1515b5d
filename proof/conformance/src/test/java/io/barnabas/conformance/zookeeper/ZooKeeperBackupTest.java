package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.store.RestorePoints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(400)
class ZooKeeperBackupTest {
  @TempDir Path folder;
  @TempDir Path bucket;

  @Test
  void aDeletedTopicAndThenTheWholeClusterAreRestored() throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 2)) {
      cluster.set("remote.storage.url", bucket.toUri().toString());
      cluster.set("remote.backup.enable", "true");
      cluster.set("remote.backup.key", "A".repeat(43));
      cluster.set("remote.backup.max.lag.ms", "2000");
      cluster.set("remote.log.manager.task.interval.ms", "1000");
      Shop shop = new Shop(cluster, 2);
      cluster.start(Make.barnabas());
      shop.trade("monday");
      write(cluster, "monday", "first note");
      cluster.stop();
      cluster.start(Make.barnabas());
      // Wait for a complete restore point. Points taken during the restart are partial, and restore
      // would reject them.
      long restartedMs = System.currentTimeMillis();
      cluster.await(() -> RestorePoints.newestComplete(bucket).toEpochMilli() > restartedMs);

      try (Admin admin = cluster.admin()) {
        admin.deleteTopics(List.of("monday")).all().get();
      }
      cluster.await(() -> has("deleted", "monday"));
      run(
          cluster.settings(0),
          "restore --topic monday --bootstrap-server " + cluster.bootstrapServers());
      assertThat(Shop.read(cluster, "monday", "note-readers", List.of("first note"))).hasSize(1);
      write(cluster, "monday", "second note");
      cluster.await(() -> !has("deleted", "monday") && has("backup/packs", "note-readers"));
      assertThat(cluster.said()).doesNotContain("old copy", "owner.sequence");

      cluster.stop();

      // Restore to a node without ZooKeeper, then move its metadata to ZooKeeper.
      BrokerSettings node =
          cluster
              .settings(0)
              .with("zookeeper.connect", "")
              .with("log.dirs", folder.resolve("new").toString())
              .with("transaction.state.log.replication.factor", "1");
      run(node, "restore --cluster-id AAAAAAAAAAEAAAAAAAAAAQ");
      cluster.launch(0, node);
      List<String> orders = IntStream.range(0, 30).mapToObj(it -> "monday " + it).toList();
      assertThat(Shop.read(cluster, "orders", "audit", orders))
          .containsExactlyInAnyOrderElementsOf(orders);
      cluster.stop();
      String root = cluster.ensemble().address() + "/restored";
      run(node, "metadata move --to-zookeeper " + root);
      cluster.launch(0, node.with("zookeeper.connect", root));
      write(cluster, "monday", "third note");
      List<String> notes = List.of("first note", "second note", "third note");
      assertThat(Shop.read(cluster, "monday", "all", notes)).isEqualTo(notes);
    }
  }

  /** Returns when a restore point has the record. */
  private void write(Installation cluster, String topic, String value) throws Exception {
    try (var producer = Shop.producer(cluster, Map.of())) {
      long end = producer.send(new ProducerRecord<>(topic, value)).get().offset() + 1;
      cluster.await(
          () ->
              run(cluster.settings(0), "restore --dry-run")
                  .contains(topic + "-0: start offset 0, end offset " + end));
    }
  }

  private boolean has(String prefix, String text) throws IOException {
    try (Stream<Path> files = Files.walk(bucket.resolve(prefix))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static String run(BrokerSettings node, String command) throws IOException {
    Command ran =
        Installation.barnabas((command + " --config " + Installation.fileOf(node)).split(" "));
    assertThat(ran.exitCode()).as("%s", ran).isZero();
    return ran.output();
  }
}
