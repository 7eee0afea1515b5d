package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.network.ConnectionQuotas.ListenerQuota;
import io.barnabas.network.ConnectionQuotas.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConnectionQuotasTest {
  private static final int ANY = ConnectionQuotas.UNLIMITED;

  private final LimitedNetwork network = new LimitedNetwork();
  private final InetSocketAddress port = network.listen(LimitedNetwork.FIRST);

  @AfterEach
  void close() throws IOException {
    network.close();
  }

  private void limit(ConnectionQuotas quotas) {
    network.transport.limitConnections(quotas);
    network.settle();
  }

  private InetSocketAddress second(int maxConnections, ListenerQuota quota) {
    limit(
        new ConnectionQuotas(
            maxConnections, ANY, ANY, Map.of(), Map.of(LimitedNetwork.SECOND, quota), ANY));
    return network.listen(LimitedNetwork.SECOND);
  }

  private TestClient served(InetSocketAddress address) throws IOException {
    return LimitedNetwork.served(network.connect(address));
  }

  private TestClient waiting(InetSocketAddress address) throws IOException {
    TestClient client = network.connect(address);
    client.send(TestClient.numberFrame(1));
    network.settle();
    assertThat(client.hasAnswer()).isFalse();
    return client;
  }

  @Test
  void aLoweredLimitClosesTheLeastRecentlyUsedAndARaisedOneAdmitsWhoWaits() throws IOException {
    TestClient busy = served(port);
    TestClient idle = served(port);
    network.passSeconds(1);
    LimitedNetwork.served(busy);
    limit(new ConnectionQuotas(1, ANY, ANY, Map.of(), Map.of(), ANY));
    assertThat(idle.isClosedByServer()).isTrue();
    TestClient next = waiting(port);
    limit(new ConnectionQuotas(2, ANY, ANY, Map.of(), Map.of(), ANY));
    assertThat(next.receive()).hasSize(1);
    LimitedNetwork.served(busy);
  }

  @Test
  void anOverrideWinsOverTheLimitPerAddress() throws IOException {
    limit(new ConnectionQuotas(ANY, ANY, 0, Map.of(port.getAddress(), 2), Map.of(), ANY));
    served(port);
    served(port);
    assertThat(network.connect(port).isClosedByServer()).isTrue();
  }

  @Test
  void connectionsAboveTheCreationRateWaitForTheNextSecond() throws IOException {
    limit(new ConnectionQuotas(ANY, 2, ANY, Map.of(), Map.of(), ANY));
    served(port);
    served(port);
    TestClient third = waiting(port);
    network.passSeconds(1);
    assertThat(third.receive()).hasSize(1);
  }

  @Test
  void aFullListenerLeavesTheOthersOpen() throws IOException {
    InetSocketAddress small = second(ANY, new ListenerQuota(Role.CLIENT, 1, ANY));
    TestClient only = served(small);
    TestClient next = waiting(small);
    served(port);
    only.close();
    assertThat(next.receive()).hasSize(1);
  }

  @Test
  void aBrokerGetsInAtTheCostOfAClient() throws IOException {
    InetSocketAddress brokers = second(1, new ListenerQuota(Role.INTER_BROKER, ANY, ANY));
    TestClient client = served(port);
    served(brokers);
    assertThat(client.isClosedByServer()).isTrue();
  }

  @Test
  void theControllersConnectionsAreCountedApart() throws IOException {
    InetSocketAddress controller = second(1, new ListenerQuota(Role.CONTROLLER, ANY, ANY));
    TestClient client = served(port);
    served(controller);
    LimitedNetwork.served(client);
  }

  @Test
  void atCapacitySilentConnectionsMakeRoom() throws IOException {
    limit(new ConnectionQuotas(ANY, ANY, ANY, Map.of(), Map.of(), 50));
    TestClient healthy = served(port);
    TestClient silent = network.connect(port);
    for (int i = 0; i < 100; i++) {
      network.connect(port);
    }
    served(port);
    assertThat(silent.isClosedByServer()).isTrue();
    LimitedNetwork.served(healthy);
  }

  @Test
  void atCapacityANewcomerIsRefusedUntilSomebodyIsIdle() throws IOException {
    limit(new ConnectionQuotas(ANY, ANY, ANY, Map.of(), Map.of(), 1));
    TestClient first = served(port);
    assertThat(network.connect(port).isClosedByServer()).isTrue();
    network.passSeconds(3);
    served(port);
    assertThat(first.isClosedByServer()).isTrue();
  }
}
