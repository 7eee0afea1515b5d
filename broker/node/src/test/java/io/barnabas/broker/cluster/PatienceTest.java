package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.simulated.SimulatedWorld;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PatienceTest {
  @Test
  void aRegistrationOutlastsAnElection() {
    SimulatedWorld world = new SimulatedWorld(1);
    Shard shard = world.start(world.newVolume(SimulatedBroker.ROOT), 1).shards().getFirst();
    BrokerConfig config = BrokerConfig.parse(Map.of(), new HostDefaults(1, "data"));
    Iterator<CompletionStage<Long>> answers =
        List.<CompletionStage<Long>>of(
                CompletableFuture.failedStage(new NotLeaderException(-1, -1)),
                CompletableFuture.completedStage(7L))
            .iterator();
    CompletableFuture<Long> epoch = new CompletableFuture<>();

    shard.execute(
        () -> Patience.of(config, shard).untilAnswered(answers::next).thenAccept(epoch::complete));
    world.runFor(ReplicatedTopic.SECOND_NS);

    assertThat(epoch).isCompletedWithValue(7L);
  }
}
