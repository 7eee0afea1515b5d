package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A record sent from the console is either encoded as a serializer would encode it, or rejected.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SendWithSchemaTest {
  private final RegistryApi registry = new RegistryApi(Ports.free());
  private BrokerProcess broker;
  private ConsoleApi api;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with("console.port", "0")
                .with("schema.registry.port", "" + registry.port()));
    api =
        new ConsoleApi(
            broker.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1));
    registry.register("ready", "AVRO", "'null'");
  }

  @AfterAll
  void stop() throws IOException {
    broker.close();
  }

  /** Creates a topic and returns the API path of its messages. */
  private String create(String topic) {
    assertThat(api.post("/api/topics", "{'name':'%s','partitions':1}".formatted(topic)))
        .contains("done");
    return "/api/topics/" + topic + "/messages";
  }

  private String send(String messages, String value) {
    return api.post(messages, "{'value':'%s'}".formatted(value.replace("'", "\\'")));
  }

  private String hexAt(String path) {
    return HexFormat.of().formatHex(api.send("GET", path, "", BodyHandlers.ofByteArray()).body());
  }

  private static String framed(int id, String hex) {
    return "00%08x%s".formatted(id, hex);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          AVRO     | {'type':'record','name':'R','fields':[{'name':'n','type':'int'}]} | 0e
          PROTOBUF | syntax = 'proto3'; message R { int32 n = 1; }                     | 000807
          JSON     | {'type':'object','properties':{'n':{'type':'integer'}}}           | 7b226e223a377d
          """)
  void aValueIsEncodedOrRefused(String type, String schema, String hex) {
    String messages = create(type);
    int id = registry.register(type + "-value", type, schema);
    assertThat(send(messages, "{'n':'seven'}")).contains("does not fit");
    assertThat(send(messages, "{'n':")).contains("not valid JSON");
    assertThat(send(messages, "{'n':7}")).contains("done");
    assertThat(send(messages + "?plain=true", "x")).contains("done");
    assertThat(hexAt(messages + "/0/0/value")).isEqualTo(framed(id, hex));
    assertThat(hexAt(messages + "/0/1/value")).isEqualTo("78");
  }

  @Test
  void aStringKeyNeedsNoQuotesAndATombstoneStaysOne() {
    String messages = create("keyed");
    registry.register("keyed-key", "AVRO", "'string'");
    registry.register("keyed-value", "AVRO", "'int'");
    assertThat(api.post(messages, "{'key':'7'}")).contains("done");
    assertThat(api.json(messages + "?from=oldest").at("/messages/0/key/bytes").asInt())
        .isEqualTo(7);
    assertThat(api.json(messages + "?from=oldest").at("/messages/0/key/text").asText())
        .isIn("7", "\"7\"");
    assertThat(api.json(messages + "?from=oldest").at("/messages/0/value/kind").asText())
        .isEqualTo("none");
  }

  @Test
  void anEditIsEncodedAndLosesTheHeaderWithTheOldId() {
    String messages = create("edited");
    assertThat(api.post(messages, "{'key':'k','value':'x','headers':{'__value_schema_id':'old'}}"))
        .contains("done");
    int id = registry.register("edited-value", "AVRO", "'int'");
    assertThat(api.post(messages + "/0/0/resend", "{'value':{'text':'7'}}")).contains("done");
    assertThat(api.json(messages + "?from=oldest").at("/messages/1/key/text").asText())
        .isEqualTo("k");
    assertThat(hexAt(messages + "/0/1/value")).isEqualTo(framed(id, "0e"));
    assertThat(api.json(messages + "?from=oldest").findValues("headers"))
        .map(it -> it.size())
        .containsExactly(1, 0);
  }

  @Test
  void aTopicWithOnlyASchemaFileTakesTextOnlyOnRequest() {
    String messages = create("filed");
    api.post(
        "/api/topics/filed/schema",
        "{'file':'n.avsc','message':'','base64':'%s'}"
            .formatted(Base64.getEncoder().encodeToString("\"int\"".getBytes(UTF_8))));
    assertThat(send(messages, "7")).contains("nothing was sent", "n.avsc");
    assertThat(send(messages + "?plain=true", "7")).contains("done");
  }

  /**
   * Records can have schema ids though the topic has no subject: with a record name strategy, or
   * with a registry unknown to the console.
   */
  @ParameterizedTest
  @CsvSource({"key, 1, ''", "value, 1, ''", "value, 999, x", "value, 999, xyzw"})
  void textIsRefusedAmongMessagesWithASchemaId(String part, int id, String body) {
    String messages = create(part + id + body);
    String serialized = "\\u0000\\u0000\\u0000\\u%04x\\u%04x%s".formatted(id / 128, id % 128, body);
    String draft = "{'" + part + "':'%s'}";
    assertThat(api.post(messages, draft.formatted(serialized))).contains("done");
    assertThat(api.post(messages, "{}")).contains("done");
    assertThat(api.post(messages, draft.formatted("x"))).contains("nothing was sent", "-" + part);
    assertThat(api.post(messages + "?plain=true", draft.formatted("x"))).contains("done");
    assertThat(api.json(messages).path("messages")).hasSize(3);
  }

  @Test
  void textIsSentAmongNumbers() {
    String messages = create("numbers");
    assertThat(send(messages, "\\u0000\\u0000\\u0001abcde")).contains("done");
    assertThat(send(messages, "x")).contains("done");
  }

  @Test
  @Tag("long")
  void theDialogShowsARefusalAndOffersPlainText() throws IOException {
    String messages = create("typed");
    registry.register("typed-value", "AVRO", "'int'");
    try (Browser browser = Browser.start()) {
      browser.open(api.url() + "/topics/typed");
      browser.click("Produce message…");
      browser.see("serialized with the latest schema of typed-value");
      browser.type("value", "x");
      browser.click("Produce");
      browser.see("does not fit the schema");
      browser.clickOn("//input[@name='plain']");
      browser.click("Produce");
      browser.see("Message produced.");
    }
    assertThat(hexAt(messages + "/0/0/value")).isEqualTo("78");
  }
}
