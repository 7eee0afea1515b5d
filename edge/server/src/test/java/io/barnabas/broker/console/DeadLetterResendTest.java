package io.barnabas.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.console.message.Sending;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends dead letters again, with a broker in this process. */
class DeadLetterResendTest {
  private static void sendLetter(Cluster cluster, Uuid topicId, String copy) {
    Map<String, String> headers =
        Map.of(
            "__dlq.errors.group", "g",
            "__dlq.errors.topic", "jobs",
            "__dlq.errors.partition", "0",
            "__dlq.errors.offset", "0",
            "__dlq.errors.topic.id", topicId.toString());
    Sending.send(cluster, "dlq.jobs", new Sending.Draft(0, null, copy, headers));
  }

  private static DeadLetterResend.Result resend(Cluster cluster) {
    return new DeadLetterResend(cluster, "g", cluster.topic("dlq.jobs")).sendTo(Set.of("jobs"));
  }

  @Test
  void aLetterWithoutACopyIsRefusedOnceItsTopicWasRecreated(@TempDir Path folder) {
    Map<String, String> settings =
        Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "log.journal.file.bytes", "1048576",
            "offsets.topic.num.partitions", "1");
    BrokerProcess broker =
        BrokerProcess.start(BrokerConfig.parse(settings, new HostDefaults(1, folder.toString())));
    try (Cluster cluster = broker.observed().connect()) {
      TopicAdmin topics = new TopicAdmin(cluster);
      topics.create(NewTopic.of("dlq.jobs", 1, 1));
      topics.create(NewTopic.of("jobs", 1, 1));
      Uuid deleted = cluster.topic("jobs").id();
      topics.delete(List.of("jobs"));
      topics.create(NewTopic.of("jobs", 1, 1));
      Sending.send(cluster, "jobs", new Sending.Draft(0, null, "of the new topic", Map.of()));
      sendLetter(cluster, deleted, null);
      sendLetter(cluster, deleted, "a copy");
      sendLetter(cluster, cluster.topic("jobs").id(), null);

      assertThat(resend(cluster))
          .isEqualTo(
              new DeadLetterResend.Result(
                  2,
                  1,
                  0,
                  "Dead letters without a copy were skipped, because their records are gone: topic"
                      + " jobs was deleted and created again."));
    } finally {
      broker.stop();
    }
  }
}
