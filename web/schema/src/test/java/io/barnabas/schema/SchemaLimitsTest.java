package io.barnabas.schema;

import static io.barnabas.schema.AvroSchemaTest.record;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas that are made to exhaust time, stack or heap. */
@Tag("slow")
class SchemaLimitsTest {
  private static final String PROTO3 = "syntax = 'proto3'; ";

  private final Schemas avro = new Schemas(SchemaType.AVRO);
  private final Schemas protobuf = new Schemas(SchemaType.PROTOBUF);
  private final Schemas json = new Schemas(SchemaType.JSON);

  private static String join(int count, String separator, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(joining(separator));
  }

  private static String nest(int depth, String open, String core, String close) {
    return open.repeat(depth) + core + close.repeat(depth);
  }

  /**
   * Builds {@code count} definitions from {@code link}, in which NEXT refers to the following
   * definition. The chain ends with {@code last}.
   */
  private static String chain(int count, String link, String last) {
    String links =
        join(
            count,
            ",",
            i -> "'" + i + "':" + link.replace("NEXT", "{'$ref':'#/$defs/" + (i + 1) + "'}"));
    return "{'$schema':'https://json-schema.org/draft/2020-12/schema','$ref':'#/$defs/0','$defs':{"
        + links
        + ",'"
        + count
        + "':"
        + last
        + "}}";
  }

  private static void onVirtualThread(Executable work) throws Exception {
    FutureTask<Throwable> task =
        new FutureTask<>(
            () -> {
              try {
                work.execute();
                return null;
              } catch (Throwable failure) {
                return failure;
              }
            });
    Thread.startVirtualThread(task);
    assertThat(task.get()).isNull();
  }

  @Test
  void referencesAreBounded() throws Exception {
    avro.assertInvalid("\"gone\" to version 1 of subject \"gone\" was not found", "'int'", "gone");
    avro.with("a", "'int'", "b").with("b", "'int'", "a").assertInvalid("is cyclic", "'int'", "a");
    avro.with("bad", "'Nope'").assertInvalid("In the reference \"bad\"", "'int'", "bad");
    assertThatThrownBy(() -> SchemaParser.parse(json.text("{}", "bad"), avro))
        .hasMessageContaining("is AVRO, not JSON");
    IntStream.range(0, 200).forEach(i -> avro.with("c" + i, "'int'", "c" + (i + 1)));
    avro.assertInvalid("limit of 100 nested references", "'int'", "c0");
    IntStream.range(0, 5).forEach(i -> avro.with("big" + i, "'int'" + " ".repeat(1_000_000)));
    avro.assertInvalid(
        "characters with its references", "'int'", "big0", "big1", "big2", "big3", "big4");
    avro.assertInvalid("limit of 1048576 characters", " ".repeat(1 << 20) + "'int'");
    protobuf
        .with("a", PROTO3 + "import 'b';")
        .with("b", PROTO3 + "import 'a';")
        .assertInvalid("is cyclic", PROTO3 + "import 'a';", "a", "b");
  }

  @Test
  void referencesThatDoubleAtEveryLevelAreReadOnce() throws Exception {
    protobuf.with("a90", PROTO3).with("b90", PROTO3);
    for (int i = 0; i < 90; i++) {
      String[] next = {"a" + (i + 1), "b" + (i + 1)};
      String text = PROTO3 + "import public '%s'; import public '%s';".formatted((Object[]) next);
      protobuf.with("a" + i, text, next).with("b" + i, text, next);
    }
    onVirtualThread(() -> protobuf.assertStable(protobuf.parse(PROTO3 + "import 'a0';", "a0")));
  }

  @Test
  void deepAvroIsRefusedAndTheDeepestWorks() throws Exception {
    onVirtualThread(
        () -> {
          avro.assertInvalid("limit of 200 nested JSON levels", "[".repeat(100_000));
          avro.assertStable(avro.parse(nest(149, "{'type':'array','items':", "'int'", "}")));
          avro.assertInvalid(
              "limit of 150 nested types",
              "["
                  + join(
                      3000,
                      ",",
                      i -> record("R" + i, i == 0 ? "" : "{'name':'a','type':'R" + (i - 1) + "'}"))
                  + "]");
          avro.assertInvalid(
              "limit of 150 nested types",
              "["
                  + join(
                      3000,
                      ",",
                      i -> record("R" + i, "{'name':'a','type':'R" + (i + 1) % 3000 + "'}"))
                  + "]");
          avro.assertInvalid(
              "limit of 500 characters in a name", record("n".repeat(500) + ".R", ""));
        });
  }

  private static String doubling(String leaf, String extra) {
    String text = record("R0", "{'name':'v','type':'" + leaf + "','default':1}");
    for (int i = 1; i < 60; i++) {
      text =
          record(
              "R" + i,
              "{'name':'a','type':"
                  + text
                  + extra
                  + "},{'name':'b','type':'R"
                  + (i - 1)
                  + "'"
                  + extra
                  + "}");
    }
    return text;
  }

  @Test
  void avroThatDoublesAtEveryLevelGetsOneReason() throws Exception {
    onVirtualThread(
        () -> {
          assertThat(avro.whyCannotRead(doubling("int", ""), doubling("long", ""))).hasSize(1);
          avro.assertInvalid(
              "exceeds the limit of 1000000 steps", doubling("int", ",'default':{}"));
        });
  }

  @Test
  void deepProtobufIsRefusedAndTheDeepestWorks() throws Exception {
    onVirtualThread(
        () -> {
          protobuf.assertStable(protobuf.parse(PROTO3 + nest(32, "message M {", "", "}")));
          protobuf.assertInvalid(
              "limit of 32 nested messages", PROTO3 + nest(33, "message M {", "", "}"));
          protobuf.assertInvalid(
              "limit of 64 nested levels", PROTO3 + "message M {".repeat(50_000));
          protobuf.assertInvalid(
              "limit of 64 nested levels", PROTO3 + "message M {" + "map<".repeat(50_000));
          protobuf.assertInvalid(
              "limit of 64 nested levels", PROTO3 + "option a = " + "[".repeat(50_000));
          protobuf.assertInvalid(
              "limit of 48 parts", PROTO3 + "option (a)" + ".(a)".repeat(50_000) + " = 1;");
          protobuf.assertInvalid(
              "limit of 48 parts", PROTO3 + "option a" + ".1".repeat(50_000) + " = 1;");
          protobuf.assertInvalid(
              "limit of 3000 top-level declarations",
              PROTO3 + join(20_000, "", i -> "message M" + i + "{}"));
          String value = nest(62, "{ a" + ".a".repeat(48) + ": ", "1", "}");
          protobuf.assertInvalid(
              "M.a", PROTO3 + "message M { int32 a = 1 [default = " + value + "]; }");
          protobuf.assertInvalid(
              "limit of 32 nested levels", PROTO3 + "option (a) = " + value + ";");
          protobuf.assertStable(protobuf.parse("//\n".repeat(250_000) + PROTO3));
          DescriptorProto message = DescriptorProto.newBuilder().setName("M").build();
          for (int i = 0; i < 120; i++) {
            message = DescriptorProto.newBuilder().setName("M").addNestedType(message).build();
          }
          byte[] file =
              FileDescriptorProto.newBuilder().addMessageType(message).build().toByteArray();
          protobuf.assertInvalid("too many levels", Base64.getEncoder().encodeToString(file));
        });
  }

  @Test
  void aLongChainOfMessagesIsComparedToItsEnd() throws Exception {
    String chain = PROTO3 + join(2000, "", i -> "message M" + i + " { M" + (i + 1) + " a = 1; }");
    onVirtualThread(
        () ->
            Schemas.assertReason(
                protobuf.whyCannotRead(
                    chain + "message M2000 { int32 a = 1; }",
                    chain + "message M2000 { float a = 1; }"),
                "M2000.a"));
  }

  @Test
  void deepJsonSchemasAndDataEndAtALimit() throws Exception {
    onVirtualThread(
        () -> {
          json.assertInvalid("limit of 200 nested JSON levels", nest(5000, "{'not':", "{}", "}"));
          json.assertInvalid("limit of 100 nested $ref", chain(3000, "NEXT", "{}"));
          json.assertInvalid(
              "limit of 20000 subschemas", "{'allOf':[" + join(20_000, ",", _ -> "{}") + "]}");
          String link = "{'properties':{'a':NEXT}}";
          Schemas.assertReason(
              json.whyCannotRead(chain(500, link, "{'type':'null'}"), chain(500, link, "{}")),
              "160 nested levels");
          ParsedSchema lists = json.parse("{'items':{'$ref':'#'}}");
          assertThat(JsonSchemaTest.violations(lists, nest(120, "[", "", "]"))).isEmpty();
          Schemas.assertReason(
              JsonSchemaTest.violations(lists, nest(900, "[", "", "]")), "200 nested levels");
          ParsedSchema slow = json.parse(chain(40, "{'anyOf':[NEXT]}", "{'items':{'$ref':'#'}}"));
          Schemas.assertReason(
              JsonSchemaTest.violations(slow, nest(150, "[", "", "]")), "256 nested levels");
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'anyOf':[NEXT,NEXT]}",
        "{'oneOf':[NEXT,NEXT]}",
        "{'allOf':[NEXT,NEXT],'properties':{'a':true},'unevaluatedProperties':false}"
      })
  void jsonSchemasThatDoubleAtEveryLevelEndAtALimit(String link) throws Exception {
    onVirtualThread(
        () -> {
          ParsedSchema bomb = json.parse(chain(45, link, "{'required':['b']}"));
          Schemas.assertReason(JsonSchemaTest.violations(bomb, "{'a':1}"), "exceeds the limit");
          Schemas.assertReason(
              json.parse("{'type':'null'}").whyCannotRead(bomb), "too complex to compare");
          assertThat(bomb.whyCannotRead(json.parse(bomb.canonical().schema()))).isEmpty();
        });
  }

  @Test
  void patternsCannotHangOrOverflow() throws Exception {
    String text = "'" + "a".repeat(50_000) + "!'";
    onVirtualThread(
        () -> {
          Schemas.assertReason(
              JsonSchemaTest.violations(json.parse("{'pattern':'^(a+)+$'}"), text),
              "does not match");
          Schemas.assertReason(
              JsonSchemaTest.violations(json.parse("{'pattern':'((a{1000}){1000}){1000}'}"), text),
              "does not match");
          for (String pattern :
              List.of(
                  "a" + "{9}(?s)".repeat(20),
                  "^(?=(a+)+$)",
                  "(?:|)".repeat(60) + "(?!)",
                  "^?".repeat(60) + "(?!)",
                  "(?i)\u1c80")) {
            Schemas.assertReason(
                JsonSchemaTest.violations(json.parse("{'pattern':'" + pattern + "'}"), text),
                "cannot be validated");
          }
          Schemas.assertReason(
              JsonSchemaTest.violations(
                  json.parse("{'pattern':'^(?=a)(a|b)*$'}"), "'" + "a".repeat(900_000) + "'"),
              "cannot be validated");
          for (String pattern : List.of("a{0,1000}", "(a)\\\\1")) {
            assertThat(JsonSchemaTest.violations(json.parse("{'pattern':'" + pattern + "'}"), text))
                .isEmpty();
          }
          assertThat(
                  JsonSchemaTest.violations(
                      json.parse("{'pattern':'" + nest(500, "(", "a", ")") + "'}"), text))
              .allMatch(it -> it.contains("cannot be validated"));
          for (String pattern : List.of("a?".repeat(1250), "a{0,500}", "(?:|){500}")) {
            ParsedSchema deep = json.parse("{'items':{'$ref':'#'},'pattern':'" + pattern + "'}");
            assertThat(JsonSchemaTest.violations(deep, nest(125, "[", "'a'", "]"))).isEmpty();
          }
        });
  }

  @Test
  void arithmeticAndOptionsAreBounded() throws Exception {
    ParsedSchema divides = json.parse("{'items':{'multipleOf':3e-399}}");
    Schemas.assertReason(
        JsonSchemaTest.violations(divides, "[" + join(1000, ",", _ -> "1e300") + "]"), "steps");
    Schemas.assertReason(JsonSchemaTest.violations(divides, "[1e999]"), "not finite");
    protobuf.assertInvalid(
        "limit of 65536 bytes", PROTO3 + "option go_package = '" + "a".repeat(70_000) + "';");
  }

  @Test
  void manyViolationsAreCutShortAndSaySo() throws Exception {
    List<String> violations =
        JsonSchemaTest.violations(
            json.parse("{'items':{'type':'null'}}"), "[" + join(5000, ",", _ -> "1") + "]");
    assertThat(violations).hasSize(21).endsWith("Further reasons are left out");
  }
}
