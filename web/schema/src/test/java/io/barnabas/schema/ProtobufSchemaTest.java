package io.barnabas.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufSchemaTest {
  private static final String PROTO3 = "syntax = 'proto3'; ";

  private final Schemas protobuf = new Schemas(SchemaType.PROTOBUF);

  /**
   * Each {@code .base64} resource is protoc 35's output for the {@code .proto} of the same name.
   */
  private static ProtobufSchema resource(String name) throws Exception {
    try (InputStream in = ProtobufSchemaTest.class.getResourceAsStream(name)) {
      var text =
          new SchemaText(SchemaType.PROTOBUF, new String(in.readAllBytes(), UTF_8), List.of());
      return (ProtobufSchema) SchemaParser.parse(text, ReferenceResolver.NONE);
    }
  }

  private static FileDescriptorProto decode(String base64) throws IOException {
    return FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(base64));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "legacy"})
  void textAndProtocsDescriptorAreOneSchema(String name) throws Exception {
    ProtobufSchema text = resource(name + ".proto");
    ProtobufSchema compiled = resource(name + ".base64");
    var printed = (ProtobufSchema) SchemaParser.parse(compiled.canonical(), protobuf);
    var uncounted =
        new SchemaText(
            SchemaType.PROTOBUF, printed.file().asNormalizingWriterCounts(true), List.of());
    assertThat(SchemaParser.parse(uncounted, protobuf).normalized()).isEqualTo(text.normalized());
    // The two forms of shop differ: only the descriptor declares map entries, and shop has messages
    // after them.
    assertThat(text.normalized().equals(compiled.normalized())).isEqualTo(name.equals("legacy"));
    assertThat(text.canonical().equals(compiled.canonical())).isEqualTo(name.equals("legacy"));
    assertThat(protobuf.parse(compiled.formatted("serialized")).canonical())
        .isEqualTo(compiled.canonical());
    assertThat(protobuf.parse(text.formatted("serialized")).normalized())
        .isEqualTo(text.normalized());
    protobuf.assertStable(text);
  }

  /** Stored ids depend on this text. */
  @ParameterizedTest
  @ValueSource(strings = {"shop", "legacy"})
  void theCanonicalTextStaysAsItIs(String name) throws Exception {
    try (InputStream in = getClass().getResourceAsStream(name + ".canonical.proto")) {
      assertThat(resource(name + ".proto").canonical().schema())
          .isEqualTo(new String(in.readAllBytes(), UTF_8));
    }
  }

  @Test
  void messagesKeepTheirIndexesAmongMapEntries() throws Exception {
    ProtobufSchema shop = resource("shop.proto");
    assertThat(shop.descriptor().getMessageTypes().getFirst().getNestedTypes())
        .extracting(Descriptor::getName)
        .containsExactly("Line", "LinesBySkuEntry", "Between", "HistoryEntry", "Last");
    var normalized = (ProtobufSchema) SchemaParser.parse(shop.normalized(), protobuf);
    assertThat(normalized.descriptor().getMessageTypes().getFirst().getNestedTypes())
        .extracting(Descriptor::getName)
        .containsExactly("Line", "Between", "Last", "HistoryEntry", "LinesBySkuEntry");
  }

  @Test
  void aMapMayBeSpelledOutAsTheJavaClientDoes() throws Exception {
    String spelled =
        "message M { repeated .M.TagsEntry tags = 1; message TagsEntry { option map_entry = true; string key = 1; int32 value = 2; } }";
    assertThat(protobuf.parse(PROTO3 + spelled).canonical())
        .isEqualTo(
            protobuf.parse(PROTO3 + "message M { map<string, int32> tags = 1; }").canonical());
  }

  @Test
  void normalizationSortsImportsFieldsAndOptions() throws Exception {
    String any = "import 'google/protobuf/any.proto';";
    String empty = "import 'google/protobuf/empty.proto';";
    ParsedSchema one =
        protobuf.parse(
            PROTO3
                + any
                + empty
                + "option go_package = 'g'; option java_package = 'j'; message M { int32 a = 1; M b = 2; }");
    ParsedSchema other =
        protobuf.parse(
            PROTO3
                + empty
                + any
                + "option java_package = 'j'; option go_package = 'g'; message M { .M b = 2; int32 a = 1; }");
    assertThat(one.canonical()).isNotEqualTo(other.canonical());
    assertThat(one.normalized()).isEqualTo(other.normalized());
  }

  @Test
  void anOptionsValueMayNameAnExtensionRelatively() throws Exception {
    ParsedSchema schema =
        protobuf.parse(
            """
        package p; import 'google/protobuf/descriptor.proto';
        message Rule { extensions 1; }
        extend Rule { optional string note = 1; }
        extend google.protobuf.FileOptions { optional Rule rule = 5000; }
        option (rule) = { [note]: '[note]: \\X41$1' };
        """);
    assertThat(schema.canonical().schema()).contains("(p.rule) = { [p.note]: \"[note]: A$1\" }");
    protobuf.assertStable(schema);
  }

  @Test
  void anOptionThatNothingDefinesStaysInTheTextOnly() throws Exception {
    ParsedSchema schema =
        protobuf.parse(
            PROTO3 + "message M { int32 a = 1 [(my.rule).range = { min: 1 tags: ['x'] }]; }");
    assertThat(schema.canonical().schema())
        .contains("[(my.rule).range = { min: 1 tags: [\"x\"] }]");
    assertThat(decode(schema.formatted("serialized")).toString()).doesNotContain("uninterpreted");
    protobuf.assertStable(schema);
  }

  @ParameterizedTest
  @CsvSource({
    "google/protobuf, any api descriptor duration empty field_mask source_context struct timestamp type wrappers",
    "google/type, calendar_period color date datetime dayofweek decimal expr fraction interval latlng localized_text money month phone_number postal_address quaternion timeofday",
    "confluent, meta type/decimal type/variant types/decimal"
  })
  void standardImportsNeedNoReference(String folder, String names) throws Exception {
    for (String name : names.split(" ")) {
      String path = folder + "/" + name + ".proto";
      var schema = (ProtobufSchema) protobuf.parse(PROTO3 + "import '" + path + "';");
      FileDescriptor file = schema.descriptor().getDependencies().getFirst();
      assertThat(file.getName()).isEqualTo(path);
      assertThat(file.getMessageTypes().size() + file.getEnumTypes().size()).isPositive();
    }
  }

  @Test
  void referencesMayBeTextOrDescriptorsAndAreCompared() throws Exception {
    String root =
        PROTO3
            + "import 'left.proto'; import 'right.proto'; message M { Left l = 1; Right r = 2; }";
    protobuf
        .with(
            "base.proto",
            protobuf.parse(PROTO3 + "message Base { int32 id = 1; }").formatted("serialized"))
        .with(
            "left.proto",
            PROTO3 + "import 'base.proto'; message Left { Base b = 1; }",
            "base.proto")
        .with(
            "right.proto",
            PROTO3 + "import 'base.proto'; message Right { Base b = 1; }",
            "base.proto");
    ParsedSchema old = protobuf.parse(root, "right.proto", "left.proto");
    protobuf.assertStable(old);
    protobuf.with("base.proto", PROTO3 + "message Base { string id = 1; }");
    Schemas.assertReason(
        protobuf.parse(root, "left.proto", "right.proto").whyCannotRead(old), "Base.id (field 1)");
  }

  @Test
  void editionsAreRefusedInBothForms() {
    protobuf.assertInvalid("editions are not supported", "// new\nedition = '2023'; message M {}");
    var file =
        FileDescriptorProto.newBuilder()
            .setSyntax("editions")
            .setEdition(DescriptorProtos.Edition.EDITION_2023);
    protobuf.assertInvalid(
        "editions are not supported",
        Base64.getEncoder().encodeToString(file.build().toByteArray()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      message M { Nope a = 1; }                      | M.a: "Nope" is not defined
      message M { int32 a = 1; int32 b = 1; }        | M.b: Field number 1 has already been used
      message M { int32 a = 0; }                     | M.a
      message M { int32 a = 536870912; }             | M.a has a number above
      message M { reserved 1 to 3; int32 a = 2; }    | M.a has a reserved number
      message M { reserved 'a'; int32 a = 2; }       | M.a has a reserved name
      message M { map<float, int32> a = 1; }         | M.AEntry is a map's entry
      message M { int32 a = 1 [deprecated = 7]; }    | an option of M.a has an invalid value
      message M { optional group G = 1 {} }          | G is a group
      import 'other.proto'; message M { Other o = 1; }                        | "other.proto" is neither a standard file nor
      import '../protobuf/confluent/meta.proto'; message M { confluent.Meta m = 1; }     | is neither a standard file nor
      message M { int32 a = 1 }                      | line 1: expected ';'
      message M { /* open                            | line 1: unterminated comment
      option go_package = 'open                      | line 1: unterminated string
      """)
  void whatIsInvalidIsNamed(String body, String message) {
    protobuf.assertInvalid(message, PROTO3 + body);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "enum E { A = 1; }",
        "enum E { A = 0; B = 0; }",
        "message M { int32 a = 1 [default = 1]; }"
      })
  void whatConfluentTakesAndCanReadIsTakenThoughProtocRefusesIt(String body) throws Exception {
    protobuf.assertStable(protobuf.parse(PROTO3 + body));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "garbage", "AAAA", "{'type':'string'}"})
  void otherTextIsNoSchema(String text) {
    protobuf.assertInvalid("schema", text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      int32 a = 1; string b = 2;            | int32 a = 1;               |
      int32 a = 1;                          | int32 a = 1; string b = 2; |
      uint64 renamed = 1;                   | bool a = 1;                |
      enum E { X = 0; } E a = 1;            | int32 a = 1;               |
      bytes a = 1;                          | string a = 1;              |
      repeated string a = 1;                | string a = 1;              |
      optional int32 a = 1;                 | int32 a = 1;               |
      map<string, int64> b = 1;             | map<string, int32> a = 1;  |
      oneof o { int32 a = 1; int32 b = 2; } | int32 a = 1;               |
      message N {}                          | int32 a = 1;               |
      sint32 a = 1;                         | int32 a = 1;               | M.a (field 1): the reader's sint32 cannot take the writer's int32
      float a = 1;                          | fixed32 a = 1;             | FIELD_SCALAR_KIND_CHANGED
      M a = 1;                              | bytes a = 1;               | FIELD_KIND_CHANGED
      int32 a = 1;                          | repeated int32 a = 1;      | FIELD_NUMERIC_LABEL_CHANGED
      map<string, string> a = 1;            | map<string, int32> a = 1;  | M.AEntry.value
      message N {} N a = 1;                 | M a = 1;                   | FIELD_NAMED_TYPE_CHANGED
      int32 a = 1;                          | message N {}               | M.N: the reader lacks this message
      oneof o { int32 a = 1; int32 b = 2; } | int32 a = 1; int32 b = 2;  | MULTIPLE_FIELDS_MOVED_TO_ONEOF
      oneof o { int32 a = 1; }              | oneof o { int32 a = 1; int32 b = 2; } | ONEOF_FIELD_REMOVED
      oneof o { int32 a = 1; } int32 b = 2; | oneof o { int32 a = 1; int32 b = 2; } |
      oneof o { int32 a = 1; } oneof p { int32 b = 2; } | oneof o { int32 a = 1; int32 b = 2; } |
      oneof renamed { int32 a = 1; }        | oneof o { int32 a = 1; int32 b = 2; } | ONEOF_FIELD_REMOVED
      int32 a = 1;                          | oneof o { int32 a = 1; int32 b = 2; } | ONEOF_FIELD_REMOVED
      int32 c = 3;                          | oneof o { int32 a = 1; int32 b = 2; } |
      oneof renamed { string a = 1; }       | oneof o { int32 a = 1; }   | FIELD_SCALAR_KIND_CHANGED
      repeated int32 a = 1;                 | int32 a = 1;               |
      repeated int32 a = 1;                 | optional int32 a = 1;      | FIELD_NUMERIC_LABEL_CHANGED
      """)
  void fieldsEvolveByTheDocumentedRules(String reader, String writer, String reason)
      throws Exception {
    Schemas.assertReason(
        protobuf.whyCannotRead(
            PROTO3 + "message M {" + reader + "}", PROTO3 + "message M {" + writer + "}"),
        reason);
  }

  @Test
  void requiredFieldsExtensionsAndThePackageCount() throws Exception {
    Schemas.assertReason(
        protobuf.whyCannotRead(
            "message M { required int32 a = 1; }", "message M { optional int32 a = 1; }"),
        "REQUIRED_FIELD_ADDED");
    Schemas.assertReason(
        protobuf.whyCannotRead("package a; message M {}", "package b; message M {}"),
        "PACKAGE_CHANGED");
    String extended = "message M { extensions 5; } extend M { optional string a = 5; }";
    Schemas.assertReason(
        protobuf.whyCannotRead(extended, "message M { optional int32 a = 5; }"), "a (field 5)");
  }

  @Test
  void aDeclaredEntryKeepsTheIndexesOfTheMessagesBehindIt() throws Exception {
    String events =
        "message Created { string user = 1; } message Cancelled { string reason = 1; } }";
    String entry =
        "message TagsEntry { option map_entry = true; string key = 1; string value = 2; }";
    SchemaText stored =
        protobuf
            .parse(PROTO3 + "message Order { repeated TagsEntry tags = 1; " + entry + events)
            .canonical();

    assertThat(stored.schema())
        .containsSubsequence("message TagsEntry", "message Created", "message Cancelled");
    assertThat(stored)
        .isNotEqualTo(
            protobuf
                .parse(PROTO3 + "message Order { map<string, string> tags = 1; " + events)
                .canonical());
  }

  @Test
  void anImportThatServesOnlyOptionsNeedsNoReference() throws Exception {
    ParsedSchema schema =
        protobuf.parse(
            PROTO3
                + "import 'validate/validate.proto'; message M { string a = 1 [(validate.rules).string.min_len = 1]; }");
    assertThat(schema.canonical().schema()).contains("validate/validate.proto", "min_len");
    assertThat(decode(schema.formatted("serialized")).getDependencyList()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          optional int32 a = 1;    | required int32 a = 1;  | FIELD_NUMERIC_LABEL_CHANGED
          optional double a = 1;   | required double a = 1; | FIELD_NUMERIC_LABEL_CHANGED
          optional E a = 1;        | required bool a = 1;   | FIELD_NUMERIC_LABEL_CHANGED
          optional string a = 1;   | required string a = 1; |
          optional M a = 1;        | required M a = 1;      |
          oneof o { int32 a = 1; } | required int32 a = 1;  |
          """)
  void aRequiredNumberCannotBecomeOptional(String reader, String writer, String reason)
      throws Exception {
    String file = "enum E { Z = 0; } message M { %s }";
    Schemas.assertReason(
        protobuf.whyCannotRead(file.formatted(reader), file.formatted(writer)), reason);
  }

  @Test
  void aRequiredFieldCannotBeRemoved() throws Exception {
    Schemas.assertReason(
        protobuf.whyCannotRead("message M {}", "message M { required int32 a = 1; }"),
        "REQUIRED_FIELD_REMOVED");
  }
}
