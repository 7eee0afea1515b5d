package io.barnabas.protocol.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.URIParameter;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.security.auth.login.Configuration;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares our JAAS parser with Kafka's parser for settings, and with the JDK's parser, which Kafka
 * uses for files.
 */
class JaasOracleTest {
  private static final String[] PIECES = {
    "a",
    "Zz",
    "7",
    "-",
    "_",
    "$",
    ".",
    "*",
    "é",
    "北京",
    " ",
    ";",
    "=",
    "{",
    "}",
    "#",
    "@",
    "/",
    "//",
    "/*",
    "'",
    "\\\"",
    "\\'",
    "\\\\",
    "\\n",
    "\\t",
    "\\101",
    "\\q",
    "${java.version}",
    "${{kept}}",
    "${not.set}",
    "${"
  };

  private final Random random = new Random(30);

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String gap() {
    return any(" ", " ", "\t", "\n", "\r\n", " /* it's */ ", " // a \"note\n");
  }

  private String module() {
    StringBuilder text = new StringBuilder("a.Module" + gap() + any("required", "OPTIONAL"));
    for (int i = random.nextInt(4); i > 0; i--) {
      String quote = any("\"", "\"", "\"", "'", "");
      text.append(
          gap() + any("username", "user_a-1", "ssl.x", "\"user_a@b\"") + any("=", " = ") + quote);
      random.ints(random.nextInt(5)).forEach(_ -> text.append(any(PIECES)));
      text.append(quote);
    }
    return text + any("", gap()) + ";";
  }

  @Test
  void aSettingMeansWhatItMeansToKafka() {
    int compared = 0;
    for (int i = 0; i < 3_000; i++) {
      String text = module();
      Map<String, ?> expected;
      try {
        expected =
            JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(text)))
                .configurationEntries()
                .getFirst()
                .getOptions();
      } catch (IllegalArgumentException refused) {
        continue;
      }
      // Kafka parses stray punctuation as an option with a null name.
      if (!expected.containsKey(null)) {
        assertThat(JaasText.parseEntry(text).options()).as(text).isEqualTo(expected);
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(1_500);
  }

  @Test
  void aFileMeansWhatItMeansToTheJdk(@TempDir Path folder) throws IOException {
    int compared = 0;
    for (int i = 0; i < 1_000; i++) {
      String text = gap() + "ssl.KafkaServer {" + gap() + module() + gap() + "};";
      URIParameter file =
          new URIParameter(Files.writeString(folder.resolve("jaas" + i), text).toUri());
      Map<String, ?> expected;
      try {
        expected =
            Configuration.getInstance("JavaLoginConfig", file)
                .getAppConfigurationEntry("ssl.KafkaServer")[0]
                .getOptions();
      } catch (GeneralSecurityException | IllegalArgumentException refused) {
        continue;
      }
      assertThat(
              JaasText.parseFile(text, System::getProperty)
                  .get("ssl.KafkaServer")
                  .getFirst()
                  .options())
          .as(text)
          .isEqualTo(expected);
      compared++;
    }
    assertThat(compared).isGreaterThan(400);
  }

  @Test
  void aPlaceholderIsNeverAPassword() {
    for (String name : List.of("missing", "empty", "env:ADMIN_PW")) {
      String text = "KafkaServer {\n M required\n user_a=\"${" + name + "}\"; };";
      assertThatThrownBy(() -> JaasText.parseFile(text, Map.of("empty", "")::get))
          .hasMessage("line 3: the system property " + name + " is not set");
    }
  }

  @Test
  void longValuesNeedNoStack() {
    for (String start : List.of("", "# read leniently\n")) {
      String text = start + "M required key=\"" + "a\\\\".repeat(100_000) + "\";";
      assertThat(JaasText.parseEntry(text).options().get("key")).hasSize(200_000);
    }
  }

  @Test
  void twoContextsOfOneNameAreAmbiguous() {
    assertThatThrownBy(
            () -> JaasText.parseFile("A { M required; };\nA { M required; };", System::getProperty))
        .hasMessageStartingWith("line 2");
  }
}
