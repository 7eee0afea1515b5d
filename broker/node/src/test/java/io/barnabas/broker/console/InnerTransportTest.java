package io.barnabas.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Warnings;
import io.barnabas.client.network.ResponseTooLargeException;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.network.PeerLogLimit;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class InnerTransportTest implements AnswerHandler {
  private static final InetSocketAddress OTHER = InetSocketAddress.createUnresolved("other", 9092);

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();
  private final List<IOException> passedOn = new ArrayList<>();

  private record Failing(IOException reason) implements Transport {
    @Override
    public CompletionStage<Listening> listen(InetSocketAddress at, ConnectionAcceptor acceptor) {
      throw new UnsupportedOperationException();
    }

    @Override
    public OutboundConnection connect(Shard on, InetSocketAddress to, AnswerHandler handler) {
      handler.onClosed(reason);
      return null;
    }
  }

  @Test
  void anotherBrokersResponseIsLoggedOnlyIfItIsTooLarge() {
    var reasons = List.of(new IOException("reset"), new ResponseTooLargeException(9_000, 4_000));
    try (Warnings warnings = new Warnings()) {
      for (IOException reason : reasons) {
        new InnerTransport(new Failing(reason), _ -> false, shard, OTHER, null, new PeerLogLimit())
            .connect(shard, OTHER, this);
      }

      assertThat(warnings.with("A read inside the broker failed"))
          .singleElement()
          .asString()
          .contains("9000 bytes is too large", "a larger heap");
    }
    assertThat(passedOn).isEqualTo(reasons);
  }

  @Override
  public void onAnswer(LentFrame frame) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void onClosed(IOException reason) {
    passedOn.add(reason);
  }
}
