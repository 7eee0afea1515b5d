package io.barnabas.schema.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class MalformedAvroTest {
  private static final String SCHEMA =
      """
      {"type": "record", "name": "A", "namespace": "n", "doc": "d", "aliases": ["Z"], "fields": [
        {"name": "a", "type": "int", "order": "ignore", "default": 1, "aliases": ["z"], "doc": "d"},
        {"name": "b", "type": ["null", "A"]},
        {"name": "c", "type": {"type": "enum", "name": "E", "symbols": ["X"], "default": "X"}},
        {"name": "d", "type": {"type": "array", "items": {"type": "map", "values": "long"}}},
        {"name": "e", "type": {"type": "fixed", "name": "F", "size": 4,
                               "logicalType": "decimal", "precision": 5, "scale": 1}}]}""";
  private static final List<String> MISTAKES =
      List.of("null", "7", "-1", "true", "\"\"", "\"Record\"", "\"a.\"", "[]", "{}", "[[]]");

  /** Replaces each key and each value in turn. */
  @Test
  void noErrorMessageIsAboutJava() {
    Set<String> messages = new TreeSet<>();
    for (MatchResult token : Pattern.compile("\"\\w+\"|\\d+").matcher(SCHEMA).results().toList()) {
      for (String mistake : MISTAKES) {
        try {
          var _ =
              new AvroDecoder(
                  SCHEMA.substring(0, token.start()) + mistake + SCHEMA.substring(token.end()));
        } catch (IOException | RuntimeException e) {
          messages.add(e instanceof IOException ? e.getMessage() : e.toString());
        }
      }
    }
    assertThat(messages)
        .hasSizeGreaterThan(20)
        .filteredOn(
            it -> it.matches("(?s).*(Exception|Cannot invoke|org\\.apache|java\\.|schema: null).*"))
        .isEmpty();
  }
}
