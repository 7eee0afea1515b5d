package io.barnabas.conformance.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.record.CompressionType;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleLimitsTest {
  private static final int PORT = Ports.free();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir static Path folder;
  private static SmallBroker broker;

  private final String topic = broker.topic(1);
  private final String path = "/api/topics/" + topic;

  @BeforeAll
  static void start() throws IOException {
    broker = new SmallBroker(BrokerSettings.in(folder).with("console.port", "" + PORT));
  }

  @AfterAll
  static void stop() throws IOException {
    HTTP.shutdownNow();
    broker.close();
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + PORT + path));
  }

  private static CompletableFuture<String> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(HttpResponse::body);
  }

  private static String get(String path) {
    return send(request(path)).join();
  }

  private static String post(String path, String body) {
    return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body))).join();
  }

  private String sql(String query) {
    return get("/api/sql?query=" + URLEncoder.encode(query.formatted('"' + topic + '"'), UTF_8));
  }

  private void write(CompressionType compression, int records, String value) throws IOException {
    broker.write(topic, 1, SmallBroker.batch(compression, records, value.getBytes(UTF_8)));
  }

  private void setSchema(byte[] schema) {
    assertThat(
            post(
                path + "/schema",
                "{\"file\":\"s\",\"message\":\"\",\"base64\":\"%s\"}"
                    .formatted(Base64.getEncoder().encodeToString(schema))))
        .contains("done");
  }

  @Test
  void searchesAtOnceEachShowTheNewestMatches() throws IOException {
    broker.write(
        topic,
        4,
        SmallBroker.batch(CompressionType.ZSTD, 5_375, "needle. ".repeat(256).getBytes(UTF_8)));
    write(CompressionType.ZSTD, 10_500, "hay");
    for (var search :
        Stream.generate(() -> send(request(path + "/search?text=needle"))).limit(2).toList()) {
      assertThat(search.join().replace("needle. ", ""))
          .contains("\"offset\":21499,", "\"offset\":21000,", "\"isOver\":true")
          .doesNotContain("\"offset\":20999,");
    }
  }

  @Test
  void aQueryWhoseResultIsTooLargeSaysSo() throws IOException {
    write(CompressionType.ZSTD, 9_000, "x".repeat(2_100));
    assertThat(sql("select " + "value, ".repeat(100) + "key from %s limit 1000"))
        .contains("the result needs more than");
    assertThat(sql("select offset, max(value) from %s group by offset limit 1"))
        .contains("the result needs more than");
    assertThat(sql("select offset, count(*) from %s group by offset limit 1"))
        .contains("\"isOver\":true");
  }

  @Test
  void aCompressedGiantIsNamedAndItsNeighboursAreShown() throws IOException {
    broker.write(topic, 1, SmallBroker.batch(CompressionType.ZSTD, 1, new byte[100_000_000]));
    write(CompressionType.NONE, 1, "neighbour");
    assertThat(get(path + "/messages"))
        .contains("neighbour", "\"bytes\":100000000", "too large for the console");
    assertThat(get(path + "/search?text=neigh")).contains("neighbour", "incomplete, 1 left out");
    assertThat(get(path + "/messages/0/0/value")).contains("too large for the console");
    try (InputStream export =
        HTTP.sendAsync(request(path + "/export").build(), HttpResponse.BodyHandlers.ofInputStream())
            .join()
            .body()) {
      assertThatThrownBy(export::readAllBytes).isInstanceOf(IOException.class);
    }
    try (InputStream export = request(path + "/export").build().uri().toURL().openStream()) {
      String reason = "this file breaks off: the message at offset 0";
      assertThat(export.readNBytes(reason.length())).asString(UTF_8).isEqualTo(reason);
    }
  }

  @Test
  void aBatchThatIsTooLargeToFetchSaysSo() throws IOException {
    write(CompressionType.NONE, 1, "x".repeat(6_000_000));
    assertThat(get(path + "/messages")).contains("bytes is too large");
    broker.process.awaitWarning(Pattern.compile("bytes is too large.*a larger heap"));
  }

  @Test
  void jsonOfCountlessValuesIsShownButNotQueried() throws IOException {
    write(CompressionType.ZSTD, 1, "[" + "{},".repeat(600_000) + "{}]");
    assertThat(get(path + "/messages")).contains("[{},{},");
    assertThat(sql("select value.a from %s")).contains("too large for the console");
  }

  @Test
  void anAvroArrayOfABillionEmptyRecordsIsShownAsItsBytes() throws IOException {
    setSchema(
        "{\"type\":\"array\",\"items\":{\"type\":\"record\",\"name\":\"E\",\"fields\":[]}}"
            .getBytes(UTF_8));
    broker.write(
        topic,
        1,
        SmallBroker.batch(CompressionType.NONE, 1, HexFormat.of().parseHex("80a8d6b90700")));
    write(CompressionType.NONE, 1, "\4\0");
    assertThat(get(path + "/messages")).contains("80a8d6b90700", "too large", "[{}, {}]");
  }

  @Test
  void aProtobufOfAMillionEmptyMessagesIsShownAsItsBytes() throws IOException {
    // message M { repeated M m = 1; }
    setSchema(HexFormat.of().parseHex("0a170a016122120a014d120d0a016d18012003280b32022e4d"));
    write(CompressionType.ZSTD, 1, "\n\0".repeat(1_000_000));
    write(CompressionType.NONE, 1, "\n\0".repeat(2));
    assertThat(get(path + "/messages")).contains("too large", "[{},{}]");
  }

  @Test
  void anImportIsTakenWholeOrRefused() {
    assertThat(post(path + "/import", "{}\n".repeat(25_000))).isEqualTo("25000");
    assertThat(post(path + "/import", "{\"value\":[" + "{},".repeat(600_000) + "1]}"))
        .contains("line 1");
    assertThat(post(path + "/import", "x".repeat(3_000_000))).contains("is longer than");
    assertThat(get(path + "/export").lines().count()).isEqualTo(25_000);
    String line = "{\"value\":\"" + "x".repeat(10_000) + "\"}\n";
    assertThat(post(path + "/import", line.repeat(7_000)))
        .as("nearly the whole heap")
        .isEqualTo("7000");
  }

  @Test
  void theLiveViewShowsTheNewestAndCountsTheRest() throws Exception {
    try (Stream<String> stream =
        HTTP.send(request(path + "/live").build(), HttpResponse.BodyHandlers.ofLines()).body()) {
      Iterator<String> lines = stream.iterator();
      String line = lines.next();
      write(CompressionType.ZSTD, 1_000, "live");
      while (!line.startsWith("data:")) {
        line = lines.next();
      }
      assertThat(line).contains("\"offset\":999,", "\"left\":900");
    }
  }
}
