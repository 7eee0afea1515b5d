package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.schema.decode.Framed;
import io.barnabas.schema.decode.PayloadDecoder;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.protobuf.MessageIndexes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;

/** What is shown of a value encodes to that value, as each format's own library reads it. */
class ShownValuesPropertyTest {
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  /**
   * The choices for each branch that a union can have. # stands for a number that makes a name
   * unique.
   */
  private static final List<List<String>> BRANCHES =
      List.of(
          List.of("'null'"),
          List.of("'boolean'"),
          List.of("'float'"),
          List.of("'double'"),
          List.of("'string'", "{'type':'string','logicalType':'uuid'}"),
          logical("int", "none", "date", "time-millis"),
          logical(
              "long",
              "none",
              "time-micros",
              "timestamp-millis",
              "timestamp-micros",
              "timestamp-nanos",
              "local-timestamp-millis",
              "local-timestamp-nanos"),
          List.of(
              "'bytes'",
              "{'type':'bytes','logicalType':'big-decimal'}",
              "{'type':'bytes','logicalType':'decimal','precision':20,'scale':0}",
              "{'type':'bytes','logicalType':'decimal','precision':20,'scale':9}"),
          List.of("{'type':'fixed','name':'F#','size':3}", "{'type':'fixed','name':'F#','size':4}"),
          List.of(
              "{'type':'fixed','name':'F#','size':16,'logicalType':'uuid'}",
              "{'type':'fixed','name':'F#','size':12,'logicalType':'duration'}",
              "{'type':'fixed','name':'F#','size':9,'logicalType':'decimal','precision':20,'scale':2}"),
          List.of("{'type':'enum','name':'E#','symbols':['NaN','abcd']}"),
          List.of("{'type':'array','items':@}"),
          List.of("{'type':'map','values':@}"),
          List.of("{'type':'record','name':'R#','fields':[{'name':'a','type':@}]}"),
          List.of(
              "{'type':'record','name':'R#','fields':[{'name':'a','type':@}]}",
              "{'type':'record','name':'R#','fields':[{'name':'string','type':@}]}",
              "{'type':'record','name':'R#','fields':[{'name':'base64','type':@}]}",
              "{'type':'record','name':'R#','fields':[]}"));

  private static final int SCALARS = 11;
  private static final List<String> TEXTS =
      List.of("", "a", "abcd", "NaN", "12.34", "2027-01-02", "map", "string", "base64", "北京");

  private int names;

  private static List<String> logical(String type, String... logicalTypes) {
    return Stream.of(logicalTypes)
        .map(it -> "{'type':'%s','logicalType':'%s'}".formatted(type, it))
        .toList();
  }

  private String avroType(Draw draw, int depth) {
    List<String> branches =
        draw.list(1, 5, () -> draw.index(depth > 2 ? SCALARS : BRANCHES.size())).stream()
            .distinct()
            .map(it -> draw.oneOf(BRANCHES.get(it)).replace("#", "" + names++))
            .map(it -> it.contains("@") ? it.replace("@", avroType(draw, depth + 1)) : it)
            .toList();
    return branches.size() == 1 ? branches.getFirst() : branches.toString();
  }

  /** Writes the bytes directly, so that every branch of a union is chosen. */
  private static void write(Schema type, Draw draw, Encoder out) throws IOException {
    String logical = type.getLogicalType() == null ? "" : type.getLogicalType().getName();
    switch (type.getType()) {
      case NULL -> out.writeNull();
      case BOOLEAN -> out.writeBoolean(draw.anyBoolean());
      case INT -> out.writeInt(draw.anyInt());
      case LONG -> out.writeLong(draw.anyLong());
      case FLOAT ->
          out.writeFloat(
              draw.oneOf(Float.NaN, 1f, Float.MAX_VALUE, Float.MIN_VALUE, draw.anyInt() / 3f));
      case DOUBLE ->
          out.writeDouble(draw.oneOf(Double.NEGATIVE_INFINITY, 1d, 1e22, draw.anyLong() / 3d));
      case STRING -> out.writeString(draw.oneOf(TEXTS));
      case ENUM -> out.writeEnum(draw.index(2));
      case BYTES ->
          out.writeBytes(
              switch (logical) {
                case "decimal" -> ByteBuffer.wrap(BigInteger.valueOf(draw.anyLong()).toByteArray());
                case "big-decimal" ->
                    new Conversions.BigDecimalConversion()
                        .toBytes(
                            BigDecimal.valueOf(draw.anyLong(), draw.intIn(-3, 120)),
                            type,
                            type.getLogicalType());
                default -> ByteBuffer.wrap(draw.bytes(0, 7));
              });
      case FIXED ->
          out.writeFixed(
              logical.equals("decimal")
                  ? new Conversions.DecimalConversion()
                      .toFixed(BigDecimal.valueOf(draw.anyLong(), 2), type, type.getLogicalType())
                      .bytes()
                  : draw.bytes(type.getFixedSize(), type.getFixedSize()));
      case ARRAY -> {
        out.setItemCount(1);
        write(type.getElementType(), draw, out);
        out.writeArrayEnd();
      }
      case MAP -> {
        out.setItemCount(1);
        out.writeString(draw.oneOf(TEXTS));
        write(type.getValueType(), draw, out);
        out.writeMapEnd();
      }
      case UNION -> {
        int index = draw.index(type.getTypes().size());
        out.writeIndex(index);
        write(type.getTypes().get(index), draw, out);
      }
      case RECORD -> {
        for (Schema.Field field : type.getFields()) {
          write(field.schema(), draw, out);
        }
      }
    }
  }

  private static JsonNode shown(ParsedSchema schema, byte[] payload) throws IOException {
    Framed framed =
        Framed.of(ByteBuffer.wrap(PayloadEncoder.framed(1, payload)), null).orElseThrow();
    return JSON.readTree(PayloadDecoder.of(schema).jsonOf(framed));
  }

  @Property(tries = 400)
  void avro(Draw draw) throws Exception {
    AvroSchema schema = (AvroSchema) new Schemas(SchemaType.AVRO).parse(avroType(draw, 0));
    GenericDatumReader<Object> reader = new GenericDatumReader<>(schema.avro());
    for (int i = 0; i < 10; i++) {
      ByteArrayOutputStream written = new ByteArrayOutputStream();
      write(schema.avro(), draw, EncoderFactory.get().directBinaryEncoder(written, null));
      JsonNode shown = shown(schema, written.toByteArray());
      for (boolean isForProxy : List.of(false, true)) {
        byte[] again =
            new PayloadEncoder(schema, isForProxy).encode(shown, new EncodingBudget(1 << 20));
        assertThat(again).as("%s of %s", shown, schema.avro()).isEqualTo(written.toByteArray());
        assertThat(reader.read(null, DecoderFactory.get().binaryDecoder(again, null)))
            .isEqualTo(
                reader.read(null, DecoderFactory.get().binaryDecoder(written.toByteArray(), null)));
      }
    }
  }

  private static void assertComesBack(ProtobufSchema schema, DynamicMessage message)
      throws Exception {
    Descriptor type = message.getDescriptorForType();
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    written.write(MessageIndexes.of(type, schema.file()).bytes());
    message.writeTo(written);
    JsonNode shown = shown(schema, written.toByteArray());
    ByteBuffer again =
        ByteBuffer.wrap(new PayloadEncoder(schema).encode(shown, new EncodingBudget(1 << 20)));
    assertThat(MessageIndexes.take(again, type.getFile()).inDeclared(schema.file()))
        .startsWith(type);
    assertThat(DynamicMessage.parseFrom(type, ByteString.copyFrom(again)))
        .as("%s", shown)
        .isEqualTo(message);
  }

  @Property(tries = 50)
  void protobuf(Draw draw) throws Exception {
    var schema =
        (ProtobufSchema)
            new Schemas(SchemaType.PROTOBUF)
                .parse(ProtobufSamples.schema(Evolution.first(draw.index(Integer.MAX_VALUE))));
    for (Descriptor type : schema.descriptor().getMessageTypes()) {
      assertComesBack(schema, ProtobufSamples.message(type, draw));
    }
  }

  @Property(tries = 50)
  void protobufsWellKnownTypes(Draw draw) throws Exception {
    var schema =
        (ProtobufSchema)
            new Schemas(SchemaType.PROTOBUF)
                .parse(
                    """
        syntax = 'proto3';
        import 'google/protobuf/any.proto'; import 'google/protobuf/duration.proto';
        import 'google/protobuf/empty.proto'; import 'google/protobuf/field_mask.proto';
        import 'google/protobuf/timestamp.proto'; import 'google/protobuf/wrappers.proto';
        message M {
          google.protobuf.Timestamp at = 1; google.protobuf.Duration took = 2; google.protobuf.FieldMask mask = 3;
          google.protobuf.UInt64Value count = 4; google.protobuf.BytesValue raw = 5; google.protobuf.Any any = 6;
          message Inner { int32 n = 1; }
        }
        """);
    Descriptor type = schema.descriptor().getMessageTypes().getFirst();
    DynamicMessage.Builder message = ProtobufSamples.message(type, draw).toBuilder();
    String url =
        draw.oneOf(
            "",
            "t/unknown.Type",
            "t/google.protobuf.Empty",
            "t/google.protobuf.Timestamp",
            "t/M.Inner");
    DynamicMessage.Builder any = message.newBuilderForField(type.findFieldByName("any"));
    any.setField(any.getDescriptorForType().findFieldByNumber(1), url);
    assertComesBack(schema, message.setField(type.findFieldByName("any"), any.build()).build());
    assertComesBack(schema, ProtobufSamples.message(type.getNestedTypes().getFirst(), draw));
  }
}
