package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Transport.Listening;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.NioVolumeFile;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.TlsSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TlsTest {
  private TestAuthority authority;
  private Identity server;
  private Identity client;

  @BeforeEach
  void issue() throws Exception {
    authority = TestAuthority.create();
    server = authority.issue("CN=server", "localhost", "127.0.0.1");
    client = authority.issue("CN=alice,O=Castle");
  }

  private TestNetwork open(Map<String, String> settings) {
    TlsSettings own = authority.settings(server, settings);
    return TestNetwork.openTls(() -> own, _ -> TestNetwork.handler(TestNetwork::echo));
  }

  private TestClient connect(TestNetwork network) throws Exception {
    int port = network.listening().address().getPort();
    SSLSocket socket =
        (SSLSocket) authority.jdkClient(client).getSocketFactory().createSocket("localhost", port);
    return new TestClient(socket);
  }

  @Test
  void framesOfAllSizesGoBothWays() throws Exception {
    try (TestNetwork network = open(Map.of());
        TestClient connected = connect(network)) {
      Random random = new Random(1);
      for (int size : new int[] {1, 4_000, 16_384, 70_000, 3_000_000, 0}) {
        byte[] content = new byte[size];
        random.nextBytes(content);
        connected.send(TestClient.frame(content));
        assertThat(Arrays.equals(connected.receive(), content)).isTrue();
      }
    }
  }

  /** The reader is slow, so the file comes into memory as it reads, and not at once. */
  @Test
  void filesAreSentWholeAndGivenBack(@TempDir Path folder) throws Exception {
    byte[] content = new byte[9_000_000];
    new Random(2).nextBytes(content);
    VolumeFile file =
        new NioVolume().open(Files.write(folder.resolve("f"), content), OpenMode.READ);
    TlsSettings own = authority.settings(server, Map.of());
    try (TestNetwork network =
            TestNetwork.openTls(
                () -> own,
                _ ->
                    TestNetwork.handler(
                        exchange ->
                            exchange.respond(
                                new Outbound(
                                    List.of(
                                        new Outbound.Bytes(ByteBuffer.wrap(new byte[] {7})),
                                        new Outbound.FileBytes(
                                            new FileSlice(file.retain(), 5, 8_000_000)))))));
        TestClient connected = connect(network)) {
      connected.send(TestClient.numberFrame(1));
      connected.send(TestClient.numberFrame(2));
      for (int i = 0; i < 2; i++) {
        byte[] answer = connected.receive();
        assertThat(answer).hasSize(8_000_001).startsWith(7);
        assertThat(Arrays.equals(answer, 1, 8_000_001, content, 5, 8_000_005)).isTrue();
      }
      file.close();
      TestNetwork.await(() -> !((NioVolumeFile) file).channel().isOpen());
    }
  }

  @Test
  void aConnectionClosesWhenItsAnswersAreWritten() throws Exception {
    TlsSettings own = authority.settings(server, Map.of());
    try (TestNetwork network =
            TestNetwork.openTls(
                () -> own,
                connection ->
                    TestNetwork.handler(
                        exchange -> {
                          exchange.respond(Outbound.of(ByteBuffer.allocate(3_000_000)));
                          connection.closeWhenAnswered();
                        }));
        TestClient connected = connect(network)) {
      connected.send(TestClient.numberFrame(1));
      assertThat(connected.receive()).hasSize(3_000_000);
      assertThat(connected.isClosedByServer()).isTrue();
    }
  }

  @Test
  void aClientIsKnownByItsCertificate() throws Exception {
    BlockingQueue<String> names = new LinkedBlockingQueue<>();
    TlsSettings own = authority.settings(server, Map.of("ssl.client.auth", "required"));
    try (TestNetwork network =
            TestNetwork.openTls(
                () -> own,
                connection -> {
                  names.add(connection.certifiedName().orElse("nobody"));
                  return TestNetwork.handler(TestNetwork::echo);
                });
        TestClient connected = connect(network)) {
      connected.send(TestClient.numberFrame(3));
      assertThat(connected.receiveNumber()).isEqualTo(3);
      assertThat(names.take()).isEqualTo("CN=alice,O=Castle");
    }
  }

  @Test
  void aClientOfAnotherAuthorityIsRefused() throws Exception {
    try (TestNetwork network = open(Map.of("ssl.client.auth", "required"))) {
      client = TestAuthority.create().issue("CN=alice");
      // In TLS 1.3 the client has finished before it hears that it is refused.
      assertThatThrownBy(
              () -> {
                try (TestClient connected = connect(network)) {
                  connected.send(TestClient.numberFrame(3));
                  connected.receive();
                }
              })
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void whoSpeaksPlaintextIsClosed() throws Exception {
    try (TestNetwork network = open(Map.of());
        TestClient connected = network.connect()) {
      connected.send(TestClient.numberFrame(3));
      // It may say why, in an alert, before it closes.
      TestNetwork.await(
          () -> {
            try {
              return connected.isClosedByServer();
            } catch (IOException e) {
              return true;
            }
          });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repeatedFailuresOfOneClientAreNotAllLogged(boolean isTlsListener) throws Exception {
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try (TestNetwork network =
        isTlsListener ? open(Map.of()) : TestNetwork.open(TestNetwork::echo)) {
      for (int i = 0; i < 10; i++) {
        try (Socket socket = new Socket("localhost", network.listening().address().getPort())) {
          socket.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.UTF_8));
          socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException _) {
          // The listener may reset the connection.
        }
      }
    } finally {
      System.setErr(before);
    }
    String line = isTlsListener ? "TLS handshake failed" : "Closing connection";
    assertThat(log.toString(StandardCharsets.UTF_8).lines().filter(it -> it.contains(line)))
        .hasSize(3);
  }

  @Test
  void aTlsClientIsToldApartOnAPlaintextListener() {
    assertThat(new InvalidFrameException(0x16030100, 100)).hasMessageContaining("speaks TLS");
    assertThat(new InvalidFrameException(-1, 100)).hasMessageContaining("socket.request.max.bytes");
  }

  @Test
  void aNewCertificateIsUsedWithoutARestart(@TempDir Path folder) throws Exception {
    Path keys = folder.resolve("server.pem");
    Files.writeString(keys, server.keyPem() + server.certificatePem());
    Map<String, String> texts =
        Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", keys.toString());
    TlsContext context = new TlsContext(() -> TlsSettings.from(texts::get));
    try (TestNetwork network = open(Map.of())) {
      Listening listening =
          new TlsTransport(network.transport(), context)
              .listen(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                  _ -> TestNetwork.handler(TestNetwork::echo))
              .toCompletableFuture()
              .join();
      assertThat(nameAt(listening.address().getPort())).isEqualTo("CN=server");
      Identity renewed = authority.issue("CN=renewed,OU=longer", "localhost");
      Files.writeString(keys, renewed.keyPem() + renewed.certificatePem());
      context.refresh();
      assertThat(nameAt(listening.address().getPort())).isEqualTo("CN=renewed,OU=longer");
      Files.writeString(keys, "half a file");
      context.refresh();
      assertThat(nameAt(listening.address().getPort())).isEqualTo("CN=renewed,OU=longer");
    }
  }

  private String nameAt(int port) throws Exception {
    try (SSLSocket socket =
        (SSLSocket)
            authority.jdkClient(client).getSocketFactory().createSocket("localhost", port)) {
      return socket.getSession().getPeerPrincipal().getName();
    }
  }

  /** A thousand sockets of which nothing comes, and half a handshake each of some more. */
  @Test
  void whoNeverFinishesItsHandshakeHoldsUpNobody() throws Exception {
    List<Socket> silent = new ArrayList<>();
    try (TestNetwork network = open(Map.of())) {
      InetSocketAddress address = network.listening().address();
      for (int i = 0; i < 1_000; i++) {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        silent.add(socket);
        if (i % 10 == 0) {
          socket.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1, 0});
        }
      }
      for (int i = 0; i < 20; i++) {
        try (TestClient connected = connect(network)) {
          connected.send(TestClient.numberFrame(i));
          assertThat(connected.receiveNumber()).isEqualTo(i);
        }
      }
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

  /** Asks by our own connection, and notes the answer or why there is none. */
  private void ask(TestNetwork network, String host) {
    Transport transport = network.transport().withTls(() -> authority.settings(client, Map.of()));
    InetSocketAddress address =
        new InetSocketAddress(host, network.listening().address().getPort());
    NettyShard shard = network.shards().all().getLast();
    AnswerHandler notes =
        new AnswerHandler() {
          @Override
          public void onAnswer(LentFrame frame) {
            heard.add(frame.bytes().remaining());
            frame.release().run();
          }

          @Override
          public void onClosed(IOException reason) {
            heard.add(reason);
          }
        };
    CompletableFuture.runAsync(
            () ->
                transport
                    .connect(shard, address, notes)
                    .send(Outbound.of(ByteBuffer.allocate(300_000))),
            shard)
        .join();
  }

  @Test
  void ourOwnConnectionsSpeakTlsToo() throws Exception {
    try (TestNetwork network = open(Map.of("ssl.client.auth", "required"))) {
      ask(network, "localhost");
      assertThat(heard.take()).isEqualTo(300_000);
    }
  }

  @Test
  void serversThatAreNotWhoTheyShouldBeAreRefused() throws Exception {
    Identity expired = authority.issueExpired("CN=server", "localhost");
    Identity elsewhere = authority.issue("CN=server", "elsewhere.example");
    Identity foreign = TestAuthority.create().issue("CN=server", "localhost");
    for (Identity wrong : List.of(expired, elsewhere, foreign)) {
      server = wrong;
      try (TestNetwork network = open(Map.of())) {
        ask(network, "localhost");
        assertThat(heard.take())
            .isInstanceOfSatisfying(
                IOException.class,
                e ->
                    assertThat(e)
                        .hasMessageStartingWith("No TLS")
                        .hasCauseInstanceOf(SSLException.class));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void closeNotifyEndsAConnectionAfterTheRequestsBeforeIt(String protocol) throws Exception {
    TlsSettings own = authority.settings(server, Map.of());
    AtomicInteger requests = new AtomicInteger();
    try (TestNetwork network =
            TestNetwork.openTls(
                () -> own,
                connection ->
                    TestNetwork.handler(
                        exchange -> {
                          requests.incrementAndGet();
                          connection.shard().timers().schedule(1, exchange::complete);
                        }));
        Socket plain = new Socket()) {
      plain.connect(network.listening().address());
      plain.setSoTimeout(20_000);
      SSLSocket secured =
          (SSLSocket)
              authority
                  .jdkClient(client)
                  .getSocketFactory()
                  .createSocket(plain, "localhost", plain.getPort(), false);
      secured.setEnabledProtocols(new String[] {protocol});
      secured.getOutputStream().write(new byte[3_000 * Integer.BYTES]);
      secured.shutdownOutput();

      plain.getInputStream().readAllBytes();

      assertThat(requests).hasValue(3_000);
    }
  }
}
