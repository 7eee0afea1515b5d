package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.converter.MessagingMessageConverter;
import org.springframework.messaging.support.MessageBuilder;

/**
 * One small shop in each client, with default settings on six partitions. Twelve orders share the
 * id "expiry", and every second one is cancelled. A draft is saved three times under one id. A job
 * fails twice, and each time schedules two follow-ups with the delivered record's headers.
 */
@Tag("long")
@Timeout(180)
class ScheduleApplicationsTest extends SchedulingBroker {
  private static final String PROGRAMS =
      Path.of("src/test/resources/scheduling").toAbsolutePath().toString();

  /** Schedules a record, or cancels an id if the delay is null. */
  private interface Door {
    void send(String key, String value, Duration delay, String id) throws Exception;
  }

  private static void ordersAndDraft(Door door) throws Exception {
    for (int order = 0; order < 12; order++) {
      door.send(
          "order-" + order,
          "expired",
          Duration.ofMillis(order % 2 == 0 ? 3_600_000 : 500),
          "expiry");
    }
    for (int order = 0; order < 12; order += 2) {
      door.send("order-" + order, "", null, "expiry");
    }
    for (int left = 2; left >= 0; left--) {
      door.send("draft", "" + left, Duration.ofHours(left), "save");
    }
  }

  private void assertShop(String topic) throws Exception {
    var _ = read(topic, 14);
    awaitPending(topic, 0);
    var records = read(topic, 14);
    assertThat(records)
        .map(it -> (it.key() + " " + it.value()).replace("\"", ""))
        .containsExactlyInAnyOrder(
            "order-1 expired,order-3 expired,order-5 expired,order-7 expired,order-9 expired,order-11 expired,draft 0,job x,job xx,job xx,job xxx,job xxx,job xxx,job xxx"
                .split(","));
    var jobs =
        records.stream()
            .filter(it -> it.key().contains("job"))
            .sorted(Comparator.comparingInt(it -> it.value().length()))
            .toList();
    assertThat(jobs)
        .allMatch(
            it ->
                it.timestamp() - jobs.getFirst().timestamp()
                    >= 1_000L * (it.value().length() - jobs.getFirst().value().length()));
  }

  private void run(String topic, String script) throws Exception {
    createPair(topic, 6);
    Command run =
        Command.run(
            "",
            List.of(
                "sh",
                "-ec",
                script + " \"$1\" \"$2\"",
                PROGRAMS,
                broker.broker().bootstrapServers(),
                topic));
    assertThat(run.exitCode()).as("%s", run).isZero();
    assertShop(topic);
  }

  @Test
  void python() throws Exception {
    run("python", "exec /usr/bin/python3 \"$0/shop.py\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sarama", "round-robin"})
  void go(String topic) throws Exception {
    run(
        topic,
        "GO111MODULE=off GOPATH=/usr/share/gocode go build -o target/go-shop \"$0/shop.go\"; exec target/go-shop");
  }

  @Test
  void node(@TempDir Path folder) throws Exception {
    run(
        "node",
        "cd '"
            + folder
            + "'; cp \"$0/shop.js\" \"$0\"/../aged/package*.json .; npm ci --ignore-scripts --no-audit --no-fund; exec node shop.js");
  }

  @Test
  void streams() throws Exception {
    create("opening", 1, Map.of());
    kcat("shop:open\n", "-t opening");
    for (String guarantee : List.of("at_least_once", "exactly_once_v2")) {
      run(
          guarantee,
          "exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp 'target/kafka-streams/*' \"$0/Shop.java\""
              .formatted(System.getProperty("java.home")));
    }
  }

  /**
   * Spring's header mapper writes the Duration and the Instant, and maps them back for the
   * listener.
   */
  @Test
  void spring() throws Exception {
    createPair("spring", 6);
    var producers =
        new DefaultKafkaProducerFactory<>(
            client(Map.of()), new StringSerializer(), new StringSerializer());
    var template = new KafkaTemplate<>(producers);
    BiFunction<String, String, MessageBuilder<String>> message =
        (key, value) ->
            MessageBuilder.withPayload(value)
                .setHeader(KafkaHeaders.TOPIC, "spring-later")
                .setHeader(KafkaHeaders.KEY, key);
    try {
      ordersAndDraft(
          (key, value, delay, id) ->
              template
                  .send(
                      message
                          .apply(key, value)
                          .setHeader("schedule-delay", delay)
                          .setHeader(delay == null ? "schedule-cancel" : "schedule-id", id)
                          .build())
                  .get());
      template
          .send(
              message
                  .apply("job", "x")
                  .setHeader("schedule-at", Instant.now())
                  .setHeader("schedule-id", "retry")
                  .build())
          .get();
      retry(
          "spring",
          (job, next) ->
              template
                  .send(
                      message
                          .apply("job", next)
                          .copyHeaders(
                              new MessagingMessageConverter()
                                  .toMessage(job, null, null, String.class)
                                  .getHeaders())
                          .setHeader("schedule-delay", Duration.ofSeconds(1))
                          .build())
                  .get());
    } finally {
      producers.destroy();
    }
    assertShop("spring");
  }

  private interface FollowUp {
    void send(ConsumerRecord<String, String> job, String nextValue) throws Exception;
  }

  private void retry(String topic, FollowUp followUp) throws Exception {
    for (String failed : List.of("x", "xx")) {
      for (var job : read(topic, 6 + 2 * failed.length())) {
        for (int copy = 0; copy < 2 && job.value().replace("\"", "").equals(failed); copy++) {
          followUp.send(job, failed + "x");
        }
      }
    }
  }

  /** These doors take no inherited headers. */
  private void through(String topic, Door door) throws Exception {
    createPair(topic, 6);
    ordersAndDraft(door);
    door.send("job", "x", Duration.ZERO, "retry");
    retry(
        topic,
        (_, next) -> door.send("job", next, Duration.ofSeconds(1), UUID.randomUUID().toString()));
    assertShop(topic);
  }

  @Test
  void library() throws Exception {
    try (var barnabas = io.barnabas.client.Barnabas.connect(broker.broker().bootstrapServers())) {
      through(
          "library",
          (key, value, delay, id) -> {
            if (delay == null) {
              barnabas.cancelScheduled("library-later", key, id);
            } else {
              barnabas.schedule("library-later", key, value, delay, id);
            }
          });
    }
  }

  @Test
  void proxy() throws Exception {
    through(
        "proxy",
        (key, value, delay, id) ->
            assertThat(
                    post(
                        "proxy-later",
                        "{'key':'%s','value':'%s',%s}"
                            .formatted(
                                key, value, fields(delay, id).replace("schedule-", "schedule_"))))
                .contains("\"error\":null"));
  }

  @Test
  void console() throws Exception {
    logIn("root");
    through(
        "console",
        (key, value, delay, id) ->
            assertThat(
                    call(
                        "POST",
                        "/api/topics/console-later/messages",
                        "{'key':'%s','value':'%s','headers':{%s}}"
                            .formatted(key, value, fields(delay, id))))
                .contains("done"));
  }

  private static String fields(Duration delay, String id) {
    return delay == null
        ? "'schedule-cancel':'%s'".formatted(id)
        : "'schedule-delay':'%s','schedule-id':'%s'".formatted(delay, id);
  }
}
