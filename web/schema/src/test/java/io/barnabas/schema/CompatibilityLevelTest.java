package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityLevelTest {
  private final Schemas avro = new Schemas(SchemaType.AVRO);

  /**
   * An int can be read as a long, and a long as a float. Earlier versions are listed newest first.
   */
  @ParameterizedTest
  @CsvSource({
    "long, long long, NONE BACKWARD BACKWARD_TRANSITIVE FORWARD FORWARD_TRANSITIVE FULL FULL_TRANSITIVE",
    "long, int int, NONE BACKWARD BACKWARD_TRANSITIVE",
    "long, float float, NONE FORWARD FORWARD_TRANSITIVE",
    "long, long int, NONE BACKWARD BACKWARD_TRANSITIVE FORWARD FULL",
    "long, long float, NONE BACKWARD FORWARD FORWARD_TRANSITIVE FULL",
    "long, string long, NONE"
  })
  void eachLevelChecksItsDirectionsAndVersions(String candidate, String earlier, String accepting)
      throws Exception {
    List<ParsedSchema> versions = new ArrayList<>();
    for (String type : earlier.split(" ")) {
      versions.add(avro.parse("'" + type + "'"));
    }
    ParsedSchema next = avro.parse("'" + candidate + "'");
    assertThat(
            Arrays.stream(CompatibilityLevel.values())
                .filter(level -> level.violations(next, versions).isEmpty())
                .map(Enum::name))
        .containsExactly(accepting.split(" "));
    assertThat(CompatibilityLevel.FULL_TRANSITIVE.violations(next, List.of())).isEmpty();
  }

  @Test
  void anotherFormatIsIncompatible() throws Exception {
    ParsedSchema json = new Schemas(SchemaType.JSON).parse("{}");
    assertThat(CompatibilityLevel.BACKWARD.violations(json, List.of(avro.parse("'int'"))))
        .containsExactly(
            "The new schema cannot read data of the old schema. The reader's schema type is JSON, the writer's AVRO");
  }
}
