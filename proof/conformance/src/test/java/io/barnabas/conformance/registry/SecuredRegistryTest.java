package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the registry on three nodes with SASL and an authorizer, and with immediate compaction and
 * producer expiry.
 */
@Tag("long")
@Timeout(600)
class SecuredRegistryTest {
  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required username=admin password=secret";
  private static final Map<String, String> SETTINGS =
      Map.of(
          "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
          "inter.broker.listener.name", "PLAINTEXT",
          "sasl.enabled.mechanisms", "PLAIN",
          "sasl.mechanism.inter.broker.protocol", "PLAIN",
          "listener.name.plaintext.plain.sasl.jaas.config",
              LOGIN + " user_admin=secret user_ann=secret;",
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "super.users", "User:admin;User:ANONYMOUS",
          "log.cleaner.backoff.ms", "50",
          "producer.id.expiration.ms", "1",
          "producer.id.expiration.check.interval.ms", "50");

  private List<String> urls = List.of();

  @Test
  void aclsHoldOnEveryNodeAndADeletedIdOutlivesAllOfThem(@TempDir Path folder) throws Exception {
    try (RegistryCluster cluster = new RegistryCluster(folder, SETTINGS)) {
      urls = cluster.urls();
      assertThat(register("admin", 1, "secret-value", "int")).startsWith("{\"id\":1,");
      prepare(cluster);
      for (int node = 1; node <= 3; node++) {
        int at = node;
        Eventually.holds(
            () -> !register("ann", at, "open-value", "long").contains("40301"), () -> "no ACL");
        assertThat(call("ann", node, "/subjects")).isEqualTo("[\"open-value\"]");
        assertThat(call("ann", node, "/schemas/ids/1")).contains("40301");
        assertThat(register("ann", node, "secret-value", "long")).contains("40301");
        assertThat(call("nobody", node, "/subjects")).contains("40101");
      }
      call("ann", 2, "/subjects/open-value -X DELETE");
      call("ann", 3, "/subjects/open-value?permanent=true -X DELETE");
      assertThat(call("admin", 1, "/schemas/ids/2")).contains("40403");

      for (int node = 1; node <= 3; node++) {
        cluster.nodes().process(node).kill();
      }
      cluster.nodes().restart(2);
      cluster.nodes().restart(3);
      cluster.nodes().restart(1);
      for (int node = 1; node <= 3; node++) {
        cluster.nodes().process(node).awaitReady();
      }
      for (int node = 1; node <= 3; node++) {
        assertThat(register("ann", node, "open-value", "double")).startsWith("{\"id\":3,");
      }
    }
  }

  private String register(String user, int node, String subject, String type) {
    return call(
        user,
        node,
        "/subjects/%s/versions --json {\"schema\":\"\\\"%s\\\"\"}".formatted(subject, type));
  }

  /**
   * Calls the registry, retrying retriable errors. {@code request} is a path followed by further
   * curl arguments.
   */
  private String call(String user, int node, String request) {
    String curl = "curl -s -m 60 -u " + user + ":secret " + urls.get(node - 1) + request;
    AtomicReference<String> body = new AtomicReference<>("");
    Eventually.holds(
        () -> {
          body.set(output(List.of(curl.split(" "))));
          return !body.get().matches("|\\{\"error_code\":(50301|50002),.*");
        },
        body::get);
    return body.get();
  }

  private static String output(List<String> command) {
    try {
      return Command.run("", command).output().strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void prepare(RegistryCluster cluster) throws Exception {
    Map<String, Object> login =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "PLAIN",
            "sasl.jaas.config",
            LOGIN + ";");
    AclBinding acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "open", PatternType.LITERAL),
            new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    List<AlterConfigOp> compactAtOnce =
        Map.of("segment.ms", "1", "delete.retention.ms", "0", "min.cleanable.dirty.ratio", "0")
            .entrySet()
            .stream()
            .map(
                it ->
                    new AlterConfigOp(
                        new ConfigEntry(it.getKey(), it.getValue()), AlterConfigOp.OpType.SET))
            .toList();
    try (Admin admin = Admin.create(login)) {
      admin.createAcls(List.of(acl)).all().get();
      admin
          .incrementalAlterConfigs(
              Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "_schemas"), compactAtOnce))
          .all()
          .get();
    }
  }
}
