package io.barnabas.cli.front;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.endtoend.TestBroker;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code import-kafka --check --schemas} on a topic written by another schema registry. */
class ImportSchemasTest {
  private TestBroker broker;
  private Cluster cluster;

  @BeforeEach
  void start(@TempDir Path folder) {
    broker = TestBroker.start(folder);
    cluster =
        new Cluster(
            ClientConfig.from(
                new ClientProperties(Map.of("bootstrap.servers", broker.server())), "test"));
  }

  @AfterEach
  void stop() {
    cluster.close();
    broker.close();
  }

  private ToolRun check() {
    return ToolRun.of(
        BarnabasCommand::create,
        "import-kafka",
        "--check",
        "--schemas",
        "--bootstrap-server",
        broker.server());
  }

  private void produce(String key, String value) {
    try (Producer<String, String> producer =
        Producer.open(
            cluster, new ClientProperties(Map.of()), Serializer.string(), Serializer.string())) {
      producer
          .send(
              new ProducerRecord<>(
                  "_schemas", 0, null, key.replace('\'', '"'), value.replace('\'', '"'), List.of()))
          .await();
    }
  }

  private void schema(String subject, int version, int id, String type, String text, String more) {
    produce(
        "{'keytype':'SCHEMA','subject':'%s','version':%d,'magic':1}".formatted(subject, version),
        "{'id':%d,'schemaType':'%s','schema':%s%s}"
            .formatted(id, type, JsonNodeFactory.instance.textNode(text.replace('\'', '"')), more));
  }

  private void setting(String kind, String subject, String value) {
    produce("{'keytype':'%s','subject':'%s','magic':0}".formatted(kind, subject), value);
  }

  @Test
  void a_topic_without_differences_passes_and_a_missing_one_is_not_created() {
    assertThat(check().err()).contains("no topic _schemas");
    assertThat(check().err()).contains("no topic _schemas");

    schema("fine", 1, 1, "AVRO", "'int'", "");
    schema("fine", 2, 2, "AVRO", "'long'", "");
    schema(":.other:fine", 1, 1, "PROTOBUF", "import 'validate/validate.proto'; message M {}", "");
    setting("CONFIG", "alias", "{'alias':'fine'}");
    ToolRun run = check();
    assertThat(run.out()).contains("2 subjects with 3 versions", "No subject would behave");
    assertThat(run.exitCode()).isZero();
    assertThat(ToolRun.of(BarnabasCommand::create, "import-kafka", "--check").err())
        .contains("log directories");
  }

  @Test
  void every_subject_that_differs_is_named_with_the_reason() {
    schema("fine", 1, 1, "AVRO", "'int'", "");
    schema("a-xml", 1, 2, "XML", "<a/>", "");
    schema("b-edition", 1, 3, "PROTOBUF", "edition = '2023'; message M {}", "");
    schema("c-name", 1, 4, "AVRO", "{'type':'fixed','name':'a-b','size':1}", "");
    schema("d-step", 1, 5, "JSON", "{'properties':{'a':{'default':1}}}", "");
    schema("d-step", 2, 6, "JSON", "{'properties':{'a':{'default':1}},'required':['a']}", "");
    schema("e-spelt", 1, 7, "PROTOBUF", "message M { optional M m = 1; }", "");
    schema("e-spelt", 2, 8, "PROTOBUF", "message M { optional .M m = 1; }", "");
    schema("f-id", 1, 9, "AVRO", "'bytes'", "");
    schema("winner", 1, 9, "AVRO", "'string'", "");
    schema("g-rule", 1, 10, "AVRO", "'int'", ",'ruleSet':{'domainRules':[{'type':'ENCRYPT'}]}");
    schema("h-map", 1, 11, "PROTOBUF", "message M { map<int32, M> m = 1; message N {} }", "");
    setting("CONFIG", ":.i:", "{'compatibilityLevel':'FULL','defaultMetadata':{'tags':{}}}");
    setting("CONFIG", ":.i:own", "{'normalize':true}");
    setting("MODE", "j-mode", "{'mode':'FORWARD'}");
    setting("ASSOC", "k-\\u001b", "{}");

    ToolRun run = check();
    assertThat(run.exitCode()).isOne();
    assertThat(run.out())
        .doesNotContain("fine", "\u001b")
        .containsSubsequence(
            List.of(
                ":.i::",
                "defaultMetadata",
                ":.i:own:",
                "inherits compatibilityLevel=FULL",
                "a-xml:",
                "schemaType must be",
                "b-edition:",
                "not compared",
                "c-name:",
                "a new version like it",
                "d-step:",
                "from version 1 to 2",
                "e-spelt:",
                "only in formatting",
                "f-id:",
                "'winner'",
                "g-rule:",
                "key registry",
                "h-map:",
                "after a map",
                "j-mode:",
                "READONLY, not FORWARD",
                "k-?:",
                "key type",
                "differently: 12."));
  }
}
