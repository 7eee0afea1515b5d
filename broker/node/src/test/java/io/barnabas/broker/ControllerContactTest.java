package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ControllerContactTest {
  private static final long MS_NS = 1_000_000;

  private final SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 1);

  /**
   * On a slow disk, heartbeats wait for metadata commits that take longer than the short session
   * timeout.
   */
  @Test
  void aSlowControllerIsNotReportedLostButADeadOneIs() {
    try (Warnings warnings = new Warnings()) {
      startMonitoredBroker();
      cluster.volume(1).slowSyncsBy(1_500 * MS_NS);
      for (int i = 0; i < 5; i++) {
        new Topics(cluster.connect(1)).create("topic" + i, 1);
      }
      assertThat(warnings.with("Lost the controller")).isEmpty();

      cluster.kill(1);
      cluster.world().runFor(15_000 * MS_NS);

      assertThat(warnings.with("Lost the controller")).isNotEmpty();
    }
  }

  private void startMonitoredBroker() {
    cluster.start(1);
    var brokerOnly = Map.of("process.roles", "broker", "listeners", "PLAINTEXT://127.0.0.1:10002");
    Broker broker = cluster.await(cluster.begin(2, brokerOnly));
    broker.metrics().monitor(cluster.process(2).transport(), _ -> {});
  }
}
