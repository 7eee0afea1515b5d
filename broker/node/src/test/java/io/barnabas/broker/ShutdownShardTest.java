package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.COLLECTION;

import io.barnabas.broker.security.Network;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.simulated.SimulatedProcess;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ShutdownShardTest {
  private final SimulatedBroker machine = new SimulatedBroker(2);
  private final SimulatedProcess process = machine.world().start(machine.volume(), 2);
  private final CompletableFuture<Void> drained = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** Lets the test choose the shard on which the listeners finish closing. */
  private final class HeldTransport implements Transport {
    @Override
    public CompletionStage<Listening> listen(InetSocketAddress at, ConnectionAcceptor acceptor) {
      return process.transport().listen(at, acceptor).thenApply(HeldListener::new);
    }

    @Override
    public OutboundConnection connect(
        Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
      return process.transport().connect(shard, address, handler);
    }
  }

  private final class HeldListener implements Transport.Listening {
    private final Transport.Listening plain;

    HeldListener(Transport.Listening plain) {
      this.plain = plain;
    }

    @Override
    public InetSocketAddress address() {
      return plain.address();
    }

    @Override
    public CompletionStage<Void> close() {
      Stages.forward(plain.close(), drained);
      return closed;
    }
  }

  @Test
  void theShardThatClosesTheLastConnectionLeavesTheHomeShardsTasksAlone() {
    Network network = Network.plain(new HeldTransport(), _ -> Optional.empty());
    Broker broker = await(Broker.start(machine.config(), process.shards(), network, "here"));
    CompletionStage<Void> stopped = broker.stop();
    await(drained);

    CompletionStage<Integer> ended =
        CompletableFuture.supplyAsync(
            () -> {
              int before = tasksAtHome();
              closed.complete(null);
              return before - tasksAtHome();
            },
            process.shards().getLast());

    int endedElsewhere = await(ended);
    assertThat(endedElsewhere).isZero();
    await(stopped);
  }

  private int tasksAtHome() {
    Object supervisor = process.shards().getFirst().supervisor();
    return assertThat(supervisor).extracting("active", COLLECTION).isNotEmpty().actual().size();
  }

  private <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    assertThat(machine.world().runUntil(future::isDone, 60_000_000_000L)).isTrue();
    return future.join();
  }
}
