package io.barnabas.schema.encode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.ByteArrayInputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks encoded payloads by reading them with each format's own library. Single quotes stand for
 * double quotes.
 */
class PayloadEncoderTest {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  private static final String AVRO =
      """
      {'type':'record','name':'All','namespace':'n','fields':[
        {'name':'i','type':'int'},
        {'name':'l','type':['null','float','long'],'default':null},
        {'name':'d','type':'double','default':1.5},
        {'name':'b','type':'bytes','default':'\\u00ff'},
        {'name':'f','type':{'type':'fixed','name':'F','size':2},'default':'ab'},
        {'name':'e','type':['null','string',{'type':'enum','name':'E','symbols':['A','B']}],'default':null},
        {'name':'m','type':{'type':'map','values':'boolean'},'default':{'k':true}},
        {'name':'a','type':{'type':'array','items':['null','All']},'default':[]}]}
      """;

  private static final String PROTOBUF =
      """
      syntax = 'proto3';
      import 'google/protobuf/any.proto';
      import 'google/protobuf/duration.proto';
      import 'google/protobuf/struct.proto';
      import 'google/protobuf/timestamp.proto';
      import 'google/protobuf/wrappers.proto';
      message All {
        enum E { A = 0; B = 1; }
        sint32 small_one = 1; uint64 big = 2; bytes b = 3; E e = 4; float f = 5;
        map<int32, string> m = 6; repeated All all = 7;
        oneof one { string x = 8; bool y = 9; }
        google.protobuf.Timestamp at = 10; google.protobuf.Duration took = 11;
        google.protobuf.Int32Value w = 12; google.protobuf.Struct s = 13; google.protobuf.Any any = 14;
      }
      """;

  private static ParsedSchema parse(SchemaType type, String text) throws InvalidSchemaException {
    return SchemaParser.parse(
        new SchemaText(type, text.replace('\'', '"'), List.of()), ReferenceResolver.NONE);
  }

  private static byte[] encode(ParsedSchema schema, String value) throws Exception {
    return new PayloadEncoder(schema, true)
        .encode(JSON.readTree(value.replace('\'', '"')), new EncodingBudget(10_000));
  }

  private static String refusal(ParsedSchema schema, String value) {
    EncodingException refusal =
        catchThrowableOfType(EncodingException.class, () -> encode(schema, value));
    assertThat(refusal).as(value).isNotNull();
    return refusal.path() + ": " + refusal.getMessage();
  }

  @Test
  void avroIsWhatAvrosOwnJsonDecoderMakes() throws Exception {
    ParsedSchema parsed = parse(SchemaType.AVRO, AVRO);
    Schema schema = ((AvroSchema) parsed).avro();
    String inner =
        "{'i':2,'l':{'long':9007199254740993},'d':1.5,'b':'\\u00ff','f':'ab','e':{'string':'\\ud83c\\udff0'},'m':{'k':true},'a':[]}";
    String full =
        "{'i':-1,'l':null,'d':0.1,'b':'','f':'cd','e':{'n.E':'B'},'m':{},'a':[null,{'n.All':"
            + inner
            + "}]}";
    GenericDatumReader<Object> reader = new GenericDatumReader<>(schema);

    assertThat(reader.read(null, DecoderFactory.get().binaryDecoder(encode(parsed, full), null)))
        .hasToString(
            reader
                .read(null, DecoderFactory.get().jsonDecoder(schema, full.replace('\'', '"')))
                .toString());
    assertThat(encode(parsed, "{'i':2,'l':9007199254740993,'e':'\\ud83c\\udff0'}"))
        .as("defaults, and unions without their branch")
        .isEqualTo(encode(parsed, inner));
  }

  @Test
  void whatAvroWouldLoseIsRefusedByItsPath() throws Exception {
    ParsedSchema schema = parse(SchemaType.AVRO, AVRO);
    Map.of(
            "{}", ".i: missing",
            "{'i':1.5}", ".i: expected an integer",
            "{'i':1e999999999}", ".i: expected an integer",
            "{'i':2147483648}", ".i: expected an integer of 32 bits",
            "{'i':1,'z':1}", ".z: not a field of n.All",
            "{'i':1,'d':1e400}", ".d: expected a double",
            "{'i':1,'b':'\\u0100'}", ".b: expected bytes",
            "{'i':1,'e':'A'}", ".e: expected {\"BRANCH\"",
            "{'i':1,'e':'\\ud83c'}", ".e: the string has an unpaired surrogate",
            "{'i':1,'a':[null,{'i':1,'f':'YQ=='}]}", ".a[1].f: expected 2 bytes")
        .forEach((value, message) -> assertThat(refusal(schema, value)).startsWith(message));
  }

  @Test
  void aFurtherAvroFieldIsSkippedOnRequestUnlessItMayBeAMisspeltOne() throws Exception {
    ParsedSchema schema =
        parse(
            SchemaType.AVRO,
            "{'type':'record','name':'R','fields':[{'name':'a','type':'int','default':0,'aliases':['old']}]}");
    PayloadEncoder skipping = new PayloadEncoder(schema, true);
    EncodingBudget budget = new EncodingBudget(1000);
    assertThat(skipping.encode(JSON.readTree("{\"z\":{},\"a\":7}"), budget))
        .isEqualTo(encode(schema, "{'a':7}"))
        .isEqualTo(encode(schema, "{'old':7}"));
    assertThatThrownBy(() -> skipping.encode(JSON.readTree("{\"A\":7}"), budget))
        .hasMessage("not a field of R");
    assertThatThrownBy(
            () -> new PayloadEncoder(schema).encode(JSON.readTree("{\"a\":7,\"z\":1}"), budget))
        .hasMessage("not a field of R");
  }

  /**
   * The console's result, then the proxy's; a word in place of the bytes is part of the refusal.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          decimal          | 12.34                        | 0404d2     | 0404d2
          decimal          | '12.34'                      | 0404d2     | 0404d2
          decimal          | 12.3400                      | 0404d2     | 0404d2
          decimal          | 12                           | 0404b0     | 0404b0
          decimal          | '12'                         | 0404b0     | without quotes
          decimal          | '\\u0004\\u00d2'               | a decimal  | 0404d2
          decimal          | '12,34'                      | a decimal  | a decimal
          decimal          | '1,5'                        | a decimal  | a decimal
          decimal          | '.5'                         | a decimal  | a decimal
          decimal          | ''                           | a decimal  | a decimal
          decimal          | 'USD12'                      | a decimal  | a decimal
          decimal          | '1.5%'                       | a decimal  | a decimal
          decimal          | 12.345                       | 2 after    | 2 after
          decimal          | 1e999999999                  | 7 digits   | 7 digits
          bytes            | {'base64':'/wA='}            | 04ff00     | 04ff00
          bytes            | 'abcd'                       | 0669b71d   | 0861626364
          bytes            | 'hello'                      | Base64     | 0a68656c6c6f
          timestamp-millis | '1970-01-01T01:00:01+01:00'  | d00f       | d00f
          timestamp-millis | 1000                         | d00f       | d00f
          timestamp-millis | '1970-01-01T00:00:01'        | such as    | such as
          timestamp-millis | '1970-01-01T00:00:01.0001Z'  | such as    | such as
          """)
  void anAvroValueMeansOneThingOrIsRefused(
      String type, String value, String ofConsole, String ofProxy) throws Exception {
    ParsedSchema schema =
        parse(
            SchemaType.AVRO,
            "['null',{'type':'%s','logicalType':'%s','precision':9,'scale':2}]"
                .formatted(type.startsWith("time") ? "long" : "bytes", type));
    for (boolean isForProxy : List.of(false, true)) {
      String outcome;
      try {
        byte[] bytes =
            new PayloadEncoder(schema, isForProxy)
                .encode(JSON.readTree(value.replace('\'', '"')), new EncodingBudget(100));
        outcome = HexFormat.of().formatHex(bytes, 1, bytes.length);
      } catch (EncodingException e) {
        outcome = e.getMessage();
      }
      assertThat(outcome).contains(isForProxy ? ofProxy : ofConsole);
    }
  }

  @Test
  void aProtobufScalarMayBeQuotedOrNot() throws Exception {
    ParsedSchema schema = parse(SchemaType.PROTOBUF, PROTOBUF);
    assertThat(encode(schema, "{'smallOne':'+1','e':'1','f':'.5','m':{'1':true,'2':5},'y':'true'}"))
        .isEqualTo(
            encode(schema, "{'smallOne':1,'e':'B','f':0.5,'m':{'1':'true','2':'5'},'y':true}"));
  }

  @Test
  void defaultsCannotMakeMuchOfLittle() throws Exception {
    ParsedSchema schema =
        parse(
            SchemaType.AVRO,
            "{'type':'array','items':{'type':'record','name':'R','fields':[{'name':'s','type':'string','default':'"
                + "x".repeat(1000)
                + "'}]}}");
    assertThat(refusal(schema, "[" + "{},".repeat(20) + "{}]")).contains("limit of 10000 bytes");
  }

  @Test
  void protobufFollowsItsJsonMapping() throws Exception {
    ProtobufSchema schema = (ProtobufSchema) parse(SchemaType.PROTOBUF, PROTOBUF);
    var written =
        new ByteArrayInputStream(
            encode(
                schema,
                """
        {'smallOne':-3,'big':'18446744073709551615','b':'_w','e':'B','f':'NaN','m':{'7':'x'},
         'all':[{'small_one':1,'e':9,'x':null}],'y':false,'at':'1970-01-01T01:00:01.5+01:00','took':'-1.25s',
         'w':0,'s':{'k':[null,1]},'any':{'@type':'t/All','big':1}}
        """));

    assertThat(written.read()).as("the message indexes").isZero();
    assertThat(
            TextFormat.printer()
                .printToString(
                    DynamicMessage.parseFrom(
                        schema.descriptor().getMessageTypes().getFirst(), written)))
        .isEqualToIgnoringWhitespace(
            """
            small_one: -3 big: 18446744073709551615 b: "\\377" e: B f: NaN m { key: 7 value: "x" }
            all { small_one: 1 e: 9 } y: false at { seconds: 1 nanos: 500000000 }
            took { seconds: -1 nanos: -250000000 } w { }
            s { fields { key: "k" value { list_value { values { null_value: NULL_VALUE } values { number_value: 1.0 } } } } }
            any { type_url: "t/All" value: "\\020\\001" }
            """);
  }

  @Test
  void whatProtobufWouldLoseIsRefusedByItsPath() throws Exception {
    ParsedSchema schema = parse(SchemaType.PROTOBUF, PROTOBUF);
    Map.of(
            "{'big':-1}", ".big: expected an unsigned integer",
            "{'x':'a','y':true}", ".y: another field of the oneof",
            "{'small_one':1,'smallOne':2}", ".smallOne: given twice",
            "{'all':[{'z':1}]}", ".all[0].z: not a field of All",
            "{'m':{'k':'v'}}", ".m.k: expected an integer",
            "{'e':'C'}", ".e: expected a constant",
            "{'f':1e39}", ".f: expected a float",
            "{'at':'today'}", ".at: expected a time",
            "{'any':{'@type':'t/Other'}}", ".any.@type: must name a message")
        .forEach((value, message) -> assertThat(refusal(schema, value)).startsWith(message));
    assertThat(
            refusal(
                parse(SchemaType.PROTOBUF, "syntax='proto2'; message M { required int32 a = 1; }"),
                "{}"))
        .startsWith(".a: missing");
  }

  /** An empty message takes memory for each oneof of its type, and time for each field. */
  @Test
  void theWidthOfASchemaCountsForEachValue() throws Exception {
    String values = "[" + "{},".repeat(2_000) + "{}]";
    for (String fields :
        List.of(numbered(50, "optional int32 f# = #;"), numbered(500, "int32 f# = #;"))) {
      String text = "syntax='proto3'; message M { repeated M m = 1000; " + fields + " }";
      assertThat(refusal(parse(SchemaType.PROTOBUF, text), "{'m':" + values + "}"))
          .contains("exceed the limit");
    }
    String branches = numbered(500, "{'type':'fixed','name':'F#','size':1},");
    String avro = "{'type':'array','items':[" + branches + "{'type':'map','values':'int'}]}";
    assertThat(refusal(parse(SchemaType.AVRO, avro), values)).contains("exceed the limit");
  }

  private static String numbered(int count, String pattern) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> pattern.replace("#", "" + i))
        .collect(Collectors.joining());
  }

  @Test
  void aMessageThatOnlyHasTheNameOfAnyIsRefused() throws Exception {
    String text = "syntax='proto3'; package google.protobuf; message Any { int32 type_url = 1; }";
    assertThat(
            refusal(
                parse(SchemaType.PROTOBUF, text), "{'@type':'t/google.protobuf.Any','value':{}}"))
        .contains("expected an integer");
  }

  @Test
  void jsonIsValidatedAndStaysJson() throws Exception {
    ParsedSchema schema = parse(SchemaType.JSON, "{'properties':{'age':{'minimum':0}}}");
    assertThat(new String(encode(schema, "{'age': 3}"), UTF_8)).isEqualTo("{\"age\":3}");
    assertThat(refusal(schema, "{'age':-1}")).contains("age", "minimum");
  }
}
