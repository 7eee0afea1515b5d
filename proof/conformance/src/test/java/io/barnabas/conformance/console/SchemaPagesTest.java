package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.console.Console;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.Probes;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.http.Site;
import io.barnabas.server.console.ConsoleStart;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Views one schema registry from two consoles: the console in the same process, and a console that
 * uses it as an external registry.
 */
class SchemaPagesTest {
  private static final Pattern PAGE = Pattern.compile("See (http://localhost:\\d+) ");
  private static final String ORDERS = "/api/topics/orders";
  private static final String ORDER =
      "{'type':'record','name':'Order','fields':[{'name':'cents','type':'int'}%s]}";
  private static final String TEA = "{\"cents\": 7, \"article\": \"tea\"}";

  private static BrokerProcess broker;
  private static Console other;
  private static RegistryApi registry;
  private static KafkaProducer<byte[], byte[]> producer;
  private static ConsoleApi own;
  private static ConsoleApi ofOther;
  private static int orderId;

  @BeforeAll
  static void start(@TempDir Path folder, @TempDir Path otherFolder) throws IOException {
    registry = new RegistryApi(Ports.free());
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with("console.port", "0")
                .with("schema.registry.port", "" + registry.port()));
    own = new ConsoleApi(broker.awaitOutput(PAGE).group(1));
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", broker.broker().bootstrapServers()),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    writeOrders();
    other =
        Console.startAlone(
            new ConsoleConfig(
                "localhost",
                0,
                false,
                List.of(otherFolder),
                "",
                otherFolder,
                Optional.empty(),
                HistoryAddress.Login.NONE,
                List.of(),
                Map.of(),
                Map.of()),
            Site.DIRECT,
            List.of());
    ofOther = new ConsoleApi(other.url()).withFirstPassword();
    addCluster("outside", registry.url());
    addCluster("down", "http://ann:s3cret@localhost:" + Ports.free());
    addCluster("none", "");
  }

  @AfterAll
  static void stop() throws IOException {
    producer.close();
    other.close();
    broker.close();
  }

  private static void addCluster(String name, String registryUrl) {
    assertThat(
            ofOther.post(
                "/api/clusters",
                "{'name':'%s','servers':'%s','settings':'schema.registry.url=%s'}"
                    .formatted(name, broker.broker().bootstrapServers(), registryUrl)))
        .contains("done");
  }

  private static ConsoleApi console(String name) {
    return name.equals("own")
        ? own
        : new ConsoleApi(other.url() + "/api/clusters/" + name, ofOther.cookie());
  }

  /** The values have 1, 7, 20, 300, 4000 and 50 cents. */
  private static void writeOrders() {
    int key = registry.register("orders-key", "AVRO", "'string'");
    int first = registry.register("orders-value", "AVRO", ORDER.formatted(""));
    orderId =
        registry.register(
            "orders-value",
            "AVRO",
            ORDER.formatted(",{'name':'article','type':'string','default':''}"));
    registry.register("money", "PROTOBUF", "syntax = 'proto3'; message Money { int32 eur = 1; }");
    int proto =
        registry.register(
            "shop.Payment",
            "PROTOBUF",
            "syntax = 'proto3'; import 'money.proto';"
                + " message Payment { int32 cents = 1; Money tip = 2; }",
            List.of(Map.of("name", "money.proto", "subject", "money", "version", 1)));
    int json = registry.register("loose", "JSON", "{'type':'object'}");
    create("orders");
    send("orders", framed(key, "06 616e6e"), framed(first, "02"));
    send("orders", framed(key, "06 626f62"), framed(orderId, "0e 06 746561"));
    send("orders", hex("0000000000000005"), framed(proto, "00 0814 1202 0803"));
    send("orders", hex("6b"), framed(proto, "08ac02"));
    send("orders", hex("6b"), framed(json, hexOf("{\"cents\":4000}")));
    ProducerRecord<byte[], byte[]> inHeaders =
        new ProducerRecord<>("orders", hex("06 657665"), hex("64"));
    inHeaders
        .headers()
        .add("__key_schema_id", framed(key, ""))
        .add("__value_schema_id", hex("01" + registry.guidOf(first).replace("-", "")));
    producer.send(inHeaders);
    producer.flush();
  }

  private static void create(String topic) {
    assertThat(own.post("/api/topics", "{'name':'" + topic + "','partitions':1}")).contains("done");
  }

  private static void send(String topic, byte[] key, byte[] value) {
    producer.send(new ProducerRecord<>(topic, key, value));
    producer.flush();
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits.replace(" ", ""));
  }

  private static String hexOf(String text) {
    return HexFormat.of().formatHex(text.getBytes(UTF_8));
  }

  private static byte[] framed(int id, String digits) {
    return hex("00%08x%s".formatted(id, digits));
  }

  private static List<String> shown(ConsoleApi api, String path, String part) {
    return api.json(path + "/messages?from=oldest")
        .path("messages")
        .valueStream()
        .map(it -> it.at(part).asText())
        .toList();
  }

  private static String search(ConsoleApi api, String path, String place, String text) {
    String events =
        api.get(path + "/search?in=" + place + "&text=" + URLEncoder.encode(text, UTF_8));
    return events.substring(events.lastIndexOf("event: "));
  }

  private static String csv(ConsoleApi api, String query) {
    return api.get(ConsoleApi.sqlPath(query) + "&format=csv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"own", "outside"})
  void keysAndValuesAreDecodedByTheirIdEverywhere(String name) throws IOException {
    ConsoleApi api = console(name);
    assertThat(shown(api, ORDERS, "/value/text"))
        .containsExactly(
            "{\"cents\": 1}",
            TEA,
            "{\"cents\":20,\"tip\":{\"eur\":3}}",
            "{\"cents\":300}",
            "{\"cents\":4000}",
            "{\"cents\": 50}");
    assertThat(shown(api, ORDERS, "/key/text"))
        .containsExactly("\"ann\"", "\"bob\"", "0000000000000005", "k", "k", "\"eve\"");
    assertThat(api.json(ORDERS + "/messages/0/1").at("/value/note").asText())
        .isEqualTo("read by schema " + orderId);
    assertThat(search(api, ORDERS, "field", "tip.eur = 3")).contains("\"found\":1,", "\"count\":0");
    assertThat(search(api, ORDERS, "", "cents")).contains("\"found\":6,", "\"count\":0");
    assertThat(search(api, ORDERS, "key", "\"eve\"")).contains("\"found\":1,");
    assertThat(api.sql("select sum(value.cents) from orders")).contains("[[4378]]", "\"count\":0");
    assertThat(csv(api, "select value.article from orders where key = 'bob'")).contains("tea");
    assertThat(api.get(ORDERS + "/export?format=csv")).contains("\"\"article\"\": \"\"tea\"\"");
    try (BufferedReader live =
        new BufferedReader(
            new InputStreamReader(
                api.send(
                        "GET",
                        ORDERS + "/live?next=0:0",
                        "",
                        HttpResponse.BodyHandlers.ofInputStream())
                    .body(),
                UTF_8))) {
      assertThat(live.lines().filter(it -> it.contains("\"offset\"")).findFirst().orElseThrow())
          .contains("article");
    }
  }

  @Test
  void sendingAgainAndImportingKeepTheBytes() {
    create("again");
    String path = "/api/topics/again";
    String export = own.get(ORDERS + "/export");
    assertThat(export).isEqualTo(console("none").get(ORDERS + "/export"));
    own.post(path + "/import", export);
    assertThat(own.post(path + "/messages/0/1/resend", "{}")).contains("done");
    assertThat(shown(own, path, "/value/text"))
        .startsWith(shown(own, ORDERS, "/value/text").toArray(String[]::new));
    assertThat(
            own.send(
                    "GET",
                    path + "/messages/0/6/value",
                    "",
                    HttpResponse.BodyHandlers.ofByteArray())
                .body())
        .isEqualTo(framed(orderId, "0e 06 746561"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"own", "outside"})
  void anUnknownIdStaysBinaryAndEveryResultSaysSo(String name) {
    ConsoleApi api = console(name);
    create(name);
    String path = "/api/topics/" + name;
    send(name, hex("0000019a00000001"), framed(orderId, "0e 06 746561"));
    send(name, hex("0000019a00000002"), framed(999, "0e 06 746561"));
    send(name, hex("6b"), framed(orderId, "ffff"));
    String unknown = "schema 999 is not in the registry";

    assertThat(shown(api, path, "/value/text")).startsWith(TEA, "00000003e70e06746561");
    assertThat(shown(api, path, "/value/undecoded")).startsWith("", unknown);
    assertThat(shown(api, path, "/value/undecoded").getLast()).contains("does not fit");
    assertThat(shown(api, path, "/key/note")).startsWith("as a number: 1760936591361");
    assertThat(shown(api, path, "/key/undecoded")).containsOnly("");
    assertThat(search(api, path, "value", "cents"))
        .contains("\"found\":1,", "\"count\":2", unknown);
    assertThat(api.sql("select sum(value.cents) from " + name)).contains("\"count\":2", unknown);
    assertThat(csv(api, "select value from " + name + " where key like '0%'")).contains("03e70e");
    assertThatThrownBy(() -> csv(api, "select sum(value.cents) from " + name))
        .hasCauseInstanceOf(IOException.class);
    assertThatThrownBy(() -> csv(api, "select key from " + name + " where value like '%tea%'"))
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void aRegistryThatIsDownIsNamedWithoutItsPassword() {
    ConsoleApi api = console("down");
    assertThat(
            List.of(
                api.get(ORDERS + "/messages"),
                search(api, ORDERS, "field", "cents = 7"),
                api.sql("select sum(value.cents) from orders"),
                api.get(ORDERS + "/subjects"),
                api.get("/api/subjects")))
        .allSatisfy(
            it ->
                assertThat(it)
                    .contains("the schema registry at http://localhost:")
                    .doesNotContain("s3cret"));
    assertThat(ofOther.get("/api/clusters")).doesNotContain("s3cret");
  }

  @Test
  void theConsoleOfAnotherBrokerUsesThisRegistry(@TempDir Path folder) {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "console.port", "0",
                "console.schema.registry.url", registry.url()),
            new HostDefaults(3, folder.toString()));
    var second = io.barnabas.broker.BrokerProcess.start(config);
    try (Console console =
        ConsoleStart.beside(
                new Probes(second.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow()) {
      ConsoleApi api = new ConsoleApi(console.url());
      api.post("/api/topics", "{'name':'orders','partitions':1}");
      api.post(ORDERS + "/import", own.get(ORDERS + "/export"));
      assertThat(shown(api, ORDERS, "/value/text")).hasSize(6).contains(TEA);
    } finally {
      second.stop();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"own", "outside"})
  void aSchemaIsRegisteredOrRefusedWithTheReason(String name) {
    ConsoleApi api = console(name);
    String subject = "/api/subjects/new-" + name;
    String body = "{'type':'AVRO','schema':'\\'%s\\''}";
    assertThat(api.post(subject + "/check", body.formatted("int"))).contains("\"reasons\":[]");
    assertThat(api.post(subject + "/versions", body.formatted("int")))
        .isEqualTo("{\"id\":%d}", registry.register("new-" + name, "AVRO", "'int'"));
    assertThat(api.post(subject + "/versions", body.formatted("string"))).contains("incompatible");
    assertThat(api.post(subject + "/versions", body.formatted("nonsense"))).contains("nonsense");
    assertThat(api.json(subject).path("total").asInt()).isEqualTo(1);
    assertThat(api.get("/api/audit")).containsOnlyOnce("register a schema in subject new-" + name);
  }

  @Test
  void withoutARegistryAllIsAsBefore() {
    ConsoleApi api = console("none");
    assertThat(api.json("/api/subjects").path("hasRegistry").asText()).isEqualTo("false");
    assertThat(api.get(ORDERS + "/subjects")).isEqualTo("{\"subjects\":[],\"problem\":\"\"}");
    assertThat(api.get(ORDERS + "/messages"))
        .contains("written with the schema " + orderId)
        .doesNotContain("undecoded");

    create("eight");
    send("eight", hex("6b"), framed(orderId, "80 80 02"));
    String path = "/api/topics/eight";
    assertThat(shown(api, path, "/value/note").getFirst()).startsWith("as a number");
    api.post(
        path + "/schema",
        "{'file':'o.avsc','message':'','base64':'%s'}"
            .formatted(Base64.getEncoder().encodeToString("\"int\"".getBytes(UTF_8))));
    assertThat(shown(api, path, "/value/note")).containsExactly("read by the topic's schema");
  }

  @Test
  void aTopicsOwnSchemaComesFirstAndTheRegistryTakesTheRest() {
    create("given");
    String path = "/api/topics/given";
    int number = registry.register("given-value", "AVRO", "'int'");
    send("given", hex("6b"), framed(number, "0e"));
    send("given", hex("6b"), framed(orderId, "0e 06 746561"));
    byte[] schema = ORDER.formatted("").replace('\'', '"').getBytes(UTF_8);
    own.post(
        path + "/schema",
        "{'file':'o.avsc','message':'','base64':'%s'}"
            .formatted(Base64.getEncoder().encodeToString(schema)));
    assertThat(shown(own, path, "/value/text")).containsExactly("{\"cents\": 7}", TEA);
  }

  @ParameterizedTest
  @ValueSource(strings = {"own", "outside"})
  void subjectsShowTheirVersionsAndWhyTheyRefuseASchema(String name) {
    ConsoleApi api = console(name);
    assertThat(api.json("/api/subjects?search=ORDERS").findValuesAsText("subject"))
        .containsExactly("orders-key", "orders-value");
    assertThat(api.get(ORDERS + "/subjects")).contains("[\"orders-key\",\"orders-value\"]");
    String path = "/api/subjects/orders-value";
    JsonNode page = api.json(path);
    assertThat(page.findValuesAsText("version")).containsExactly("2", "1");
    assertThat(page.toString()).contains("\"topic\":\"orders\"", "BACKWARD", "\"id\":" + orderId);
    assertThat(api.json(path + "?before=2").findValuesAsText("version")).containsExactly("1");
    assertThat(api.get("/api/subjects/shop.Payment")).contains("money.proto", "\"topic\":\"\"");
    assertThat(api.get("/api/subjects/money/versions/1")).contains("message Money");
    assertThat(api.get(path + "/versions/9")).contains("has no version 9");
    assertThat(api.get("/api/subjects/a%2Fb")).contains("there is no subject a/b");

    assertThat(check(api, ORDER.formatted(""))).contains("\"reasons\":[]");
    assertThat(check(api, ORDER.formatted(",{'name':'vat','type':'int'}"))).contains("vat");
    assertThat(check(api, "{'type':'nonsense'}")).contains("Invalid Avro schema");
    assertThat(api.post(path + "/check", "{'type':'AVRO'}")).contains("needs a type and a schema");
    assertThat(api.json(path).path("total").asInt()).isEqualTo(2);
  }

  private static String check(ConsoleApi api, String schema) {
    return api.post(
        "/api/subjects/orders-value/check",
        "{'type':'AVRO','schema':'%s'}".formatted(schema.replace("'", "\\'")));
  }
}
