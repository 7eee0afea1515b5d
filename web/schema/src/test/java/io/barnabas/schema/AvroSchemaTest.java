package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroSchemaTest {
  private final Schemas avro = new Schemas(SchemaType.AVRO);

  static String record(String name, String fields) {
    return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
  }

  @Test
  void aPrimitiveIsASchema() throws Exception {
    assertThat(avro.parse("{ 'type': 'string' }").canonical().schema()).isEqualTo("\"string\"");
    assertThat(avro.parse("/* a comment */ 'string' ").canonical().schema())
        .isEqualTo("\"string\"");
  }

  @Test
  void aDiamondOfReferencesIsResolvedButOnlyNamedInTheText() throws Exception {
    avro.with("a.Base", record("a.Base", "{'name':'id','type':'int'}"))
        .with("a.Left", record("a.Left", "{'name':'base','type':'Base'}"), "a.Base")
        .with("b.Right", record("b.Right", "{'name':'base','type':'a.Base'}"), "a.Base");
    var union = (AvroSchema) avro.parse("[ 'b.Right', 'a.Left' ]", "b.Right", "a.Left");
    assertThat(union.canonical().schema()).isEqualTo("[\"b.Right\",\"a.Left\"]");
    assertThat(union.avro().getTypes().getFirst().getField("base").schema().getField("id"))
        .isNotNull();
    assertThat(union.normalized().references())
        .extracting(SchemaReference::name)
        .containsExactly("a.Left", "b.Right");
    assertThat(avro.parse(union.formatted("resolved")).whyCannotRead(union)).isEmpty();
    assertThat(avro.parse("'a.Left'", "a.Left").canonical().schema()).isEqualTo("\"a.Left\"");
    avro.assertStable(union);
  }

  /** COLOR and PAIR are placeholders for type definitions. A Pair has a field of type Color. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      COLOR                          | {'type':'Color'}                      | COLOR | 'Color'
      COLOR                          | ['null',{'type':'n.Color','doc':'x'}] | COLOR | ['null','Color']
      'int'                          | ['null',{'type':'R'}]                 | 'int' | ['null','R']
      'Color'                        | COLOR                                 | COLOR | 'Color'
      {'type':'map','values':{'type':'Color'}} | ['null',COLOR]              | {'type':'map','values':COLOR} | ['null','Color']
      ['m.Pair','Color']             | [PAIR,COLOR]                          | [{'type':'record','name':'m.Pair','fields':[{'name':'c','type':{'type':'enum','name':'n.Color','symbols':['RED']}}]},'Color'] | ['m.Pair','Color']
      """)
  void confluentsSpellingsAreStoredAsTheSpecificationHasThem(
      String first, String second, String standardFirst, String standardSecond) throws Exception {
    ParsedSchema sent = avro.parse(withTwoFields(first, second));
    ParsedSchema standard = avro.parse(withTwoFields(standardFirst, standardSecond));
    assertThat(sent.canonical()).isEqualTo(standard.canonical());
    assertThat(sent.source()).isEqualTo(standard.canonical().schema());
    assertThat(standard.source()).as("as sent").contains("\"n.R\"");
    avro.assertStable(sent);
  }

  private static String withTwoFields(String first, String second) {
    return record("n.R", "{'name':'a','type':" + first + "},{'name':'b','type':" + second + "}")
        .replace("PAIR", record("m.Pair", "{'name':'c','type':'n.Color'}"))
        .replace("COLOR", "{'type':'enum','name':'Color','symbols':['RED']}");
  }

  @Test
  void recordsMayUseEachOtherAndAReferenceMayBeWrapped() throws Exception {
    avro.with("Id", "{'type':'fixed','name':'Id','size':2}");
    String one = record("A", "{'name':'b','type':'B'},{'name':'id','type':{'type':'Id'}}");
    String other = record("B", "{'name':'a','type':['null','A']}");
    avro.assertStable(avro.parse("[" + one + "," + other + "]", "Id"));
  }

  @Test
  void aDefaultThatLooksLikeATypeStays() throws Exception {
    String text =
        record("R", "{'name':'m','type':{'type':'map','values':'string'},'default':{'type':'R'}}");
    assertThat(avro.parse(text).source()).isEqualTo(avro.text(text).schema());
  }

  @Test
  void aChangeInAReferenceIsFound() throws Exception {
    String user = record("User", "{'name':'home','type':'Address'}");
    ParsedSchema old = avro.with("Address", record("Address", "")).parse(user, "Address");
    avro.with("Address", record("Address", "{'name':'zip','type':'int'}"));
    Schemas.assertReason(
        avro.parse(user, "Address").whyCannotRead(old),
        "User.home.zip: the reader's field has no default");
  }

  @Test
  void normalizationSortsPropertiesAndAliasesButNotFields() throws Exception {
    ParsedSchema one =
        avro.parse(
            "{'z':1e10,'a':{'y':1,'x':2},'aliases':['Q','P'],'name':'n.R','type':'record','fields':[{'name':'b','type':'int','size':1,'k':2},{'name':'a','type':{'type':'int'}}]}");
    ParsedSchema other =
        avro.parse(
            "{'type':'record','namespace':'n','name':'R','a':{'x':2,'y':1},'z':1e10,'aliases':['P','n.Q'],'fields':[{'k':2,'size':1,'type':'int','name':'b'},{'name':'a','type':'int'}]}");
    assertThat(one.canonical()).isNotEqualTo(other.canonical());
    assertThat(one.normalized()).isEqualTo(other.normalized());
    assertThat(one.normalized().schema()).containsSubsequence("\"name\":\"b\"", "\"name\":\"a\"");
    avro.assertStable(one);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'name':'home','type':'Address'}                  | field R.home uses the type "Address"
      {'name':'home','type':{'type':'Address'}}         | field R.home uses the type "Address"
      {'name':'a-b','type':'int'}                       | a-b
      {'name':'a','type':'int'},{'name':'a','type':'int'} | Duplicate field a
      {'name':'a'}                                      | No field type
      {'name':'a','type':['int','int']}                 | Duplicate in union
      {'name':'self','type':'R','default':{}}           | R.self exceeds the limit of 200 nested levels
      {'name':                                          | Invalid JSON at line 1
      """)
  void anInvalidFieldIsNamed(String field, String message) {
    avro.assertInvalid(message, record("R", field));
  }

  @Test
  void aDefaultOfTheWrongTypeIsAcceptedAndCountsAsNone() throws Exception {
    ParsedSchema flawed = avro.parse(record("R", "{'name':'a','type':'string','default':null}"));
    avro.assertStable(flawed);
    Schemas.assertReason(
        flawed.whyCannotRead(avro.parse(record("R", ""))),
        "R.a: the reader's field has a default of the wrong type");
  }

  @Test
  void aNamespaceMayHaveHyphens() throws Exception {
    avro.assertStable(avro.parse(record("my-server.db.Value", "")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'name':'a','type':'int','default':1}      |                            |
      {'name':'a','type':'int'}                  |                            | R.a: the reader's field has no default
                                                 | {'name':'a','type':'int'}  |
      {'name':'a','type':'long'}                 | {'name':'a','type':'int'}  |
      {'name':'a','type':'int'}                  | {'name':'a','type':'long'} | R.a: the reader's int cannot take the writer's long
      {'name':'a','type':['null','double']}      | {'name':'a','type':'int'}  |
      {'name':'a','type':'int'}                  | {'name':'a','type':['null','int']} | cannot take the writer's null
      {'name':'b','type':'int','aliases':['a']}  | {'name':'a','type':'int'}  |
      {'name':'b','type':'int','aliases':['a']},{'name':'a','type':'int'} | {'name':'a','type':'int'} | R.a
      {'name':'a','type':{'type':'array','items':'int'}} | {'name':'a','type':{'type':'array','items':'string'}} | R.a[]:
      {'name':'a','type':{'type':'enum','name':'E','symbols':['X']}} | {'name':'a','type':{'type':'enum','name':'E','symbols':['X','Y']}} | lacks the symbols [Y]
      {'name':'a','type':{'type':'enum','name':'E','symbols':['X'],'default':'X'}} | {'name':'a','type':{'type':'enum','name':'E','symbols':['Y']}} |
      {'name':'a','type':{'type':'fixed','name':'F','size':2}} | {'name':'a','type':{'type':'fixed','name':'F','size':3}} | FIXED_SIZE_MISMATCH
      {'name':'a','type':{'type':'fixed','name':'G','size':2}} | {'name':'a','type':{'type':'fixed','name':'F','size':2}} | NAME_MISMATCH
      {'name':'a','type':['null',{'type':'fixed','name':'G','size':2,'aliases':['F']}]} | {'name':'a','type':{'type':'fixed','name':'F','size':2}} |
      {'name':'next','type':['null','R']} | {'name':'next','type':['R','null']} |
      """)
  void fieldsResolveAsTheSpecificationSays(String reader, String writer, String reason)
      throws Exception {
    Schemas.assertReason(
        avro.whyCannotRead(
            record("R", Objects.toString(reader, "")), record("R", Objects.toString(writer, ""))),
        reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          bytes | decimal, 2       | bytes  | decimal, 4       | false
          bytes | decimal, 2       | bytes  | big-decimal      | false
          bytes | decimal, 2       | string | none             | false
          long  | timestamp-millis | long   | timestamp-micros | false
          int   | time-millis      | long   | time-micros      | false
          int   | date             | long   | timestamp-millis | false
          bytes | decimal, 2       | bytes  | decimal, 2       | true
          long  | none             | long   | timestamp-millis | true
          long  | timestamp-millis | long   | none             | true
          """)
  void anotherScaleOrUnitIsIncompatible(
      String oldType, String oldLogical, String newType, String newLogical, boolean isCompatible)
      throws Exception {
    String field =
        "{'type':'record','name':'R','fields':[{'name':'f','type':['null',{'type':'%s','precision':%d,'logicalType':'%s'}]}]}";
    ParsedSchema writer =
        avro.parse(
            field.formatted(oldType, 9, oldLogical).replaceFirst(", (\\d)'", "','scale':$1"));
    ParsedSchema reader =
        avro.parse(
            field.formatted(newType, 12, newLogical).replaceFirst(", (\\d)'", "','scale':$1"));
    assertThat(reader.whyCannotRead(writer))
        .hasSize(isCompatible ? 0 : 1)
        .allMatch(it -> it.contains("R.f"));
  }
}
