package io.barnabas.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {
  private static String rowOf(List<?> cells) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new Csv(out, List.of("a")).row(cells);
    assertThat(out.toString(UTF_8)).startsWith("\ufeff\"a\"\r\n").endsWith("\r\n");
    return out.toString(UTF_8).substring(6, out.toString(UTF_8).length() - 2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "=1+1",
        "+49 30",
        "-2+3",
        "@SUM(A1)",
        "\tx",
        "\r=1",
        "  =1",
        "\u00a0=1",
        "＝1",
        "007",
        "12345678901234567",
        "12e3"
      })
  void aTextThatASpreadsheetWouldRunOrAlterStaysText(String text) throws IOException {
    assertThat(rowOf(List.of(text))).isEqualTo("\"'" + text + "\"");
  }

  @Test
  void otherCellsAreAsTheyAre() throws IOException {
    assertThat(rowOf(Arrays.asList(-1, null, "", "a=\"b\",\n北京", true)))
        .isEqualTo("-1,,\"\",\"a=\"\"b\"\",\n北京\",true");
  }
}
