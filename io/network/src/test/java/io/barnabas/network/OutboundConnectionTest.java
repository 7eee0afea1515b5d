package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutboundConnectionTest {
  private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
  private volatile IOException lastReason;

  /** Notes the first number of each answer and its size, or the kind of the end. */
  private final class Listener implements AnswerHandler {
    @Override
    public void onAnswer(LentFrame frame) {
      heard.add(frame.bytes().getInt(0));
      heard.add(frame.bytes().remaining());
      frame.release().run();
    }

    @Override
    public void onClosed(IOException reason) {
      lastReason = reason;
      heard.add(
          reason.getClass().getSuperclass() == ConnectException.class
              ? ConnectException.class
              : reason.getClass());
    }
  }

  private void connect(
      TestNetwork network, InetSocketAddress address, Consumer<OutboundConnection> use) {
    NettyShard shard = network.shards().all().getLast();
    CompletableFuture.runAsync(
            () -> use.accept(network.transport().connect(shard, address, new Listener())), shard)
        .join();
  }

  private static Outbound frame(int number, int sizeBytes) {
    return Outbound.of(ByteBuffer.allocate(sizeBytes).putInt(0, number));
  }

  @Test
  void answersComeInOrderWhateverTheirSize() throws Exception {
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      int[] sizes = {4, 300_000, 5, 70_000, 4, 2_000_000};
      connect(
          network,
          network.listening().address(),
          connection -> {
            for (int i = 0; i < sizes.length; i++) {
              connection.send(frame(i, sizes[i]));
            }
          });
      for (int i = 0; i < sizes.length; i++) {
        assertThat(heard.take()).isEqualTo(i);
        assertThat(heard.take()).isEqualTo(sizes[i]);
      }
    }
  }

  @Test
  void aNameIsLookedUp() throws Exception {
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      int port = network.listening().address().getPort();
      connect(
          network,
          InetSocketAddress.createUnresolved("127.0.0.1", port),
          connection -> connection.send(frame(8, 4)));
      assertThat(heard.take()).isEqualTo(8);
    }
  }

  private void connectToName(TestNetwork network, HostAddresses hosts, int port) {
    ShardConnections siblings = network.transport().connections().getLast();
    var name = InetSocketAddress.createUnresolved("node", port);
    siblings
        .shard()
        .execute(
            () -> {
              var connection =
                  new NamedConnection(
                      siblings.shard(),
                      name,
                      hosts,
                      new Listener(),
                      it -> network.transport().unopened(siblings, name, it, SocketLayer.PLAIN));
              connection.open();
              connection.send(frame(8, 4));
            });
  }

  private static HostAddresses resolvingTo(String... addresses) {
    return new HostAddresses(
        _ -> Stream.of(addresses).map(InetAddress::ofLiteral).toArray(InetAddress[]::new));
  }

  /** A listener whose backlog is full drops packets, as a machine does that is off. */
  @Test
  void aNameIsReachedBehindAnAddressThatRefusesAndOneThatIsSilent() throws Exception {
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      int port = network.listening().address().getPort();
      InetAddress silent = InetAddress.ofLiteral("127.0.0.3");
      try (var _ = new ServerSocket(port, 1, silent);
          var _ = new Socket(silent, port);
          var _ = new Socket(silent, port)) {
        HostAddresses hosts = resolvingTo("127.0.0.2", "127.0.0.3", "127.0.0.1");
        connectToName(network, hosts, port);

        assertThat(heard.take()).isEqualTo(8);
        assertThat(hosts.resolve("node").addresses())
            .first()
            .isEqualTo(InetAddress.getLoopbackAddress());
      }
    }
  }

  @Test
  void aNameWhoseAddressesAllRefuseIsRefused() throws Exception {
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      connectToName(
          network, resolvingTo("127.0.0.2", "127.0.0.3"), network.listening().address().getPort());

      assertThat(heard.take()).isEqualTo(ConnectException.class);
    }
  }

  @Test
  void whoCantBeReachedIsToldOf() throws Exception {
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      connect(
          network,
          InetSocketAddress.createUnresolved("no-such-host.invalid", 9092),
          connection -> connection.send(frame(1, 4)));
      assertThat(heard.take()).isEqualTo(UnknownHostException.class);
      connect(
          network,
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
          connection -> connection.send(frame(1, 4)));
      assertThat(heard.take()).isEqualTo(ConnectException.class);
    }
  }

  @Test
  void aServerThatClosesIsHeardOfOnceAndAnOwnCloseNotAtAll() throws Exception {
    try (TestNetwork network =
        TestNetwork.open(
            exchange -> {
              exchange.connection().close("a test");
              exchange.complete();
            })) {
      connect(network, network.listening().address(), connection -> connection.send(frame(1, 4)));
      assertThat(heard.take()).isInstanceOf(Class.class);
      connect(
          network,
          network.listening().address(),
          connection -> {
            connection.send(frame(1, 4));
            connection.close();
            connection.send(frame(2, 4));
          });
      network.settle();
      assertThat(heard).isEmpty();
    }
  }

  @Test
  void aRefusalNamesNoSystemCall() throws Exception {
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      connect(network, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), _ -> {});
      assertThat(heard.take()).isEqualTo(ConnectException.class);
      assertThat(lastReason).hasMessageStartingWith("Connection refused");
    }
  }
}
