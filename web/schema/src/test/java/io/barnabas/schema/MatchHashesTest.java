package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchHashesTest {
  private static boolean shareAHash(ParsedSchema one, ParsedSchema other) {
    return IntStream.of(one.matchHashes())
        .anyMatch(hash -> IntStream.of(other.matchHashes()).anyMatch(it -> it == hash));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | AVRO     | {'type':'int','a':1,'b':2}      | {'b':2,'a':1,'type':'int'}
          true  | AVRO     | {'type':'int','a':1}            | {'type':'int','a':1.0}
          true  | AVRO     | {'type':'int','a':0.1234567891} | {'type':'int','a':0.12345679}
          true  | AVRO     | {'type':'int','a':-0.0}         | {'type':'int','a':0}
          false | AVRO     | {'type':'int','a':1,'b':2}      | {'type':'int','a':2,'b':1}
          false | AVRO     | ['int','null']                  | ['null','int']
          true  | JSON     | {'title':'t','maximum':1.10}    | {'maximum':1.1,'title':'t'}
          false | JSON     | {'maximum':1}                   | {'maximum':2}
          true  | PROTOBUF | syntax='proto3';message M{int32 b=2;int32 a=1;} | syntax='proto3';message M{int32 a=1;int32 b=2;}
          false | PROTOBUF | syntax='proto3';message M{int32 a=1;} | syntax='proto3';message M{int32 a=2;}
          """)
  void schemasShareAHashIfOneMayStandForTheOther(
      boolean matches, SchemaType type, String sentText, String storedText)
      throws InvalidSchemaException {
    ParsedSchema sent = new Schemas(type).parse(sentText);
    ParsedSchema stored = new Schemas(type).parse(storedText);

    assertThat(sent.mayBeStoredAs(stored) || sent.mayBeNormalizedAs(stored)).isEqualTo(matches);
    assertThat(shareAHash(sent, stored)).isEqualTo(matches);
  }

  @Test
  void anAvroSchemaSharesAHashWithOneThatInlinesItsReferences() throws InvalidSchemaException {
    String fixed = "{'type':'fixed','name':'F','size':1}";
    Schemas schemas = new Schemas(SchemaType.AVRO).with("F", fixed);
    ParsedSchema sent = schemas.parse("['null'," + fixed + "]");
    ParsedSchema stored = schemas.parse("['null','F']", "F");

    assertThat(sent.mayBeStoredAs(stored)).isTrue();
    assertThat(shareAHash(sent, stored)).isTrue();
  }
}
