package io.barnabas.conformance.cluster;

import io.barnabas.conformance.share.ShareLoad;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills each node while it leads data partitions, share coordinator partitions and dead-letter
 * partitions.
 */
@Tag("long")
@Timeout(900)
class ShareFailoverTest {
  @Test
  void noRecordIsLostOrDeliveredAfterAConfirmedAcceptWhenEachNodeIsKilled(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    Map<String, String> configs =
        Map.of(
            "min.insync.replicas", "2",
            "share.coordinator.state.topic.num.partitions", "3",
            "share.coordinator.snapshot.update.records.per.snapshot", "20",
            "share.coordinator.state.topic.prune.interval.ms", "1000",
            "share.coordinator.cold.partition.snapshot.interval.ms", "1000");
    try (ThreeNodes nodes = ThreeNodes.start(folder, configs)) {
      String servers =
          Stream.of(1, 2, 3)
              .map(id -> nodes.broker(id).bootstrapServers())
              .collect(Collectors.joining(","));
      try (Admin admin =
          Admin.create(Map.of("bootstrap.servers", servers, "request.timeout.ms", 10_000))) {
        awaitWhole(admin);
        try (ShareLoad load = new ShareLoad(admin, servers)) {
          for (int id = 1; id <= 3; id++) {
            load.awaitProgress();
            nodes.process(id).kill();
            load.awaitProgress();
            nodes.restart(id);
            nodes.process(id).awaitReady();
            awaitWhole(admin);
          }
          load.assertPromisesKept();
        }
      }
    }
  }

  private static void awaitWhole(Admin admin) {
    ShareLoad.await(() -> isWhole(admin), () -> "three brokers with all replicas in sync");
  }

  private static boolean isWhole(Admin admin) {
    try {
      Set<String> names =
          admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
      return admin.describeCluster().nodes().get().size() == 3
          && admin.describeTopics(names).allTopicNames().get().values().stream()
              .flatMap(topic -> topic.partitions().stream())
              .allMatch(partition -> partition.isr().size() == 3);
    } catch (ExecutionException | InterruptedException e) {
      return false;
    }
  }
}
