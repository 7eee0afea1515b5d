package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.avro;
import static io.barnabas.registry.RegistryCalls.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.registry.store.StoreConfig;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contexts and aliases. Each test has contexts and subjects of its own. */
@Tag("slow")
class ContextsTest {
  private static final StoreConfig STORE = new StoreConfig(true, 3, 512 << 20);
  private static final String OUTER =
      "{'type':'record','name':'Outer','fields':[{'name':'i','type':'Inner'}]}";

  private static RegistryNode node;
  private static RegistryCalls api;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of());
    api = node.serve(STORE);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String inner(String subject) {
    return "'references':[{'name':'Inner','subject':'%s','version':1}]".formatted(subject);
  }

  @Test
  void eachContextCountsItsOwnIds() {
    assertThat(api.register(":.ids1:ids", avro("A")).id()).isOne();
    assertThat(api.register(":.ids1:more", avro("B")).id()).isEqualTo(2);
    assertThat(api.register(":.ids2:more", avro("B")).id()).isOne();

    assertThat(api.get("/schemas/ids/1/schema?subject=:.ids2:").text()).isEqualTo(avro("B"));
    assertThat(api.get("/schemas/ids/1?subject=:.ids1:&fetchMaxId=true").text())
        .contains("'maxId':2", "'subject':':.ids1:ids'");
    assertThat(api.get("/schemas/ids/2?subject=:.ids2:more").error()).isEqualTo(40403);
    String guid = api.get("/subjects/:.ids2:more/versions/1").json().get("guid").asText();
    assertThat(api.get("/schemas/guids/" + guid + "/ids").text())
        .isEqualTo("[{'context':'.ids1','id':2},{'context':'.ids2','id':1}]");
    assertThat(api.get("/contexts?contextPrefix=.ids").text()).isEqualTo("['.ids1','.ids2']");
  }

  @Test
  void aNameWithoutAContextIsReadFromTheFirstThatHasIt() {
    int taken = api.register("first", avro("First")).id();
    api.put("/mode/:.far:", "{'mode':'IMPORT'}").json();
    api.register(":.far:far-value", avro("Far"), "'id':" + taken).json();

    assertThat(api.get("/schemas/ids/" + taken + "/schema?subject=far-value").text())
        .isEqualTo(avro("Far"));
    assertThat(api.get("/schemas/ids/" + taken + "/schema?subject=unknown").text())
        .isEqualTo(avro("First"));
    assertThat(api.get("/subjects/far-value/versions/latest").text()).contains("':.far:far-value'");
    assertThat(api.post("/subjects/far-value", body(avro("Far"))).id()).isEqualTo(taken);
    assertThat(api.get("/subjects/far-value/versions").error()).isEqualTo(40401);
    assertThat(api.delete("/subjects/far-value").error()).isEqualTo(40401);
  }

  @Test
  void aUrlMayNameTheContext() {
    assertThat(api.post("/contexts/.url/subjects/u/versions", body(avro("U"))).id()).isOne();
    api.register("u", avro("Other")).json();

    for (String url : List.of("/contexts/.url", "/contexts/url", "/contexts/:.url:")) {
      assertThat(api.get(url + "/subjects").text()).isEqualTo("[':.url:u']");
      assertThat(api.get(url + "/schemas/ids/1/schema").text()).isEqualTo(avro("U"));
      assertThat(api.get(url + "/schemas").json()).hasSize(1);
    }
    api.put("/contexts/.url/config", "{'compatibility':'FULL'}").json();
    assertThat(api.get("/config/:.url:").text()).contains("FULL");
    assertThat(api.get("/subjects").text()).contains("':.url:u'", "'u'");
    assertThat(api.get("/subjects?subjectPrefix=:*:u").text()).isEqualTo("[':.url:u','u']");
    assertThat(api.get("/subjects?subjectPrefix=").text()).contains("'u'").doesNotContain(":.url:");
    assertThat(api.get("/schemas").text()).doesNotContain(":.url:");
    assertThat(api.get("/contexts/a:b/subjects").error()).isEqualTo(400);
    assertThat(api.register(":.url:", avro("U")).error()).isEqualTo(42208);
    assertThat(api.register(":.__GLOBAL:u", avro("U")).error()).isEqualTo(42208);
  }

  @Test
  void settingsComeFromTheContextAndThenFromAllContexts() {
    String level = "/config/:.set:s?defaultToGlobal=true";
    api.put("/config", "{'compatibility':'NONE'}").json();
    assertThat(api.get(level).text()).contains("'BACKWARD'");
    api.put("/config/:.__GLOBAL:", "{'compatibility':'FORWARD'}").json();
    assertThat(api.get(level).text()).contains("'FORWARD'");
    api.put("/config/:.set:", "{'compatibility':'FULL'}").json();
    api.register(":.set:s", avro("S", "a")).json();
    assertThat(api.register(":.set:s", avro("S")).error()).isEqualTo(409);
    api.delete("/config/:.__GLOBAL:").json();
    api.delete("/config").json();

    assertThat(api.put("/mode/:.set:", "{'mode':'IMPORT'}").error()).isEqualTo(42205);
    api.put("/mode/:.set:", "{'mode':'READONLY'}").json();
    assertThat(api.register(":.set:t", avro("S")).error()).isEqualTo(42205);
    api.register("t", avro("S")).json();
    api.put("/mode/:.set:s", "{'mode':'READONLY'}").json();
    assertThat(api.delete("/mode/:.set:?recursive=true").text()).contains("READONLY");
    assertThat(api.get("/mode/:.set:s?defaultToGlobal=true").text()).contains("READWRITE");
  }

  @Test
  void aReferenceIsMeantInTheContextOfItsParent() {
    api.register("inner", avro("Inner", "wrong")).json();
    assertThat(api.register(":.ref:outer", OUTER, inner("inner")).error()).isEqualTo(42201);
    assertThat(api.register(":.ref:outer", OUTER, inner(":.:inner")).error()).isEqualTo(42201);
    api.register(":.ref:inner", avro("Inner", "right")).json();
    int id = api.register(":.ref:outer", OUTER, inner("inner")).id();
    api.register("own", OUTER, inner("inner")).json();
    api.register("across", OUTER, inner(":.ref:inner")).json();

    assertThat(api.get("/subjects/:.ref:outer/versions/1").text()).contains("'subject':'inner'");
    assertThat(api.register(":.ref:outer", OUTER, inner(":.ref:inner")).id()).isEqualTo(id);
    Map.of(":.ref:outer", "right", "across", "right", "own", "wrong")
        .forEach(
            (subject, field) ->
                assertThat(
                        api.get("/subjects/" + subject + "/versions/1/schema?format=resolved")
                            .text())
                    .contains(field));
    assertThat(api.get("/subjects/:.ref:inner/versions/1/referencedby").text()).contains("" + id);
    assertThat(api.delete("/subjects/:.ref:inner").error()).isEqualTo(42206);
  }

  @Test
  void anEmptyContextCanBeDeletedAndGivesNoIdAgain() {
    api.register(":.gone:s", avro("G")).json();
    api.delete("/subjects/:.gone:s").json();
    assertThat(api.delete("/contexts/.gone").error()).isEqualTo(42211);
    api.delete("/subjects/:.gone:s?permanent=true").json();
    assertThat(api.delete("/contexts/:.gone:").status()).isEqualTo(204);

    RegistryCalls other = node.serve(STORE);
    assertThat(other.get("/contexts").text()).doesNotContain(".gone");
    assertThat(other.register(":.gone:s", avro("H")).id()).isEqualTo(2);
    assertThat(api.get("/contexts").text()).contains(".gone");
  }

  @Test
  void anAliasStandsForItsTargetExceptInItsSettings() {
    api.register(":.al:real", avro("Real")).json();
    api.put("/config/:.al:near", "{'alias':'real'}").json();
    api.put("/config/remote", "{'alias':':.al:real'}").json();

    assertThat(api.register("remote", avro("Real", "x?")).text()).contains("'id':2,'version':2");
    assertThat(api.get("/subjects/:.al:near/versions").text()).isEqualTo("[1,2]");
    assertThat(api.post("/subjects/remote", body(avro("Real"))).text()).contains("':.al:real'");
    assertThat(api.get("/schemas/ids/1/schema?subject=remote").text()).isEqualTo(avro("Real"));
    assertThat(api.post("/compatibility/subjects/remote/versions", body("'int'")).text())
        .contains("false");
    assertThat(api.get("/schemas?subjectPrefix=remote&aliases=true&latestOnly=true").text())
        .contains("'aliases':['remote']");
    assertThat(api.delete("/subjects/remote/versions/2").text()).isEqualTo("2");
    assertThat(api.get("/config/remote").text()).contains("'alias':':.al:real'");
    assertThat(api.put("/config/:.al:", "{'alias':'real'}").error()).isEqualTo(422);

    api.put("/config/remote", "{'alias':null}").json();
    assertThat(api.get("/subjects/remote/versions").error()).isEqualTo(40401);
  }

  /** The console checks permissions only on the name that it passes, not on an alias's target. */
  @Test
  void theConsoleRegistersNothingThroughAnAlias() throws IOException {
    api.put("/config/mine", "{'alias':'theirs'}").json();
    SchemaText text = new SchemaText(SchemaType.AVRO, "\"int\"", List.of());
    try (Registry registry = Registry.start(node.connect(), STORE)) {
      assertThatThrownBy(() -> registry.addVersion("mine", text))
          .hasMessageContaining("alias of 'theirs'");
      assertThat(registry.versions("theirs")).isEmpty();
      registry.addVersion(":.console:theirs", text);
      assertThat(registry.versions(":.console:theirs")).containsExactly(1);
    }
  }

  @Test
  void theRecordsOfAnotherRegistryAreServed() {
    node.produce(
        0,
        "{'keytype':'CONTEXT','tenant':'default','context':'.empty','magic':0}",
        "{'tenant':'default','context':'.empty'}",
        "{'keytype':'SCHEMA','subject':':.theirs:s','version':1,'magic':1}",
        body("'int'", "'id':7000").toString(),
        "{'keytype':'CONFIG','subject':'their-alias','magic':0}",
        "{'subject':'their-alias','alias':':.theirs:s'}");

    assertThat(api.get("/contexts").text()).contains(".empty", ".theirs");
    assertThat(api.register("their-alias", "'int'").id()).isEqualTo(7000);
    assertThat(api.register("their-alias", "'long'").id()).isEqualTo(7001);
    assertThat(api.get("/schemas/ids/7000").error()).isEqualTo(40403);
  }
}
