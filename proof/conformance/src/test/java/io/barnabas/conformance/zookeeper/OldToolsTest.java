package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tools of Kafka 2.8 write into ZooKeeper, and the brokers do what they ask for. */
@Tag("long")
@Timeout(400)
class OldToolsTest {
  @TempDir static Path folder;
  private static Installation cluster;
  private static Admin admin;

  @BeforeAll
  static void start() throws IOException {
    cluster = new Installation(folder, Ensemble.of(folder, 1), 2);
    cluster.set("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer");
    cluster.set("super.users", "User:ANONYMOUS");
    cluster.start(Make.barnabas());
    admin = cluster.admin();
  }

  @AfterAll
  static void stop() throws IOException {
    admin.close();
    cluster.close();
  }

  private static String tool(String line) throws IOException {
    return OldKafka.V2_8.tool(line + " --zookeeper " + cluster.ensemble().address());
  }

  private static String retentionOf(String name) throws Exception {
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
    return admin.describeConfigs(List.of(topic)).all().get().get(topic).get("retention.ms").value();
  }

  @Test
  void aTopicIsCreatedConfiguredWidenedAndDeleted() throws Exception {
    tool(
        "TopicCommand --create --topic first --partitions 1 --replication-factor 2 --config retention.ms=1000000");
    cluster.await(() -> retentionOf("first").equals("1000000"));
    tool(
        "ConfigCommand --alter --entity-type topics --entity-name first --add-config retention.ms=2000000");
    cluster.await(() -> retentionOf("first").equals("2000000"));
    tool("TopicCommand --alter --topic first --partitions 3");
    cluster.awaitInSync("first", 3);
    assertThat(tool("TopicCommand --list").lines()).contains("first");
    assertThat(tool("TopicCommand --describe --topic first"))
        .contains("retention.ms=2000000")
        .containsPattern("Partition: 2\tLeader: \\d\tReplicas: \\d,\\d\tIsr: \\d,\\d");
    tool("TopicCommand --delete --topic first");
    cluster.await(() -> !Files.exists(cluster.settings(1).dataFolder().resolve("first-0")));
    assertThat(tool("TopicCommand --list")).doesNotContain("first");
  }

  @Test
  void aPartitionMovesWithItsRecords() throws Exception {
    admin.createTopics(List.of(new NewTopic("moving", Map.of(0, List.of(0))))).all().get();
    try (var producer = Shop.producer(cluster, Map.of())) {
      producer.send(new ProducerRecord<>("moving", "luggage")).get();
    }
    Path plan =
        Files.writeString(
            folder.resolve("plan.json"),
            "{\"version\":1,\"partitions\":[{\"topic\":\"moving\",\"partition\":0,\"replicas\":[1]}]}");
    tool("ReassignPartitionsCommand --execute --throttle 1000000 --reassignment-json-file " + plan);
    cluster.await(() -> cluster.ensemble().text("/admin/reassign_partitions").isEmpty());
    assertThat(tool("ReassignPartitionsCommand --verify --reassignment-json-file " + plan))
        .contains("moving-0 is complete");
    cluster.await(() -> !Files.exists(cluster.settings(0).dataFolder().resolve("moving-0")));
    assertThat(Shop.read(cluster, "moving", "porters", List.of("luggage")))
        .containsExactly("luggage");
  }

  @Test
  void usersQuotasAndAclsAreTheSameOnBothSides() throws Exception {
    tool(
        "ConfigCommand --alter --entity-type users --entity-name CN=alice --add-config SCRAM-SHA-256=[password=secret],producer_byte_rate=1024");
    cluster.await(() -> admin.describeUserScramCredentials().users().get().contains("CN=alice"));
    cluster.await(
        () ->
            admin
                .describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .equals(
                    Map.of(
                        new ClientQuotaEntity(Map.of("user", "CN=alice")),
                        Map.of("producer_byte_rate", 1024.0))));
    admin
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    "CN=alice",
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192),
                    "other")))
        .all()
        .get();
    assertThat(tool("ConfigCommand --describe --entity-type users"))
        .contains("CN=alice", "SCRAM-SHA-256=salt=", "iterations=8192", "producer_byte_rate=1024");

    String acls =
        "AclCommand --authorizer-properties zookeeper.connect=" + cluster.ensemble().address();
    OldKafka.V2_8.tool(
        acls
            + " --add --allow-principal User:bob --operation DescribeConfigs --operation Write --topic shop. --resource-pattern-type prefixed");
    cluster.await(() -> admin.describeAcls(AclBindingFilter.ANY).values().get().size() == 2);
    admin
        .deleteAcls(
            admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .filter(it -> it.toString().contains("WRITE"))
                .map(it -> it.toFilter())
                .toList())
        .all()
        .get();
    // Kafka 2.8 does not know the resource type of the schema registry's claim.
    var claim =
        new AclBinding(
            new ResourcePattern(ResourceType.USER, "Registry:_schemas", PatternType.LITERAL),
            new AccessControlEntry(
                "Registry:_schemas", "*", AclOperation.DESCRIBE_TOKENS, AclPermissionType.ALLOW));
    admin.createAcls(List.of(claim)).all().get();
    assertThat(OldKafka.V2_8.tool(acls + " --list"))
        .contains("name=shop., patternType=PREFIXED", "User:bob", "DESCRIBE_CONFIGS")
        .doesNotContain("WRITE");
  }
}
