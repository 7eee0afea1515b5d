package io.barnabas.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.JaasText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCredentialsTest {
  private static final String PROPERTY = "java.security.auth.login.config";
  private static final String PLAIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";

  @AfterEach
  void forgetFile() {
    System.clearProperty(PROPERTY);
  }

  private static ClientExchange begin(String mechanism, String jaas) {
    return ClientCredentials.of(mechanism, ClientCredentials.parse(jaas), _ -> null)
        .begin("broker")
        .toCompletableFuture()
        .join();
  }

  @Test
  void aPasswordIsSentAsItWasWritten() {
    assertThat(begin("PLAIN", PLAIN + "username=ann password=\"p;=\\\" ä\";").first())
        .asString(UTF_8)
        .isEqualTo("\0ann\0p;=\" ä");
  }

  @Test
  void scramEscapesTheNameAndNeverRepeatsANonce() {
    String jaas = PLAIN + "username=\"a,=\" password=\"s3cret\" tokenauth=\"TRUE\";";
    String first = new String(begin("SCRAM-SHA-512", jaas).first(), UTF_8);
    assertThat(first).matches("n,,n=a=2C=3D,r=[^,]{24},tokenauth=true");
    assertThat(begin("SCRAM-SHA-512", jaas).first()).asString(UTF_8).isNotEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PLAIN | password="s3cret"; | needs the option username
          SCRAM-SHA-256 | username="ann" password=""; | needs the option password
          SCRAM-SHA-1 | username="ann" password="s3cret"; | use SCRAM-SHA-256
          GSSAPI | username="ann" password="s3cret"; | set sasl.mechanism
          PLAIN | username="ann" password="s3cret | can't be read
          PLAIN | username="ann" password "s3cret"; | can't be read
          PLAIN | username="ann" password=my s3cret; | can't be read
          OAUTHBEARER | clientSecret="s3cret"; | token.endpoint.url
          """)
  void aMistakeIsNamedWithoutThePassword(String mechanism, String options, String reason) {
    assertThatThrownBy(() -> begin(mechanism, PLAIN + options))
        .isInstanceOf(InvalidLoginException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void theFirstContextThatAJaasFileHasIsTaken(@TempDir Path folder) throws IOException {
    assertThat(JaasFile.context("KafkaClient")).isEmpty();
    Path file = folder.resolve("my jaas.conf");
    Files.writeString(
        file, "\uFEFF// ann\r\nKafkaClient {\r\n" + PLAIN + "username=\"a${/}b\";\r\n};");
    for (String name : List.of("" + file, "=" + file, "file:" + file, "" + file.toUri())) {
      System.setProperty(PROPERTY, name);
      assertThat(JaasFile.context("Other", "KafkaClient"))
          .map(JaasText.Entry::options)
          .containsExactly(Map.of("username", "a/b"));
    }
    assertThat(JaasFile.context("Other")).isEmpty();
  }

  @Test
  void aJaasFileThatIsMissingOrCutShortIsNotTakenForNone(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("jaas.conf");
    System.setProperty(PROPERTY, file.toString());
    assertThatThrownBy(() -> JaasFile.context("KafkaClient"))
        .hasMessageContainingAll("jaas.conf", PROPERTY);
    Files.writeString(file, "KafkaClient {\n" + PLAIN + "password=\"s3cret\"");
    assertThatThrownBy(() -> JaasFile.context("KafkaClient"))
        .isInstanceOf(InvalidLoginException.class)
        .hasMessageContaining("jaas.conf")
        .hasMessageNotContaining("s3cret");
  }
}
