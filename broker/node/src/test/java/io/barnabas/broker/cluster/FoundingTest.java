package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedQuorum;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a node that names only itself as controller, and has no data. Time is simulated. */
class FoundingTest {
  @Test
  void itJoinsTheClusterThatItHasGrownIntoInsteadOfFoundingAnother() throws IOException {
    SimulatedQuorum quorum = SimulatedQuorum.growing(7).withShards(1);
    quorum.start(1, 2, 3);
    quorum.world().runFor(20 * ReplicatedTopic.SECOND_NS);
    String clusterId = quorum.image(2).clusterId();
    quorum.kill(1);
    quorum.volume(1).restart();
    quorum.volume(1).deleteRecursively(SimulatedBroker.LOG_DIR);
    quorum.volume(1).syncDirectory(SimulatedBroker.ROOT);
    quorum.world().runFor(60 * ReplicatedTopic.SECOND_NS);

    assertThatThrownBy(() -> quorum.start(1))
        .hasMessageContaining("list its controllers in controller.quorum.bootstrap.servers");

    quorum.start(
        1,
        Map.of(
            "controller.quorum.bootstrap.servers",
            "127.0.0.1:" + SimulatedQuorum.controllerPort(2)));
    assertThat(quorum.image(1).clusterId()).isEqualTo(clusterId);
  }
}
