package io.barnabas.schema.decode;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordNamesTest {
  private static final String SCHEMA =
      """
      syntax = "proto3";
      message A { message B { message C {
        map<string, string> implied = 1;
        repeated DeclaredEntry declared = 2;
        message DeclaredEntry { option map_entry = true; string key = 1; string value = 2; }
        message D { message E {} }
      } } }""";

  @ParameterizedTest
  @CsvSource({
    "three levels, 06000000, , A.B.C",
    "four as JavaScript counts, 0800000000, , A.B.C.D",
    "four as Java counts, 0800000002, , A.B.C.D",
    "four as Python counts, 0800000004, , A.B.C.D",
    "five before a payload, 0a00000000000801, , A.B.C.D.E",
    "five in a header, 0801, 0a0000000000, A.B.C.D.E",
    "an empty payload, '', , A",
    "a number without indexes, 0807, , A",
    "a string without indexes, 0a056162636465, , A",
    "a double without indexes, 09000000000000f03f, , A",
    "truncated, 0600, , ''",
    "truncated in a header, '', 0800, ''",
    "unknown in a header, '', 0800000008, ''"
  })
  void indexesNameTheMessageAtAnyDepth(String kind, String body, String header, String name)
      throws InvalidSchemaException {
    ProtobufSchema schema =
        (ProtobufSchema)
            SchemaParser.parse(
                new SchemaText(SchemaType.PROTOBUF, SCHEMA, List.of()), ReferenceResolver.NONE);
    Framed framed =
        new Framed(new SchemaId.Numeric(1), hex(body), header == null ? null : hex(header));
    List<Integer> indexes = RecordNames.indexesIn(framed, RecordNames.longPathsIn(schema));
    assertThat(String.join(",", RecordNames.of(schema, indexes))).as(kind).isEqualTo(name);
  }

  private static ByteBuffer hex(String digits) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(digits));
  }
}
