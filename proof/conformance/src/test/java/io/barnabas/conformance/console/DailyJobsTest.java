package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.connect.Worker;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.DoubleDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs everyday tasks in a browser under the user's own ACLs, and verifies them with Kafka's
 * clients.
 */
class DailyJobsTest extends BrowsedBroker {
  private Map<String, Long> committed(String group) throws Exception {
    Map<String, Long> offsets = new TreeMap<>();
    admin
        .listConsumerGroupOffsets(group)
        .partitionsToOffsetAndMetadata()
        .get()
        .forEach((at, it) -> offsets.put(at.toString(), it.offset()));
    return offsets;
  }

  @Test
  void allTopicsOfAGroupAreResetAndTheOffsetsOfOneDeleted() throws Exception {
    for (String topic : List.of("left", "right")) {
      fill(topic, 1, 5);
      commit(MARKUP, topic, 3);
    }
    logIn("olga", "READ GROUP " + MARKUP, "READ TOPIC left", "DESCRIBE TOPIC right");
    open("/groups");
    browser.click(MARKUP);
    browser.click("Reset offsets…");
    browser.choose("topic", "");
    browser.confirm("Preview");
    browser.see("olga lacks the permission READ TOPIC right");
    allow("olga", "READ TOPIC right");
    browser.confirm("Preview");
    browser.see("Messages that are read again: 6");
    assertThat(committed(MARKUP)).isEqualTo(Map.of("left-0", 3L, "right-0", 3L));
    browser.submit("Reset offsets");
    browser.click("Delete offsets…");
    submitNeeding("Delete offsets", "olga", "DELETE GROUP " + MARKUP);
    assertThat(committed(MARKUP)).isEqualTo(Map.of("right-0", 0L));
    assertAudited(
        "olga",
        "reset the offsets of group " + MARKUP + " in left, right",
        "delete the offsets of group " + MARKUP + " in left");
  }

  @Test
  void theChosenFormatsAreRememberedAndFollowed() throws Exception {
    fill("readings", 1, 100);
    logIn("fay", "READ TOPIC readings", "WRITE TOPIC readings");
    open("/topics/readings?in=key");
    browser.search("42\n");
    browser.see("100 offsets: 1 found");
    assertThat(call("GET", "/api/sql?query=select offset from readings where key = 42", ""))
        .contains("[[42]]");
    assertThat(call("POST", "/api/topics/readings/messages?keyFormat=auto", "{'key':'7'}"))
        .contains("nothing was sent");
    browser.choose("keyFormat", "long");
    browser.await("//td[contains(@class, 'mono')][. = '42']");
    browser.choose("valueFormat", "double");
    browser.await("//td[. = '21.0']");

    open("/topics/readings");
    browser.await("//td[. = '49.5']");
    browser.click("Produce message…");
    browser.type("key", "-9007199254740993");
    browser.type("value", "1,5");
    browser.confirm("Produce");
    browser.see("the value must be a number such as 12.5");
    browser.retype("value", "-1.5");
    browser.submit("Produce");
    try (var consumer =
        new KafkaConsumer<>(client(Map.of()), new LongDeserializer(), new DoubleDeserializer())) {
      consumer.assign(List.of(new TopicPartition("readings", 0)));
      consumer.seek(new TopicPartition("readings", 0), 100);
      assertThat(consumer.poll(Duration.ofSeconds(30)))
          .map(it -> it.key() + " " + it.value())
          .containsExactly("-9007199254740993 -1.5");
    }
    assertThat(download("Download CSV")).contains("\"99\",\"49.5\"", ",-1.5,");
    String exported = download("Export JSON").lines().toList().getLast();
    assertThat(exported).contains("\"decodedKey\":-9007199254740993");
    assertThat(call("POST", "/api/topics/readings/import", exported)).isEqualTo("1");
    open("/sql?query=select+sum(value)+from+readings");
    browser.click("Run");
    browser.await("//td[. = '2472']");
    assertThat(call("GET", "/api/topics/readings/messages/0/42", "")).contains("000000000000002a");
    assertAudited("fay", "choose the key and value formats of readings");
    assertThat(call("GET", "/api/topics/readings/formats", "")).doesNotContain("long");
  }

  private String download(String link) throws IOException {
    return call(
        "GET",
        browser.run("return [...document.links].find(a => a.text === '%s').href".formatted(link)),
        "");
  }

  @Test
  void anExactKeyIsSearchedInItsPartitionFirstAndLivesInTheUrl() throws Exception {
    fill("keyed", 8, 0);
    int home;
    try (var producer =
        new KafkaProducer<>(client(Map.of()), new LongSerializer(), new StringSerializer())) {
      home = producer.send(new ProducerRecord<>("keyed", 42L, "at home")).get().partition();
      for (int partition = 0; partition < 8; partition++) {
        producer
            .send(
                new ProducerRecord<>(
                    "keyed", partition, partition == home ? 142L : 42L, "elsewhere"))
            .get();
      }
    }
    logIn("kim", "READ TOPIC keyed");
    open("/topics/keyed");
    browser.clickOn("//option[@value = 'exactKey']");
    browser.search("42\n");
    browser.see("9 offsets: 8 found");
    browser.open(browser.run("return location.href"));
    browser.see("9 offsets: 8 found");
    String events = call("GET", "/api/topics/keyed/search?in=exactKey&text=42", "");
    assertThat(events.indexOf("at home")).isPositive().isLessThan(events.indexOf("elsewhere"));
  }

  @Test
  void aTopicsConfigurationIsCloned() throws Exception {
    Map<String, String> configs =
        Map.of(
            "cleanup.policy",
            "compact,delete",
            "retention.ms",
            "5000",
            "max.message.bytes",
            "2097153",
            "segment.ms",
            "3600000");
    admin.createTopics(List.of(new NewTopic("model", 4, (short) 1).configs(configs))).all().get();
    logIn("cleo", "DESCRIBE TOPIC *", "DESCRIBE_CONFIGS TOPIC model");
    open("/topics/model/settings");
    browser.click("Clone configuration…");
    browser.type("name", "clone");
    submitNeeding("Create", "cleo", "CREATE TOPIC clone");
    var clone = new ConfigResource(ConfigResource.Type.TOPIC, "clone");
    var cloned = admin.describeConfigs(List.of(clone)).all().get().get(clone);
    configs.forEach((name, value) -> assertThat(cloned.get(name).value()).isEqualTo(value));
    assertThat(
            admin.describeTopics(List.of("clone")).allTopicNames().get().get("clone").partitions())
        .hasSize(4);
    assertAudited("cleo", "create topic clone");
  }

  @Test
  void anOpenTransactionIsNamedAmongProducersAndOnTheGroupThatWaits() throws Exception {
    fill("paid", 1, 2);
    commit("waiter", "paid", 2);
    commit("slow", "paid", 1);
    try (var producer =
        new KafkaProducer<>(
            client(Map.of("transactional.id", MARKUP)),
            new StringSerializer(),
            new StringSerializer())) {
      var old = new ProducerRecord<>("paid", 0, System.currentTimeMillis() - 60_000, "k", "v");
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(old).get();
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(old).get();
      logIn("tom", "DESCRIBE TOPIC paid", "DESCRIBE GROUP *");
      assertThat(call("GET", "/api/topics/paid/producers", ""))
          .contains("lacks the permission READ");
      assertThat(call("GET", "/api/groups/waiter", ""))
          .contains("producerId")
          .doesNotContain(MARKUP);
      assertThat(call("GET", "/api/groups/slow", "")).contains("\"waitsFor\":[]");
      allow("tom", "READ TOPIC paid", "DESCRIBE TRANSACTIONAL_ID *");
      open("/topics/paid/producers");
      browser.await("//tr[td = '%s'][td = 'since offset 4']".formatted(MARKUP));
      open("/groups/waiter");
      browser.see("An open transaction in paid-0 holds back this group");
      browser.click(MARKUP);
      browser.see("Ongoing");
    }
  }

  @Test
  void aMessageShowsWhichGroupsHavePassedIt() throws Exception {
    fill("jobs", 1, 5);
    commit("ahead", "jobs", 2);
    commit("behind", "jobs", 1);
    commit("hidden", "jobs", 1);
    admin.alterShareGroupOffsets("queue", Map.of(new TopicPartition("jobs", 0), 0L)).all().get();
    logIn(
        "mia",
        "READ TOPIC jobs",
        "DESCRIBE GROUP ahead",
        "DESCRIBE GROUP behind",
        "DESCRIBE GROUP queue");
    Eventually.holds(() -> positions(0).contains("\"total\":3"), () -> positions(0));
    assertThat(positions(0)).contains("\"AVAILABLE\",\"deliveries\":0").doesNotContain("hidden");
    try (var member =
        new KafkaShareConsumer<>(
            client(Map.of("group.id", "queue", "share.acknowledgement.mode", "explicit")),
            new LongDeserializer(),
            new DoubleDeserializer())) {
      member.subscribe(List.of("jobs"));
      Map<Long, AcknowledgeType> types =
          Map.of(
              0L, AcknowledgeType.ACCEPT, 2L, AcknowledgeType.ACCEPT, 3L, AcknowledgeType.REJECT);
      for (var record : member.poll(Duration.ofSeconds(30))) {
        if (types.containsKey(record.offset())) {
          member.acknowledge(record, types.get(record.offset()));
        }
      }
      member.commitSync();
      open("/topics/jobs?from=offset&at=1");
      browser.clickOn("//tr[contains(@class, 'link')]");
      browser.await("//tr[td = 'ahead'][td[contains(., 'Passed')]]");
      browser.await("//tr[td = 'behind'][td[contains(., 'Not yet passed')]]");
      browser.await("//tr[td = 'queue'][td[contains(., 'Acquired Deliveries: 1')]]");
    }
    assertThat(positions(0)).contains("FINISHED");
    Eventually.holds(
        () -> positions(1).contains("\"AVAILABLE\",\"deliveries\":1"), () -> positions(1));
    assertThat(positions(2)).contains("\"ACKNOWLEDGED\",\"deliveries\":1");
    assertThat(positions(3)).contains("ARCHIVED");
  }

  private String positions(long offset) {
    try {
      return call("GET", "/api/topics/jobs/messages/0/" + offset + "/consumers", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void headersGetTheFullWidthAndACutKeyIsMarked() throws Exception {
    logIn("root");
    fill("orders-dlt", 1, 0);
    call(
        "POST",
        "/api/topics/orders-dlt/messages",
        "{'key':'%s','headers':{'kafka_dlt-original-consumer-group':'billing'}}"
            .formatted("k".repeat(41)));
    open("/topics/orders-dlt");
    browser.clickOn("//td[. = '%s…']".formatted("k".repeat(40)));
    browser.see("billing");
    assertThat(browser.run("return document.querySelector('.headers dd').offsetWidth"))
        .asInt()
        .isGreaterThan(600);
  }

  @Test
  void compatibilityIsSetAndSchemasAreDeleted() throws Exception {
    logIn("sam", "WRITE TOPIC counts");
    String versions = "/api/subjects/counts-value/versions";
    String schema = "{'type':'PROTOBUF','schema':'message Count { optional %s n = 1; }'}";
    assertThat(call("POST", versions, schema.formatted("int32"))).contains("\"id\"");
    assertThat(call("POST", versions, schema.formatted("string"))).contains("incompatible");
    open("/schemas/counts-value");
    browser.click("Compatibility…");
    browser.choose("level", "NONE");
    submitNeeding("Save", "sam", "ALTER_CONFIGS TOPIC counts");
    assertThat(call("POST", versions, schema.formatted("string"))).contains("\"id\"");
    open("/schemas/counts-value?version=1");
    browser.click("Delete version…");
    submitNeeding("Delete", "sam", "DELETE TOPIC counts");
    browser.see("Versions: 1");
    assertThat(call("GET", versions + "/1", "")).contains("int32");
    browser.click("Compatibility…");
    browser.choose("level", "");
    browser.submit("Save");
    browser.see("Compatibility: BACKWARD");
    browser.click("Delete subject…");
    browser.clickOn("//input[@name = 'permanent']");
    browser.type("confirm", "counts-value");
    browser.submit("Delete");
    assertThat(call("GET", versions + "/1", "")).contains("has no version");
    browser.click("Default compatibility…");
    browser.choose("level", "FULL");
    submitNeeding("Save", "sam", "ALTER_CONFIGS CLUSTER kafka-cluster");
    assertThat(call("GET", "/api/compatibility", "")).contains("FULL");
    assertAudited(
        "sam",
        "set the compatibility of subject counts-value",
        "soft-delete version 1 of subject counts-value",
        "permanently delete subject counts-value",
        "set the default compatibility");
  }

  @Test
  void aReplicationFactorNeedsAnAdministratorAndEnoughBrokers() throws Exception {
    fill("lonely", 1, 0);
    logIn("rex", "ALL TOPIC lonely");
    assertThat(call("POST", "/api/reassignments/lonely", "{'replicationFactor':2}"))
        .contains("lacks the permission ALTER CLUSTER");
    allow("rex", "ALTER CLUSTER kafka-cluster");
    open("/topics/lonely/partitions");
    browser.click("Change replication factor…");
    browser.retype("factor", "2");
    browser.confirm("Preview");
    browser.see("the available brokers are [1]");
  }

  @Test
  @Tag("long")
  @Timeout(300)
  void aConnectorIsValidatedCreatedPausedResumedAndDeleted(@TempDir Path folder) throws Exception {
    String sink = "org.apache.kafka.connect.file.FileStreamSinkConnector";
    logIn("con", "ALL TOPIC sunk");
    call("POST", "/api/topics", "{'name':'sunk','partitions':1}");
    call("POST", "/api/topics/sunk/messages", "{'value':'a line'}");
    assertThat(call("POST", "/api/connectors", "{}"))
        .contains("lacks the permission ALTER CLUSTER");
    allow("con", "ALTER CLUSTER kafka-cluster");
    try (Worker worker = new Worker(broker.broker(), "workers", folder, connectPort)) {
      worker.run("taken", "{\"connector.class\":\"%s\",\"topics\":\"sunk\"}".formatted(sink));
      open("/connectors?search=mine");
      browser.click("Create connector");
      browser.choose("connector.class", sink);
      browser.type("name", "taken");
      browser.type("tasks.max", "many");
      browser.type("config", "topics=sunk\nfile=" + folder.resolve("out"));
      browser.confirm("Create");
      browser.await("//label[input/@name = 'tasks.max'][contains(small, 'Not a number')]");
      browser.keep("connector.png");
      browser.retype("tasks.max", "1");
      browser.confirm("Create");
      browser.see("the connector taken exists already");
      browser.retype("name", "mine <b>");
      browser.submit("Create");
      Eventually.holds(() -> folder.resolve("out").toFile().length() > 0, worker::status);
      browser.click("Pause");
      browser.see("PAUSED");
      browser.click("Resume");
      Eventually.holds(() -> !worker.status().contains("PAUSED"), worker::status);
      browser.click("Delete…");
      browser.submit("Delete connector");
      Eventually.holds(() -> !worker.status().contains("mine"), worker::status);
      replay(worker, sink, folder.resolve("replayed"));
    }
    assertAudited(
        "con",
        "create connector mine <b>",
        "pause connector",
        "resume connector",
        "delete connector",
        "stop connector mine again",
        "alter the offsets of connector",
        "reset the offsets of connector");
  }

  /** Creates a stopped sink that skips the topic's only line, and then has it read that line. */
  private void replay(Worker worker, String sink, Path file) throws Exception {
    browser.click("Create connector");
    browser.type(
        "config",
        """
        {"name": "mine again", "initial_state": "stopped",
         "config": {"connector.class": "%s", "topics": "sunk", "file": "%s"}}\
        """
            .formatted(sink, file));
    browser.submit("Create");
    browser.see("STOPPED");
    browser.click("Offsets…");
    browser.retype(
        "offsets",
        """
        {"offsets": [{"partition": {"kafka_topic": "sunk", "kafka_partition": 0},
                      "offset": {"kafka_offset": 1}}]}\
        """);
    browser.submit("Save");
    String offsets = "/api/connectors/mine%20again/offsets";
    assertThat(call("GET", offsets, "")).contains("kafka_offset\\\":1");
    browser.click("Resume");
    Eventually.holds(file.toFile()::exists, worker::status);
    assertThat(call("DELETE", offsets, "")).contains("must be in the STOPPED state");
    browser.click("Stop");
    browser.see("STOPPED");
    browser.click("Offsets…");
    browser.clickOn("//input[@name = 'reset']");
    browser.keep("connector-offsets.png");
    assertThat(file).isEmptyFile();
    browser.submit("Reset offsets");
    browser.click("Resume");
    Eventually.holds(() -> file.toFile().length() > 0, worker::status);
  }
}
