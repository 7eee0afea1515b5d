package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.avro;
import static io.barnabas.registry.RegistryCalls.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.registry.RegistryCalls.Reply;
import io.barnabas.registry.store.StoreConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that producers find the ids that another registry assigned. Each test uses its own subjects
 * and ids.
 */
@Tag("slow")
class MigrationTest {
  private static final String PROTOBUF = "'schemaType':'PROTOBUF'";
  private static final String JSON = "'schemaType':'JSON'";
  private static final String ONEOF_FIRST =
      "syntax = 'proto3'; message M { oneof o { int32 a = 1; } int32 b = 2; int32 c = 3; }";
  private static final String ONEOF_LAST =
      "syntax = 'proto3'; message M { int32 b = 2; int32 c = 3; oneof o { int32 a = 1; } }";

  private static RegistryNode node;
  private static RegistryCalls api;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of());
    api = node.serve(new StoreConfig(true, 3, 512 << 20));
    api.put("/config", "{'compatibility':'NONE'}").json();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void foreign(String subject, int version, int id, String schema, String... more) {
    node.produce(
        0,
        "{'keytype':'SCHEMA','subject':'%s','version':%d,'magic':1}".formatted(subject, version),
        body(schema, more)
            .put("subject", subject)
            .put("version", version)
            .put("id", id)
            .toString());
  }

  private static Reply lookUp(String subject, String schema, String... more) {
    return api.post("/subjects/" + subject, body(schema, more));
  }

  private static void assertFound(int id, String subject, String schema, String... more) {
    assertThat(lookUp(subject, schema, more).id()).isEqualTo(id);
    assertThat(api.register(subject, schema, more).id()).isEqualTo(id);
  }

  private static String md5(String text) throws Exception {
    var hash = ByteBuffer.wrap(MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8)));
    return new UUID(hash.getLong(), hash.getLong()).toString();
  }

  @Test
  void aOneofMayStandAnywhereButOtherFieldsKeepTheirOrder() {
    foreign("oneof", 1, 1000, ONEOF_LAST, PROTOBUF);
    assertFound(1000, "oneof", ONEOF_FIRST, PROTOBUF);
    assertFound(api.register("own", ONEOF_FIRST, PROTOBUF).id(), "own", ONEOF_LAST, PROTOBUF);

    String swapped = ONEOF_LAST.replace("b = 2; int32 c = 3", "c = 3; int32 b = 2");
    assertThat(lookUp("oneof", swapped, PROTOBUF).error()).isEqualTo(40403);
  }

  @Test
  void theExactTextWinsOverALaterVersionOfTheSameMeaning() {
    String relative = "syntax = 'proto3'; message M { M next = 1; }";
    String absolute = relative.replace("M next", ".M next");
    foreign("spelt", 1, 2000, relative, PROTOBUF);
    foreign("spelt", 2, 2001, absolute, PROTOBUF);
    api.put("/mode/imported", "{'mode':'IMPORT'}").json();
    api.register("imported", relative, PROTOBUF, "'id':2000").json();
    api.register("imported", absolute, PROTOBUF, "'id':2001").json();

    for (String subject : new String[] {"spelt", "imported", "new-subject"}) {
      assertThat(api.register(subject, relative, PROTOBUF).id()).isEqualTo(2000);
      assertFound(2000, subject, relative, PROTOBUF);
    }
    assertFound(2001, "spelt", absolute, PROTOBUF);
    assertFound(2001, "imported", absolute, PROTOBUF);
  }

  /** Confluent reformats a file before storing it, so the producer's text never matches exactly. */
  @ParameterizedTest
  @CsvSource({
    "1, message M { M m = 1; }, message M { .M m = 1; }",
    "2, option deprecated = true; option cc_enable_arenas = true;,"
        + " option cc_enable_arenas = true; option deprecated = true;",
  })
  void eachSpellingFindsItsOwnVersionInAnotherLayout(int n, String first, String second) {
    List<String> texts = List.of("syntax = 'proto3'; " + first, "syntax = 'proto3'; " + second);
    for (int i = 0; i < 2; i++) {
      foreign("layout" + n, i + 1, 2100 + 2 * n + i, texts.get(i), PROTOBUF);
    }
    for (int i = 0; i < 2; i++) {
      String sent = "/* mine */ " + texts.get(i).replace(" = ", "=");
      assertFound(2100 + 2 * n + i, "layout" + n, sent, PROTOBUF);
    }
  }

  @Test
  void aSpellingIsFoundWhereItsOneofWasMoved() {
    String oneof = "oneof o { bool b = 2; }";
    String file = "syntax = 'proto3'; message M { %s %s }";
    foreign("moved", 1, 2200, file.formatted("M m = 1;", oneof), PROTOBUF);
    foreign("moved", 2, 2201, file.formatted(".M m = 1;", oneof), PROTOBUF);
    assertFound(2200, "moved", file.formatted(oneof, "M m = 1;"), PROTOBUF);
  }

  @Test
  void anEventWithoutATypeMayJoinAOneOf() {
    List<String> references = new ArrayList<>();
    List<String> alternatives = new ArrayList<>();
    for (String event : List.of("a", "b", "c")) {
      api.register("event-" + event, "{'properties':{'%s':{}}}".formatted(event), JSON).json();
      references.add("{'name':'%s','subject':'event-%<s','version':1}".formatted(event));
      alternatives.add("{'$ref':'%s'}".formatted(event));
      Reply reply =
          api.register(
              "events", "{'oneOf':" + alternatives + "}", JSON, "'references':" + references);
      assertThat(reply.json().get("version").asInt()).isEqualTo(alternatives.size());
    }
  }

  @Test
  void aStoredTextIsFoundEvenIfItCannotBeParsed() {
    String edition = "edition = '2023'; message M {}";
    foreign("edition", 1, 3000, edition, PROTOBUF);
    assertFound(3000, "edition", edition, PROTOBUF);
  }

  @Test
  void keysThatWereSortedAreFoundInAnyOrder() {
    foreign("json", 1, 4000, "{'properties':{'a':{},'b':{}},'type':'object'}", JSON);
    assertFound(4000, "json", "{'type':'object','properties':{'b':{},'a':{}}}", JSON);
    foreign("avro", 1, 4001, "{'a':1,'b':2,'fields':[],'name':'R','type':'record'}");
    assertFound(4001, "avro", "{'type':'record','name':'R','fields':[],'b':2,'a':1}");
    assertThat(lookUp("avro", "{'type':'record','name':'R','fields':[],'b':1,'a':2}").error())
        .isEqualTo(40403);
  }

  @Test
  void fractionsThatWereWrittenAsDoublesAreFound() {
    foreign("price", 1, 4002, "{'maximum':1000.0,'minimum':0.5,'multipleOf':1e-05}", JSON);
    String price = "{'minimum':%s,'maximum':1E+3,'multipleOf':0.00001}";
    assertFound(4002, "price", price.formatted("0.50"), JSON);
    assertThat(lookUp("price", price.formatted("0.51"), JSON).error()).isEqualTo(40403);
  }

  @Test
  void aReferenceIsFoundWithItsTypeInPlace() {
    String outer = "{'type':'record','name':'Outer','fields':[{'name':'i','type':%s}]}";
    api.register("inner", avro("Inner", "x")).json();
    String references = "'references':[{'name':'Inner','subject':'inner','version':1}]";
    int id = api.register("outer", outer.formatted("'Inner'"), references).id();

    assertFound(id, "outer", outer.formatted(avro("Inner", "x")));
    assertThat(lookUp("outer", outer.formatted(avro("Inner", "y"))).error()).isEqualTo(40403);
  }

  @Test
  void aGuidCoversTheValuesOfMetadataAndRules() throws Exception {
    String metadata =
        "'metadata':{'sensitive':['z','y'],'properties':{'k':'v'},'tags':{'p':['U','T']}}";
    String rules =
        "'ruleSet':{'domainRules':[{'type':'CEL','name':'n','expr':'e','disabled':true}]}";
    foreign("guid", 1, 5000, "'int'", metadata, rules);
    // The GUID that Confluent 8.2.3's classes compute.
    String guid = "3a92f97e-aef3-7b5b-15dc-07a40ee6b183";
    // Before 0.3.0, the GUID hashed the JSON of the metadata and rules. Records may still carry
    // that GUID.
    String first =
        "'int'{'properties':{'k':'v'},'sensitive':['z','y'],'tags':{'p':['U','T']}}"
            + "{'domainRules':[{'disabled':true,'expr':'e','name':'n','type':'CEL'}]}";

    api.delete("/subjects/guid/versions/1").json();
    for (String known : new String[] {guid, md5(first.replace('\'', '"'))}) {
      assertThat(api.get("/schemas/guids/" + known).json().get("guid").asText()).isEqualTo(guid);
    }
    api.delete("/subjects/guid/versions/1?permanent=true").json();
    assertThat(api.get("/schemas/guids/" + guid).error()).isEqualTo(40403);
  }

  @Test
  void aRecordMayStateItsHash() {
    foreign("md5", 1, 6000, "'long'", "'md5':'AAAAAAAAAAEAAAAAAAAAAg=='");
    assertThat(api.get("/schemas/guids/" + new UUID(1, 2) + "/ids").text()).contains("6000");
  }

  @Test
  void anImportWithoutAReferenceMayServeOptions() {
    String text =
        "syntax = 'proto3'; import 'validate/validate.proto'; message M { string a = 1 [(validate.rules).string.min_len = 1]; %s }";
    foreign("validate", 1, 7000, text.formatted(""), PROTOBUF);
    api.put("/config/validate", "{'compatibility':'FULL'}").json();

    assertFound(7000, "validate", text.formatted("/* spelt otherwise */"), PROTOBUF);
    assertThat(api.get("/schemas/ids/7000/schema?format=serialized").body()).isBase64();
    assertThat(api.register("validate", text.formatted("int32 b = 2;"), PROTOBUF).text())
        .contains("'version':2");
  }

  /** The expected GUID comes from Confluent 8.2.3. */
  @Test
  void emptyMetadataIsPartOfTheGuid() {
    foreign("empty", 1, 8000, "'float'", "'metadata':{}");
    assertThat(api.get("/schemas/guids/9db86110-c243-edac-e777-4917e796acd8/ids").text())
        .contains("8000");
  }

  @Test
  void metadataAndRulesAreComparedByMeaning() {
    foreign(
        "meaning",
        1,
        9000,
        "'int'",
        "'metadata':{'tags':{'p':['T','U']},'properties':{'confluent:version':'1','n':'5'}}",
        "'ruleSet':{'domainRules':[{'name':'n','kind':'TRANSFORM','mode':'WRITEREAD','type':'CEL','disabled':false}]}");
    String metadata = "'metadata':{'tags':{'p':['U','T']},'properties':{'n':5},'sensitive':[]}";
    String rules =
        "'ruleSet':{'migrationRules':[],'domainRules':[{'name':'n','type':'CEL','tags':[]}]}";

    assertFound(9000, "meaning", "'int'", metadata, rules);
    assertThat(lookUp("meaning", "'int'", metadata.replace("5", "6"), rules).error())
        .isEqualTo(40403);
    assertThat(lookUp("meaning", "'int'", metadata, rules.replace("CEL", "X")).error())
        .isEqualTo(40403);
    assertThat(
            lookUp("meaning", "'int'", metadata.replace("'n'", "'confluent:version':'2','n'"))
                .error())
        .isEqualTo(40403);
    assertThat(api.register("meaning", "'long'").text()).contains("'confluent:version':'2'");
  }

  /**
   * Confluent's community server ignores rules when registering a schema, but not when looking it
   * up.
   */
  @Test
  void rulesThatAnotherRegistryDroppedMakeANewVersion() {
    foreign("dropped", 1, 9500, "'int'");
    String rules = "'ruleSet':{'domainRules':[{'name':'n','type':'CEL','expr':'true'}]}";
    assertThat(lookUp("dropped", "'int'", rules).error()).isEqualTo(40403);

    int id = api.register("dropped", "'int'", rules).id();
    assertThat(id).isNotEqualTo(9500);
    assertFound(id, "dropped", "'int'", rules);
    assertThat(api.get("/schemas/ids/9500").text()).contains("int").doesNotContain("ruleSet");
  }

  /** Each row has a submitted text, and the normalized text that Confluent 8.2.3 stored for it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          1 | enum E { option allow_alias = true; Z = 0; Y = 0; N = -1; }        | enum E { option allow_alias = true; N = -1; Y = 0; Z = 0; }
          2 | option (v.r).s = { min: 1, max: 5 }; option (v.o) = true;          | option (v.o) = true; option (v.r).s = { max: 5, min: 1 };
          3 | option (v.r) = { flat: true, text: ['a'] }; option (v.s).gt = 1.50; | option (v.r) = { flat: true, text: 'a' }; option (v.s).gt = 1.5;
          4 | option (v.r) = { min: 0x10, gt: 1e3 };                              | option (v.r) = { gt: 1000, min: 16 };
          """)
  void whatConfluentNormalizedIsFoundWithNormalize(int row, String sent, String stored) {
    String head = "syntax = 'proto3'; import 'v.proto'; message M {} ";
    String subject = "normalized" + row;
    foreign(subject, 1, 10_000 + 100 * row, head + stored, PROTOBUF);

    assertThat(lookUp(subject + "?normalize=true", head + sent, PROTOBUF).id())
        .isEqualTo(10_000 + 100 * row);
    assertThat(lookUp(subject + "?normalize=true", head + sent.replace("1", "2"), PROTOBUF).error())
        .isEqualTo(40403);
  }

  @Test
  void aNormalizedDefaultHasTheTypeOfItsField() {
    String record =
        "{'type':'record','name':'R','fields':[{'name':'f','type':'float','default':%s}]}";
    foreign("float", 1, 11_001, record.formatted("0.12345679"));
    assertThat(lookUp("float?normalize=true", record.formatted("0.123456789")).id())
        .isEqualTo(11_001);
    foreign("fraction", 1, 11_000, record.formatted("1.0"));
    assertThat(lookUp("fraction?normalize=true", record.formatted("1")).id()).isEqualTo(11_000);
    assertThat(lookUp("fraction?normalize=true", record.formatted("2")).error()).isEqualTo(40403);
  }

  @Test
  void metaProtoHasRules() {
    String text =
        "syntax = 'proto3'; import 'confluent/meta.proto'; message M { int32 a = 1 [(confluent.field_meta) = { rules: [{ name: 'n', expr: 'this > 0' }] }]; }";
    assertThat(api.register("rules", text, PROTOBUF).text()).contains("'version':1");
  }
}
