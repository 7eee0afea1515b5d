package io.barnabas.conformance.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the HTTP servers of a broker with a 512 MB heap against many clients, misbehaving clients
 * and large requests.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpOverloadTest {
  private static final String OK = "HTTP/1.1 200";
  private static final String JSON = "Content-Type: application/vnd.kafka.json.v2+json";
  private static final String RECORD = "{\"records\":[{\"value\":1}]}";

  private final int console = Ports.free();
  private final int registry = Ports.free();
  private final ProxyClient proxy = new ProxyClient(Ports.free());
  private BrokerProcess broker;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .withMemory(512)
                .with("console.port", "" + console)
                .with("schema.registry.port", "" + registry)
                .with("http.port", "" + proxy.port()));
    broker.awaitReady();
    proxy.produce("busy", 1).written();
    Eventually.holds(
        () -> RawClient.ask(console, "GET /ready", "").startsWith(OK), () -> "not ready");
  }

  @AfterAll
  void stop() throws IOException {
    broker.close();
  }

  @Test
  void aBatchThatIsTooLargeToReadIsRefusedAndLogged() throws IOException {
    String topic =
        Topics.create(broker.broker(), "large", 1, Map.of("max.message.bytes", "30000000"));
    RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE, 1);
    batch.add(System.currentTimeMillis(), null, ByteBuffer.allocate(20_000_000));
    try (Wire wire = Wire.to(broker.broker())) {
      assertThat(Requests.produced(wire, 9, topic, batch.build()).errorCode()).isZero();
    }

    ProxyClient.Reply reply = proxy.read(topic, 0, "offset=0");

    assertThat(reply.json().path("error_code").asInt()).isEqualTo(50002);
    broker.awaitWarning(Pattern.compile("HTTP proxy refused a read: .*" + topic + ".*larger heap"));
  }

  private void assertProbesAnswer() {
    for (String path : List.of("/health", "/ready", "/metrics")) {
      assertThat(RawClient.ask(console, "GET " + path, "")).as(path).startsWith(OK);
    }
  }

  /**
   * Abandons connections after a full request, a partial body or a partial header. Two in three end
   * with a TCP reset.
   */
  private void abandon(int count) throws IOException {
    String post = RawClient.request("POST /topics/busy", RECORD, JSON);
    List<Map.Entry<Integer, String>> kinds =
        List.of(
            Map.entry(console, RawClient.request("GET /style.css", "")),
            Map.entry(console, RawClient.request("GET /api/topics", "")),
            Map.entry(console, RawClient.request("GET /health", "")),
            Map.entry(console, "GET /api/topics HTTP/1.1\r\nHo"),
            Map.entry(registry, RawClient.request("GET /subjects", "")),
            Map.entry(proxy.port(), post),
            Map.entry(proxy.port(), post.substring(0, post.length() - 5)));
    for (int i = 0; i < count; i++) {
      Map.Entry<Integer, String> kind = kinds.get(i % kinds.size());
      try (RawClient client = new RawClient(kind.getKey())) {
        client.send(kind.getValue());
        if (i % 3 != 0) {
          client.resetOnClose();
        }
      }
    }
  }

  private void awaitDescriptors(long atMost) {
    Eventually.holds(() -> descriptors() <= atMost, this::descriptors);
  }

  private long descriptors() {
    try {
      return broker.openDescriptors();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void abandonedRequestsLeaveNoConnectionBehind() throws IOException {
    long before = descriptors();
    abandon(2_100);

    assertProbesAnswer();
    awaitDescriptors(before + 100);
    Eventually.holds(
        () -> RawClient.ask(console, "GET /api/topics", "").contains("busy"), () -> "no page");
  }

  @Test
  @Tag("long")
  void memoryIsFlatAfterAHundredThousandAbandonedRequests() throws IOException {
    long descriptors = descriptors();
    abandon(5_000);
    awaitDescriptors(descriptors + 100);
    long before = liveHeapBytes();

    abandon(100_000);
    awaitDescriptors(descriptors + 100);

    // Allows under 50 bytes per request. Retries, because some handlers may still be running.
    Eventually.holds(
        () -> liveHeapBytes() < before + 5_000_000, () -> before + " became " + liveHeapBytes());
    System.out.printf("Live heap: %d bytes before, %d after%n", before, liveHeapBytes());
    assertProbesAnswer();
  }

  private long liveHeapBytes() {
    try {
      String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
      String histogram =
          Command.run("", List.of(jcmd, "" + broker.pid(), "GC.class_histogram")).output().strip();
      return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void keptAliveClientsKeepTheirConnections() throws IOException {
    List<RawClient> clients =
        IntStream.range(0, 300).mapToObj(_ -> new RawClient(proxy.port())).toList();
    try {
      for (int round = 0; round < 3; round++) {
        for (RawClient client : clients) {
          client.send(RawClient.request("POST /topics/busy", RECORD, JSON));
        }
        for (RawClient client : clients) {
          assertThat(client.response()).startsWith(OK).contains("\"error\":null");
        }
      }
    } finally {
      close(clients);
    }
  }

  /**
   * The larger count exceeds the connection limit per address plus the reserve beyond that limit.
   */
  @ParameterizedTest
  @ValueSource(ints = {220, 2_200})
  void connectionsThatSendOneByteKeepNoProbeOut(int count) throws IOException {
    List<RawClient> clients = new ArrayList<>();
    try {
      while (clients.size() < count) {
        clients.add(new RawClient(console).send("G"));
      }
      assertProbesAnswer();
    } finally {
      close(clients);
    }
  }

  private static void close(List<RawClient> clients) throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
  }

  @Test
  void headIsServedWhereverGetIs() {
    Map.of(
            console,
            List.of(
                "/",
                "/app.js",
                "/health",
                "/ready",
                "/metrics",
                "/api/topics",
                "/api/topics?format=csv"),
            registry,
            List.of("/", "/subjects", "/config"),
            proxy.port(),
            List.of("/", "/topics", "/topics/busy/partitions/0/records", "/topics/busy/stream"))
        .forEach(
            (port, paths) ->
                assertThat(paths)
                    .allSatisfy(
                        path ->
                            assertThat(RawClient.ask(port, "HEAD " + path, ""))
                                .startsWith(OK)
                                .endsWith("\r\n\r\n")));
  }

  @Test
  void theRegistryTakesABodyWithoutAContentType() {
    assertThat(
            RawClient.ask(
                registry, "POST /subjects/plain-value/versions", "{\"schema\":\"\\\"int\\\"\"}"))
        .startsWith(OK)
        .contains("\"id\":");
  }

  /**
   * The cases are many short lines, a typical chunk, the largest accepted chunk, and the largest
   * chunk of empty lines.
   */
  @ParameterizedTest
  @CsvSource({"12000, 20", "2500, 1000", "160000, 40", "260000, 0"})
  void aChunkOfALogShipperGetsThroughInOrder(int lines, int lineBytes) {
    String topic = "logs-" + lines;
    String body =
        IntStream.range(0, lines)
            .mapToObj(
                i ->
                    "{'value':{'@timestamp':1798277400.123456,'n':%d,'log':'%s'}}"
                        .formatted(i, "x".repeat(lineBytes)))
            .collect(Collectors.joining(",", "{'records':[", "]}"));

    JsonNode offsets = proxy.produce(topic, "json", body).json().path("offsets");

    assertThat(offsets.findValuesAsText("offset"))
        .isEqualTo(IntStream.range(0, lines).mapToObj(Integer::toString).toList());
    assertThat(
            proxy
                .read(topic, 0, "format=json&offset=" + (lines - 1))
                .json()
                .at("/records/0/value/n")
                .asInt())
        .isEqualTo(lines - 1);
  }

  @Test
  void aBodyBeyondALimitIsRefusedWhole() {
    String record = "{'value':'" + "x".repeat(1000) + "'},";
    assertThat(
            proxy
                .produce("never", "json", "{'records':[" + record.repeat(17_000) + "{}]}")
                .message())
        .contains("limit of 16777216 bytes");
    assertThat(
            proxy
                .produce("never", "json", "{'records':[" + "{},".repeat(250_000) + "{}]}")
                .message())
        .contains("limit of 250000 records");
    assertThat(proxy.produce("never", "[" + "1,".repeat(3_000_000) + "1]").message())
        .contains("tokens");
    assertThat(proxy.read("never", 0, "").code()).isEqualTo(40401);
  }
}
