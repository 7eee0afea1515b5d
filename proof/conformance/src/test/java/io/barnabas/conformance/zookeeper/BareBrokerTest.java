package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.Make;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker of a ZooKeeper cluster boots without any of its disks. */
@Tag("long")
@Timeout(300)
class BareBrokerTest {
  @TempDir Path folder;

  @Test
  void itsOnlyReplicasWaitForTheDisk() throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 1)) {
      Path data = cluster.settings(0).dataFolder();
      cluster.start(Make.barnabas());
      try (Admin admin = cluster.admin()) {
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      }
      assertThat(write(cluster, 60_000)).isZero();
      cluster.stop();

      Path disk = Files.move(data, folder.resolve("unmounted"));
      cluster.start(Make.barnabas());
      assertThatThrownBy(() -> write(cluster, 3_000)).isInstanceOf(ExecutionException.class);
      assertThat(cluster.said()).contains(data + " is missing");
      cluster.stop();

      Files.move(data, folder.resolve("hidden"));
      Files.move(disk, data);
      cluster.start(Make.barnabas());
      assertThat(write(cluster, 60_000)).isOne();
    }
  }

  private static long write(Installation cluster, int timeoutMs) throws Exception {
    Map<String, Object> limits =
        Map.of("delivery.timeout.ms", timeoutMs, "request.timeout.ms", timeoutMs / 2);
    try (var producer = Shop.producer(cluster, limits)) {
      return producer.send(new ProducerRecord<>("orders", 0, null, "order")).get().offset();
    }
  }
}
