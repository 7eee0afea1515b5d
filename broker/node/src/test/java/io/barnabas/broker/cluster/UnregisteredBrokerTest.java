package io.barnabas.broker.cluster;

import static io.barnabas.broker.simulated.SimulatedCluster.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a broker that an operator unregisters while its process lives. Time is simulated. */
class UnregisteredBrokerTest {
  private static final long MS_NS = 1_000_000;

  private final SimulatedCluster cluster = new SimulatedCluster(7);
  private final Warnings warnings = new Warnings();

  @AfterEach
  void close() {
    warnings.close();
  }

  @Test
  void aRunningBrokerSaysOnceHowItJoinsAgain() {
    cluster.start(1, 2);
    cluster.connect(1).ask(0, new UnregisterBrokerRequest().brokerId(2));
    cluster.world().runFor(10_000 * MS_NS);

    assertThat(warnings.with("Broker 2 was unregistered")).hasSize(1);
    assertRestartJoins();
  }

  @Test
  void aStartFailsInsteadOfWaitingForever() {
    AtomicReference<ClusterImage> image = new AtomicReference<>();
    cluster.await(cluster.begin(1, Map.of())).follow(image::set);
    WireClient operator = cluster.connect(1);
    CompletableFuture<Broker> start = cluster.begin(2, Map.of());
    cluster.link(2, CONTROLLER).slowBy(150 * MS_NS);
    cluster.await(() -> image.get() != null && image.get().brokers().containsKey(2));
    operator.ask(0, new UnregisterBrokerRequest().brokerId(2));

    assertThatThrownBy(() -> cluster.await(start))
        .hasMessageContaining("Broker 2 was unregistered");
    assertRestartJoins();
  }

  private void assertRestartJoins() {
    cluster.kill(2);
    cluster.start(2);
    cluster.world().runFor(1_000 * MS_NS);
    assertThat(cluster.connect(1).<MetadataResponse>ask(9, new MetadataRequest()).brokers())
        .hasSize(2);
  }
}
