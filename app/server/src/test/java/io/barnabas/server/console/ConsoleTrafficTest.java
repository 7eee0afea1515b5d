package io.barnabas.server.console;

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
import io.barnabas.observability.status.BrokerTraffic;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleTrafficTest {
  @Test
  void whatTheConsoleProducesIsTraffic(@TempDir Path folder) {
    Map<String, String> settings =
        Map.of("listeners", "PLAINTEXT://127.0.0.1:0", "log.journal.file.bytes", "1048576");
    BrokerProcess broker =
        BrokerProcess.start(BrokerConfig.parse(settings, new HostDefaults(3, folder.toString())));
    try (Cluster cluster = broker.observed().connect();
        Producer<String, String> producer =
            Producer.open(
                cluster,
                new ClientProperties(Map.of()),
                Serializer.string(),
                Serializer.string())) {
      new TopicAdmin(cluster).create(NewTopic.of("jobs", 1, 1));

      var _ = producer.send(new ProducerRecord<>("jobs", 0, 1L, null, "one", List.of())).await();

      BrokerTraffic traffic = broker.observed().traffic();
      assertThat(traffic.allTopics().messagesIn()).isOne();
      assertThat(traffic.topics()).extractingByKey("jobs").isEqualTo(traffic.allTopics());
    } finally {
      broker.stop();
    }
  }
}
