package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates a topic and its consumer group from a single Kafka broker to a single Barnabas broker.
 */
class CutoverTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void aGroupGoesOnAndAProducerWithTheIdOfOneAtTheSourceLosesNothing() throws Exception {
    try (Site target = Site.single(folder.resolve("target"), Make.barnabas());
        Site source = Site.single(folder.resolve("source"), KafkaServer.V4_4.make());
        var resident = target.producer(Map.of())) {
      SiteTopic local = target.create("local", 1);
      local.write(resident, "first");
      SiteTopic orders = source.create("orders", 1);
      orders.write("a", "b", "c");
      assertThat(local.batches().getFirst().producerId())
          .isNotNegative()
          .isEqualTo(orders.batches().getFirst().producerId());

      Link link = Link.create(source, target, "orders");
      SiteTopic copy = orders.awaitCopy(target);
      assertThatThrownBy(() -> copy.write("too early"))
          .hasCauseInstanceOf(PolicyViolationException.class);
      assertThat(orders.consume("readers", 2)).containsExactly("a", "b");
      assertThat(link.run("--cutover")).contains("still takes writes to orders", "Deny Write");

      // Crash recovery must not restore the state of the source's producers.
      target.kill(1);
      target.start(1);
      copy.write(resident, "d", "e");
      copy.write("f");
      assertThat(copy.values()).containsExactly("a", "b", "c", "d", "e", "f");
      assertThat(copy.consume("readers", 4)).containsExactly("c", "d", "e", "f");
    }
  }
}
