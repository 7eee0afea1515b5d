package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.conformance.group.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of open connections when their credential is changed or deleted. */
@Timeout(180)
class ChangedPasswordTest {
  private static final String PLAIN_USERS = "listener.name.sasl_plaintext.plain.sasl.jaas.config";

  @TempDir Path folder;
  private SecuredBroker broker;
  private Admin admin;

  @BeforeEach
  void start() throws Exception {
    broker = SecuredBroker.start(folder, Map.of());
    admin = Admin.create(Map.of("bootstrap.servers", servers(SecuredBroker.Protocol.PLAINTEXT)));
    admin.createTopics(List.of(new NewTopic("wages", 1, (short) 1))).all().get();
  }

  @AfterEach
  void stop() {
    admin.close();
    broker.close();
  }

  private String servers(SecuredBroker.Protocol protocol) {
    return broker.at(protocol).bootstrapServers();
  }

  /** A client that has connected, and can't again once its password is gone. */
  private Admin connected(String mechanism) throws Exception {
    Map<String, Object> settings =
        new HashMap<>(broker.clientSettings(SecuredBroker.Protocol.SASL_PLAINTEXT, mechanism));
    settings.put("bootstrap.servers", servers(SecuredBroker.Protocol.SASL_PLAINTEXT));
    Admin client = Admin.create(settings);
    client.listTopics().names().get();
    return client;
  }

  private static void assertCutOff(Admin client) {
    Eventually.holds(
        () ->
            client
                .listTopics()
                .names()
                .toCompletionStage()
                .handle((_, failure) -> String.valueOf(failure).contains("Authentication"))
                .toCompletableFuture()
                .join(),
        () -> "the client reads on");
  }

  private void assertStillConnected(Admin client) throws Exception {
    admin.createTopics(List.of(new NewTopic("t" + System.nanoTime(), 1, (short) 1))).all().get();
    assertThat(client.listTopics().names().get()).contains("wages");
    assertThat(client.metrics().entrySet())
        .filteredOn(it -> it.getKey().name().equals("connection-close-total"))
        .isNotEmpty()
        .allMatch(it -> (double) it.getValue().metricValue() <= 1, "only the bootstrap connection");
  }

  private void setPassword(String password) throws Exception {
    var how = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("bob", how, password)))
        .all()
        .get();
  }

  private void deletePassword() throws Exception {
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_512)))
        .all()
        .get();
  }

  private void configure(String node, String name, String value) throws Exception {
    var set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.BROKER, node), List.of(set)))
        .all()
        .get();
  }

  @Test
  void aChangedPasswordClosesItsConnectionsAndNoOthers() throws Exception {
    try (Admin changed = connected("SCRAM-SHA-512");
        Admin otherMechanism = connected("SCRAM-SHA-256");
        Admin otherUser = connected("PLAIN")) {
      setPassword("another");
      assertCutOff(changed);
      assertStillConnected(otherMechanism);
      assertStillConnected(otherUser);
    }
  }

  @Test
  void aConsumerOfADeletedUserGetsNoFurtherRecord() throws Exception {
    Map<String, Object> settings =
        new HashMap<>(broker.clientSettings(SecuredBroker.Protocol.SASL_SSL, "SCRAM-SHA-512"));
    settings.put("bootstrap.servers", servers(SecuredBroker.Protocol.SASL_SSL));
    settings.put("fetch.max.wait.ms", "20000");
    try (var consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        var producer =
            new KafkaProducer<>(
                Map.of("bootstrap.servers", servers(SecuredBroker.Protocol.PLAINTEXT)),
                new StringSerializer(),
                new StringSerializer())) {
      consumer.assign(List.of(new TopicPartition("wages", 0)));
      consumer.seek(new TopicPartition("wages", 0), 0);
      producer.send(new ProducerRecord<>("wages", "before")).get();
      assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);

      deletePassword();
      producer.send(new ProducerRecord<>("wages", "after")).get();

      assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
          .isInstanceOf(SaslAuthenticationException.class);
    }
  }

  @Test
  void aPlainUserIsCutOffOnlyWhenItsOwnEntryChanges() throws Exception {
    String module = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    try (Admin alice = connected("PLAIN")) {
      configure("1", PLAIN_USERS, module + "user_alice=\"alice-secret\" user_al=\"pw\";");
      assertStillConnected(alice);
      configure("1", PLAIN_USERS, module + "user_alice=\"another\";");
      assertCutOff(alice);
    }
  }

  @Test
  void ourToolSetsTheSamePasswordAgainWithoutClosingAnything() throws Exception {
    try (Admin bob = connected("SCRAM-SHA-512")) {
      String line =
          "--alter --entity-type users --entity-name bob --add-config SCRAM-SHA-512=[password=bob-secret] --bootstrap-server ";
      assertThat(
              Tool.run(
                  ConfigsCommand::new,
                  Console.ofProcess(),
                  (line + servers(SecuredBroker.Protocol.PLAINTEXT)).split(" ")))
          .isZero();
      assertStillConnected(bob);
    }
  }

  @Test
  void aGraceKeepsConnectionsOfAChangedPasswordButNotOfADeletedUser() throws Exception {
    configure("", "sasl.changed.password.grace.ms", "3600000");
    try (Admin bob = connected("SCRAM-SHA-512")) {
      setPassword("another");
      assertStillConnected(bob);
      deletePassword();
      assertCutOff(bob);
    }
  }

  @Test
  void aGraceEnds() throws Exception {
    configure("", "sasl.changed.password.grace.ms", "300");
    try (Admin bob = connected("SCRAM-SHA-512")) {
      setPassword("another");
      assertCutOff(bob);
    }
  }

  @Test
  void anOffsetResetIsAuditedAndAConsumersCommitIsNot() throws Exception {
    var partition = new TopicPartition("wages", 0);
    String plain = servers(SecuredBroker.Protocol.PLAINTEXT);
    try (var reader =
            new KafkaConsumer<>(
                Map.of("bootstrap.servers", plain, "group.id", "flink"),
                new StringDeserializer(),
                new StringDeserializer());
        Admin tool = Admin.create(Map.of("bootstrap.servers", plain, "client.id", "some-ui"))) {
      reader.assign(List.of(partition));
      reader.commitSync(Map.of(partition, new OffsetAndMetadata(5)));
      reader.commitSync(Map.of(partition, new OffsetAndMetadata(9)));
      assertThat(broker.audit()).noneMatch(it -> it.contains("reset"));

      admin
          .alterConsumerGroupOffsets("flink", Map.of(partition, new OffsetAndMetadata(20)))
          .all()
          .get();
      tool.alterConsumerGroupOffsets("flink", Map.of(partition, new OffsetAndMetadata(0)))
          .all()
          .get();
    }
    assertThat(broker.audit())
        .filteredOn(
            "CHANGED User:ANONYMOUS reset the offsets of group flink: in wages (OffsetCommit)"
                ::equals)
        .hasSize(2);
  }

  @Test
  void commitsOfAConsumerThatHasLeftItsGroupAreNoResets() {
    var partition = new TopicPartition("wages", 0);
    try (var reader =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers", servers(SecuredBroker.Protocol.PLAINTEXT), "group.id", "once"),
            new StringDeserializer(),
            new StringDeserializer())) {
      reader.subscribe(List.of("wages"));
      while (reader.assignment().isEmpty()) {
        reader.poll(Duration.ofMillis(50));
      }
      reader.unsubscribe();
      reader.assign(List.of(partition));
      for (int offset = 100; offset < 120; offset++) {
        reader.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
      }
    }

    assertThat(broker.audit()).filteredOn(it -> it.contains("group once")).hasSizeLessThan(2);
  }

  @Test
  void aShorterGraceCountsForConnectionsThatWait() throws Exception {
    configure("", "sasl.changed.password.grace.ms", "3600000");
    try (Admin bob = connected("SCRAM-SHA-512")) {
      setPassword("another");
      configure("", "sasl.changed.password.grace.ms", "300");
      assertCutOff(bob);
    }
  }
}
