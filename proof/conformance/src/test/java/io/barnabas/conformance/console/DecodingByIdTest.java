package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console and the proxy read a record as Confluent's deserializers do. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DecodingByIdTest {
  private static final String RECORD =
      "{'type':'record','name':'%s','fields':[{'name':'%s','type':%s}]}";

  private final RegistryApi registry = new RegistryApi(Ports.free());
  private final int proxyPort = Ports.free();
  private BrokerProcess broker;
  private ConsoleApi api;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with("console.port", "0")
                .with("http.port", "" + proxyPort)
                .with("schema.registry.port", "" + registry.port()));
    api =
        new ConsoleApi(
            broker.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1));
    registry.register("inner", "AVRO", RECORD.formatted("Inner", "wrong", "'int'"));
    registry.register("second", "AVRO", "'int'");
  }

  @AfterAll
  void stop() throws IOException {
    broker.close();
  }

  private static JsonNode call(String method, String url, String type, String body)
      throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url))
              .header("Content-Type", type)
              .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
              .build();
      return new ObjectMapper().readTree(http.send(request, BodyHandlers.ofString()).body());
    }
  }

  private void produce(String topic, int id, String hex) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", broker.broker().bootstrapServers());
    try (var producer =
        new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer
          .send(new ProducerRecord<>(topic, HexFormat.of().parseHex("00%08x%s".formatted(id, hex))))
          .get();
    }
  }

  private void assertDecoded(String topic, int offset, String json) throws Exception {
    JsonNode expected = new ObjectMapper().readTree(json.replace('\'', '"'));
    JsonNode shown =
        api.json("/api/topics/" + topic + "/messages?from=oldest")
            .at("/messages/" + offset + "/value/text");
    assertThat(new ObjectMapper().readTree(shown.asText())).isEqualTo(expected);
    String records =
        "http://localhost:%d/topics/%s/partitions/0/records?offset=%d&format=schema"
            .formatted(proxyPort, topic, offset);
    assertThat(call("GET", records, "application/json", "").findValue("value")).isEqualTo(expected);
  }

  @Test
  void anIdIsMeantInTheContextOfTheTopicsSubject() throws Exception {
    registry.register(":.eu:inner", "AVRO", RECORD.formatted("Inner", "right", "'int'"));
    int id =
        registry.register(
            ":.eu:orders-value",
            "AVRO",
            RECORD.formatted("Outer", "i", "'Inner'"),
            List.of(Map.of("name", "Inner", "subject", "inner", "version", 1)));
    assertThat(id).as("an id that the default context has too").isEqualTo(2);
    produce("orders", id, "0e");
    assertDecoded("orders", 0, "{'i':{'right':7}}");

    call(
        "PUT",
        registry.url() + "/config/copy-value",
        "application/json",
        "{'alias':':.eu:orders-value'}");
    produce("copy", id, "0e");
    api.post("/api/topics/copy/messages", "{'value':'{\\'i\\':{\\'right\\':8}}'}");
    call(
        "POST",
        "http://localhost:" + proxyPort + "/topics/copy",
        "application/vnd.kafka.avro.v2+json",
        "{'value_schema_id':2,'records':[{'value':{'i':{'right':9}}}]}");
    for (int offset = 0; offset < 3; offset++) {
      assertDecoded("copy", offset, "{'i':{'right':%d}}".formatted(7 + offset));
    }
  }

  /**
   * Both Protobuf message types have the same wire format, so only the message indexes distinguish
   * them.
   */
  @ParameterizedTest
  @CsvSource({"false, user", "true, reason"})
  void aMessageBehindAMapIsTheOneThatJavaWrote(boolean normalize, String field) throws Exception {
    String schema =
        "syntax = \\'proto3\\'; message Order { repeated TagsEntry tags = 1;"
            + " message TagsEntry { option map_entry = true; string key = 1; string value = 2; }"
            + " message Created { string user = 1; } message Cancelled { string reason = 1; } }";
    String url =
        "%s/subjects/%s-value/versions?normalize=%s".formatted(registry.url(), field, normalize);
    JsonNode registered =
        call(
            "POST", url, "application/json", "{'schemaType':'PROTOBUF','schema':'" + schema + "'}");
    produce(field, registered.get("id").asInt(), "040002" + "0a03616e6e");
    assertDecoded(field, 0, "{'" + field + "':'ann'}");
  }
}
