package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A subject of each schema type, a subject's compatibility level, and a soft-deleted subject. Since
 * 0.7.0, also the registry's claim on its topic.
 */
final class KeptSchemas {
  private static final JsonMapper JSON = new JsonMapper();

  private static final AclBinding CLAIM =
      new AclBinding(
          new ResourcePattern(ResourceType.USER, "Registry:_schemas", PatternType.LITERAL),
          new AccessControlEntry(
              "Registry:_schemas", "*", AclOperation.DESCRIBE_TOKENS, AclPermissionType.ALLOW));

  private record Schema(String subject, String type, String text) {}

  /** The schemas, ordered by id. */
  private static final List<Schema> SCHEMAS =
      List.of(
          new Schema("avro", "AVRO", avro("Order")),
          new Schema(
              "protobuf", "PROTOBUF", "syntax = \"proto3\"; message Order { string item = 1; }"),
          new Schema(
              "json",
              "JSON",
              "{\"type\": \"object\", \"properties\": {\"item\": {\"type\": \"string\"}}}"));

  private static final Schema DELETED = new Schema("deleted", "AVRO", avro("Deleted"));

  private final KeptCluster cluster;

  KeptSchemas(KeptCluster cluster) {
    this.cluster = cluster;
  }

  void write() throws IOException {
    for (Schema schema : SCHEMAS) {
      register(schema);
    }
    register(DELETED);
    ask("DELETE", "/subjects/" + DELETED.subject(), "");
    ask("PUT", "/config/avro", "{\"compatibility\": \"FULL\"}");
  }

  void awaitClaim() {
    Eventually.holds(() -> !acls(CLAIM.toFilter()).isEmpty(), () -> "_schemas is not claimed");
  }

  /** To be called before the nodes start, because a registry makes a missing claim again. */
  static void checkClaimIsIn(Path folder, Mode mode) throws IOException {
    String store = mode == Mode.ZOOKEEPER ? "version-2" : "__cluster_metadata-0";
    assertThat(KeptFiles.containing(folder, CLAIM.entry().principal()))
        .anyMatch(it -> it.toString().contains("/" + store + "/"));
  }

  /** A node lists every ACL but the one that it takes for the claim. */
  void checkClaim() {
    assertThat(acls(CLAIM.toFilter())).containsExactly(CLAIM);
    assertThat(acls(AclBindingFilter.ANY)).doesNotContain(CLAIM);
  }

  private Collection<AclBinding> acls(AclBindingFilter filter) {
    return cluster.ask(admin -> admin.describeAcls(filter).values());
  }

  /** Checks that existing schemas keep their ids, and that no id is reused. */
  void writeOnAndCheck(int round) throws IOException {
    writeOnAndCheck(round, SCHEMAS.size() + 1 + round);
  }

  /** A restore skips the ids that lost schemas may have had. */
  void writeOnAndCheckRestored() throws IOException {
    writeOnAndCheck(1, SCHEMAS.size() + 2 + 100_000);
  }

  private void writeOnAndCheck(int round, int nextId) throws IOException {
    for (int id = 1; id <= SCHEMAS.size(); id++) {
      Schema schema = SCHEMAS.get(id - 1);
      assertThat(ask("GET", "/schemas/ids/" + id, "").path("schema").asText()).contains("item");
      assertThat(idFrom("/subjects/" + schema.subject(), schema)).as("%s", schema).isEqualTo(id);
      assertThat(register(schema)).as("%s", schema).isEqualTo(id);
    }
    assertThat(ask("GET", "/config/avro", "").path("compatibilityLevel").asText())
        .isEqualTo("FULL");
    assertThat(ask("GET", "/subjects", "")).map(JsonNode::asText).doesNotContain(DELETED.subject());
    assertThat(ask("GET", "/subjects?deleted=true", ""))
        .map(JsonNode::asText)
        .contains(DELETED.subject());
    assertThat(register(new Schema("new-" + round, "AVRO", avro("New" + round)))).isEqualTo(nextId);
  }

  private static String avro(String name) {
    return """
    {"type": "record", "name": "%s", "fields": [{"name": "item", "type": "string"}]}"""
        .formatted(name);
  }

  private int register(Schema schema) throws IOException {
    return idFrom("/subjects/" + schema.subject() + "/versions", schema);
  }

  private int idFrom(String path, Schema schema) throws IOException {
    Map<String, String> body = Map.of("schemaType", schema.type(), "schema", schema.text());
    return ask("POST", path, JSON.writeValueAsString(body)).path("id").asInt();
  }

  private JsonNode ask(String method, String path, String body) throws IOException {
    return JSON.readTree(cluster.askRegistry(method, path, body));
  }
}
