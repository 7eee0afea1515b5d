package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.avro;
import static io.barnabas.registry.RegistryCalls.body;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Operation;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API over HTTP, on a broker with users and ACLs. Each test has subjects of its own. */
class RegistryApiTest {
  private static RegistryNode node;
  private static RegistryCalls api;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node =
        new RegistryNode(
            folder,
            Map.of(
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "security.inter.broker.protocol", "SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required"
                        + " username=admin password=admin user_admin=admin user_ann=ann;",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin"));
    api = node.serve(RegistryNode.DEFAULTS).as("admin");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void equalSchemasShareAnIdAndAreFoundInEveryWay() {
    int id = api.register("same-a", avro("Same", "x")).id();
    assertThat(api.register("same-a", avro("Same", "x").replace(",", " , ")).id()).isEqualTo(id);
    assertThat(api.register(":.:same-b", avro("Same", "x")).id()).isEqualTo(id);

    JsonNode version = api.get("/subjects/same-a/versions/latest").json();
    assertThat(version.get("version").intValue()).isOne();
    assertThat(api.get("/subjects/same-a/versions/-1").json()).isEqualTo(version);
    assertThat(api.post("/subjects/same-a?normalize=False", body(avro("Same", "x"))).json())
        .isEqualTo(version);
    String guid = version.get("guid").textValue();
    assertThat(api.get("/schemas/guids/" + guid).json())
        .isEqualTo(api.get("/schemas/ids/" + id + "?subject=").json());
    assertThat(api.get("/schemas/guids/" + guid + "/ids").text())
        .isEqualTo("[{'context':'.','id':" + id + "}]");
    assertThat(api.get("/schemas/ids/" + id + "/schema").text()).isEqualTo(avro("Same", "x"));
    assertThat(api.get("/subjects/same-b/versions/1/schema").text()).isEqualTo(avro("Same", "x"));
    assertThat(api.get("/schemas/ids/" + id + "/subjects").text()).isEqualTo("['same-a','same-b']");
    assertThat(api.get("/schemas/ids/" + id + "/versions?offset=1").text())
        .isEqualTo("[{'subject':'same-b','version':1}]");
    assertThat(api.get("/schemas/ids/" + id + "?fetchMaxId=true").json().get("maxId").intValue())
        .isEqualTo(id);
  }

  @Test
  void anIdComesWithOneOfItsVersions() {
    api.register("use-a", avro("Use")).json();
    int id = api.register("use-a", avro("Use", "x?")).id();
    api.register("use-b", avro("Use", "x?")).json();
    String path = "/schemas/ids/" + id;

    assertThat(api.get(path).text()).contains("'subject':'use-b','version':1");
    assertThat(api.get(path).json().get("ts").longValue()).isPositive();
    assertThat(api.get(path + "?subject=use-a").text()).contains("'subject':'use-a','version':2");
    api.delete("/subjects/use-b").json();
    assertThat(api.get(path + "?subject=other").text()).contains("'subject':'use-a','version':2");
  }

  @Test
  void theServerNamesItsClusterAndVersion() {
    assertThat(api.get("/v1/metadata/id").json().at("/scope/clusters/kafka-cluster").textValue())
        .isNotEmpty()
        .isEqualTo(node.cluster().view().clusterId());
    assertThat(api.get("/v1/metadata/version").json().get("version").textValue())
        .matches("\\d+\\.\\d+.*");
  }

  @Test
  void listsAreFilteredAndPaged() {
    for (String subject : List.of("list-c", "list-a", "list-b")) {
      api.register(subject, avro("L")).json();
    }
    api.register("list-a", avro("L", "x?")).json();
    api.delete("/subjects/list-c").json();

    assertThat(api.get("/subjects?subjectPrefix=list-").text()).isEqualTo("['list-a','list-b']");
    assertThat(api.get("/subjects?subjectPrefix=:*:list-&deleted=true&offset=1&limit=1").text())
        .isEqualTo("['list-b']");
    assertThat(api.get("/subjects?subject=list-&deletedOnly=true").text()).isEqualTo("['list-c']");
    assertThat(api.get("/schemas?subjectPrefix=list-").json()).hasSize(3);
    assertThat(
            api.get("/schemas?subjectPrefix=list-&latestOnly=true")
                .json()
                .findValuesAsText("version"))
        .containsExactly("2", "1");
    assertThat(api.get("/schemas/types").text()).isEqualTo("['AVRO','PROTOBUF','JSON']");
    assertThat(api.get("/contexts?limit=1").text()).isEqualTo("['.']");
  }

  @Test
  void theLevelDecidesWhichVersionsCount() {
    api.register("level", avro("R", "a")).json();
    api.register("level", avro("R", "a", "b?")).json();
    String needsB = avro("R", "a", "b");
    String test = "/compatibility/subjects/level/versions";

    assertThat(api.post(test, body(needsB)).text()).isEqualTo("{'is_compatible':true}");
    assertThat(api.post(test + "/1?verbose=true", body(needsB)).text())
        .contains("'is_compatible':false", "Version 1: ");
    assertThat(api.get("/config/level").error()).isEqualTo(40408);
    assertThat(api.get("/config/level?defaultToGlobal=true").text()).contains("'BACKWARD'");
    assertThat(api.put("/config/level", "{'compatibility':'backward_transitive'}").text())
        .isEqualTo("{'compatibility':'BACKWARD_TRANSITIVE'}");
    assertThat(api.register("level", needsB).error()).isEqualTo(409);
    assertThat(api.delete("/config/level").text()).contains("BACKWARD_TRANSITIVE");
    assertThat(api.register("level", needsB).text()).contains("'version':3");
    assertThat(api.post("/compatibility/subjects/new/versions/latest", body(needsB)).text())
        .contains("true");
  }

  @Test
  void globalSettingsHoldWhereASubjectHasNone() {
    int id = api.register("global", avro("G")).id();
    api.put("/config", "{'compatibility':'NONE'}").json();
    api.register("global", avro("G", "x")).json();
    assertThat(api.delete("/config").text()).isEqualTo("{'compatibilityLevel':'NONE'}");
    assertThat(api.register("global", avro("G", "y")).error()).isEqualTo(409);

    api.put("/mode", "{'mode':'READONLY'}").json();
    try {
      assertThat(api.register("global", avro("G")).id()).as("known").isEqualTo(id);
      assertThat(api.register("global", avro("G", "z?")).error()).isEqualTo(42205);
      assertThat(api.delete("/subjects/global").error()).isEqualTo(42205);
      assertThat(api.get("/mode/global").error()).isEqualTo(40409);
      api.put("/mode/global", "{'mode':'READWRITE'}").json();
      api.register("global", avro("G", "z?")).json();
      api.put("/mode", "{'mode':'READONLY_OVERRIDE'}").json();
      assertThat(api.delete("/subjects/global").error()).isEqualTo(42205);
    } finally {
      api.delete("/mode").json();
    }
    assertThat(api.get("/mode").text()).isEqualTo("{'mode':'READWRITE'}");
  }

  @Test
  void deletionHasTwoStages() {
    int first = api.register("gone", avro("Gone")).id();
    int second = api.register("gone", avro("Gone", "x?")).id();
    String two = "/subjects/gone/versions/2";

    assertThat(api.delete(two + "?permanent=true").error()).isEqualTo(40407);
    assertThat(api.delete("/subjects/gone/versions/latest").text()).isEqualTo("2");
    assertThat(api.delete(two).error()).isEqualTo(40406);
    assertThat(api.get(two).error()).isEqualTo(40402);
    assertThat(api.get(two + "?deleted=true").id()).isEqualTo(second);
    assertThat(api.get("/schemas/ids/" + second).status()).isEqualTo(200);
    assertThat(api.delete(two + "?permanent=true").text()).isEqualTo("2");
    assertThat(api.get("/schemas/ids/" + second).error()).isEqualTo(40403);
    assertThat(api.register("gone", avro("Gone", "y?")).text())
        .contains("'id':" + (second + 1), "'version':3");

    api.put("/config/gone", "{'compatibility':'FULL'}").json();
    assertThat(api.delete("/subjects/gone?permanent=true").error()).isEqualTo(40405);
    assertThat(api.delete("/subjects/gone").text()).isEqualTo("[1,3]");
    assertThat(api.delete("/subjects/gone").error()).isEqualTo(40404);
    assertThat(api.get("/config/gone").error()).isEqualTo(40408);
    assertThat(api.get("/subjects/gone/versions").error()).isEqualTo(40401);
    assertThat(api.post("/subjects/gone?deleted=true", body(avro("Gone"))).id()).isEqualTo(first);
    assertThat(api.delete("/subjects/gone?permanent=true").text()).isEqualTo("[1,3]");
    assertThat(api.delete("/subjects/gone").error()).isEqualTo(40401);
    assertThat(api.register("gone", avro("Gone")).text())
        .contains("'id':" + (second + 2), "'version':1");
  }

  @Test
  void whatIsReferredToCannotBeDeleted() {
    String user = "{'type':'record','name':'User','fields':[{'name':'part','type':'Part'}]}";
    String reference = "'references':[{'name':'Part','subject':'part','version':-1}]";
    assertThat(api.register("user", user, reference).error()).isEqualTo(42201);
    api.register("part", avro("Part")).json();
    int id = api.register("user", user, reference).id();

    assertThat(api.get("/schemas/ids/" + id).text()).contains("'subject':'part','version':1");
    assertThat(api.get("/subjects/part/versions/1/referencedby").text()).isEqualTo("[" + id + "]");
    assertThat(api.delete("/subjects/part").error()).isEqualTo(42206);
    assertThat(api.delete("/subjects/part/versions/1").error()).isEqualTo(42206);
    api.delete("/subjects/user").json();
    api.delete("/subjects/part").json();
    assertThat(api.register("user2", user, reference.replace("-1", "1")).error()).isEqualTo(42201);
    assertThat(api.delete("/subjects/part?permanent=true").error()).isEqualTo(42206);
    api.delete("/subjects/user?permanent=true").json();
    api.delete("/subjects/part?permanent=true").json();
  }

  @Test
  void anImportKeepsIdsAndVersionsAndOverwritesNothing() {
    int taken = api.register("import", avro("Before")).id();
    int id = taken + 100;
    assertThat(api.register("import", avro("I"), "'id':" + id).error()).isEqualTo(42205);
    assertThat(api.put("/mode/import", "{'mode':'IMPORT'}").error()).isEqualTo(42205);
    api.put("/mode/import?force=true", "{'mode':'IMPORT'}").json();

    assertThat(api.register("import", avro("I")).error()).isEqualTo(42205);
    assertThat(api.register("import", avro("I"), "'id':" + taken).error()).isEqualTo(42205);
    assertThat(api.register("import", avro("I"), "'id':" + id, "'version':1").error())
        .isEqualTo(42205);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(api.register("import", avro("I"), "'id':" + id, "'version':7").id()).isEqualTo(id);
    }
    assertThat(api.delete("/mode/import").text()).contains("IMPORT");
    assertThat(api.register("import", avro("I", "x?")).text())
        .contains("'id':" + (id + 1), "'version':8");
  }

  @Test
  void metadataAndRulesAreKeptAndInherited() {
    String rules = "'ruleSet':{'domainRules':[{'expr':'true','name':'r'}]}";
    api.register("contract", avro("C"), "'metadata':{'properties':{'major':'1','team':'a'}}", rules)
        .json();
    api.register("contract", avro("C", "x?")).json();
    assertThat(api.get("/subjects/contract/versions/2").text()).contains("'team':'a'", rules);

    String next = "'metadata':{'properties':{'major':'2','team':'a'}}";
    assertThat(api.register("contract", avro("C", "y"), next).error()).isEqualTo(409);
    api.put("/config/contract", "{'compatibilityGroup':'major'}").json();
    api.register("contract", avro("C", "y"), next).json();
    assertThat(api.get("/subjects/contract/metadata?key=team&value=a&key=major&value=1").text())
        .contains("'version':2");
  }

  @Test
  void normalizationAndFormatsApplyToAllTypes() {
    String json = "'schemaType':'JSON'";
    int id = api.register("normal", "{'type':'string','title':'t'}", json).id();
    JsonNode reordered = body("{'title':'t','type':'string'}", json);
    assertThat(api.post("/subjects/normal", reordered).error()).isEqualTo(40403);
    assertThat(api.post("/subjects/normal?normalize=true", reordered).id()).isEqualTo(id);
    api.put("/config/normal", "{'normalize':true}").json();
    assertThat(api.post("/subjects/normal/versions", reordered).id()).isEqualTo(id);

    String proto = "'schemaType':'PROTOBUF'";
    id = api.register("proto", "syntax = 'proto3'; message M { int32 a = 1; }", proto).id();
    String descriptor = api.get("/schemas/ids/" + id + "/schema?format=serialized").body();
    assertThat(descriptor).isBase64();
    assertThat(api.register("proto", descriptor, proto).id()).isEqualTo(id);
  }

  @Test
  void badInputIsNamed() {
    assertThat(api.register("bad", "{'type':'nothing'}").error()).isEqualTo(42201);
    assertThat(api.register("bad", avro("B"), "'schemaType':'XML'").body()).contains("schemaType");
    assertThat(api.register("bad", avro("B"), "'references':[{}]").body())
        .contains("references[0].name");
    assertThat(api.register("bad", avro("B"), "'metadata':3").body()).contains("metadata");
    assertThat(api.register("bad", avro("B"), "'version':4").body()).contains("next version is 1");
    assertThat(api.register("bad", avro("B"), "'schemaTagsToAdd':[{}]").error()).isEqualTo(422);
    assertThat(api.call("POST", "/subjects/bad/versions", "[]").error()).isEqualTo(400);
    assertThat(api.call("POST", "/subjects/bad/versions", "{}").error()).isEqualTo(42201);
    assertThat(api.register("a%0Ab", avro("B")).error()).isEqualTo(42208);
    assertThat(api.register(":.other::.third:bad", avro("B")).error()).isEqualTo(42208);
    assertThat(api.get("/schemas/ids/1?subject=:.other:").error()).isEqualTo(40403);
    assertThat(api.get("/subjects/bad/versions/0").error()).isEqualTo(42202);
    assertThat(api.get("/subjects/bad/versions/1").error()).isEqualTo(40401);
    assertThat(api.get("/schemas/ids/x").error()).isEqualTo(40403);
    assertThat(api.put("/config/bad", "{'compatibility':'SOME'}").error()).isEqualTo(42203);
    assertThat(api.put("/config/bad", "{'validateFields':true}").body())
        .contains("'validateFields' is not supported");
    assertThat(api.put("/mode/bad", "{'mode':'SOME'}").error()).isEqualTo(42204);
    assertThat(api.get("/associations/resources/-/bad").error()).isEqualTo(404);
  }

  @Test
  void aSubjectHasTheAclsOfItsTopic() {
    int secret = api.register("secret-value", avro("Secret")).id();
    RegistryCalls ann = api.as("ann");
    assertThat(api.as("").get("/subjects").error()).isEqualTo(40101);
    assertThat(ann.register("ann-value", avro("Ann")).error()).isEqualTo(40301);
    allow(Operation.WRITE);
    RegistryNode.await(() -> ann.register("ann-value", avro("Ann")).status() == 200);
    int own = api.register("secret-key", avro("Ann")).id();

    assertThat(ann.get("/subjects").text()).isEqualTo("['ann-value']");
    assertThat(ann.get("/schemas").json()).hasSize(1);
    assertThat(ann.get("/schemas/ids/" + own + "/subjects").text()).isEqualTo("['ann-value']");
    String reference = "'references':[{'name':'Secret','subject':'secret-value','version':1}]";
    assertThat(
            List.of(
                ann.get("/schemas/ids/" + secret),
                ann.get("/subjects/secret-value/versions/1"),
                ann.get("/subjects/missing/versions"),
                ann.get("/config/secret-value"),
                ann.post("/compatibility/subjects/secret-value/versions", body(avro("X"))),
                ann.register("ann-key", avro("X"), reference),
                ann.delete("/subjects/ann-value"),
                ann.delete("/subjects/ann-value/versions/1"),
                ann.put("/config/ann-value", "{'compatibility':'NONE'}"),
                ann.delete("/mode/ann-value")))
        .allMatch(reply -> reply.error() == 40301);

    allow(Operation.ALTER_CONFIGS);
    RegistryNode.await(() -> ann.put("/mode/ann-key", "{'mode':'IMPORT'}").status() == 200);
    assertThat(ann.register("ann-key", avro("X"), "'id':2147483647").error()).isEqualTo(40301);
    assertThat(ann.put("/config", "{'compatibility':'NONE'}").error()).isEqualTo(40301);
    assertContextsAndAliasesGiveNoRights(ann);
    assertThat(node.broker().observed().audit())
        .map(event -> event.kind() + " " + event.principal() + " " + event.what())
        .contains(
            "CHANGED User:ann register a schema in subject ann-value (schema registry)",
            "CHANGED User:ann alter the mode of subject ann-key (schema registry)",
            "REFUSED User:ann DESCRIBE Schema " + secret + " (schema registry)");
  }

  private static void assertContextsAndAliasesGiveNoRights(RegistryCalls ann) {
    api.register(":.ann:secret-value", avro("Hidden")).json();
    api.put("/config/ann-alias", "{'alias':'secret-value'}").json();
    ann.register(":.mine:ann-value", avro("Ann")).json();
    assertThat(ann.get("/contexts").text()).isEqualTo("['.','.mine']");
    assertThat(
            List.of(
                ann.get("/subjects/:.ann:secret-value/versions/1"),
                ann.get("/contexts/ann/schemas/ids/1"),
                ann.get("/subjects/ann-alias/versions/1"),
                ann.register("ann-alias", avro("Secret")),
                ann.delete("/subjects/ann-alias"),
                ann.put("/config/ann-other", "{'alias':'secret-value'}"),
                ann.put("/config/:.mine:", "{'compatibility':'NONE'}"),
                ann.delete("/contexts/.mine")))
        .allMatch(reply -> reply.error() == 40301);
  }

  private static void allow(Operation operation) {
    new AclAdmin(node.cluster())
        .create(
            List.of(
                new AclCreation()
                    .resourceType((byte) 2)
                    .resourceName("ann")
                    .resourcePatternType((byte) 3)
                    .principal("User:ann")
                    .host("*")
                    .operation(operation.id())
                    .permissionType((byte) 3)));
  }
}
