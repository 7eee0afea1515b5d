package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.avro;
import static io.barnabas.registry.RegistryNode.DEFAULTS;
import static io.barnabas.registry.RegistryNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Serializer;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class MirroredSchemasTest {
  private static final String[] FOREIGN = {
    "{'keytype':'CONFIG','subject':'x','magic':0}", "{'compatibilityLevel':'NONE'}"
  };

  @TempDir Path folder;

  @Test
  void theRegistryServesAMirrorAndWritesOnAfterItsPromotion() {
    try (RegistryNode old = node("old");
        RegistryNode fresh = node("new")) {
      assertThat(old.serve(DEFAULTS).register("a", avro("A")).id()).isEqualTo(1);
      old.produce(0, FOREIGN);
      RegistryCalls registry = fresh.serve(DEFAULTS);
      assertThat(registry.get("/subjects").text()).isEqualTo("[]");

      MirrorAdmin admin = link(fresh, old);
      await(() -> registry.get("/config/x").status() == 200);
      assertThat(registry.get("/mode").text()).contains("READONLY");
      assertThat(registry.register("a", avro("A")).id()).isEqualTo(1);
      assertThat(registry.register("b", avro("B")).body()).contains("42205", "is a mirror");

      promote(admin, registry);
      // Ids are skipped, because the source may have assigned id 2 just before the failover.
      assertThat(registry.register("b", avro("B")).id()).isEqualTo(100_002);
      assertThat(registry.register(":.other:b", avro("B")).id()).isEqualTo(100_001);
      fresh.produce(0, FOREIGN);
      assertThat(registry.register("c", avro("C")).body()).contains("another registry");
    }
  }

  @Test
  void ownSchemasStayUntilAFailbackReplacesThem() {
    try (RegistryNode old = node("old");
        RegistryNode fresh = node("new")) {
      RegistryCalls first = old.serve(DEFAULTS);
      first.register("a", avro("A")).id();
      MirrorAdmin admin = link(fresh, old);
      RegistryCalls second = fresh.serve(DEFAULTS);
      await(() -> second.get("/subjects").text().equals("['a']"));
      promote(admin, second);
      first.register("lost", avro("Lost")).id();
      second.register("b", avro("B")).id();

      MirrorAdmin back = link(old, fresh);
      await(() -> back.status("link").notCopied().toString().contains("schemas of its own"));
      assertThat(first.get("/subjects").text()).isEqualTo("['a','lost']");
      back.run("link", new MirrorCommand.Failback(List.of()));
      await(() -> first.get("/subjects").text().equals("['a','b']"));
      assertThat(first.get("/schemas/ids/2").status()).isEqualTo(404);
      assertThat(first.get("/schemas/ids/100002").text())
          .isEqualTo(second.get("/schemas/ids/100002").text());
      promote(back, first);
      assertThat(first.register("c", avro("C")).id()).isEqualTo(200_003);
    }
  }

  @ParameterizedTest
  @CsvSource({"mirror.acls.enable, 200", "mirror.schemas.enable, 404"})
  void noIdOfTheSourceIsReusedAfterAFailover(String disabled, int status) {
    try (RegistryNode old = node("old");
        RegistryNode fresh = node("new")) {
      RegistryCalls first = old.serve(DEFAULTS);
      assertThat(first.register("orders-value", avro("Order")).id()).isEqualTo(1);
      try (Producer<String, String> producer =
          Producer.open(
              old.cluster(),
              new ClientProperties(Map.of()),
              Serializer.string(),
              Serializer.string())) {
        producer.send(new ProducerRecord<>("orders", "first")).await();
      }
      RegistryCalls second = fresh.serveAfterDeletions(DEFAULTS);
      MirrorAdmin admin =
          link(fresh, old, Map.of(LinkSettings.TOPICS_INCLUDE, ".*", disabled, "false"));
      await(() -> admin.status("link").names(_ -> true).contains("orders"));
      await(() -> second.get("/schemas/ids/1").status() == status);

      promote(admin, second);

      assertThat(second.register("payments-value", avro("Payment")).id()).isGreaterThan(1_000_000);
      assertThat(second.get("/schemas/ids/1").status()).isEqualTo(status);
    }
  }

  private RegistryNode node(String name) {
    return new RegistryNode(folder.resolve(name), Map.of());
  }

  private static MirrorAdmin link(RegistryNode destination, RegistryNode source) {
    return link(destination, source, Map.of(LinkSettings.SCHEMAS_ENABLE, "true"));
  }

  private static MirrorAdmin link(
      RegistryNode destination, RegistryNode source, Map<String, String> more) {
    Map<String, String> settings = new HashMap<>(more);
    settings.put(
        LinkSettings.BOOTSTRAP_SERVERS,
        source.cluster().config().bootstrapServers().getFirst().toString());
    MirrorAdmin admin = new MirrorAdmin(destination.cluster());
    admin.run("link", new MirrorCommand.Create(settings));
    return admin;
  }

  private static void promote(MirrorAdmin admin, RegistryCalls registry) {
    admin.run("link", new MirrorCommand.Change(MirrorCommand.Action.FAILOVER, List.of()));
    await(() -> registry.get("/mode").text().contains("READWRITE"));
  }
}
