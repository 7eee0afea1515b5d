package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.remote.RemoteStorageFactory;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.broker.security.Network;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.mirror.feature.MirrorFeature;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.schedule.ScheduleFeature;
import io.barnabas.simulated.SimulatedProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AssemblyTest {
  private final SimulatedBroker machine = new SimulatedBroker(3);

  /** A mirror topic may be tiered, so the bucket opens before the links and closes after them. */
  @Test
  void remoteStorageComesBeforeMirroring() {
    assertThat(NodeFeatures.assembled())
        .hasExactlyElementsOfTypes(
            RemoteStorageFactory.class, MirrorFeature.Factory.class, ScheduleFeature.Factory.class);
  }

  /** A node without the mirroring feature would accept writes to mirror topics. */
  @Test
  void aNodeWithoutMirroringDoesNotStartOnMetadataThatHasALink() {
    machine.start();
    var create = new MirrorCommand.Create(Map.of("bootstrap.servers", "127.0.0.1:1"));
    MirrorWire.check(machine.connect().ask(1, MirrorWire.request("old", create)));
    machine.stop();

    SimulatedProcess process = machine.world().start(machine.volume(), 3);
    CompletableFuture<Broker> started =
        Broker.start(
                machine.config(),
                process.shards(),
                Network.plain(process.transport(), _ -> Optional.empty()),
                "here",
                List.of(),
                StartControl.none())
            .toCompletableFuture();
    assertThat(machine.world().runUntil(started::isDone, 600_000_000_000L)).isTrue();
    assertThatThrownBy(started::join)
        .hasMessageContainingAll("UNSUPPORTED_VERSION", "mirror links need barnabas-broker");

    machine.start();
    assertThat(MirrorWire.description(machine.connect().ask(4, MirrorWire.describe(""))).links())
        .hasSize(1);
  }
}
