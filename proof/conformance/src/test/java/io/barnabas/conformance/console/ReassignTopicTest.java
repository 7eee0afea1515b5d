package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A whole topic is reassigned in a browser, on three nodes. */
@Tag("long")
class ReassignTopicTest {
  @Test
  @Timeout(240)
  void aTopicIsMovedAndGetsAnotherReplicationFactor(@TempDir Path folder) throws Exception {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    try (WatchedCluster cluster = new WatchedCluster(folder);
        Browser browser = Browser.start()) {
      cluster.start(Optional.empty());
      cluster.post(1, "/api/topics", Map.of("name", "orders", "partitions", 6, "replicas", 1));
      cluster.post(1, "/api/topics/orders/messages", Map.of("value", "kept"));
      browser.open(cluster.console(1) + "/topics/orders/partitions");
      browser.click("Move topic…");
      browser.type("brokers", "2, 3");
      browser.confirm("Preview");
      browser.see("Partitions that change: 2.");
      browser.submit("Reassign");
      cluster.await(
          1,
          "/api/topics/orders",
          it ->
              it.findValues("replicas").stream()
                  .map(JsonNode::toString)
                  .sorted()
                  .toList()
                  .equals(List.of("[2]", "[2]", "[2]", "[3]", "[3]", "[3]")));

      browser.open(cluster.console(1) + "/topics/orders/partitions");
      browser.click("Change replication factor…");
      browser.retype("factor", "3");
      browser.confirm("Preview");
      browser.see("The replication factor changes from 1 to 3");
      browser.submit("Reassign");
      cluster.await(
          1,
          "/api/topics/orders",
          it -> it.findValues("inSync").stream().mapToInt(JsonNode::size).sum() == 18);
      assertThat(cluster.get(1, "/api/topics/orders/messages")).contains("kept");
      assertThat(cluster.get(1, "/api/audit"))
          .containsOnlyOnce("reassign topic orders with replication factor 1 to brokers [2, 3]")
          .contains("with replication factor 3");

      cluster.createTopic("strict", 3, 1, 2, 3);
      cluster.node(3).kill();
      cluster.await(1, "/api/overview", it -> it.toString().contains("UNDER_MIN_ISR"));
      browser.open(cluster.console(1));
      browser.clickOn("//a[contains(., 'Partitions under min ISR: 1')]");
      browser.await("//tbody[count(tr) = 1]/tr[td = 'strict']");
    }
  }
}
