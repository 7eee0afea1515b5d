package io.barnabas.conformance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts with plain settings on data that has no record of its last run, as that of 0.7.0. */
class UnrecordedDataTest {
  @TempDir Path folder;

  private static Map<String, Object> client(BrokerProcess process) {
    return Map.of("bootstrap.servers", process.broker().bootstrapServers());
  }

  private static void stopWithoutRecord(BrokerProcess process, BrokerSettings settings)
      throws IOException {
    process.stop();
    Files.delete(settings.dataFolder().resolve("last-run.properties"));
  }

  /** The last age is that of a timestamp in seconds. */
  @ParameterizedTest
  @CsvSource({"30, , -1", "10, , 604800000", "30, -1, 604800000", "20000, , 604800000"})
  void recordsThatTheDefaultWouldHaveDeletedShowALongerRetention(
      int ageDays, String topicsOwnRetention, String expected) throws Exception {
    BrokerSettings plain = BrokerSettings.in(folder);
    try (BrokerProcess first = BrokerProcess.start(plain.with("log.retention.hours", "8760"));
        Admin admin = Admin.create(client(first))) {
      var topic = new NewTopic("orders", 1, (short) 1);
      if (topicsOwnRetention != null) {
        topic.configs(Map.of("retention.ms", topicsOwnRetention));
      }
      admin.createTopics(List.of(topic, new NewTopic("young", 1, (short) 1))).all().get();
      try (var producer =
          new KafkaProducer<>(client(first), new StringSerializer(), new StringSerializer())) {
        long stampMs = System.currentTimeMillis() - Duration.ofDays(ageDays).toMillis();
        producer.send(new ProducerRecord<>("orders", 0, stampMs, "k", "v")).get();
      }
      stopWithoutRecord(first, plain);
    }

    try (BrokerProcess second = BrokerProcess.start(plain);
        Admin admin = Admin.create(client(second))) {
      var young = new ConfigResource(ConfigResource.Type.TOPIC, "young");
      assertThat(
              admin
                  .describeConfigs(List.of(young))
                  .all()
                  .get()
                  .get(young)
                  .get("retention.ms")
                  .value())
          .isEqualTo(expected);
    }
  }

  @Test
  void aclsShowThatThereWasAnAuthorizer() throws Exception {
    BrokerSettings plain = BrokerSettings.in(folder);
    BrokerSettings secured =
        plain
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("super.users", "User:ANONYMOUS");
    try (BrokerProcess first = BrokerProcess.start(secured);
        Admin admin = Admin.create(client(first))) {
      var acl =
          new AclBinding(
              new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
              new AccessControlEntry("User:a", "*", AclOperation.READ, AclPermissionType.ALLOW));
      admin.createAcls(List.of(acl)).all().get();
      stopWithoutRecord(first, plain);
    }

    assertThatThrownBy(() -> BrokerProcess.start(plain).close())
        .hasMessageContaining("last served with ACLs");
    BrokerProcess.start(secured).close();
  }
}
