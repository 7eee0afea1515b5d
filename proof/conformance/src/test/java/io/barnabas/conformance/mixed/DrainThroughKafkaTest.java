package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The drain command must not trust a Kafka broker, which hides the values of configs that it does
 * not know.
 */
@Tag("long")
@Timeout(300)
class DrainThroughKafkaTest {
  @TempDir Path folder;

  @Test
  void aBrokerThatHidesTheDrainsIsNotBelieved() throws Exception {
    try (MixedCluster cluster =
        new MixedCluster(folder, "broker,controller", "broker").withFixedVoters()) {
      cluster.set("balancer.enable", "true");
      cluster.begin(1, Make.barnabas());
      cluster.begin(2, KafkaServer.V4_4.make());
      cluster.awaitWhole();
      assertThat(drain(cluster, 1, "--broker=2").output()).contains("Broker 2 is empty");

      for (String option : List.of("--cancel", "--broker=2", "--keep=1")) {
        Command refused = drain(cluster, 2, option);
        assertThat(refused.exitCode()).as("%s", refused).isEqualTo(1);
        assertThat(refused.errors()).contains("name a Barnabas broker");
      }
    }
  }

  private static Command drain(MixedCluster cluster, int through, String option)
      throws IOException {
    String server = cluster.broker(through).bootstrapServers();
    return Tools.ofBarnabas(
        "io.barnabas.cli.front.BarnabasCommand",
        List.of("cluster", "drain", "--bootstrap-server", server, option));
  }
}
