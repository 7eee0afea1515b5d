package io.barnabas.console.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.barnabas.console.schema.Schemas.TopicSchema;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.schema.value.AvroDecoder;
import io.barnabas.schema.value.ProtobufDecoder;
import io.barnabas.schema.value.ValueDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemasTest {
  private static final String AVRO =
      """
      {"type": "record", "name": "Order", "fields": [
        {"name": "id", "type": "long"}, {"name": "article", "type": "string"},
        {"name": "gift", "type": ["null", "boolean"]}]}
      """;

  @TempDir Path folder;

  private Schemas schemas() {
    return new Schemas(folder.resolve("console.schemas"), Optional.empty(), _ -> Optional.empty());
  }

  private static TopicSchema schema(String message, byte[] bytes) {
    return new TopicSchema("order", message, Base64.getEncoder().encodeToString(bytes));
  }

  private static ByteBuffer hex(String digits) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(digits.replace(" ", "")));
  }

  private static String read(ValueDecoder decoder, String digits) throws IOException {
    return new String(decoder.jsonOf(hex(digits)), StandardCharsets.UTF_8);
  }

  @Test
  void avroIsReadWithAndWithoutTheNumberOfARegistry() throws IOException {
    schemas().set("orders", schema("", AVRO.getBytes(StandardCharsets.UTF_8)));
    ValueDecoder decoder = schemas().of("orders"); // after a restart
    assertThat(decoder).isNotNull();

    String tea = "0e 06 746561 02 01"; // 7, three letters, the second of the union, true
    String json = "{\"id\": 7, \"article\": \"tea\", \"gift\": true}";
    assertThat(read(decoder, tea)).isEqualTo(json);
    assertThat(read(decoder, "00 00000009" + tea)).isEqualTo(json);
    assertThatThrownBy(() -> read(decoder, "0e 06 74")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> read(decoder, "0e feffffff0f 74")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> read(decoder, tea + "00")).hasMessageContaining("more in it");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"// message A {}\n", "/** License\n * {} */\n\n// more\r\n", "\uFEFF/**/", "\n"})
  void anAvroSchemaMayBeginWithComments(String start) throws IOException {
    schemas().set("orders", schema("", (start + AVRO + "// end").getBytes(StandardCharsets.UTF_8)));
    assertThat(read(Objects.requireNonNull(schemas().of("orders")), "0e 00 00"))
        .contains("\"id\": 7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE"})
  void anEncodingThatNeedsAGuessIsRefusedUnlessItIsAlreadyStored(Charset charset)
      throws IOException {
    var schema = schema("", AVRO.replaceFirst("\\{", "{\"doc\": \"für\", ").getBytes(charset));
    assertThatThrownBy(() -> schemas().set("orders", schema)).hasMessageContaining("as UTF-8");

    Schemas.replace(folder.resolve("console.schemas"), new Schemas.Kept(Map.of("orders", schema)));
    assertThat(read(Objects.requireNonNull(schemas().of("orders")), "0e 00 00"))
        .contains("\"id\": 7");
  }

  @Test
  void aMalformedAvscFileWithAFieldNamedMessageIsNotTakenForProtobuf() {
    String text =
        """
        # not a comment in Avro
        {"type": "record", "name": "Log", "fields": [{"name": "message", "type": "string"}]}
        """;
    String base64 = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(() -> schemas().set("logs", new Schemas.TopicSchema("log.avsc", "", base64)))
        .hasMessageContaining("not an Avro schema");
  }

  /** The second byte of a descriptor set is a length, which may be a brace, bracket or quote. */
  @Test
  void aDescriptorSetOfAnyLengthIsNotTakenForJson() throws IOException {
    for (int length = 1; length < 120; length++) {
      FileDescriptorProto.Builder file =
          FileDescriptorProto.newBuilder()
              .setName("x".repeat(length))
              .addMessageType(DescriptorProto.newBuilder().setName("A"));
      schemas()
          .set("t", schema("", FileDescriptorSet.newBuilder().addFile(file).build().toByteArray()));
      assertThat(schemas().of("t")).isInstanceOf(ProtobufDecoder.class);
    }
  }

  private static FieldDescriptorProto field(int number, String name, Type type, Label label) {
    return FieldDescriptorProto.newBuilder()
        .setNumber(number)
        .setName(name)
        .setType(type)
        .setLabel(label)
        .build();
  }

  /** As protoc would write it for two messages. */
  private static byte[] protobuf() {
    DescriptorProto order =
        DescriptorProto.newBuilder()
            .setName("Order")
            .addField(field(1, "id", Type.TYPE_INT64, Label.LABEL_OPTIONAL))
            .addField(field(2, "articles", Type.TYPE_STRING, Label.LABEL_REPEATED))
            .build();
    return FileDescriptorSet.newBuilder()
        .addFile(
            FileDescriptorProto.newBuilder()
                .setName("shop.proto")
                .setPackage("shop")
                .addMessageType(order)
                .addMessageType(DescriptorProto.newBuilder().setName("Payment")))
        .build()
        .toByteArray();
  }

  @Test
  void protobufIsReadByTheMessageThatWasNamed() throws IOException {
    Schemas schemas = schemas();
    assertThatThrownBy(() -> schemas.set("orders", schema("", protobuf())))
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining("shop.Order, shop.Payment");
    schemas.set("orders", schema("shop.Order", protobuf()));
    ValueDecoder decoder = schemas.of("orders");
    assertThat(decoder).isNotNull();

    String order = "08 07 12 03 746561 12 03 6d6170 18 01";
    String json = "{\"id\":7,\"articles\":[\"tea\",\"map\"],\"3\":\"not in the schema\"}";
    assertThat(read(decoder, order)).isEqualTo(json);
    assertThat(read(decoder, "00 00000009 00" + order)).isEqualTo(json);
    assertThatThrownBy(() -> read(decoder, "08")).isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void protoTextIsReadAsWindowsSavesIt(String encoding) throws IOException {
    String text =
        """
        \uFEFF// Bestellgröße
        syntax = "proto3";
        import "google/protobuf/timestamp.proto";
        message Order { int64 id = 1; google.protobuf.Timestamp at = 2; }
        """
            .replace("\n", "\r\n");
    schemas().set("orders", schema("", text.getBytes(Charset.forName(encoding))));
    ValueDecoder decoder = Objects.requireNonNull(schemas().of("orders")); // after a restart

    for (String header : new String[] {"", "00 00000009 00", "00 00000009"}) {
      assertThat(read(decoder, header + "08 07 12 02 0801"))
          .isEqualTo("{\"id\":7,\"at\":\"1970-01-01T00:00:01Z\"}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          message A { int32 | incomplete .proto file
          import "mine.proto"; message A {} | mine.proto
          message A {} message B {} | name one of its messages: A, B
          syntax = "proto3"; | has no message
          {"type": "record", | not valid JSON
          /* a */ {"type": "record", | not valid JSON
          {"type": "Record", "name": "A", "fields": []} | write "record"
          {"type": "record", "name": "n.A", "fields": [{"name": "a", "type": "String"}]} | write "string"
          {"type": "record", "name": "A", "fields": [{"name": "a", "type": "array"}]} | an object of its own
          ["null", "Missing"] | the type "Missing", which is not defined
          {"type": "object", "properties": {}} | JSON Schema
          /* {"type": "int"} */ message A { int32 | incomplete .proto file
          """)
  void aFileThatCannotBeUsedSaysWhyAndChangesNothing(String text, String reason)
      throws IOException {
    Schemas schemas = schemas();
    schemas.set("orders", schema("", AVRO.getBytes(StandardCharsets.UTF_8)));
    assertThatThrownBy(
            () -> schemas.set("orders", schema("", text.getBytes(StandardCharsets.UTF_8))))
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining(reason);
    assertThat(schemas.of("orders")).isInstanceOf(AvroDecoder.class);
  }

  @Test
  void aFileOfTheLastReleaseOpensUnchanged() throws IOException {
    String kept =
        "{\"topics\":{\"t\":{\"file\":\"a.desc\",\"message\":\"shop.Order\",\"base64\":\"%s\"}}}"
            .formatted(Base64.getEncoder().encodeToString(protobuf()));
    Path file = Files.writeString(folder.resolve("console.schemas"), kept);
    assertThat(read(Objects.requireNonNull(schemas().of("t")), "08 07")).isEqualTo("{\"id\":7}");
    assertThat(file).hasContent(kept);
  }

  @Test
  void aTopicWithoutSchemaHasNone() throws IOException {
    Schemas schemas = schemas();
    schemas.set("orders", schema("", AVRO.getBytes(StandardCharsets.UTF_8)));
    schemas.set("orders", null);
    assertThat(schemas().of("orders")).isNull();
    assertThat(schemas().nameOf("orders")).isEmpty();
    assertThatThrownBy(() -> schemas.set("orders", schema("", new byte[] {'{', '}'})))
        .isInstanceOf(BadRequestException.class);
  }
}
