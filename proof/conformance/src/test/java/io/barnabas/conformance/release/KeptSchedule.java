package io.barnabas.conformance.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A schedule topic with delivered, pending, replaced, cancelled and aborted records, since 0.5.0.
 * No delay can outlast an archive, so the topic is archived with its delivery paused.
 */
final class KeptSchedule {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String TOPIC = "scheduled";
  private static final TopicPartition TARGET = new TopicPartition("schedule-target", 0);
  private static final String NOW = "schedule-delay=0";
  private static final String PAST = "schedule-at=2024-01-01T00:00:00Z";
  private static final String DISTANT = "distant";
  private static final List<String> DELIVERED = List.of("delivered 1", "delivered 2");
  private static final List<String> OVERDUE =
      List.of("by time", "by delay", "replacement", "committed");

  private final KeptCluster cluster;

  KeptSchedule(KeptCluster cluster) {
    this.cluster = cluster;
  }

  static boolean isIn(Path folder) {
    return Files.exists(folder.resolve("node-1", "data", TARGET.toString()));
  }

  void write() throws Exception {
    cluster.createTopic(TARGET.topic());
    cluster.createTopic(TOPIC, Map.of("schedule.target", TARGET.topic()));
    try (var producer = cluster.producer(Map.of())) {
      // The log is kept from its oldest pending record on, so the receipts stay too.
      sendDistant(producer);
      for (String value : DELIVERED) {
        send(producer, value, NOW);
      }
      cluster.read(TARGET, "read_committed", DELIVERED.getLast());
      cluster.setConfig(TOPIC, "schedule.paused", "true");
      send(producer, "by delay", "schedule-delay=3s");
      Eventually.holds(() -> status().toString().contains("schedule.paused"), this::status);

      send(producer, "by time", PAST);
      send(producer, "replaced", PAST, "schedule-id=a");
      send(producer, "replacement", NOW, "schedule-id=a");
      send(producer, "cancelled by id", PAST, "schedule-id=b");
      send(producer, "cancellation", "schedule-cancel=b");
      send(producer, "cancelled in another spelling", PAST, "schedule-id=\"c\"");
      send(producer, "cancellation", "schedule-cancel=c");
      long offset = send(producer, "cancelled by offset", PAST);
      send(producer, "cancellation", "schedule-done=" + offset);
    }
    writeTransactions();
    awaitPending(OVERDUE);
  }

  private void writeTransactions() throws Exception {
    try (var producer = cluster.producer(Map.of("transactional.id", TOPIC))) {
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, "aborted", PAST);
      send(producer, "aborted cancellation", "schedule-cancel=a");
      producer.abortTransaction();
      producer.beginTransaction();
      send(producer, "committed", NOW);
      producer.commitTransaction();
    }
  }

  /** Resumes the delivery, and leaves one record pending for the next round. Rounds start at 1. */
  void writeOnAndCheck(int round) throws Exception {
    awaitPending(round == 1 ? OVERDUE : List.of());
    try (var producer = cluster.producer(Map.of())) {
      // The archived record may be due by now. Its id must still replace it.
      sendDistant(producer);
      cluster.setConfig(TOPIC, "schedule.paused", "false");
      awaitPending(List.of());
      send(producer, "round " + round, NOW);
    }
    List<String> expected = new ArrayList<>(DELIVERED);
    expected.addAll(OVERDUE);
    IntStream.rangeClosed(1, round).forEach(it -> expected.add("round " + it));
    var read = cluster.records(TARGET, "read_committed", expected.getLast());

    assertThat(read).map(ConsumerRecord::value).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(read)
        .map(it -> new String(it.headers().lastHeader("schedule-source").value(), UTF_8))
        .allMatch(it -> it.matches(TOPIC + "-0@\\d+"))
        .doesNotHaveDuplicates();
  }

  /** Waits until exactly the overdue records and the distant record are pending. */
  private void awaitPending(List<String> overdue) {
    Eventually.holds(() -> status().path("rows").size() == overdue.size() + 1, this::status);
    JsonNode rows = status().path("rows");
    assertThat(rows)
        .map(it -> it.at("/message/value/text").asText())
        .containsAll(overdue)
        .endsWith(DISTANT);
    // The leader shortens the delay of a record whose timestamp is in the future.
    JsonNode distant = rows.get(overdue.size());
    long sentMs = Math.min(distant.at("/message/time").asLong(), System.currentTimeMillis());
    assertThat(Duration.ofMillis(distant.path("dueMs").asLong() - sentMs))
        .isCloseTo(Duration.ofDays(366), Duration.ofHours(1));
  }

  private JsonNode status() {
    try {
      return JSON.readTree(cluster.askConsole(1, "/api/topics/" + TOPIC + "/scheduled"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void sendDistant(Producer<String, String> producer) throws Exception {
    send(producer, DISTANT, "schedule-delay=366d", "schedule-id=distant");
  }

  /** Takes the headers as NAME=VALUE, and returns the record's offset. */
  private static long send(Producer<String, String> producer, String value, String... headers)
      throws Exception {
    var record = new ProducerRecord<>(TOPIC, "key", value);
    for (String header : headers) {
      String[] parts = header.split("=", 2);
      record.headers().add(parts[0], parts[1].getBytes(UTF_8));
    }
    return producer.send(record).get().offset();
  }
}
