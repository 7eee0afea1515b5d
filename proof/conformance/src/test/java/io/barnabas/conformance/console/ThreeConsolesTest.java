package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ThreeConsolesTest {
  @Test
  void anAlertThatOnlyOneNodeHasIsShownByAll(@TempDir Path folder) throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder)) {
      cluster.start(Optional.empty());
      cluster.createTopic("orders", 1, 1, 2, 3);
      for (int i = 0; i < 3; i++) {
        assertThat(cluster.post(1, "/api/topics/orders/messages", Map.of("value", "v")))
            .isEqualTo(200);
      }
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.servers(1)))) {
        admin
            .alterConsumerGroupOffsets(
                "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
            .all()
            .get();
      }
      assertThat(
              cluster.post(
                  2,
                  "/api/alerts/thresholds",
                  Map.of("group", "billing", "maxLag", 1, "maxLagSeconds", 0)))
          .isEqualTo(200);

      for (int node : List.of(1, 3)) {
        var overview =
            cluster.await(
                node, "/api/overview", it -> it.path("alerts").toString().contains("Node 2: "));
        assertThat(overview.at("/alerts/0/about").asText()).isEqualTo("billing");
        assertThat(overview.at("/status/unknown")).isEmpty();
        assertThat(cluster.get(node, "/api/alerts?fold=true")).contains("Node 2: ");
      }
    }
  }

  @Test
  void anOfflinePartitionStopsAnImportAndAnExportBeforeTheyBegin(@TempDir Path folder)
      throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder)) {
      cluster.start(Optional.empty());
      cluster.createTopic("lonely", 1, 3);
      cluster.node(3).kill();
      cluster.await(
          1, "/api/overview", it -> it.path("troubles").toString().contains("WITHOUT_LEADER"));

      ConsoleApi api = new ConsoleApi(cluster.console(1));
      assertThat(api.post("/api/topics/lonely/import", "{'value':'v'}"))
          .contains("nothing was sent: partition 0 is offline");
      assertThat(api.get("/api/topics/lonely/export?text=v"))
          .contains("partition 0 is unavailable");
    }
  }
}
