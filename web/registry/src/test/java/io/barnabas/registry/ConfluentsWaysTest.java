package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.avro;
import static io.barnabas.registry.RegistryCalls.body;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests compatibility with undocumented behaviour of Confluent's registry. */
class ConfluentsWaysTest {
  private static RegistryNode node;
  private static RegistryCalls api;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of());
    api = node.serve(RegistryNode.DEFAULTS);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void everyViewOfASchemaSaysItsTypeItsTimeAndWhetherItIsDeleted() {
    var registered = api.register("seen", avro("Seen")).json();
    List<String> views =
        List.of(
            "/schemas/ids/" + registered.get("id"),
            "/schemas/guids/" + registered.get("guid").textValue(),
            "/subjects/seen/versions/1?deleted=true",
            "/schemas?subjectPrefix=seen&deleted=true");
    for (String view : views) {
      assertThat(api.get(view).text()).contains("'deleted':false", "'ts':", "'schemaType':'AVRO'");
    }
    api.delete("/subjects/seen").json();
    views.forEach(view -> assertThat(api.get(view).text()).contains("'deleted':true", "'ts':"));
  }

  @Test
  void aTypeThatIsWrappedOrUsedEarlyIsServedAsEveryParserReadsIt() {
    String record =
        "{'type':'record','name':'R','fields':[{'name':'a','type':%s},{'name':'b','type':%s}]}";
    String color = "{'type':'enum','name':'Color','symbols':['RED']}";
    String sent = record.formatted("{'type':'Color'}", color);
    String standard = record.formatted(color, "'Color'");
    int id = api.register("early", sent).id();

    assertThat(api.get("/schemas/ids/" + id + "/schema").text()).isEqualTo(standard);
    assertThat(api.post("/subjects/early", body(sent)).id()).isEqualTo(id);
    assertThat(api.register("early", standard).id()).isEqualTo(id);
  }

  @Test
  void aReferenceMayQuoteItsVersionAndIsQualifiedOnRequest() {
    api.register(":.c:part", avro("Part")).json();
    api.register(
            ":.c:whole",
            "['null','Part']",
            "'references':[{'name':'Part','subject':'part','version':'1'}]")
        .json();
    String path = "/subjects/:.c:whole/versions/1";

    assertThat(api.get(path).text()).contains("'subject':'part','version':1");
    assertThat(api.get(path + "?referenceFormat=qualified").text()).contains("':.c:part'");
  }

  @Test
  void aConfigComesBackWholeAndNullClearsAField() {
    String path = "/config/set";
    assertThat(api.put(path, "{'compatibilityGroup':'g','validateFields':false}").text())
        .isEqualTo("{'compatibilityGroup':'g','validateFields':false}");
    assertThat(
            api.put(path, "{'compatibilityGroup':null,'compatibility':'NONE','normalize':'true'}")
                .text())
        .isEqualTo("{'validateFields':false,'normalize':true,'compatibility':'NONE'}");
    api.put(path, "{'compatibility':null}").json();
    assertThat(api.get(path).text()).contains("BACKWARD").doesNotContain("compatibilityGroup");
    assertThat(api.put(path, "{'normalize':'yes'}").error()).isEqualTo(422);
  }

  @Test
  void aLevelIsNotClearedByANullUnderItsOtherName() {
    String path = "/config/both";
    api.put(path, "{'compatibility':'FULL','compatibilityLevel':null}").json();
    api.put(path, "{'normalize':true,'compatibilityLevel':null}").json();
    assertThat(api.get(path).text()).contains("FULL");
    api.put(path, "{'compatibilityLevel':'NONE','compatibility':null}").json();
    assertThat(api.get(path).text()).contains("NONE");
  }

  @Test
  void nullClearsAMode() {
    api.put("/mode/:.m:s", "{'mode':'READONLY'}").json();
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(api.put("/mode/:.m:s", "{'mode':null}").text()).isEqualTo("{}");
      assertThat(api.get("/mode/:.m:s").error()).isEqualTo(40409);
    }
    assertThat(api.delete("/mode/:.m:?recursive=true").text()).isEqualTo("{}");
  }

  @Test
  void anImportBringsBackASoftDeletedVersionButOnlyAsItWas() {
    int id = api.register("back", avro("Back")).id();
    api.delete("/subjects/back").json();
    api.put("/mode/back", "{'mode':'IMPORT'}").json();

    assertThat(api.register("back", avro("Back"), "'id':9000", "'version':1").error())
        .isEqualTo(42205);
    assertThat(api.register("back", avro("Other"), "'id':" + id, "'version':1").error())
        .isEqualTo(42205);
    assertThat(api.register("back", avro("Back"), "'id':" + id, "'version':1").id()).isEqualTo(id);
    assertThat(api.get("/subjects/back/versions").text()).isEqualTo("[1]");
    assertThat(node.serve(RegistryNode.DEFAULTS).get("/subjects/back/versions").text())
        .isEqualTo("[1]");
  }

  @Test
  void aVerboseTestGivesAnInvalidSchemaAsItsReason() {
    String path = "/compatibility/subjects/tested/versions/latest";
    assertThat(api.post(path, body("'Nope'")).error()).isEqualTo(42201);
    assertThat(api.post(path + "?verbose=true", body("'Nope'")).text())
        .contains("'is_compatible':false", "Nope");
  }

  @Test
  void theDeploymentHasNoAttributes() {
    assertThat(api.get("/v1/metadata/deployment").text()).isEqualTo("{'attributes':[]}");
  }
}
