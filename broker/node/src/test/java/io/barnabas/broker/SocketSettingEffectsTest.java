package io.barnabas.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.ProduceRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that act on real sockets only. */
@Timeout(120)
@Tag("slow")
class SocketSettingEffectsTest {
  private static final Path SS = Path.of("/bin/ss");
  private static final String SASL =
      """
      sasl.enabled.mechanisms=PLAIN
      listener.name.sasl_plaintext.plain.sasl.jaas.config=PlainLoginModule required user_a="b";
      """;

  @TempDir Path folder;
  private int port;

  private AutoCloseable start(String listener, String lines) {
    String file = "listeners=%s://127.0.0.1:0\n%s".formatted(listener, lines);
    BrokerProcess broker =
        BrokerProcess.start(
            BrokerConfig.parse(
                PropertiesText.parse(file, List.of()), new HostDefaults(1, folder.toString())));
    port = broker.addresses().getFirst().getPort();
    return broker::stop;
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout(100_000);
    return socket;
  }

  private static void send(Socket socket, int version, Message request) throws IOException {
    ByteBuffer frame = WireClient.frame(version, request);
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(4 + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array());
  }

  /** The size of the next response; -1 if the connection is closed instead. */
  private static int receive(Socket socket) {
    try {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return in.readNBytes(in.readInt()).length;
    } catch (IOException closed) {
      return -1;
    }
  }

  @ParameterizedTest
  @CsvSource({"524288, true", "1000, false", "-1, true"})
  void aRequestBeforeTheLoginHasItsOwnLimit(int limit, boolean isAnswered) throws Exception {
    try (var _ = start("SASL_PLAINTEXT", SASL + "sasl.server.max.receive.size=" + limit);
        Socket socket = connect()) {
      send(
          socket,
          3,
          new ApiVersionsRequest()
              .clientSoftwareVersion("1")
              .clientSoftwareName("x".repeat(2_000)));

      assertThat(receive(socket) > 0).isEqualTo(isAnswered);
    }
  }

  @ParameterizedTest
  @CsvSource({"104857600, true", "1000, false"})
  void aRequestAboveTheLimitClosesTheConnection(int limit, boolean isAnswered) throws Exception {
    try (var _ = start("PLAINTEXT", "socket.request.max.bytes=" + limit);
        Socket socket = connect()) {
      send(socket, 9, produce(2_000));

      assertThat(receive(socket) > 0).isEqualTo(isAnswered);
    }
  }

  /** Linux doubles the requested buffer sizes. */
  @Test
  void theKernelGetsTheBufferSizes() throws Exception {
    assumeTrue(Files.isExecutable(SS), "needs ss of iproute2");
    try (var _ =
            start(
                "PLAINTEXT", "socket.receive.buffer.bytes=30000\nsocket.send.buffer.bytes=40000");
        Socket socket = connect()) {
      send(socket, 0, new ApiVersionsRequest());
      receive(socket);

      Process ss = new ProcessBuilder(SS.toString(), "-tmn", "src", "127.0.0.1:" + port).start();
      assertThat(new String(ss.getInputStream().readAllBytes(), UTF_8))
          .contains(",rb60000,", ",tb80000,");
    }
  }

  /** The produce request that would complete the fetch follows it on the same connection. */
  @ParameterizedTest
  @CsvSource({"500, 100000, true", "1, 200, false"})
  void aRequestIsNotReadWhileTooManyAreUnderWay(int limit, int waitMs, boolean isFetched)
      throws Exception {
    try (var _ = start("PLAINTEXT", "queued.max.requests=" + limit);
        Socket socket = connect()) {
      var topic =
          new CreateTopicsRequest.CreatableTopic()
              .name("t")
              .numPartitions(1)
              .replicationFactor((short) 1);
      send(socket, 7, new CreateTopicsRequest().topics(List.of(topic)));
      receive(socket);
      send(socket, 9, produce(1));
      receive(socket);

      var partition = new FetchRequest.FetchPartition().fetchOffset(1).partitionMaxBytes(1 << 20);
      var wanted = new FetchRequest.FetchTopic().topic("t").partitions(List.of(partition));
      send(socket, 11, new FetchRequest().topics(List.of(wanted)).minBytes(1).maxWaitMs(waitMs));
      send(socket, 9, produce(5_000));

      assertThat(receive(socket) > 5_000).isEqualTo(isFetched);
    }
  }

  private static ProduceRequest produce(int bytes) {
    return Topics.request(-1, "t", Map.of(0, Topics.batch(bytes)));
  }
}
