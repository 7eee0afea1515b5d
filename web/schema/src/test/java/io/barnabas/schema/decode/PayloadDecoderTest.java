package io.barnabas.schema.decode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.ValueTooLargeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadDecoderTest {
  private static final String GUID = "01 00112233445566778899aabbccddeeff";
  private static final String PROTO =
      """
      syntax = "proto3";
      message First { int32 a = 1; message B { message C { message D { int32 deep = 1; } } } }
      message Second { string s = 1; message Inner { bool b = 7; } }
      """;

  private static ByteBuffer hex(String digits) {
    // Start at a non-zero position, like a payload inside a batch.
    return ByteBuffer.wrap(HexFormat.of().parseHex("ff" + digits.replace(" ", ""))).position(1);
  }

  private static ParsedSchema parse(SchemaType type, String schema) throws Exception {
    return SchemaParser.parse(new SchemaText(type, schema, List.of()), ReferenceResolver.NONE);
  }

  private static String read(ParsedSchema schema, String payload, String header)
      throws IOException {
    Framed framed = Framed.of(hex(payload), header.isEmpty() ? null : hex(header)).orElseThrow();
    return new String(PayloadDecoder.of(schema).jsonOf(framed), UTF_8).replace('"', '\'');
  }

  @ParameterizedTest
  @CsvSource({
    "00 00000109 aa, '', 265",
    "aa, 00 00000007, 7",
    "00 00000109, " + GUID + ", 00112233-4455-6677-8899-aabbccddeeff",
    "00 00000109, 6e6f6e73656e7365, 265",
    "00 000001, '', none",
    "01 00000109, '', none",
    "00 00000000 000005, '', none",
    "00 ffffffff, '', none",
    "aa, 01 0011, none"
  })
  void theIdIsInAHeaderOrBeforeThePayload(String payload, String header, String id) {
    assertThat(Framed.of(hex(payload), hex(header)).map(it -> it.id().toString()).orElse("none"))
        .isEqualTo(id);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          00 00000001 00 0805 | `` | {'a':5}
          00 00000001 02 00 0805 | `` | {'a':5}
          00 00000001 02 02 0a0178 | `` | {'s':'x'}
          00 00000001 04 02 00 3801 | `` | {'b':true}
          00 00000001 08 00000000 0805 | `` | {'deep':5}
          00 00000001 00 | `` | {'a':0}
          00 00000001 | `` | {'a':0}
          00 00000001 0805 | `` | {'a':5}
          00 00000001 0a0178 | `` | {'s':'x'}
          00 00000001 3801 | `` | {'b':true}
          0a0178 | 00 00000001 02 02 | {'s':'x'}
          0805 | 01 00112233445566778899aabbccddeeff 00 | {'a':5}
          0805 | 01 00112233445566778899aabbccddeeff | {'a':5}
          """)
  void protobufIsReadWithAndWithoutMessageIndexes(String payload, String header, String json)
      throws Exception {
    assertThat(read(parse(SchemaType.PROTOBUF, PROTO), payload, header)).isEqualTo(json);
  }

  @Test
  void indexesThatLeadNowhereAreNotGuessedAt() {
    assertThatThrownBy(() -> read(parse(SchemaType.PROTOBUF, PROTO), "00 00000001 02 08 0805", ""))
        .hasMessageContaining("no message at [4]");
    assertThatThrownBy(() -> read(parse(SchemaType.PROTOBUF, PROTO), "00 00000001 48 8001", ""))
        .hasMessageContaining("no message has these fields");
  }

  /** Python counts the entry type of a map, and JavaScript does not. */
  @Test
  void aMapBetweenNestedMessagesKeepsTheirIndexes() throws Exception {
    FileDescriptorProto file =
        TextFormat.parse(
            """
            name: 'm.proto' syntax: 'proto3'
            message_type { name: 'M'
              field { name: 'm' number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: '.M.MEntry' }
              nested_type { name: 'A' field { name: 'a' number: 1 label: LABEL_OPTIONAL type: TYPE_INT32 } }
              nested_type { name: 'MEntry' options { map_entry: true }
                field { name: 'key' number: 1 label: LABEL_OPTIONAL type: TYPE_INT32 }
                field { name: 'value' number: 2 label: LABEL_OPTIONAL type: TYPE_INT32 } }
              nested_type { name: 'B' field { name: 'b' number: 1 label: LABEL_OPTIONAL type: TYPE_INT32 } }
              nested_type { name: 'C' field { name: 'c' number: 2 label: LABEL_OPTIONAL type: TYPE_INT32 } }
              nested_type { name: 'D' field { name: 'd' number: 2 label: LABEL_OPTIONAL type: TYPE_INT32 } } }
            """,
            FileDescriptorProto.class);
    String registered = Base64.getEncoder().encodeToString(file.toByteArray());
    ParsedSchema stored =
        parse(SchemaType.PROTOBUF, parse(SchemaType.PROTOBUF, registered).canonical().schema());

    assertThat(read(stored, "00 00000001 04 00 00 0805", "")).isEqualTo("{'a':5}");
    assertThat(read(stored, "00 00000001 04 00 04 0805", "")).isEqualTo("{'b':5}");
    assertThat(read(stored, "00 00000001 04 00 08 1005", "")).isEqualTo("{'d':5}");
    assertThat(read(stored, "00 00000001 04 00 02 0805", "")).isEqualTo("{'b':5}");
    assertThat(read(stored, "00 00000001 04 00 04 1005", "")).isEqualTo("{'c':5}");
    assertThat(read(stored, "00 00000001 04 00 06 1005", "")).isEqualTo("{'c':5}");
    ParsedSchema ofFirstRelease =
        parse(
            SchemaType.PROTOBUF,
            parse(
                    SchemaType.PROTOBUF,
                    "message M { map<int32, int32> m = 1; message C { optional int32 c = 2; } message D { optional int32 d = 2; } }")
                .canonical()
                .schema());
    assertThatThrownBy(() -> read(ofFirstRelease, "00 00000001 04 00 02 1005", ""))
        .hasMessageContaining("M.C or M.D");
  }

  @Test
  void avroMustFitToItsLastByteAndWithinTheBound() throws Exception {
    ParsedSchema text = parse(SchemaType.AVRO, "\"string\"");
    assertThat(read(text, "00 00000001 02 78", "")).isEqualTo("'x'");
    assertThat(read(text, "02 78", GUID)).isEqualTo("'x'");
    assertThatThrownBy(() -> read(text, "00 00000001 02 78 00", "")).hasMessageContaining("more");
    ParsedSchema nulls = parse(SchemaType.AVRO, "{\"type\":\"array\",\"items\":\"null\"}");
    assertThatThrownBy(() -> read(nulls, "00 00000001 feffffff0f 00", ""))
        .isInstanceOf(ValueTooLargeException.class);
  }

  @Test
  void jsonIsOneValueInUtf8() throws Exception {
    ParsedSchema any = parse(SchemaType.JSON, "{}");
    assertThat(read(any, "00 00000001 5b315d", "")).isEqualTo("[1]");
    for (String bad : List.of("", "5b31", "5b315d31", "22ff22", "2278", "5b0031005d00")) {
      assertThatThrownBy(() -> read(any, "00 00000001" + bad, "")).hasMessageContaining("JSON");
    }
    assertThatThrownBy(() -> read(any, "00 00000001" + "5b".repeat(300), ""))
        .isInstanceOf(ValueTooLargeException.class);
  }

  @Test
  void randomBytesAreDecodedOrRefusedAndNothingElse() throws Exception {
    PayloadDecoder decoder = PayloadDecoder.of(parse(SchemaType.PROTOBUF, PROTO));
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 5_000; i++) {
      byte[] body = new byte[random.nextInt(8)];
      random.nextBytes(body);
      try {
        assertThat(decoder.jsonOf(new Framed(new SchemaId.Numeric(1), ByteBuffer.wrap(body), null)))
            .startsWith('{');
      } catch (IOException _) {
        refused++;
      }
    }
    assertThat(refused).isBetween(1, 4_999);
  }
}
