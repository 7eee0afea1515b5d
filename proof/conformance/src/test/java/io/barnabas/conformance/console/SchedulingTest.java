package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.group.Eventually;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Scheduled messages as Kafka's clients, our library, the HTTP proxy and the console see them. */
class SchedulingTest extends BrowsedBroker {
  private KafkaProducer<String, String> producer(Map<String, ?> more) {
    return new KafkaProducer<>(client(more), new StringSerializer(), new StringSerializer());
  }

  private void create(String topic, int partitions, Map<String, String> configs) throws Exception {
    admin
        .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
        .all()
        .get();
  }

  /** Creates a target, and its schedule topic with the suffix "-later". */
  private void createPair(String target, int partitions) throws Exception {
    create(target, partitions, Map.of());
    create(target + "-later", partitions, Map.of("schedule.target", target));
  }

  private void configure(String topic, String name, String value) throws Exception {
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
        .all()
        .get();
  }

  /** The headers are written as "delay=1s id=7". */
  private static ProducerRecord<String, String> later(
      String target, String key, String value, String headers) {
    var record = new ProducerRecord<>(target + "-later", key, value);
    Stream.of(headers.split(" "))
        .map(it -> it.split("=", 2))
        .forEach(it -> record.headers().add("schedule-" + it[0], it[1].getBytes(UTF_8)));
    return record;
  }

  private List<ConsumerRecord<String, String>> read(String topic, int count) {
    List<ConsumerRecord<String, String>> read = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(
            client(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20)),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(
          consumer.partitionsFor(topic).stream()
              .map(it -> new TopicPartition(topic, it.partition()))
              .toList());
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(read::add);
            return read.size() >= count;
          },
          () -> read);
    }
    return read;
  }

  @Test
  void recordsComeByTheirTimeUnlessTheyAreCancelledOrReplaced() throws Exception {
    createPair("plain", 1);
    long startMs = System.currentTimeMillis();
    try (var producer = producer(Map.of("linger.ms", 20_000, "compression.type", "lz4"))) {
      Stream.of(
              "delay=30d",
              "delay=900ms",
              "delay=100ms id=a",
              "delay=1d id=b",
              "at=2020-01-01T08:00:00+08:00",
              "cancel=a",
              "cancel=unknown",
              "delay=PT0.5S id=b")
          .forEach(
              it -> {
                var _ = producer.send(later("plain", "k", it, it));
              });
      var _ = producer.send(later("plain", "k", null, "delay=900ms"));
    }
    var read = read("plain", 4);
    assertThat(read)
        .map(ConsumerRecord::value)
        .containsExactly("at=2020-01-01T08:00:00+08:00", "delay=PT0.5S id=b", "delay=900ms", null);
    assertThat(read.getLast().timestamp()).isGreaterThanOrEqualTo(startMs + 900);
    assertThat(read.getLast().headers())
        .map(it -> new String(it.value(), UTF_8))
        .containsExactly("900ms", "plain-later-0@8");
  }

  @Test
  void aTransactionCountsOnlyIfItCommitsAndHoldsUpNoOtherRecord() throws Exception {
    createPair("atomic", 1);
    try (var transactional = producer(Map.of("transactional.id", "t"));
        var plain = producer(Map.of())) {
      transactional.initTransactions();
      transactional.beginTransaction();
      transactional.send(later("atomic", "k", "aborted", "delay=0")).get();
      transactional.abortTransaction();
      transactional.beginTransaction();
      transactional.send(later("atomic", "k", "committed", "delay=0")).get();
      plain.send(later("atomic", "k", "plain", "delay=0")).get();
      assertThat(read("atomic", 1)).map(ConsumerRecord::value).containsExactly("plain");
      transactional.commitTransaction();
    }
    assertThat(read("atomic", 2)).map(ConsumerRecord::value).containsExactly("plain", "committed");
  }

  @Test
  void badHeadersAreRefusedWithTheirReason() throws Exception {
    createPair("bad", 3);
    try (var producer = producer(Map.of())) {
      Map.of(
              "dealy=1s",
              "it needs a header",
              "delay=30",
              "with a unit",
              "delay=1M",
              "with a unit",
              "delay=367d",
              "366 days",
              "at=1798761600",
              "multiply it by 1000",
              "at=1798761600000000",
              "days ahead",
              "at=2027-01-01T09:00",
              "with a zone",
              "delay=1s at=1798761600000",
              "more than one",
              "delay=1s id=7",
              "needs a key",
              "done=0-99",
              "one offset")
          .forEach(
              (headers, reason) ->
                  assertThatThrownBy(() -> producer.send(later("bad", null, "v", headers)).get())
                      .hasMessageContainingAll("InvalidRecordException", reason));
      var cancel = later("bad", "k", "", "cancel=7");
      int elsewhere = (producer.send(cancel).get().partition() + 1) % 3;
      assertThatThrownBy(
              () ->
                  producer
                      .send(new ProducerRecord<>("bad-later", elsewhere, "k", "", cancel.headers()))
                      .get())
          .hasMessageContaining("murmur2_random");
    }
  }

  @Test
  void nothingButDeletingTheTopicDropsPendingRecords() throws Exception {
    createPair("kept", 1);
    Map.of(
            "retention.ms",
            "1",
            "retention.bytes",
            "1",
            "cleanup.policy",
            "compact",
            "schedule.target",
            "")
        .forEach(
            (name, value) ->
                assertThatThrownBy(() -> configure("kept-later", name, value))
                    .hasMessageContaining(name));
    assertThatThrownBy(() -> configure("kept", "schedule.target", "other"))
        .hasMessageContaining("after a topic is created");
    assertThatThrownBy(() -> create("loop", 1, Map.of("schedule.target", "kept-later")))
        .hasMessageContaining("a schedule topic itself");
    assertThatThrownBy(
            () ->
                admin
                    .deleteRecords(
                        Map.of(
                            new TopicPartition("kept-later", 0), RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get())
        .hasMessageContaining("PolicyViolation");
    assertThatThrownBy(
            () ->
                admin
                    .createPartitions(Map.of("kept-later", NewPartitions.increaseTo(2)))
                    .all()
                    .get())
        .hasMessageContaining("schedule topic");
  }

  @Test
  void aMissingTargetAndRefusedRecordsAreHeldAndRecover() throws Exception {
    create("held-later", 1, Map.of("schedule.target", "held"));
    logIn("root");
    try (var producer = producer(Map.of())) {
      producer.send(later("held", "large", "x".repeat(5_000), "delay=0")).get();
      producer.send(later("held", null, "keyless", "delay=0")).get();
      for (int key = 0; key < 20; key++) {
        producer.send(later("held", "" + key, "v", "delay=0")).get();
      }
      open("/");
      browser.patience(60_000);
      browser.see("from held-later-0 to held: the target does not exist");
      create("held", 5, Map.of("max.message.bytes", "2000", "cleanup.policy", "compact"));
      assertThat(read("held", 20))
          .hasSize(20)
          .allMatch(
              it ->
                  it.partition() == Utils.toPositive(Utils.murmur2(it.key().getBytes(UTF_8))) % 5);
    }
    open("/topics/held-later/scheduled");
    browser.see("stay pending (2 in all)");
    browser.keep("scheduled.png");
    assertThat(call("GET", "/metrics", ""))
        .contains(
            "barnabas_schedule_blockedpartitions{topic=\"held-later\"} 1",
            "overduerecords{topic=\"held-later\"} 2",
            "latenessms");
    configure("held", "max.message.bytes", "9000");
    configure("held", "cleanup.policy", "delete");
    assertThat(read("held", 22)).hasSize(22);
  }

  @Test
  void theLibraryAndTheProxyScheduleAndTheConsoleCancelsUnderTheTargetsAcls() throws Exception {
    createPair("shop", 3);
    try (var barnabas = io.barnabas.client.Barnabas.connect(broker.broker().bootstrapServers())) {
      barnabas.schedule("shop-later", 1, MARKUP, Duration.ofHours(1), null);
      barnabas.schedule("shop-later", 2, "cancelled", Instant.now().plusSeconds(600), "two");
      barnabas.cancelScheduled("shop-later", 2, "two");
      assertThatThrownBy(() -> barnabas.schedule("shop", 1, "", Duration.ofHours(1), null))
          .hasMessageContaining("not a schedule topic");
    }
    assertThat(post("shop", "{'value':1,'schedule_delay':'1h'}")).contains("not a schedule topic");
    assertThat(post("shop-later", "{'value':1,'schedule_at':1798761600}"))
        .contains("records[0]", "1000");
    post(
        "shop-later",
        "{'key':3,'schedule_delay':'5m','schedule_id':3},{'key':3,'schedule_cancel':3},{'value':4,'schedule_delay':'1ms'},{'value':'tomorrow','schedule_delay':'1d'}");
    assertThat(read("shop", 1)).map(ConsumerRecord::value).containsExactly("4");
    logIn("sue", "ALL TOPIC shop-later");
    open("/topics/shop-later");
    browser.click("Scheduled");
    browser.see("Pending: 2");
    browser.clickOn("//tbody/tr[1][td = '%s']//button".formatted(MARKUP));
    assertThat(call("DELETE", "/api/topics/shop-later/scheduled/0/0", ""))
        .contains("WRITE TOPIC shop")
        .doesNotContain("shop-later");
    submitNeeding("Never deliver it", "sue", "WRITE TOPIC shop");
    browser.see("Pending: 1");
    assertAudited("sue", "cancel scheduled message");
  }

  private String post(String topic, String records) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(
                      URI.create("http://localhost:" + proxyPort + "/topics/" + topic))
                  .header("Content-Type", "application/vnd.kafka.json.v2+json")
                  .POST(
                      HttpRequest.BodyPublishers.ofString(
                          ("{'records':[" + records + "]}").replace('\'', '"')))
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  @Test
  void aCallerOfTheProxyIsNotRefusedForAnothersRecord() throws Exception {
    createPair("shared", 2);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var responses =
          IntStream.range(0, 60)
              .mapToObj(
                  it ->
                      threads.submit(
                          () ->
                              post(
                                  "shared-later",
                                  it % 2 == 0
                                      ? "{'schedule_delay':'1d'}"
                                      : "{'schedule_cancel':'keyless'}")))
              .toList();
      for (int i = 0; i < responses.size(); i++) {
        assertThat(responses.get(i).get()).contains(i % 2 == 0 ? "\"error\":null" : "needs a key");
      }
    }
  }

  @Test
  void aPausedTopicTakesTheProxysCancellationsOfAKafkaClientsRecords() throws Exception {
    createPair("paused", 3);
    configure("paused-later", "schedule.paused", "true");
    try (var producer = producer(Map.of())) {
      for (int i = 0; i < 9; i++) {
        producer.send(later("paused", "o" + i, "paid", "delay=0 id=" + i)).get();
        post("paused-later", "{'key':'o%d','schedule_cancel':%d}".formatted(i, i));
        producer.send(later("paused", "o" + i, "unpaid", "delay=0")).get();
      }
    }
    configure("paused-later", "schedule.paused", "false");
    assertThat(read("paused", 9)).map(ConsumerRecord::value).containsOnly("unpaid");
  }
}
