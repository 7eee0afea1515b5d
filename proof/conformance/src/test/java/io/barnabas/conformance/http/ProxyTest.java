package io.barnabas.conformance.http;

import static io.barnabas.conformance.http.ProxyClient.json;
import static io.barnabas.conformance.http.ProxyClient.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.http.ProxyClient.Event;
import io.barnabas.conformance.http.ProxyClient.Events;
import io.barnabas.conformance.http.ProxyClient.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP proxy of one unsecured broker together with Kafka's Java client. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxyTest {
  private static final String AVRO =
      "{'type':'record','name':'Reading','fields':[{'name':'celsius','type':'int'},{'name':'room','type':['null','string'],'default':null}]}";

  private final ProxyClient proxy = new ProxyClient(Ports.free());
  private final ProxyClient registry = new ProxyClient(Ports.free());
  private BrokerProcess broker;
  private Admin admin;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with("http.port", "" + proxy.port())
                .with("schema.registry.port", "" + registry.port())
                .with("transaction.state.log.num.partitions", "1"));
    broker.awaitReady();
    admin = Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()));
  }

  @AfterAll
  void stop() throws IOException {
    admin.close();
    broker.close();
  }

  private void create(String topic, int partitions, Map<String, String> configs) throws Exception {
    admin
        .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
        .all()
        .get();
  }

  private KafkaProducer<String, String> producer(String name, String value) {
    return new KafkaProducer<>(
        Map.of("bootstrap.servers", broker.broker().bootstrapServers(), name, value),
        new StringSerializer(),
        new StringSerializer());
  }

  private static List<String> values(Reply page) {
    return page.json().path("records").findValuesAsText("value");
  }

  @Test
  void aKeyGoesWhereTheJavaClientPutsIt() throws Exception {
    create("keyed", 7, Map.of());
    String records =
        IntStream.range(0, 20)
            .mapToObj(i -> "{'key':'k" + i + "','value':1}")
            .collect(Collectors.joining(","));
    JsonNode offsets =
        proxy
            .produce("keyed", "json", "{'records':[" + records + "]}")
            .written()
            .json()
            .path("offsets");
    try (var producer = producer("linger.ms", "0")) {
      for (int i = 0; i < 20; i++) {
        assertThat(offsets.path(i).path("partition").asInt())
            .isEqualTo(
                producer
                    .send(new ProducerRecord<>("keyed", "\"k" + i + "\"", ""))
                    .get()
                    .partition());
      }
    }
  }

  @Test
  void aProduceResponseHasConfluentsShape() throws Exception {
    create("shape", 2, Map.of());
    assertThat(
            proxy
                .produce(
                    "shape/partitions/1", "binary", "{'records':[{'key':'AP8=','value':null}]}")
                .json())
        .isEqualTo(
            json(
                "{'offsets':[{'partition':1,'offset':0,'error_code':null,'error':null}],'key_schema_id':null,'value_schema_id':null}"));
    JsonNode record = proxy.read("shape", 1, "").json().at("/records/0");
    assertThat(record.path("key").asText()).isEqualTo("AP8=");
    assertThat(record.path("value").isNull()).isTrue();
  }

  @Test
  void oneBadRecordRefusesAllBeforeAnythingIsWritten() throws Exception {
    create("strict", 1, Map.of());
    Map.of(
            "{'value':'!'}", "records[1].value: expected base64",
            "{'value':'','headers':[]}", "records[1] has the unknown field 'headers'",
            "{'value':'','partition':1}", "has partitions 0 to 0, and no 1",
            "{'value':'','partition':-1}", "records[1].partition",
            "[]", "records[1] must be an object",
            "{'value':", "Invalid JSON")
        .forEach(
            (bad, message) ->
                assertThat(
                        proxy
                            .produce("strict", "binary", "{'records':[{'value':''}," + bad + "]}")
                            .message())
                    .contains(message));
    assertThat(proxy.read("strict", 0, "").json().path("end_offset").asInt(-1)).isZero();

    Reply refused =
        proxy.produce(
            "unborn",
            "avro",
            "{'value_schema':"
                + quoted(AVRO)
                + ",'records':[{'value':{'celsius':1}},{'value':{'celsius':'warm'}}]}");
    assertThat(refused.code()).isEqualTo(42203);
    assertThat(refused.message()).startsWith("records[1].value.celsius: expected an integer");
    assertThat(admin.listTopics().names().get()).doesNotContain("unborn");
    assertThat(registry.get("/subjects/unborn-value/versions").code()).isEqualTo(40401);
  }

  @Test
  void whatConfluentsProxyToleratesIsTaken() throws Exception {
    create("lenient", 2, Map.of());
    String records = "'records':[{'value':1}]";
    int id =
        proxy
            .produce(
                "lenient",
                "avro",
                "{" + records + ",'key_schema':'','value_schema':" + quoted("'int'") + "}")
            .written()
            .json()
            .path("value_schema_id")
            .asInt();
    for (String spelling : List.of("'" + id + "'", id + ".0")) {
      String body = "{'key_schema_id':'','value_schema_id':" + spelling + "," + records + "}";
      assertThat(
              proxy
                  .produce("lenient", "avro", body)
                  .written()
                  .json()
                  .path("value_schema_id")
                  .asInt())
          .isEqualTo(id);
    }
    for (String format : List.of("json", "binary")) {
      String body =
          "{'key_schema':'','value_schema':'{','value_schema_id':999,'records':[{},{'partition':'1'}]}";
      JsonNode response = proxy.produce("lenient/partitions/0", format, body).written().json();
      assertThat(response.findValuesAsText("partition")).containsExactly("0", "1");
      assertThat(response.path("value_schema_id").isNull()).isTrue();
    }
  }

  @Test
  void theRootAndTheListOfTopicsAreServed() throws Exception {
    create("listed", 1, Map.of());
    assertThat(proxy.get("/").json()).isEqualTo(json("{}"));
    assertThat(proxy.get("/topics").json())
        .contains(json("'listed'"))
        .doesNotContain(json("'__transaction_state'"));
  }

  @Test
  void aTopicWhoseNameCollidesIsNotCreated() throws Exception {
    create("twin.name", 1, Map.of());
    var refused = proxy.produce("twin_name", 1);
    assertThat(refused.code()).isEqualTo(40401);
    assertThat(refused.message()).contains("collides");
  }

  @Test
  void aRecordThatTheBrokerRefusesHasItsOwnErrorAndSetsTheStatus() throws Exception {
    create("small", 1, Map.of("max.message.bytes", "200"));
    String records = "{'value':1},{'value':'" + "x".repeat(300) + "'},{'value':3}]}";
    var reply = proxy.produce("small", "json", "{'records':[" + records);
    assertThat(reply.status()).isEqualTo(413);
    assertThat(reply.json().findValuesAsText("error_code")).containsExactly("null", "1", "null");
    assertThat(values(proxy.read("small", 0, "format=json"))).containsExactly("1", "3");

    String many = "{'records':[" + "{},".repeat(1_000) + records;
    var chunked = proxy.produce("small/partitions/0", "json", many);
    assertThat(chunked.status()).isEqualTo(413);
    assertThat(chunked.json().path("offsets")).hasSize(1_003);
  }

  /**
   * The broker would reject the whole batch, which also holds the records of other HTTP requests.
   */
  @Test
  void aKeylessRecordForACompactedTopicIsNeverSent() throws Exception {
    create("table", 1, Map.of("cleanup.policy", "compact"));
    assertThat(
            proxy
                .produce("table", "json", "{'records':[{'key':1,'value':1},{'value':2}]}")
                .message())
        .startsWith("records[1] needs a key");
    proxy.produce("table", "json", "{'records':[{'key':1,'value':null}]}").written();
  }

  @Test
  void eachSchemaFormatIsFramedAndReadBack() throws Exception {
    roundTrip("avro", AVRO, "{'celsius':21,'room':'a'}", new byte[] {42, 2, 2, 'a'});
    roundTrip(
        "protobuf",
        "syntax='proto3'; message Reading { int32 celsius = 1; }",
        "{'celsius':21}",
        new byte[] {0, 8, 21});
    roundTrip(
        "jsonschema",
        "{'type':'object','required':['celsius']}",
        "{'celsius':21}",
        "{\"celsius\":21}".getBytes(UTF_8));
  }

  private void roundTrip(String format, String schema, String value, byte[] body)
      throws IOException {
    String records = ",'records':[{'value':" + value + "}]}";
    int id =
        proxy
            .produce(format, format, "{'value_schema':" + quoted(schema) + records)
            .written()
            .json()
            .path("value_schema_id")
            .asInt();
    proxy.produce(format, format, "{'value_schema_id':" + id + records).written();

    assertThat(
            registry
                .get("/subjects/" + format + "-value/versions/latest")
                .json()
                .path("id")
                .asInt())
        .isEqualTo(id);
    assertThat(proxy.read(format, 0, "offset=1").json().at("/records/0/value").binaryValue())
        .isEqualTo(ByteBuffer.allocate(5 + body.length).put((byte) 0).putInt(id).put(body).array());
    assertThat(proxy.read(format, 0, "format=schema").json().path("records").findValues("value"))
        .containsExactly(json(value), json(value));
    assertThat(
            proxy
                .produce(
                    format,
                    format,
                    "{'value_schema_id':" + id + ",'records':[{'value':{'other':1}}]}")
                .code())
        .isEqualTo(42203);
  }

  @Test
  void aSchemaThatCannotBeUsedSaysWhy() {
    String records = "'records':[{'value':1}]}";
    int id =
        proxy
            .produce("evolving", "avro", "{'value_schema':" + quoted("'int'") + "," + records)
            .written()
            .json()
            .path("value_schema_id")
            .asInt();
    assertThat(proxy.produce("evolving", "avro", "{" + records).code()).isEqualTo(42202);
    assertThat(proxy.produce("evolving", "avro", "{'records':[{'key':1}]}").code())
        .isEqualTo(42201);
    assertThat(proxy.produce("evolving", "avro", "{'value_schema':'{'," + records).code())
        .isEqualTo(42205);
    assertThat(proxy.produce("evolving", "avro", "{'value_schema_id':9999," + records).code())
        .isEqualTo(40403);
    assertThat(
            proxy
                .produce("evolving", "protobuf", "{'value_schema_id':" + id + "," + records)
                .code())
        .isEqualTo(42205);
    assertThat(proxy.produce("evolving", "avro", "{'value_schema_id':'one'," + records).code())
        .isEqualTo(422);
    assertThat(
            proxy
                .produce(
                    "evolving",
                    "avro",
                    "{'value_schema':" + quoted("'string'") + ",'records':[{'value':'a'}]}")
                .status())
        .isEqualTo(409);
    assertThat(proxy.read("evolving", 0, "").json().path("records")).hasSize(1);
  }

  @Test
  void pagesAndStreamsGiveEachRecordOnce() throws Exception {
    List<String> all = IntStream.range(0, 3000).mapToObj(Integer::toString).toList();
    try (var producer = producer("compression.type", "gzip")) {
      all.forEach(value -> producer.send(new ProducerRecord<>("paged", value)));
    }
    List<String> read = new ArrayList<>();
    for (long offset = 0; offset < all.size(); ) {
      Reply page = proxy.read("paged", 0, "format=text&count=700&max_bytes=50000&offset=" + offset);
      assertThat(values(page)).hasSizeBetween(1, 700);
      read.addAll(values(page));
      offset = page.json().path("next_offset").asLong();
    }
    assertThat(read).isEqualTo(all);
    try (Events events = proxy.stream("paged", "format=text&offset=earliest")) {
      for (String value : all) {
        assertThat(events.next().data().path("value").asText()).isEqualTo(value);
      }
    }
    admin
        .deleteRecords(Map.of(new TopicPartition("paged", 0), RecordsToDelete.beforeOffset(5)))
        .all()
        .get();
    assertThat(proxy.read("paged", 0, "offset=4").message()).contains("starts at 5");
    assertThat(proxy.read("paged", 0, "offset=3001").code()).isEqualTo(41601);
    assertThat(proxy.read("paged", 0, "offset=latest").json())
        .isEqualTo(json("{'records':[],'next_offset':3000,'start_offset':5,'end_offset':3000}"));
    assertThat(proxy.read("paged", 0, "count=10001").message()).contains("10000");
    assertThat(proxy.read("paged", 0, "ofset=7").message()).contains("Unknown parameter 'ofset'");
    assertThat(proxy.read("paged", 1, "").code()).isEqualTo(40402);
    assertThat(proxy.read("absent", 0, "").code()).isEqualTo(40401);
  }

  @Test
  void whatCannotBeDecodedSaysSoAndKeepsItsBytes() {
    proxy.produce("opaque", "binary", "{'records':[{'value':'AAAAJw//'}]}").written();
    for (String format : List.of("text", "json", "schema")) {
      JsonNode record = proxy.read("opaque", 0, "format=" + format).json().at("/records/0");
      assertThat(record.has("value")).isFalse();
      assertThat(record.path("value_error").asText()).isNotEmpty();
      assertThat(record.path("value_base64").asText()).isEqualTo("AAAAJw//");
    }
  }

  /**
   * Each unknown id costs a request to the registry's leader, while other reads wait for the memory
   * that this page holds.
   */
  @Test
  void aPageEndsAfterManyUnknownSchemaIds() throws Exception {
    create("noise", 1, Map.of());
    String records =
        IntStream.range(0, 40)
            .mapToObj(i -> Base64.getEncoder().encodeToString(new byte[] {0, 1, 0, 0, (byte) i}))
            .collect(Collectors.joining("'},{'value':'", "{'records':[{'value':'", "'}]}"));
    proxy.produce("noise", "binary", records).written();
    assertThat(proxy.read("noise", 0, "format=schema").json().path("records")).hasSize(32);
    assertThat(proxy.read("noise", 0, "format=schema&offset=32").json().path("records")).hasSize(8);
  }

  @Test
  void abortedAndOpenTransactionsAreHiddenUnlessAskedFor() throws Exception {
    try (var producer = producer("transactional.id", "mixed")) {
      producer.initTransactions();
      for (String value : List.of("aborted", "committed", "open")) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("mixed", value)).get();
        switch (value) {
          case "aborted" -> producer.abortTransaction();
          case "committed" -> producer.commitTransaction();
          default -> {}
        }
      }
      Reply page = proxy.read("mixed", 0, "format=text");
      assertThat(values(page)).containsExactly("committed");
      assertThat(page.json().path("next_offset").asInt()).isEqualTo(4);
      assertThat(values(proxy.read("mixed", 0, "format=text&isolation=read_uncommitted")))
          .containsExactly("aborted", "committed", "open");
    }
  }

  @Test
  void aStreamResumesOverAllPartitionsAndEndsWithItsTopic() throws Exception {
    create("live", 2, Map.of());
    proxy.produce("live", "'before'").written();
    Event first;
    try (Events events = proxy.stream("live", "format=json")) {
      proxy.produce("live/partitions/0", "'a\\n\\ndata: 1'").written();
      first = events.next();
      assertThat(first.data().path("value").asText()).isEqualTo("a\n\ndata: 1");
    }
    admin.createPartitions(Map.of("live", NewPartitions.increaseTo(3))).all().get();
    IntStream.range(0, 3).forEach(it -> proxy.produce("live/partitions/" + it, it).written());
    ProxyClient resuming = proxy.with("Last-Event-ID", first.id());
    try (Events events = resuming.stream("live", "format=json")) {
      assertThat(List.of(events.next("message"), events.next("message"), events.next("message")))
          .extracting(it -> it.data().path("value").asText())
          .containsExactlyInAnyOrder("0", "1", "2");
      admin.deleteTopics(List.of("live")).all().get();
      assertThat(events.next("end").data().path("error_code").asInt()).isEqualTo(40401);
    }
    assertThat(proxy.produce("live", 1).written().json().at("/offsets/0/offset").asInt(-1))
        .isZero();
    assertThat(resuming.get("/topics/live/stream").code()).isEqualTo(41601);
    assertThat(proxy.with("Last-Event-ID", "7").get("/topics/live/stream").code()).isEqualTo(400);
  }

  @Test
  void aDeletedTopicComesBackOnlyByARequestAndWithItsNewPartitions() throws Exception {
    create("gone", 20, Map.of());
    proxy.produce("gone", 1).written();
    admin.deleteTopics(List.of("gone")).all().get();
    Eventually.holds(() -> proxy.read("gone", 0, "").code() == 40401, () -> "it is there");
    proxy.produce("refreshing", 1).written();
    assertThat(admin.listTopics().names().get()).doesNotContain("gone");
    proxy.produce("gone", 2).written();
    assertThat(values(proxy.read("gone", 0, "format=json"))).containsExactly("2");
  }

  /** Runs each command in docs/http.md and compares its output with the documented output. */
  @Test
  void theManualWorksAsTyped() throws IOException {
    assertThat(Command.run("", List.of("curl", "--version")).exitCode()).isZero();
    Matcher examples =
        Pattern.compile("(?s)```sh\n(curl .*?)```\n\n```text\n(.*?)```")
            .matcher(Files.readString(Path.of("../../docs/http.md")));
    int count = 0;
    for (; examples.find(); count++) {
      String typed =
          examples.group(1).strip().replace("localhost:8082", "localhost:" + proxy.port());
      String wanted = steady(examples.group(2));
      // A stream has no end, so it is read up to the lines that the page shows.
      String script =
          typed.contains("/stream")
              ? "exec 3< <(exec " + typed + "); head -n " + wanted.lines().count() + " <&3; kill $!"
              : typed;
      assertThat(steady(Command.run("", List.of("bash", "-c", script)).output()))
          .as(typed)
          .isEqualTo(wanted);
    }
    assertThat(count).isEqualTo(5);
  }

  private static String steady(String output) {
    return output
        .strip()
        .replaceAll("(\"timestamp\"|_schema_id\"):\\d+", "$1:N")
        .replaceAll("id: [\\w-]+/", "id: T/");
  }
}
