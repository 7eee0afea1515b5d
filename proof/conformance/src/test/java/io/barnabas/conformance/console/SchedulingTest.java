package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Scheduled messages as Kafka's clients, our library, the HTTP proxy and the console see them. */
class SchedulingTest extends SchedulingBroker {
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
            "",
            "schedule.id.scope",
            "topic")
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

    browser.see("Pending: 2");
    browser.clickOn("//tbody/tr[1][td = '%s']//button".formatted(MARKUP));
    assertThat(call("DELETE", "/api/topics/shop-later/scheduled/0/0", ""))
        .contains("WRITE TOPIC shop")
        .doesNotContain("shop-later");
    submitNeeding("Never deliver it", "sue", "WRITE TOPIC shop");
    browser.see("Pending: 1");
    assertAudited("sue", "cancel scheduled message");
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
        producer.send(later("paused", "o\\" + i, "paid", "delay=0 id=" + i)).get();
        post("paused-later", "{'key':'o\\\\%d','schedule_cancel':%d}".formatted(i, i));
        producer.send(later("paused", "o" + i, "unpaid", "delay=0")).get();
      }
    }
    configure("paused-later", "schedule.paused", "false");
    assertThat(read("paused", 9)).map(ConsumerRecord::value).containsOnly("unpaid");
  }

  @Test
  void kcatKeepsItsPartitionsAndCancelsJavasRecordsAfterThePartitionerIsChanged() throws Exception {
    create("mixed", 6, Map.of());
    create("mixed-later", -1, Map.of("schedule.target", "mixed"));
    String lines = IntStream.range(0, 30).mapToObj(it -> it + ":v\n").collect(Collectors.joining());
    kcat(lines, "-t mixed");
    kcat(lines, "-t mixed-later -H schedule-delay=0");
    assertThat(read("mixed", 60).stream().map(it -> it.key() + "@" + it.partition()).distinct())
        .hasSize(30);
    kcat(lines, "-t mixed-later -H schedule-delay=30m -H schedule-id=of-kcat");
    try (var producer = producer(Map.of("transactional.id", "mixed"))) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int key = 0; key < 30; key++) {
        producer.send(later("mixed", "" + key, "v", "delay=30m id=of-java")).get();
      }
      producer.commitTransaction();
      producer.beginTransaction();
      assertThatThrownBy(
              () -> {
                for (int key = 0; key < 30; key++) {
                  producer.send(later("mixed", "" + key, "", "cancel=of-kcat")).get();
                }
              })
          .hasMessageContaining("outside the transaction");
      producer.abortTransaction();
    }
    awaitPending("mixed", 60);
    configure("mixed-later", "schedule.partitioner", "crc32");
    kcat(lines, "-t mixed-later -H schedule-cancel=of-java");
    kcat(lines, "-t mixed-later -H schedule-cancel=of-kcat");
    awaitPending("mixed", 0);
  }

  @Test
  void anImportSchedulesOnlyWhatWasPendingAndTheConsoleFindsIt() throws Exception {
    createPair("original", 1);
    createPair("copy", 1);
    try (var producer = producer(Map.of())) {
      for (String headers :
          List.of(
              "delay=1h id=replaced",
              "delay=0 id=replaced",
              "delay=2h id=wanted",
              "delay=1h id=gone",
              "cancel=gone",
              "delay=9d",
              "delay=0")) {
        producer.send(later("original", "key", headers, headers)).get();
      }
      producer.send(later("copy", "earlier", "v", "delay=20m")).get();
    }
    awaitPending("original", 2);
    String copy =
        "return fetch('/api/topics/original-later/export%s').then(it => it.text()).then(body => fetch('/api/topics/copy-later/import', {method: 'POST', body})).then(it => it.text())";
    assertThat(browser.run(copy.replace("%s", "?all=true"))).contains("nothing was sent");
    assertThat(browser.run(copy.replace("%s", ""))).isEqualTo("2");
    open("/topics?search=copy");
    browser.see("Delivers to copy");
    open("/topics/copy");
    browser.click("Scheduled in copy-later");
    browser.see("Pending: 3");
    browser.await("//li[b = '1' and span = '< 6 h']");
    browser.keep("pending.png");
    browser.search("wanted\n");
    browser.await("//tbody[count(tr) = 1]/tr[td = 'wanted']");
    assertThat(call("GET", "/api/topics/original-later/scheduled?search=key", ""))
        .contains("\"total\":2", "\"isPartial\":false");
  }

  @Test
  void theTargetsSchemaAppliesWhenARecordIsScheduled() throws Exception {
    logIn("root");
    int id = register("typed-value", "message A { optional int32 a = 1; }");
    int ofSchedule = register("typed-later-value", "message B {}");
    create("typed", 1, Map.of("confluent.value.schema.validation", "true"));
    create("typed-later", 1, Map.of("schedule.target", "typed"));
    try (var producer = producer(Map.of("client.id", MARKUP))) {
      for (String value : List.of("plain text", "\0\0\0\0" + (char) ofSchedule + "\0")) {
        assertThatThrownBy(() -> producer.send(later("typed", "k", value, "delay=1h")).get())
            .hasMessageContainingAll("register the schema", "typed-value");
      }
      producer.send(later("typed", "k", "plain text", "cancel=any")).get();
    }
    awaitPending("typed", 0);
    browser.await("//tr[td = '%s' and contains(., 'has no schema id')]".formatted(MARKUP));
    browser.keep("refusals.png");
    browser.click("Produce message…");
    browser.type("delay", "100ms");
    browser.type("value", "{\"a\": 1}");
    browser.keep("delay.png");
    browser.submit("Produce");
    assertThat(read("typed", 1))
        .map(ConsumerRecord::value)
        .containsExactly("\0\0\0\0" + (char) id + "\0\b\1");
  }

  @Test
  void deletingATargetOrItsScheduleTopicNamesThePendingRecords() throws Exception {
    createPair("doomed", 1);
    create("doomed-too-later", 1, Map.of("schedule.target", "doomed"));
    try (var producer = producer(Map.of())) {
      for (String name : List.of("doomed", "doomed", "doomed-too")) {
        producer.send(later(name, "k", "v", "delay=1h")).get();
      }
    }
    awaitPending("doomed", 2);
    open("/topics/doomed-later/settings");
    browser.click("Delete topic…");
    browser.see("Pending in doomed-later: 2. They will never be delivered.");
    logIn("dan", "ALL TOPIC doomed", "READ TOPIC doomed-later", "DESCRIBE TOPIC doomed-too-later");
    open("/topics/doomed/settings");
    browser.click("Delete topic…");
    browser.see("Pending in doomed-later: 2. They wait until this topic is created again.");
    browser.see("Pending in doomed-too-later: unknown.");
    browser.keep("delete-target.png");
  }

  private int register(String subject, String schema) throws Exception {
    return Integer.parseInt(
        call(
                "POST",
                "/api/subjects/" + subject + "/versions",
                "{'type':'PROTOBUF','schema':'%s'}".formatted(schema))
            .replaceAll("\\D", ""));
  }
}
