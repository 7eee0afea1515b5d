package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.server.console.ConsoleStart;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the records that the console shows and sends with those that Kafka's clients write and
 * read.
 */
class MessagesTest {
  private static BrokerProcess broker;
  private static Console console;
  private static ConsoleApi api;
  private static String servers;

  @BeforeAll
  static void start(@TempDir Path folder) {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "console.port",
                "0",
                "transaction.state.log.num.partitions",
                "1",
                "offsets.topic.num.partitions",
                "1"),
            new HostDefaults(3, folder.toString()));
    broker = BrokerProcess.start(config);
    console =
        ConsoleStart.beside(
                new Probes(broker.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow();
    api = new ConsoleApi(console.url());
    servers = "127.0.0.1:" + broker.addresses().getFirst().getPort();
  }

  @AfterAll
  static void stop() {
    console.close();
    broker.stop();
  }

  private static String create(String topic, int partitions) {
    assertThat(
            api.post("/api/topics", "{'name':'%s','partitions':%d}".formatted(topic, partitions)))
        .contains("done");
    return "/api/topics/" + topic;
  }

  private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", servers);
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  @Test
  void abortedAndOpenTransactionsAreLeftOutOrMarked() throws Exception {
    String path = create("paid", 1);
    try (var producer = producer(Map.of("transactional.id", "till"))) {
      producer.initTransactions();
      for (int cents : List.of(1, 20, 300, 4000)) {
        producer.beginTransaction();
        producer
            .send(new ProducerRecord<>("paid", ("{\"cents\":" + cents + "}").getBytes(UTF_8)))
            .get();
        if (cents == 20) {
          producer.commitTransaction();
        } else if (cents != 4000) {
          producer.abortTransaction();
        }
      }
      JsonNode page = api.json(path + "/messages");
      assertThat(page.findValuesAsText("offset")).containsExactly("2");
      assertThat(page.get("unstable").asInt()).isEqualTo(1);
      assertThat(page.get("next")).isEmpty();
      assertThat(api.json(path + "/messages?from=oldest").get("next")).isEmpty();
      assertThat(
              api.json(path + "/messages?from=oldest&isolation=read_uncommitted")
                  .findValuesAsText("status"))
          .containsExactly("ABORTED", "COMMITTED", "ABORTED", "UNSTABLE");
      assertThat(api.json(path + "/messages/0/4").get("status").asText()).isEqualTo("ABORTED");
      assertThat(api.get(path + "/messages/0/99")).contains("no message at 99");
      assertThat(api.sql("select sum(value.cents), count(*) from paid"))
          .contains("[[20,1]]", "\"isOver\":true", "\"unstable\":1");
      assertThat(api.get(path + "/search?text=cents")).contains("\"found\":1,");
      assertThat(api.get(path + "/search?text=300&isolation=read_uncommitted")).contains("ABORTED");
      assertThat(api.get(path + "/export")).hasLineCount(1);
      JsonNode open = api.json("/api/transactions").get("rows");
      assertThat(open).hasSize(1);
      assertThat(open.toString()).contains("\"till\"", "Ongoing", "paid-0");
      producer.commitTransaction();
      Eventually.holds(
          () -> api.json("/api/transactions").get("rows").isEmpty(),
          () -> api.get("/api/transactions"));
    }
  }

  @Test
  void aSearchFindsTheNewestMatchesOfAllPartitionsOrTheFirstFromItsStart() {
    String path = create("hits", 3);
    long startMs = System.currentTimeMillis() - 10_000;
    try (var producer = producer(Map.of())) {
      for (int i = 0; i < 3_600; i++) {
        // Partition 1 gets the newest records.
        var _ =
            producer.send(
                new ProducerRecord<>(
                    "hits", (2 + i / 1_200) % 3, startMs + i, null, ("hit-" + i).getBytes(UTF_8)));
      }
    }
    assertThat(api.get(path + "/search?text=hit"))
        .contains(IntStream.range(3_100, 3_600).mapToObj(i -> "hit-" + i).toList())
        .contains("\"searched\":1500,", "\"isOver\":true");

    assertThat(api.get(path + "/search?text=hit&from=time&at=" + (startMs + 1_000)))
        .contains(IntStream.range(1_000, 1_500).mapToObj(i -> "\"hit-" + i + "\"").toList())
        .doesNotContain("\"hit-999\"")
        .contains("\"searched\":1200,\"total\":2600,", "\"isOver\":true");
    assertThat(api.get(path + "/search?text=hit&from=offset&at=1198&partition=0"))
        .contains("hit-2398", "hit-2399", "\"found\":2,");
    assertThat(api.get(path + "/search?text=hit&from=oldest&partition=2"))
        .contains("\"hit-0\"", "\"hit-499\"")
        .doesNotContain("\"hit-500\"");
    assertThat(api.get(path + "/search?text=hit&from=noon")).contains("searched from noon");
  }

  @Test
  void aNumberThatNoDecimalHoldsIsListedAndFound() throws Exception {
    String path = create("huge", 1);
    try (var producer = producer(Map.of())) {
      producer.send(new ProducerRecord<>("huge", "{\"n\":1e9999999999}".getBytes(UTF_8))).get();
    }
    assertThat(api.get(path + "/messages")).contains("\"offset\":0", "1e9999999999");
    assertThat(api.get(path + "/search?text=n")).contains("\"found\":1,");
    assertThat(api.sql("select sum(value.n) from huge")).contains("too large for the console");
  }

  /** Each record of a partition, with all its bytes. */
  private static List<String> read(String topic, int partition) {
    TopicPartition wanted = new TopicPartition(topic, partition);
    List<String> records = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", servers, "fetch.max.wait.ms", 10),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(List.of(wanted));
      consumer.seek(wanted, 0);
      long end = consumer.endOffsets(List.of(wanted)).get(wanted);
      while (records.size() < end) {
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> records.add(bytesOf(record)));
      }
    }
    return records;
  }

  private static String bytesOf(ConsumerRecord<byte[], byte[]> record) {
    StringBuilder text =
        new StringBuilder(Arrays.toString(record.key()) + Arrays.toString(record.value()));
    record.headers().forEach(it -> text.append(it.key()).append(Arrays.toString(it.value())));
    return text.toString();
  }

  @Test
  void sendingAgainCopyExportAndImportKeepEveryByteAndThePartition() throws Exception {
    String path = create("odd", 3);
    List<byte[]> samples =
        Arrays.asList(
            null,
            new byte[0],
            new byte[] {-1, 0, 13, 10},
            "k".repeat(5_000).getBytes(UTF_8),
            "\ufeff a\r\n\u2028\u0085\ufffd😀\033[0m ".getBytes(UTF_8));
    try (var producer = producer(Map.of())) {
      for (byte[] bytes : samples) {
        var record = new ProducerRecord<>("odd", 2, bytes, bytes);
        record.headers().add("a", bytes).add("a", new byte[] {-128}).add(" b:\n", null);
        producer.send(record).get();
      }
    }
    List<String> written = read("odd", 2);
    String export = api.get(path + "/export");
    api.send(
        "POST", create("imported", 3) + "/import", export, HttpResponse.BodyHandlers.discarding());
    create("copied", 3);
    for (int offset = 0; offset < samples.size(); offset++) {
      api.post(path + "/messages/2/" + offset + "/copy", "'copied'");
      api.post(path + "/messages/2/" + offset + "/resend", "{}");
    }
    api.post(
        path + "/messages/2/2/resend",
        "{'value':{'text':'A'},'headers':[{'original':1},{'name':'a','value':'B'}]}");

    assertThat(read("imported", 2)).isEqualTo(written);
    assertThat(read("copied", 2)).isEqualTo(written);
    assertThat(read("odd", 2).subList(5, 10)).isEqualTo(written);
    assertThat(read("odd", 2).getLast()).isEqualTo("[-1, 0, 13, 10][65]a[-128]a[66]");
    assertThat(api.json(path + "/messages/2/3").at("/key/text").asText()).hasSize(5_000);
  }

  @Test
  void aPartitionThatTheTopicLacksIsRefusedOrChosenByKey() {
    String path = create("narrow", 1);
    String file = "{'partition':0,'value':'a'}\n{'partition':5,'value':'b'}";
    assertThat(api.post(path + "/import?partitions=keep", file))
        .contains("no partition 5", "Nothing was sent");
    assertThat(api.post(path + "/import", file)).isEqualTo("2");
    assertThat(read("narrow", 0)).hasSize(2);
    assertThat(api.get(path + "/messages?partition=5")).contains("and no 5");
    assertThat(api.response(path + "/export?partition=5").statusCode()).isEqualTo(422);
  }

  @Test
  void csvHasWholeTextsThatStayText() {
    String path = create("sheet", 1);
    String value = "=" + "x".repeat(3_000);
    api.post(path + "/import", "{'key':'007','value':'%s'}\n".formatted(value).repeat(150));
    String cells = "\"'007\",\"'" + value + "\"";
    assertThat(
            api.get(ConsoleApi.sqlPath("select key, value from sheet") + "&format=csv")
                .lines()
                .skip(1))
        .hasSize(150)
        .containsOnly(cells);
    assertThat(api.get(path + "/export?format=csv").lines().skip(1))
        .hasSize(150)
        .allMatch(line -> line.contains(cells));
    assertThat(api.get("/api/topics?format=csv&search=sheet"))
        .hasLineCount(2)
        .contains("\"sheet\",1,150,");
    assertThat(api.response(ConsoleApi.sqlPath("select") + "&format=csv").statusCode())
        .isEqualTo(400);
  }

  @Test
  void onePartitionIsResetAndTheOthersStay() {
    api.post(create("reset", 2) + "/import", "{'partition':0}\n{'partition':1}\n".repeat(3));
    String offsets = "/api/groups/=g/offsets";
    String toLatest = "{'topic':'reset','to':'latest','apply':true}";
    Eventually.holds(
        () -> api.post(offsets, toLatest).contains("after"), () -> api.post(offsets, toLatest));
    api.post(offsets, "{'topic':'reset','partition':1,'to':'offset','value':1,'apply':true}");
    assertThat(api.post(offsets, "{'topic':'reset','partition':2,'to':'earliest','apply':true}"))
        .contains("and no 2");
    assertThat(api.get("/api/groups?format=csv"))
        .contains("\"'=g\"", "\"reset\",0,3,3,0", "\"reset\",1,1,3,2");
  }

  @Test
  void aNodeByItselfHasAQuorumOfOneAndNothingElseToShow() {
    assertThat(api.json("/api/quorum").findValuesAsText("role")).containsExactly("Leader");
    assertThat(api.get("/api/reassignments")).isEqualTo("[]");
    assertThat(api.json("/api/features").propertyStream().filter(it -> !it.getValue().asBoolean()))
        .map(Map.Entry::getKey)
        .containsExactlyInAnyOrder("registry", "connect", "reassignments", "authorizer", "mirrors");
    assertThat(api.json("/api/connectors").get("url").asText()).isEmpty();
    assertThat(api.post("/api/connectors/a/restart", "")).contains("console.connect.url");
    assertThat(api.post("/api/topics", "{'name':'wrapped','replicas':65537}"))
        .contains("out of range");
  }

  @Test
  void aMessageGoesToTheChosenPartitionOrNowhere() {
    String messages = create("chosen", 3) + "/messages";
    assertThat(api.post(messages, "{'partition':2,'key':'k'}")).contains("done");
    assertThat(api.post(messages + "/2/0/resend", "{'partition':1}")).contains("done");
    for (int none : List.of(3, -1)) {
      assertThat(api.post(messages, "{'partition':%d}".formatted(none))).contains("and no " + none);
    }
    assertThat(api.json(messages).findValuesAsText("partition"))
        .containsExactlyInAnyOrder("1", "2");
  }

  @Test
  void aNameIsOnlyAName() {
    String path = create("events.json", 1);
    for (String page : List.of("/topics/events.json", "/topics/app.js/settings", "/groups/a.js")) {
      assertThat(api.get(page)).contains("<html");
    }
    assertThat(api.response("/page/missing.js").statusCode()).isEqualTo(404);
    assertThat(api.response(path + "/export").headers().firstValue("Content-Disposition"))
        .hasValue("attachment; filename=\"events.json.jsonl\"");
    assertThat(api.response("/api/topics/a%22b/export").headers().firstValue("Content-Disposition"))
        .isEmpty();
  }
}
