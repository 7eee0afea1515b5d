package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonSchemaTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Schemas json = new Schemas(SchemaType.JSON);

  static List<String> violations(ParsedSchema schema, String data) throws IOException {
    return ((JsonSchema) schema).violations(MAPPER.readTree(data.replace('\'', '"')));
  }

  @Test
  void onlyNormalizationSortsKeys() throws Exception {
    ParsedSchema schema = json.parse("{ 'type': 'number',\n 'minimum': 1.50 }");
    assertThat(schema.canonical().schema()).isEqualTo("{\"type\":\"number\",\"minimum\":1.50}");
    assertThat(schema.normalized().schema()).isEqualTo("{\"minimum\":1.50,\"type\":\"number\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      draft-04      | 'minimum':1,'exclusiveMinimum':true                           | 2         | 1
      draft-04      | 'const':1,'type':'integer'                                    | 2         | 'a'
      draft-06      | 'const':1,'if':true,'then':false                              | 1         | 2
      draft-07      | 'items':[{'type':'string'}],'additionalItems':false           | ['a']     | ['a',1]
      draft-07      | '$ref':'#/definitions/a','maximum':0,'definitions':{'a':{'minimum':5}} | 5 | 4
      draft-07      | 'dependencies':{'a':['b'],'c':{'required':['d']}}             | {'a':1,'b':1} | {'c':1}
      draft-07      | 'uniqueItems':true                                            | {'a':1,'b':1} | [1,1]
      draft-07      | 'type':'string','format':'email'                              | 'no mail' | 1
      draft-07      | '$ref':'http://json-schema.org/draft-07/schema#'              | {'type':'null'} | {'type':1}
      draft/2019-09 | '$ref':'#a','maximum':6,'$defs':{'a':{'$anchor':'a','minimum':5}} | 5     | 7
      draft/2019-09 | 'allOf':[{'properties':{'a':{}}}],'unevaluatedProperties':false | {'a':1} | {'b':1}
      draft/2019-09 | '$recursiveAnchor':true,'type':'array','items':{'$recursiveRef':'#'} | [[]] | [1]
      draft/2020-12 | 'contains':true,'minContains':3,'maxContains':1               | 'a'       | [1]
      draft/2020-12 | 'prefixItems':[{'type':'string'}],'items':false               | ['a']     | ['a',1]
      draft/2020-12 | '$dynamicAnchor':'n','type':'array','items':{'$dynamicRef':'#n'} | [[]]   | [1]
      draft/2020-12 | '$ref':'https://json-schema.org/draft/2020-12/schema'         | {'not':{}} | {'not':{'type':1}}
      unknown       | 'pattern':'^[\\\\u00e0-\\\\u00ff]\\\\s[^]$'                   | 'é x'     | 'e x'
      """)
  void eachDraftHasItsOwnMeaning(String draft, String keywords, String valid, String invalid)
      throws Exception {
    ParsedSchema schema =
        json.parse("{'$schema':'http://json-schema.org/" + draft + "/schema#'," + keywords + "}");
    assertThat(violations(schema, valid)).isEmpty();
    assertThat(violations(schema, invalid))
        .isNotEmpty()
        .noneMatch(why -> why.contains("cannot be validated"));
    json.assertStable(schema);
  }

  @Test
  void aViolationNamesItsPlace() throws Exception {
    ParsedSchema schema =
        json.parse("{'properties':{'a':{'items':{'type':'string'}}},'additionalProperties':false}");
    assertThat(violations(schema, "{'a':['x',1],'b':2}"))
        .hasSize(2)
        .contains("$.a[1]: integer found, string expected")
        .anyMatch(why -> why.contains("'b'"));
  }

  @Test
  void referencesAreFoundByNameOrByIdAndAreCompared() throws Exception {
    String root =
        "{'$id':'https://example.com/s/root.json','properties':{'a':{'$ref':'my types.json#/definitions/a'},'b':{'$ref':'https://example.com/s/b.json'}}}";
    json.with("base", "{'$id':'urn:base','type':'integer'}")
        .with("my types.json", "{'definitions':{'a':{'$ref':'urn:base'}}}", "base")
        .with("b.json", "{'items':{'$ref':'base'}}", "base");
    ParsedSchema old = json.parse(root, "my types.json", "b.json");
    assertThat(violations(old, "{'a':1,'b':[2]}")).isEmpty();
    assertThat(violations(old, "{'a':'x','b':['y']}")).hasSize(2);
    json.with("base", "{'$id':'urn:base','type':'integer','minimum':0}");
    Schemas.assertReason(
        json.parse(root, "my types.json", "b.json").whyCannotRead(old),
        "base#: the reader's minimum of 0");
  }

  @Test
  void nothingIsLoaded(@TempDir Path folder) throws Exception {
    String file =
        Files.writeString(folder.resolve("s.json"), "{\"type\":\"null\"}").toUri().toString();
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String url = "http://127.0.0.1:" + server.getLocalPort() + "/s.json";
      for (String target :
          List.of(file, url, "classpath:draft-07/schema", "resource:/draft-07/schema")) {
        json.assertInvalid("nothing is fetched", "{'$ref':'" + target + "'}");
        json.assertInvalid(
            "points at nothing", "{'id':'" + target + "','$id':'" + target + "','$ref':'#/type'}");
        assertThat(violations(json.parse("{'$schema':'" + target + "','type':'integer'}"), "1"))
            .isEmpty();
      }
      server.setSoTimeout(1);
      assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void aPatternWithLookAheadIsMatchedAndCompared() throws Exception {
    ParsedSchema schema = json.parse("{'not':{'type':'string','pattern':'^(?!a)'}}");
    assertThat(violations(schema, "1")).isEmpty();
    assertThat(violations(schema, "'a'")).isEmpty();
    assertThat(violations(schema, "'b'")).isNotEmpty();
    assertThat(json.whyCannotRead("{'pattern':'^(?!a)'}", "{'pattern':'^(?!a)','minLength':1}"))
        .isEmpty();
    assertThat(json.whyCannotRead("{'pattern':'^(?!a)'}", "{'const':'a'}")).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          ^(\\p{Extended_Pictographic}|\\p{Emoji_Component})+$ ; 👍🏽 ; a
          ^[\\p{Emoji_Presentation}\\p{White_Space}]+$         ; 🎉   ; a
          ^\\P{Alphabetic}+$                                   ; 1    ; é
          ^\\p{Script=Greek}+$                                 ; α    ; a
          ^\\p{Uppercase_Letter}+$                             ; É    ; é
          ^\\p{General_Category=Decimal_Number}+$              ; ٣    ; a
          ^(?!x)\\p{Greek}+$                                   ; α    ; a
          ^(?!x)(?:ab){3000}$                                  ; ab   ; c
          ^(?=a)(a|bc)*$                                       ; abc  ; b
          ^((?!no).)*$                                         ; on-  ; no
          """)
  void unicodePropertiesAndLongRepeatsAreMatched(String pattern, String good, String bad)
      throws Exception {
    ParsedSchema schema = json.parse("{'pattern':'" + pattern.replace("\\", "\\\\") + "'}");
    assertThat(violations(schema, "'" + good.repeat(3000) + "'")).isEmpty();
    Schemas.assertReason(violations(schema, "'" + good.repeat(3000) + bad + "'"), "does not match");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'properties':{'a':{'type':'text'}}}   | #/properties/a/type must be
      {'properties':{'a':7}}                 | #/properties/a must be an object
      {'required':'a'}                       | #/required must be an array of strings
      {'minLength':-1}                       | #/minLength must be an integer
      {'multipleOf':0}                       | #/multipleOf must be a positive number
      {'multipleOf':1e-999999999}            | an exponent of 400
      {'anyOf':[]}                           | #/anyOf must be an array
      {'pattern':'('}                        | #/pattern must be a regular expression
      {'items':{'$ref':'#/definitions/x'}}   | "#/definitions/x" at #/items points at nothing
      {'$ref':'#'}                           | cyclic $ref
      {'anyOf':[{'not':{'$ref':'#'}}]}       | cyclic $ref
      {} {}                                  | Invalid JSON
      'string'                               | # must be an object
      """)
  void whatIsInvalidIsNamed(String schema, String message) {
    json.assertInvalid(message, schema);
  }

  @Test
  void aFlawInADefinitionCountsOnlyIfThatIsUsed() throws Exception {
    String definitions = "'definitions':{'a':{'$id':'#a','properties':{'f':{'type':'file'}}}}";
    json.assertStable(json.parse("{" + definitions + "}"));
    for (String target : List.of("#/definitions/a", "#a")) {
      json.assertInvalid(
          "/f/type must be", "{" + definitions + ",'items':{'$ref':'" + target + "'}}");
    }
  }

  /** OPEN and CLOSED are placeholders for the content model, and A for a string property. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      OPEN,A                     | OPEN                       | #/properties/a: the reader restricts the property "a", for which the writer's open content model
      OPEN                       | OPEN,A                     |
      OPEN,'properties':{'a':{}} | OPEN                       |
      CLOSED,A                   | CLOSED                     |
      CLOSED                     | CLOSED,A                   | the writer allows the property "a", and the reader's content model is closed
      CLOSED,A,'required':['a']  | CLOSED,A                   | the reader requires the property "a"
      CLOSED,A                   | CLOSED,A,'required':['a']  |
      OPEN,A                     | CLOSED                     |
      CLOSED,A                   | OPEN,A                     | the writer allows additional properties
      'additionalProperties':{'type':'string'},A | 'additionalProperties':{'type':'string'} |
      'additionalProperties':{'type':'string'}   | 'additionalProperties':{'type':'string'},A |
      'additionalProperties':{'type':'null'},A   | 'additionalProperties':{'type':'null'} | #/properties/a
      CLOSED,'patternProperties':{'^a':{'type':'string'}} | CLOSED,A |
      CLOSED,'patternProperties':{'^b':{'type':'string'}} | CLOSED,A | content model is closed
      'type':'number'            | 'type':'integer'           |
      'type':'integer'           | 'type':'number'            | does not allow the writer's type number
      'type':['null','string']   | 'type':'string'            |
      'enum':['a','b']           | 'enum':['a']               |
      'enum':['a']               | 'enum':['a','b']           | the writer's value "b"
      'maxLength':5              | 'maxLength':4              |
      'maxLength':4              | 'maxLength':5              | maxLength of 4 is stricter
      'minimum':1                | 'type':'integer','exclusiveMinimum':0 |
      'multipleOf':2             | 'multipleOf':4             |
      'pattern':'a'              | 'pattern':'ab'             | does not have the same
      'title':'new','default':1  | 'description':'old'        |
      'items':{'type':'number'}  | 'items':[{'type':'integer'}],'additionalItems':false |
      'uniqueItems':true         | 'type':'array'             | uniqueItems
      'oneOf':[{'type':'null'},{CLOSED,A}] | 'oneOf':[{'type':'null'},{CLOSED}] |
      'oneOf':[{'type':'null'},{CLOSED}]   | 'oneOf':[{'type':'null'},{CLOSED,A}] | the property "a"
      'oneOf':[{OPEN,A},{OPEN,'required':['b']}] | 'oneOf':[{OPEN,A}] |
      'oneOf':[{'type':'null'},{'type':'string'}] | 'type':'string' |
      'oneOf':[{'type':'integer'},{'type':'number'}] | 'type':'integer' | may match both
      'oneOf':[{CLOSED,A,'required':['a']},{OPEN,'required':['b']}] | CLOSED,A,'required':['a'] |
      'anyOf':[{'type':'null'},{OPEN}] | 'type':'string'      | no alternative of the reader takes every string
      CLOSED,'properties':{'n':{'$ref':'#'},'a':{}} | CLOSED,'properties':{'n':{'$ref':'#'}} |
      'if':{A},'then':{'maxProperties':3} | 'if':{A},'then':{'maxProperties':2} |
      'not':{'type':'string'}    | 'type':'integer'           |
      'contains':{'const':1}     | 'type':'array'             | cannot be compared
      """)
  void schemasEvolveByTheirContentModel(String reader, String writer, String reason)
      throws Exception {
    Schemas.assertReason(json.whyCannotRead(expand(reader), expand(writer)), reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      oneOf | 0 | 'items':{'type':'integer'}              | may match both
      anyOf | 0 | 'items':{'type':'integer'}              |
      oneOf | 0 | 'items':{'type':'integer'},'minItems':1 |
      oneOf | 1 | 'items':{'type':'integer'}              |
      oneOf | 1 | 'items':{'maxLength':3}                 | may match both
      oneOf | 1 | 'items':[{},{'type':'integer'}]         | may match both
      oneOf | 2 | 'items':[{},{'type':'integer'}]         |
      """)
  void anArrayJoinsAlternativesIfNoEarlierValueMatchesItToo(
      String keyword, int minItems, String added, String reason) throws Exception {
    String old = "{'type':'array','items':{'type':'string'},'minItems':" + minItems + "}";
    Schemas.assertReason(
        json.whyCannotRead(
            "{'%s':[%s,{'type':'array',%s}]}".formatted(keyword, old, added),
            "{'oneOf':[" + old + "]}"),
        reason);
  }

  private static String expand(String keywords) {
    return "{"
        + keywords
            .replace("OPEN", "'type':'object'")
            .replace("CLOSED", "'type':'object','additionalProperties':false")
            .replace("A", "'properties':{'a':{'type':'string'}}")
        + "}";
  }
}
