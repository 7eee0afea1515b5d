package io.barnabas.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordHeader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends dead letters again, with a broker in this process. */
class DeadLetterResendTest {
  private static final Map<String, String> HEADERS =
      Map.of(
          "__dlq.errors.group", "g",
          "__dlq.errors.topic", "jobs",
          "__dlq.errors.partition", "0",
          "__dlq.errors.offset", "0");
  private static final long WRITTEN_MS = 1_700_000_000_000L;

  private static void sendLetter(Cluster cluster, Uuid topicId, String copy) {
    Map<String, String> headers = new HashMap<>(HEADERS);
    headers.put("__dlq.errors.topic.id", topicId.toString());
    send(cluster, "dlq.jobs", WRITTEN_MS - 3_600_000, copy, headers);
  }

  private static void send(
      Cluster cluster, String topic, long timestampMs, String value, Map<String, String> headers) {
    List<RecordHeader> encoded = new ArrayList<>();
    headers.forEach((name, text) -> encoded.add(new RecordHeader(name, UTF_8.encode(text))));
    try (Producer<String, String> producer =
        Producer.open(
            cluster, new ClientProperties(Map.of()), Serializer.string(), Serializer.string())) {
      var _ =
          producer.send(new ProducerRecord<>(topic, 0, timestampMs, null, value, encoded)).await();
    }
  }

  private static DeadLetterResend.Result resend(Cluster cluster) {
    return new DeadLetterResend(cluster, "g", cluster.topic("dlq.jobs")).sendTo(Set.of("jobs"));
  }

  /** Sends a dead letter in Kafka's format, which has no topic id. */
  private static void sendKafkasLetter(Cluster cluster, long timestampMs) {
    send(cluster, "dlq.jobs", timestampMs, null, HEADERS);
  }

  @Test
  void aLetterWithoutACopyIsRefusedOnceItsTopicWasRecreated(@TempDir Path folder) {
    Map<String, String> settings =
        Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "log.journal.file.bytes", "1048576",
            "log.retention.ms", "-1",
            "offsets.topic.num.partitions", "1");
    BrokerProcess broker =
        BrokerProcess.start(BrokerConfig.parse(settings, new HostDefaults(3, folder.toString())));
    try (Cluster cluster = broker.observed().connect()) {
      TopicAdmin topics = new TopicAdmin(cluster);
      topics.create(NewTopic.of("dlq.jobs", 1, 1));
      topics.create(NewTopic.of("jobs", 1, 1));
      Uuid deleted = cluster.topic("jobs").id();
      topics.delete(List.of("jobs"));
      topics.create(NewTopic.of("jobs", 1, 1));
      send(cluster, "jobs", WRITTEN_MS, "of the new topic", Map.of());
      sendLetter(cluster, deleted, null);
      sendLetter(cluster, deleted, "a copy");
      sendLetter(cluster, cluster.topic("jobs").id(), null);
      sendKafkasLetter(cluster, WRITTEN_MS - 3_600_000);
      sendKafkasLetter(cluster, WRITTEN_MS - 1_000);

      assertThat(resend(cluster))
          .isEqualTo(
              new DeadLetterResend.Result(
                  3,
                  2,
                  0,
                  "Dead letters without a copy were skipped, because their records are gone: topic"
                      + " jobs was deleted and created again. Dead letters without a copy were skipped, because the records at their offsets in jobs are newer than the letters."));
    } finally {
      broker.stop();
    }
  }
}
