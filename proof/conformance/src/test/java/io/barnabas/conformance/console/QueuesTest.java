package io.barnabas.conformance.console;

import static io.barnabas.conformance.share.ShareClients.handle;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.share.ShareClients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the console's share groups page. */
class QueuesTest {
  private static BrokerProcess process;
  private static Admin admin;
  private static ConsoleApi api;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    process =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .forGroups()
                .with("console.port", "0")
                .with("share.coordinator.state.topic.num.partitions", "1"));
    api =
        new ConsoleApi(
            process.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1));
    admin = Admin.create(Map.of("bootstrap.servers", process.broker().bootstrapServers()));
  }

  @AfterAll
  static void stop() throws IOException {
    admin.close();
    process.close();
  }

  private static ShareClients queue(String name, boolean copies, String... values)
      throws Exception {
    admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    ShareClients clients = new ShareClients(process.broker().bootstrapServers(), name);
    clients.configure(
        admin,
        Map.of(
            "errors.deadletterqueue.topic.name", "dlq." + name,
            "errors.deadletterqueue.copy.record.enable", "" + copies,
            "share.retry.backoff.ms", "300000"));
    for (String value : values) {
      send(clients, name, value, Map.of("trace", value));
    }
    return clients;
  }

  private static void createDeadLetterTopic(String name) throws Exception {
    NewTopic topic = new NewTopic("dlq." + name, 1, (short) 1);
    admin
        .createTopics(List.of(topic.configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
        .all()
        .get();
  }

  private static void send(
      ShareClients clients, String topic, String value, Map<String, String> headers)
      throws Exception {
    try (var producer = clients.producer(Map.of())) {
      var record = new ProducerRecord<>(topic, "key", value);
      headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
      producer.send(record).get();
    }
  }

  private static String shown(String group) {
    for (JsonNode queue : api.json("/api/queues").get("queues")) {
      if (queue.get("group").asText().equals(group)) {
        return queue.toString().replace('"', '\'');
      }
    }
    return "";
  }

  private static void awaitShown(String group, String part) {
    Eventually.holds(() -> shown(group).contains(part), () -> shown(group));
  }

  private static String resend(String group, String from, String to) {
    return api.post(
            "/api/queues/" + group + "/resend", "{'from':'%s','to':['%s']}".formatted(from, to))
        .replace('"', '\'');
  }

  private static String inWords(ConsumerRecord<String, String> record) {
    Map<String, String> headers = new HashMap<>();
    record.headers().forEach(it -> headers.put(it.key(), new String(it.value(), UTF_8)));
    return record.key() + " " + record.value() + " " + headers;
  }

  private static Map<String, String> origin(String group, String topic, String offset) {
    return Map.of(
        "__dlq.errors.group",
        group,
        "__dlq.errors.topic",
        topic,
        "__dlq.errors.partition",
        "0",
        "__dlq.errors.offset",
        offset);
  }

  @Test
  void recordsAreCountedByWhatTheyWaitFor() throws Exception {
    ShareClients clients = queue("counted", true, "retried", "dead", "held", "waiting");
    try (var member =
        clients.member(Map.of("share.acquire.mode", "record_limit", "max.poll.records", 1))) {
      handle(member, 2, it -> it.value().equals("dead") ? REJECT : RELEASE);
      Eventually.holds(() -> !member.poll(Duration.ofMillis(100)).isEmpty(), () -> "no record");

      awaitShown(
          "counted",
          "'lag':4,'startOffset':0,'deliveries':{'inFlight':1,'retrying':1,'archiving':1,'isBlocked':true}");
      assertThat(shown("counted")).contains("'members':1", "'topic':'dlq.counted','exists':false");
    }
  }

  @Test
  void deadLettersGoBackOnceAndOnlyToTheGroupsTopics() throws Exception {
    createDeadLetterTopic("pointed");
    ShareClients clients = queue("pointed", false, "bad");
    send(clients, "dlq.pointed", "forged", origin("pointed", "dlq.pointed", "0"));
    send(clients, "dlq.pointed", "malformed", origin("pointed", "pointed", "x"));
    send(clients, "dlq.pointed", "of another", origin("other", "pointed", "0"));
    send(clients, "dlq.pointed", "copied", origin("pointed", "pointed", "0"));
    try (var member = clients.member(Map.of())) {
      handle(member, 1, _ -> REJECT);
      awaitShown("pointed", "'unsent':4");
      assertThat(resend("pointed", "pointed", "pointed")).contains("is not the dead-letter topic");
      assertThat(resend("pointed", "dlq.pointed", "dlq.pointed")).contains("not all topics of");

      assertThat(resend("pointed", "dlq.pointed", "pointed"))
          .isEqualTo("{'sent':2,'skipped':2,'remaining':0,'failure':''}");

      assertThat(handle(member, 2, _ -> ACCEPT))
          .map(QueuesTest::inWords)
          .containsExactly("key copied {}", "key bad {trace=bad}");
    }
    assertThat(resend("pointed", "dlq.pointed", "pointed")).contains("'sent':0,'skipped':0");
    assertThat(shown("pointed")).contains("'unsent':0");
    assertThat(api.get("/api/groups") + api.get("/api/overview"))
        .doesNotContain("dead-letters-resent");
    assertThat(api.get("/api/audit"))
        .contains("send the dead letters of share group pointed again");
  }

  @Test
  void aDeadLetterThatCannotGoBackHoldsNoOtherUp() throws Exception {
    createDeadLetterTopic("packed");
    ShareClients clients = queue("packed", true);
    try (var producer =
        clients.producer(Map.of("compression.type", "gzip", "max.request.size", 20 << 20))) {
      // Both records fit the topic's size limit only when compressed. The second also exceeds the
      // console's limit.
      for (int bytes : List.of(3 << 19, 3 << 20)) {
        producer.send(new ProducerRecord<>("packed", "key", "x".repeat(bytes))).get();
      }
    }
    send(clients, "packed", "small", Map.of("__dlq.errors.topic", "own"));
    try (var member = clients.member(Map.of())) {
      handle(member, 3, _ -> REJECT);
      awaitShown("packed", "'unsent':3");

      assertThat(resend("packed", "dlq.packed", "packed"))
          .isEqualTo("{'sent':1,'skipped':2,'remaining':0,'failure':''}");

      assertThat(handle(member, 1, _ -> ACCEPT))
          .map(QueuesTest::inWords)
          .containsExactly("key small {__dlq.errors.topic=own}");
    }
  }

  /** With {@code -Dpictures=FOLDER} it keeps screenshots. */
  @Test
  @Tag("long")
  void aVisitorIsAlertedToDeadLettersAndSendsThemAgain() throws Exception {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    ShareClients clients = queue("invoices", true, "bad", "later");
    try (var member = clients.member(Map.of());
        Browser browser = Browser.start()) {
      handle(member, 2, it -> it.value().equals("bad") ? REJECT : RELEASE);
      browser.patience(60_000);
      browser.open(api.url());
      browser.see("Share group invoices can't write its dead letters");
      browser.click("Share groups");
      browser.see("The dead-letter topic dlq.invoices does not exist");
      createDeadLetterTopic("invoices");
      browser.see("Dead letters: 1");
      browser.keep("queues.png");

      browser.clickOn("//section[.//h2 = 'invoices']//button");
      browser.click("Resend dead letters");
      browser.see("Resent: 1. Skipped: 0. Remaining: 0.");
      assertThat(handle(member, 1, _ -> ACCEPT))
          .map(QueuesTest::inWords)
          .containsExactly("key bad {trace=bad}");

      browser.clickOn("//td/a[. = 'invoices']");
      browser.click("Consumers");
      browser.await("//tr[td = 'invoices'][td = 'share']");
      browser.click("Share groups");

      browser.click("中文");
      browser.see("死信：0");
      browser.resize(390, 900);
      browser.keep("queues-narrow.png");
      assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo("true");
      browser.click("菜单");
      browser.click("告警");
      browser.see("共享组 invoices 有新的死信：1 条。");
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
