package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.avro;
import static io.barnabas.registry.RegistryNode.DEFAULTS;
import static io.barnabas.registry.RegistryNode.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.RecordBatches;
import io.barnabas.registry.RegistryCalls.Reply;
import io.barnabas.registry.store.StoreConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the registry reads an existing {@code _schemas} topic, and what it writes there. */
@Tag("slow")
class SchemasTopicTest {
  private static final StoreConfig WRITES_EXISTING = new StoreConfig(true, 3, 512 << 20);
  private static final Map<String, String> COMPACTED_AT_ONCE =
      Map.of(
          "cleanup.policy", "compact",
          "segment.ms", "1",
          "delete.retention.ms", "0",
          "min.cleanable.dirty.ratio", "0");

  private static RegistryNode node;
  private static TopicAdmin topics;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of("log.cleaner.backoff.ms", "20"));
    topics = new TopicAdmin(node.cluster());
  }

  @AfterEach
  void deleteTopic() {
    node.stopRegistries();
    topics.delete(List.of("_schemas"));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void create(int partitions, Map<String, String> configs) {
    topics.create(new NewTopic("_schemas", partitions, (short) 1, List.of(), configs));
  }

  private static String key(String subject, int version) {
    return "{'keytype':'SCHEMA','subject':'%s','version':%d,'magic':1}".formatted(subject, version);
  }

  private static String value(String subject, int version, int id, String type, String more) {
    return "{'subject':'%s','version':%d,'id':%d,'schema':'{\\'type\\': \\'%s\\'}'%s}"
        .formatted(subject, version, id, type, more);
  }

  /** The topic's records, each formatted as its key, a space and its value. */
  private static List<String> records() {
    var topic =
        new FetchRequest.FetchTopic()
            .topicId(node.cluster().topic("_schemas").id())
            .partitions(List.of(new FetchRequest.FetchPartition().partitionMaxBytes(1 << 20)));
    List<String> records = new ArrayList<>();
    for (long offset = -1, next = 0; next > offset; ) {
      offset = next;
      topic.partitions().getFirst().fetchOffset(offset);
      var data =
          node.cluster()
              .askAny(new FetchRequest().topics(List.of(topic)), FetchResponse.class)
              .responses()
              .getFirst()
              .partitions()
              .getFirst();
      assertThat(data.errorCode()).isZero();
      for (var batch : RecordBatches.withPartialTail(data.records().bytes())) {
        for (var it : batch.records(1 << 20)) {
          String value = it.value() == null ? "null" : UTF_8.decode(it.value()).toString();
          records.add((UTF_8.decode(it.key()) + " " + value).replace('"', '\''));
        }
        next = batch.nextOffset();
      }
    }
    return records;
  }

  @Test
  void recordsHaveTheUsualFormat() {
    RegistryCalls api = node.serve(DEFAULTS);
    api.register("s", "'int'").json();
    api.put("/config", "{'compatibility':'FULL'}").json();
    api.put("/mode/t", "{'mode':'READONLY'}").json();
    api.delete("/subjects/s").json();

    assertThat(records())
        .containsExactly(
            key("s", 1)
                + " {'subject':'s','version':1,'id':1,'schema':'\\'int\\'','deleted':false}",
            "{'keytype':'CONFIG','subject':null,'magic':0} {'compatibilityLevel':'FULL'}",
            "{'keytype':'MODE','subject':'t','magic':0} {'mode':'READONLY'}",
            "{'keytype':'DELETE_SUBJECT','subject':'s','magic':0} {'subject':'s','version':1}");
    assertThat(configs()).contains("cleanup.policy=compact", "min.insync.replicas=2");
  }

  private static List<String> configs() {
    return new ConfigAdmin(node.cluster())
        .describe(ConfigResource.topic("_schemas")).stream()
            .map(it -> it.name() + "=" + it.value())
            .toList();
  }

  @Test
  void anotherRegistrysTopicIsReadAndWrittenOnlyWhenTheOperatorSaysSo() {
    create(1, Map.of("cleanup.policy", "compact"));
    node.produce(
        0,
        "{'keytype':'NOOP','magic':0}",
        null,
        key("a", 1),
        value("a", 1, 21, "int", ",'ts':5"),
        key("b", 1),
        value("b", 1, 22, "long", ""),
        "{'keytype':'DELETE_SUBJECT','subject':'b','magic':0}",
        "{'subject':'b','version':1}",
        "{'keytype':'CONFIG','subject':'a','magic':0}",
        "{'compatibilityLevel':'NONE','x':1}",
        "{'keytype':'CONFIG','subject':'c','magic':0}",
        "{'validateFields':true}",
        "{'keytype':'FUTURE','magic':9}",
        "?",
        "no JSON",
        "{}",
        key(":.other:a", 1),
        value(":.other:a", 1, 21, "string", ""),
        key("x", 1),
        value("x", 1, 30, "int", ",'schemaType':'XML'"));

    RegistryCalls reader = node.serve(DEFAULTS);
    assertThat(reader.get("/subjects").text()).isEqualTo("[':.other:a','a']");
    assertThat(reader.get("/schemas/ids/21/schema").text()).isEqualTo("{'type':'int'}");
    assertThat(reader.get("/schemas/ids/22").text()).contains("long");
    assertThat(reader.register("a", "'int'").id()).as("spelt otherwise").isEqualTo(21);
    assertThat(reader.get("/mode").text()).contains("READONLY");
    assertThat(reader.register("a", "'string'").body()).contains("schema.registry.write.existing");
    assertThat(reader.put("/mode", "{'mode':'READWRITE'}").error()).isEqualTo(42205);
    assertThat(records()).hasSize(10);

    RegistryCalls writer = node.serve(WRITES_EXISTING);
    assertThat(writer.register("a", "'string'").id()).as("above the skipped one").isEqualTo(31);
    assertThat(writer.register("x", "'string'").text()).contains("'version':2");
    assertThat(writer.register("c", "'string'").body()).contains("validateFields");
    writer.delete("/subjects/a/versions/1").json();
    assertThat(records().getLast()).contains("'deleted':true", "'ts':5");
    writer.put("/config/a", "{'compatibility':'FULL'}").json();
    assertThat(records().getLast()).endsWith("{'compatibilityLevel':'FULL','x':1}");
    assertThat(reader.get("/subjects/a/versions").text()).isEqualTo("[2]");
  }

  @Test
  void noIdOrVersionComesBackAfterHardDeletionAndCompaction() {
    create(1, COMPACTED_AT_ONCE);
    String oddKey = "{'subject':'s','version':2,'magic':0,'keytype':'SCHEMA'}";
    node.produce(0, key("s", 1), value("s", 1, 1, "int", ""), oddKey, value("s", 2, 2, "int", ""));
    RegistryCalls first = node.serve(WRITES_EXISTING);
    assertThat(first.register("s", "'long'").id()).isEqualTo(3);
    for (int version : List.of(3, 2)) {
      first.delete("/subjects/s/versions/" + version).json();
      first.delete("/subjects/s/versions/" + version + "?permanent=true").json();
    }
    await(
        () -> {
          node.produce(0, "{'keytype':'NOOP','magic':0}", null);
          return records().stream().filter(it -> it.contains("'SCHEMA'")).count() == 1;
        });
    node.stopRegistries();

    RegistryCalls second = node.serve(WRITES_EXISTING);
    assertThat(second.get("/subjects/s/versions?deleted=true").text()).isEqualTo("[1]");
    assertThat(second.register("s", "'double'").text()).contains("'id':4", "'version':4");
  }

  @Test
  void anAutoCreatedTopicIsMadeSafeAndRecordsInOtherPartitionsAreNotOverlooked() {
    create(3, Map.of("unclean.leader.election.enable", "true"));
    RegistryCalls api = node.serve(DEFAULTS);
    assertThat(api.register("s", "'int'").id()).isOne();
    await(() -> configs().contains("cleanup.policy=compact"));
    assertThat(configs()).contains("unclean.leader.election.enable=false", "min.insync.replicas=2");

    node.produce(0, "stray", "text");
    assertThat(api.register("s", "'long'").id()).isEqualTo(2);
    node.produce(2, key("t", 1), value("t", 1, 9, "int", ""));
    assertThat(api.get("/schemas/ids/9").body()).contains("50001", "outside partition 0");
  }

  @Test
  void aDeletedTopicIsNoEmptyRegistry() {
    RegistryCalls api = node.serve(DEFAULTS);
    assertThat(api.register("s", "'int'").id()).isOne();
    topics.delete(List.of("_schemas"));

    assertThat(api.once("GET", "/subjects/s/versions", "").error()).isEqualTo(50301);
    assertThat(api.get("/schemas/ids/1").text()).contains("int");

    create(1, Map.of());
    assertThat(api.get("/subjects").text()).isEqualTo("[]");
    await(() -> !records().isEmpty());
    assertThat(node.serve(DEFAULTS).register("s", "'long'").id()).isEqualTo(2);
  }

  @Test
  void aSchemaThatTheHeapCannotParseIsRefused() {
    RegistryCalls api = node.serve(new StoreConfig(false, 3, 32 << 20));
    String large = "{'type':'fixed','name':'F','size':1,'doc':'" + "x".repeat(40_000) + "'}";
    api.register("large", large).json();
    ObjectNode referrer = RegistryCalls.body("'F'" + " ".repeat(30_000));
    referrer
        .putArray("references")
        .addObject()
        .put("name", "F")
        .put("subject", "large")
        .put("version", 1);

    assertThat(api.post("/subjects/s/versions", referrer).body())
        .contains("42201", "65536", "heap");
    assertThat(api.register("s", large + " ".repeat(30_000)).body()).contains("42201", "heap");
  }

  @Test
  void writesGoOnWhereOnlyTheLeaderRemembersTheLastSequenceNumber() {
    create(1, Map.of());
    RegistryCalls api = node.serve(DEFAULTS);
    api.register("s", "'int'").json();
    await(() -> configs().contains("cleanup.policy=compact"));
    node.stopRegistries();
    new ConfigAdmin(node.cluster())
        .alter(
            ConfigResource.topic("_schemas"),
            List.of(ConfigChange.set("cleanup.policy", "delete")));
    var all =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name("_schemas")
            .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(-1)));
    DeleteRecordsRequest delete = new DeleteRecordsRequest().topics(List.of(all)).timeoutMs(30_000);
    await(
        () ->
            node.cluster()
                    .askAny(delete, DeleteRecordsResponse.class)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .errorCode()
                == 0);

    assertThat(node.serve(DEFAULTS).register("t", "'long'").status()).isEqualTo(200);
  }

  @Test
  void aFullRegistryRefusesMoreAndLoadsAgain() {
    StoreConfig small = new StoreConfig(false, 3, 40_000);
    RegistryCalls api = node.serve(small);
    int count = 0;
    Reply reply = api.register("s0", avro("R0"));
    while (reply.status() == 200) {
      count++;
      reply = api.register("s" + count, avro("R" + count));
    }
    assertThat(reply.body()).contains("42205", "full");
    assertThat(node.serve(small).get("/subjects").json()).hasSize(count).isNotEmpty();
    assertThat(node.serve(new StoreConfig(false, 3, 4_000)).get("/schemas/ids/999").body())
        .contains("50001", "heap");

    api.delete("/subjects/s0").json();
    api.delete("/subjects/s0?permanent=true").json();
    api.register("s0", avro("R0")).json();
  }

  @Test
  @Tag("long")
  void aSubjectOfManyVersionsIsDeletedInSeveralBatches() {
    RegistryCalls api = node.serve(DEFAULTS);
    for (int i = 0; i < 160; i++) {
      api.register("s", avro("R", "f" + i + "?")).json();
    }
    JsonNode versions = api.delete("/subjects/s").json();

    assertThat(api.delete("/subjects/s?permanent=true").json()).hasSize(160).isEqualTo(versions);
    assertThat(api.get("/subjects?deleted=true").json()).isEmpty();
  }

  @Test
  void eachContextSkipsEachGapOnceAboveItsHighestId() {
    create(1, Map.of("cleanup.policy", "compact"));
    node.produce(0, key("a", 1), value("a", 1, 90_000_000, "int", ""));
    AtomicInteger gaps = new AtomicInteger(1_000);
    RegistryCalls api = node.serve(WRITES_EXISTING, () -> 0, gaps::get);
    assertThat(api.register("b", avro("B")).id()).isEqualTo(90_001_001);
    assertThat(api.register(":.lost:b", avro("B")).id()).isEqualTo(1_001);

    RegistryCalls restarted = node.serve(WRITES_EXISTING, () -> 0, gaps::get);
    assertThat(restarted.register("c", avro("C")).id()).isEqualTo(90_001_002);
    assertThat(restarted.register(":.lost:c", avro("C")).id()).isEqualTo(1_002);
    gaps.addAndGet(500);
    assertThat(api.register("twin", avro("B")).id()).isEqualTo(90_001_001);
    assertThat(api.register("d", avro("D")).id()).isEqualTo(90_001_503);
  }

  @Test
  void noIdComesBackAfterADeletionThatNoRegistryHasSeen() {
    int first = node.serve(DEFAULTS).register("s", "'int'").id();
    node.stopRegistries();
    topics.delete(List.of("_schemas"));

    RegistryCalls api = node.serveAfterDeletions(DEFAULTS);
    assertThat(api.register("s", "'long'").id()).isGreaterThan(first + 500_000);
    assertThat(api.get("/schemas/ids/" + first).status()).isEqualTo(404);
  }
}
