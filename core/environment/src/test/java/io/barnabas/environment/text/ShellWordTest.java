package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "Ann's", "$HOME", "~", "*", "a\\b", "a\nb", "(1)", "[::1]:9"})
  void aShellReadsTheValueBack(String value) throws IOException {
    Process shell = new ProcessBuilder("sh", "-c", "printf '<%s>' " + ShellWord.of(value)).start();

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo("<" + value + ">");
  }

  @Test
  void anOrdinaryPathStaysBare() {
    assertThat(ShellWord.of("/var/lib/kafka-1.0/a_b")).isEqualTo("/var/lib/kafka-1.0/a_b");
  }
}
