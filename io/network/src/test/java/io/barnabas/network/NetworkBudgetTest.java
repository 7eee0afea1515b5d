package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.TlsSettings;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class NetworkBudgetTest {
  private static final int MEGABYTE = 1 << 20;

  private final LimitedNetwork network = new LimitedNetwork();

  @AfterEach
  void close() throws IOException {
    network.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unreadResponsesStayWithinTheirShareAndAReaderGetsAll(boolean isEncrypted) throws Exception {
    TestAuthority authority = TestAuthority.create();
    Identity identity = authority.issue("CN=server", "localhost");
    TlsSettings tls = authority.settings(identity, Map.of());
    int port =
        LimitedNetwork.listen(
                isEncrypted ? network.transport.withTls(() -> tls) : network.transport,
                LimitedNetwork.FIRST)
            .getPort();
    SocketFactory sockets =
        isEncrypted ? authority.jdkClient(identity).getSocketFactory() : SocketFactory.getDefault();
    List<TestClient> clients = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      clients.add(network.keep(new TestClient(sockets.createSocket("127.0.0.1", port))));
      clients.getLast().send(TestClient.numberFrame(2 * MEGABYTE));
      assertThat(clients.getLast().receiveLength()).isEqualTo(2 * MEGABYTE);
    }
    network.settle();

    long share = LimitedNetwork.BUDGET.of(Share.RESPONSES);
    assertThat(network.transport.responseMemoryBytes()).isBetween(share / 2, share + 3 * MEGABYTE);
    assertThat(((PooledByteBufAllocator) network.transport.allocator()).metric().usedDirectMemory())
        .isLessThan(2 * share);
    TestClient reader = network.keep(new TestClient(sockets.createSocket("127.0.0.1", port)));
    for (int i = 0; i < 3; i++) {
      reader.send(TestClient.numberFrame(MEGABYTE));
    }
    for (int i = 0; i < 3; i++) {
      assertThat(reader.receive().length).isEqualTo(MEGABYTE);
    }
    for (TestClient client : clients) {
      client.close();
    }
    TestNetwork.await(() -> network.transport.responseMemoryBytes() == 0);
  }

  @Test
  void largeRequestsTakeTurnsBeyondTheLimit() throws IOException {
    InetSocketAddress port = network.listen(LimitedNetwork.FIRST);
    byte[] frame = TestClient.frame(new byte[4 * MEGABYTE]);
    List<Future<byte[]>> responses = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      responses.add(call(network.connect(port), frame));
    }

    TestNetwork.await(
        () -> {
          assertThat(network.transport.requestMemoryBytes())
              .isLessThan(2L * (LimitedNetwork.REQUEST_BYTES + frame.length));
          return responses.stream().allMatch(Future::isDone);
        });
    assertThat(responses).allMatch(it -> it.state() == Future.State.SUCCESS);
  }

  @Test
  void aClientThatStopsHalfwayBlocksNoSmallRequestAndYieldsToALargeOne() throws IOException {
    InetSocketAddress port = network.listen(LimitedNetwork.FIRST);
    TestClient stalled = network.connect(port);
    stalled.sendLength(8 * MEGABYTE);
    stalled.send(new byte[4 * MEGABYTE]);
    TestNetwork.await(() -> network.transport.requestMemoryBytes() > 4 * MEGABYTE);
    TestClient other = LimitedNetwork.served(LimitedNetwork.served(network.connect(port)));

    Future<byte[]> large = call(other, TestClient.frame(new byte[MEGABYTE]));
    assertYieldsInTime(stalled, large);
  }

  /** The budget has direct memory for frames of 8 MB. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void largerFramesThanDirectMemoryTakesPassInBothDirections(boolean isEncrypted) throws Exception {
    TestAuthority authority = TestAuthority.create();
    Identity identity = authority.issue("CN=server", "localhost");
    TlsSettings tls = authority.settings(identity, Map.of());
    int port =
        (isEncrypted ? network.transport.withTls(() -> tls) : network.transport)
            .listen(
                LimitedNetwork.FIRST,
                _ -> TestNetwork.handler(it -> it.respond(Outbound.of(it.frame()))))
            .toCompletableFuture()
            .join()
            .address()
            .getPort();
    SocketFactory sockets =
        isEncrypted ? authority.jdkClient(identity).getSocketFactory() : SocketFactory.getDefault();
    TestClient client = network.keep(new TestClient(sockets.createSocket("127.0.0.1", port)));
    byte[] content = new byte[9 * MEGABYTE];
    new Random(1).nextBytes(content);

    for (int i = 0; i < 2; i++) {
      assertThat(Arrays.mismatch(call(client, TestClient.frame(content)).get(), content))
          .isEqualTo(-1);
    }
    assertThat(((PooledByteBufAllocator) network.transport.allocator()).metric().usedDirectMemory())
        .isLessThan(content.length);
  }

  @Test
  void aClientThatStopsOnTheHeapBlocksNoUsualRequestAndYieldsToTheNextLargeOne() throws Exception {
    InetSocketAddress port = network.listen(LimitedNetwork.FIRST);
    TestClient stalled = network.connect(port);
    stalled.sendLength(15 * MEGABYTE);
    stalled.send(new byte[14 * MEGABYTE]);

    Future<byte[]> large = call(network.connect(port), TestClient.frame(new byte[9 * MEGABYTE]));
    assertThat(call(network.connect(port), TestClient.frame(new byte[MEGABYTE])).get()).isEmpty();
    assertThat(large).isNotDone();

    assertYieldsInTime(stalled, large);
  }

  @Test
  void aSlowUploadYieldsTheHeapToTheNextLargeFrame() throws Exception {
    InetSocketAddress port = network.listen(LimitedNetwork.FIRST);
    TestClient slow = network.connect(port);
    slow.sendLength(15 * MEGABYTE);
    slow.send(new byte[8 * MEGABYTE]);
    network.passSeconds(20);
    slow.send(new byte[4 * MEGABYTE]);

    // The clock stands still from here, so the upload never counts as stalled.
    assertThat(call(network.connect(port), TestClient.frame(new byte[9 * MEGABYTE])).get())
        .isEmpty();
    assertThat(slow.isClosedByServer()).isTrue();
  }

  @Test
  void aResponseThatFitsNowhereEndsItsConnectionWithTheRemedy() throws Exception {
    CompletableFuture<IOException> closed = new CompletableFuture<>();
    AnswerHandler handler =
        new AnswerHandler() {
          @Override
          public void onAnswer(LentFrame frame) {}

          @Override
          public void onClosed(IOException cause) {
            closed.complete(cause);
          }
        };
    try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      network.open((InetSocketAddress) peer.getLocalSocketAddress(), handler);
      try (Socket accepted = peer.accept()) {
        new DataOutputStream(accepted.getOutputStream()).writeInt(60 * MEGABYTE);
        accepted.getOutputStream().write(new byte[64 << 10]);

        assertThat(closed.get())
            .hasMessageContainingAll("62914560 bytes do not fit", "larger heap");
      }
    }
  }

  private void assertYieldsInTime(TestClient stalled, Future<byte[]> large) throws IOException {
    AtomicInteger polls = new AtomicInteger();
    TestNetwork.await(
        () -> {
          network.passSeconds(polls.incrementAndGet() % 2000 == 0 ? 1 : 0);
          return large.isDone();
        });
    assertThat(large.resultNow()).isEmpty();
    assertThat(stalled.isClosedByServer()).isTrue();
  }

  private static Future<byte[]> call(TestClient client, byte[] frame) {
    FutureTask<byte[]> call =
        new FutureTask<>(
            () -> {
              client.send(frame);
              return client.receive();
            });
    Thread.ofVirtual().start(call);
    return call;
  }
}
