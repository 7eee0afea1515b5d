package io.barnabas.conformance.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.cluster.ThreeNodes;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.http.ProxyClient.Events;
import io.barnabas.conformance.http.ProxyClient.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the HTTP proxy on node 1 of a secured three-node cluster, with partitions led by the other
 * nodes.
 */
@Tag("long")
class ProxyClusterTest {
  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required username=admin password=secret";
  private static final int RECORDS = 200;

  private final ProxyClient proxy = new ProxyClient(Ports.free());
  private final ProxyClient ann = proxy.as("ann", "secret");
  private final ProxyClient bob = proxy.as("bob", "secret");

  @Test
  @Timeout(400)
  void aclsQuotasAndRecordsHoldWhileTheLeaderDies(@TempDir Path folder) throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(folder, this::settings)) {
      prepare(nodes);
      Eventually.holds(
          () ->
              ann.read("lonely", 0, "").status() == 200
                  && bob.read("lonely", 0, "").status() == 200,
          () -> ann.read("lonely", 0, ""));
      assertThat(bob.read("moving", 0, "").code()).isEqualTo(40301);
      assertThat(bob.produce("moving", 1).code()).isEqualTo(40301);
      bob.produce("lonely", "'" + "x".repeat(50_000) + "'").written();
      assertThat(bob.produce("lonely", 1).code()).isEqualTo(42902);
      assertThat(ann.read("lonely", 0, "format=schema").message()).contains("schema.registry.port");

      try (Events moving = ann.stream("moving", "format=json");
          Events lonely = ann.stream("lonely", "format=json")) {
        writeWhileNodeDies(nodes);
        List<Integer> all = IntStream.range(0, RECORDS).boxed().toList();
        List<Integer> streamed = new ArrayList<>();
        while (streamed.size() < RECORDS) {
          streamed.add(moving.next("message").data().path("value").asInt());
        }
        assertThat(streamed).isEqualTo(all);
        assertThat(ann.read("moving", 0, "format=json&count=1000").json().findValues("value"))
            .extracting(it -> it.asInt())
            .isEqualTo(all);

        assertThat(lonely.next("unavailable").data().toString()).isEqualTo("{\"partitions\":[0]}");
        CompletableFuture<Reply> write =
            CompletableFuture.supplyAsync(
                () -> ann.produce("lonely", 1), Thread::startVirtualThread);
        assertThat(ann.read("lonely", 0, "").code()).isEqualTo(50301);
        assertThat(write.get().status()).isEqualTo(503);
        assertThat(write.get().json().at("/offsets/0/error_code").asInt()).isEqualTo(2);
        nodes.restart(2);
        nodes.process(2).awaitReady();
        ann.produce("lonely", 2).written();
        assertThat(lonely.next("message").data().path("value").asInt()).isEqualTo(2);
      }
    }
  }

  private void writeWhileNodeDies(ThreeNodes nodes) throws Exception {
    AtomicInteger next = new AtomicInteger();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (next.get() < RECORDS) {
                int value = next.getAndIncrement();
                assertThat(
                        ann.produce("moving", value)
                            .written()
                            .json()
                            .at("/offsets/0/offset")
                            .asInt())
                    .isEqualTo(value);
              }
            },
            Thread::startVirtualThread);
    Eventually.holds(() -> next.get() > 20 || writer.isDone(), next::get);
    nodes.process(2).kill();
    writer.get();
  }

  private Map<String, String> settings(int id) {
    Map<String, String> settings = new HashMap<>();
    settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
    settings.put("inter.broker.listener.name", "PLAINTEXT");
    settings.put("sasl.enabled.mechanisms", "PLAIN");
    settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
    settings.put(
        "listener.name.plaintext.plain.sasl.jaas.config",
        LOGIN + " user_admin=secret user_ann=secret user_bob=secret;");
    settings.put(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    settings.put("super.users", "User:admin;User:ann;User:ANONYMOUS");
    settings.put("quota.window.size.seconds", "30");
    settings.put("http.port", id == 1 ? "" + proxy.port() : "-1");
    return settings;
  }

  /** Also gives the inter-broker user a tiny quota, which must not throttle the proxy's users. */
  private static void prepare(ThreeNodes nodes) throws Exception {
    try (Admin admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                nodes.broker(1).bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                LOGIN + ";"))) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("moving", Map.of(0, List.of(2, 3, 1))),
                  new NewTopic("lonely", Map.of(0, List.of(2)))))
          .all()
          .get();
      for (String user : List.of("admin", "bob")) {
        admin
            .alterClientQuotas(
                List.of(
                    new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("user", user)),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 10.0)))))
            .all()
            .get();
      }
      admin
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(ResourceType.TOPIC, "lonely", PatternType.LITERAL),
                      new AccessControlEntry(
                          "User:bob", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
          .all()
          .get();
    }
  }
}
