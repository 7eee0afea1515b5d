package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.SystemRandomness;
import io.barnabas.network.NettyShards;
import io.barnabas.network.ProcessResources;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests connection rate limits on real sockets, with a manual clock. */
@Timeout(120)
class ConnectionRateTest implements Clock, FrameHandler {
  private final AtomicLong nowNs = new AtomicLong();
  private final Semaphore accepted = new Semaphore(0);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "max.connection.creation.rate",
        "listener.name.plaintext.max.connection.creation.rate"
      })
  void aConnectionAboveTheRateWaitsForTheNextSecond(String name) throws Exception {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of("listeners", "PLAINTEXT://127.0.0.1:0", name, "1"), new HostDefaults(1, "data"));
    BrokerBudget budget = BrokerBudget.of(config, ProcessResources.budget(1));
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        NettyShards shards =
            NettyShards.start(
                budget.resources(), this, _ -> new SystemRandomness(), disks::diskOf)) {
      InetSocketAddress address = listen(new NetworkLimits(budget, shards));
      try (var _ = new Socket(address.getAddress(), address.getPort());
          var _ = new Socket(address.getAddress(), address.getPort())) {
        accepted.acquire();
        for (int turn = 0; turn < 100; turn++) {
          shards.all().forEach(shard -> CompletableFuture.runAsync(() -> {}, shard).join());
        }
        assertThat(accepted.availablePermits()).isZero();

        nowNs.addAndGet(1_000_000_000);
        accepted.acquire();
      }
    }
  }

  private InetSocketAddress listen(NetworkLimits limits) {
    return limits
        .transport()
        .listen(
            new InetSocketAddress("127.0.0.1", 0),
            _ -> {
              accepted.release();
              return this;
            })
        .toCompletableFuture()
        .join()
        .address();
  }

  @Override
  public long monotonicNs() {
    return nowNs.get();
  }

  @Override
  public long wallMs() {
    return nowNs.get() / 1_000_000;
  }

  @Override
  public void onFrame(Exchange exchange) {
    exchange.complete();
  }

  @Override
  public void onClosed() {}
}
