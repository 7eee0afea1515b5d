package io.barnabas.conformance.takeover;

import static io.barnabas.conformance.takeover.KafkaLife.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes over a Kafka log directory that holds an eight-day-old record, with different retention
 * settings.
 */
@Tag("long")
@DisabledIfSystemProperty(named = "conformance.kafka", matches = ".+")
class TakenRetentionTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String UNDECIDED = "1 topic keeps all records";

  private BrokerSettings settings;

  @BeforeEach
  void writeAnOldRecord(@TempDir Path folder) throws Exception {
    settings =
        BrokerSettings.in(folder)
            .with("log.initial.task.delay.ms", "0")
            .with("log.retention.check.interval.ms", "100");
    try (BrokerProcess kafka = KafkaServer.V4_4.start(settings.with("log.retention.hours", "720"));
        KafkaLife life = new KafkaLife(kafka.broker())) {
      try (var producer = life.producer()) {
        long timestampMs = System.currentTimeMillis() - Duration.ofDays(8).toMillis();
        producer.send(new ProducerRecord<>(ORDERS.topic(), 0, timestampMs, "k", "old")).get();
      }
      assertThat(kafka.stop()).isIn(0, 143);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRetentionThatIsSetApplies(boolean isKafka) throws IOException {
    BrokerSettings week = settings.with("log.retention.hours", "168");
    try (BrokerProcess next = isKafka ? KafkaServer.V4_4.start(week) : BrokerProcess.start(week);
        KafkaLife life = new KafkaLife(next.broker())) {
      awaitDeletion(life);
    }
  }

  @Test
  void withoutOneAllIsKeptAndDoctorWarnsUntilItIsSet() throws IOException {
    try (BrokerProcess barnabas = BrokerProcess.start(settings);
        KafkaLife life = new KafkaLife(barnabas.broker())) {
      assertThat(doctor(barnabas)).contains(UNDECIDED);
      assertThat(life.readAll(List.of(ORDERS))).hasSize(1);

      var topic = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());
      var day =
          new AlterConfigOp(new ConfigEntry("retention.ms", "86400000"), AlterConfigOp.OpType.SET);
      get(life.admin().incrementalAlterConfigs(Map.of(topic, List.of(day))).all());

      awaitDeletion(life);
      assertThat(doctor(barnabas)).contains("has no failing").doesNotContain(UNDECIDED);
    }
  }

  private static void awaitDeletion(KafkaLife life) {
    Eventually.holds(() -> logStartOffset(life) == 1, () -> logStartOffset(life));
  }

  private static long logStartOffset(KafkaLife life) {
    var offsets = life.admin().listOffsets(Map.of(ORDERS, OffsetSpec.earliest()));
    return get(offsets.partitionResult(ORDERS)).offset();
  }

  private static String doctor(BrokerProcess broker) throws IOException {
    return Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand",
            List.of("doctor", "--bootstrap-server", broker.broker().bootstrapServers()))
        .output();
  }
}
