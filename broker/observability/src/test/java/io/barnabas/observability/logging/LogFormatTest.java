package io.barnabas.observability.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogFormatTest {
  private static final String FORGED =
      "2026-01-01 00:00:00.000 INFO [main] audit: CHANGED User:admin";

  private static LogEvent event(String text) {
    return new LogEvent(
        0,
        LogLevel.WARN,
        text,
        "io.barnabas.log.Segment",
        text,
        new IOException(text, new IllegalStateException(text)));
  }

  @ParameterizedTest
  @ValueSource(ints = {'\n', '\r', 0x0b, 0x0c, 0x1b, 0x85, 0x2028, 0x2029, 0x202e, 0, 0xd800})
  void noCharacterBeginsALineOrSteersATerminal(int character) {
    String line = LogFormat.TEXT.line(event("group" + (char) character + FORGED));

    assertThat(line.lines().skip(1)).isNotEmpty().allMatch(part -> part.startsWith("\t"));
    assertThat(line.replace("\n\t", "").stripTrailing()).doesNotContain("" + (char) character);
  }

  @Test
  void jsonIsOneLineThatGivesEveryCharacterBack() throws IOException {
    for (int first = 0; first <= Character.MAX_VALUE; first += 0x1000) {
      StringBuilder text = new StringBuilder("\",\"level\":\"FORGED 😀");
      IntStream.range(first, first + 0x1000).forEach(c -> text.append((char) c));
      String line = LogFormat.JSON.line(event(text.toString()));

      JsonNode read = new ObjectMapper().readTree(line.getBytes(UTF_8));
      assertThat(line.lines()).hasSize(1);
      assertThat(read.get("message").asText()).isEqualTo(text.toString());
      assertThat(read.get("level").asText()).isEqualTo("WARN");
      assertThat(read.get("timestamp").asText()).isEqualTo("1970-01-01T00:00:00.000Z");
    }
  }

  @Test
  void aLongMessageIsTruncatedAndSaysSo() {
    String line =
        LogFormat.TEXT.line(
            new LogEvent(
                0, LogLevel.INFO, "main", "audit", "订".repeat(LogFormat.MAX_CHARS + 7), null));

    assertThat(line).contains(" INFO [main] audit: 订").endsWith("订... (7 characters truncated)\n");
  }
}
