package io.barnabas.conformance.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.ClassPath;
import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sets ACLs with the official client, and has them obeyed. */
class AclsToolTest {
  private static final String COMMANDS =
      """
    --add --allow-principal User:ANONYMOUS --cluster
    --add --allow-principal User:ann --producer --idempotent --topic a --transactional-id t
    --add --allow-principal User:bob --consumer --topic a --group g --resource-pattern-type prefixed
    --add --allow-principal User:ann --deny-principal User:* --deny-host 10.0.0.1 --operation Write --topic a
    --add --allow-principal User:ann --operation CreateTokens --user-principal User:bob
    --list --topic ab --resource-pattern-type match
    --list --principal User:bob
    --remove --force --allow-principal User:ann --operation Create --topic a
    --remove --force --group g --resource-pattern-type any
    --list
    """;

  private static BrokerProcess process;
  private static Admin admin;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    process =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true"));
    admin = Admin.create(Map.of("bootstrap.servers", server()));
  }

  @AfterAll
  static void stop() throws IOException {
    admin.close();
    process.close();
  }

  private static String server() {
    return process.broker().bootstrapServers();
  }

  @Test
  void officialClientsObeyAndAreObeyed() throws Exception {
    admin
        .createTopics(
            List.of(new NewTopic("open", 1, (short) 1), new NewTopic("secret", 1, (short) 1)))
        .all()
        .get();
    AclBinding secret =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "secr", PatternType.PREFIXED),
            new AccessControlEntry("User:bob", "*", AclOperation.ALL, AclPermissionType.ALLOW));

    admin.createAcls(List.of(secret)).all().get();
    assertThat(admin.describeAcls(secret.toFilter()).values().get()).containsExactly(secret);
    assertThat(admin.listTopics().names().get()).contains("open").doesNotContain("secret");
    assertThatThrownBy(() -> send("secret"))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(TopicAuthorizationException.class);

    assertThat(admin.deleteAcls(Set.of(secret.toFilter())).all().get()).containsExactly(secret);
    send("secret");
    assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).doesNotContain(secret);
  }

  private static void send(String topic) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", server());
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "value")).get();
    }
  }

  /** Kafka's tool prints from hash sets, so the order of lines and of resources is left out. */
  @Tag("long")
  @Timeout(300)
  @Test
  void ourToolPrintsWhatKafkasPrints() throws Exception {
    List<String> kafkas =
        transcript(
            "target/kafka-tools/*:target/kafka-servers/4.4/*", "org.apache.kafka.tools.AclCommand");
    List<String> ours = transcript(ClassPath.ofBroker(), "io.barnabas.cli.acls.AclsCommand");
    assertThat(kafkas).anyMatch(line -> line.contains("Current ACLs"));
    assertThat(ours).containsExactlyElementsOf(kafkas);
  }

  private static List<String> transcript(String classPath, String tool) throws Exception {
    List<String> transcript = new ArrayList<>();
    for (String line : COMMANDS.lines().toList()) {
      Command ended =
          Command.java(
              classPath,
              tool,
              "",
              List.of(("--bootstrap-server " + server() + " " + line).split(" ")));
      transcript.add(line + " ends with " + ended.exitCode());
      // The first of several ACLs has a space before it.
      transcript.add(
          "indented: " + ended.output().lines().filter(it -> it.startsWith(" ")).count());
      ended.output().lines().map(it -> it.replaceFirst("^ ", "")).sorted().forEach(transcript::add);
    }
    admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
    return transcript;
  }
}
