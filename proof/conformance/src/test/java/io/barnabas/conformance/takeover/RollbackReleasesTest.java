package io.barnabas.conformance.takeover;

import static io.barnabas.conformance.takeover.KafkaLife.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.share.ShareClients;
import io.barnabas.conformance.streams.WordCounting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each release that {@code barnabas rollback} names must load what newer kinds of groups leave. */
@Tag("long")
@Timeout(900)
@DisabledIfSystemProperty(named = "conformance.kafka", matches = ".+")
class RollbackReleasesTest {
  private static final int RECORDS = 20;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  /** All groups have the same coordinator. */
  private BrokerSettings settings() {
    BrokerSettings settings = BrokerSettings.in(folder.resolve("broker")).forGroups();
    for (Map.Entry<String, String> config : WordCounting.BROKER_CONFIGS.entrySet()) {
      settings = settings.with(config.getKey(), config.getValue());
    }
    return settings
        .with("offsets.topic.num.partitions", "1")
        .with("share.coordinator.state.topic.num.partitions", "1")
        .with("share.coordinator.state.topic.replication.factor", "1")
        .with("share.coordinator.state.topic.min.isr", "1");
  }

  @ParameterizedTest
  @CsvSource({
    "V3_7, true, V3_7",
    "V3_8, true, V3_8",
    "V3_9, true, V3_9",
    "V4_0, false, V4_0",
    "V4_0, true, V4_1",
    "V4_1, true, V4_1",
    "V4_2, true, V4_2",
    "V4_3, true, V4_3",
    "V4_4, true, V4_4"
  })
  void groupsContinueOnKafka(KafkaServer before, boolean hasShareGroup, KafkaServer after)
      throws Exception {
    BrokerSettings settings = settings();
    try (BrokerProcess kafka = before.start(settings);
        KafkaLife life = new KafkaLife(kafka.broker())) {
      get(life.admin().createTopics(List.of(new NewTopic("plain", 1, (short) 1))).all());
      try (var producer = life.producer()) {
        for (int i = 0; i < RECORDS; i++) {
          var _ = producer.send(new ProducerRecord<>("plain", "" + i));
        }
      }
    }
    try (BrokerProcess barnabas = BrokerProcess.start(settings)) {
      useGroups(barnabas, hasShareGroup);
    }

    Command rollback = RollbackCommandTest.rollBack(settings);
    if (after != before) {
      assertThat(rollback.exitCode()).isOne();
      assertThat(rollback.output()).contains("--release-version 4.1");
      rollback = RollbackCommandTest.rollBack(settings, "--release-version", "4.1");
    }
    assertThat(rollback.exitCode()).as(rollback.output() + rollback.errors()).isZero();
    assertThat(rollback.output().contains("Skip that release"))
        .isEqualTo(after.compareTo(KafkaServer.V4_0) < 0);

    try (BrokerProcess kafka = after.start(settings);
        KafkaLife life = new KafkaLife(kafka.broker())) {
      assertThat(life.readInGroup("new", "classic", RECORDS)).hasSize(RECORDS);
      assertThat(life.readInGroup("classic", "classic", 1)).containsExactly("5");
      assertThat(life.readInGroup("consumer", "classic", 1)).containsExactly("5");
    }
  }

  private void useGroups(BrokerProcess barnabas, boolean hasShareGroup) throws Exception {
    String servers = barnabas.broker().bootstrapServers();
    try (KafkaLife life = new KafkaLife(barnabas.broker());
        WordCounting words = new WordCounting(servers, folder, 1)) {
      words.start("a");
      if (hasShareGroup) {
        ShareClients shares = new ShareClients(servers, "plain");
        shares.configure(life.admin(), Map.of());
        try (var member = shares.member(Map.of())) {
          ShareClients.handle(member, RECORDS, _ -> AcknowledgeType.ACCEPT);
        }
      }
      List.of("classic", "consumer").forEach(it -> life.readInGroup(it, it, 5));
      words.awaitStable(1);
    }
  }
}
