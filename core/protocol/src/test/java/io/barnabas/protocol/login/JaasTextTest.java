package io.barnabas.protocol.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JaasTextTest {
  @Test
  void oneModuleIsReadAsPeopleTypeIt() {
    JaasText.Entry entry =
        JaasText.parseEntry(
            """
            org.apache.kafka.common.security.plain.PlainLoginModule required \\
              username="ann" password="a\\"b;c//d" # why
              user_ann=simple user_bob='x';
            """
                .replace("\\\n", "\n"));
    assertThat(entry.module()).isEqualTo("PlainLoginModule");
    assertThat(entry.options())
        .isEqualTo(
            Map.of(
                "username", "ann",
                "password", "a\"b;c//d",
                "user_ann", "simple",
                "user_bob", "x"));
    assertThat(entry).hasToString("PlainLoginModule");
  }

  @Test
  void aFileHasSeveralContexts() {
    Map<String, List<JaasText.Entry>> contexts =
        JaasText.parseFile(
            """
            /* of a broker */
            KafkaServer {
              a.PlainLoginModule required username="u";
              a.ScramLoginModule required username="s";
            };
            KafkaClient { a.PlainLoginModule required; };
            """,
            System::getProperty);
    assertThat(contexts).containsOnlyKeys("KafkaServer", "KafkaClient");
    assertThat(JaasText.find(contexts.get("KafkaServer"), "ScramLoginModule"))
        .hasValueSatisfying(found -> assertThat(found.options()).containsEntry("username", "s"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "PlainLoginModule",
        "PlainLoginModule required username=\"secret\"",
        "PlainLoginModule required username \"secret\";",
        "PlainLoginModule required username=\"secret;",
        "A required; B required;"
      })
  void whatIsWrongIsToldWithoutThePassword(String text) {
    assertThatThrownBy(() -> JaasText.parseEntry(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("secret");
  }
}
