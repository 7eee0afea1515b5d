package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.text.UserText.Comments;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTest {
  private static final Charset GBK = Charset.forName("GBK");

  private static String properties(byte[] file) throws IOException {
    return UserProperties.decode(file, "f");
  }

  private static BufferedReader lines(byte[] stream) throws IOException {
    return UserText.lines(new ByteArrayInputStream(stream), "f");
  }

  @Test
  void everyUnicodeEncodingAndLineEndGivesTheSameText() throws IOException {
    String clean = "a=北京🏿\n\nb=für\n";
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        byte[] saved = ("\uFEFF" + clean.replace("\n", end)).getBytes(Charset.forName(charset));
        assertThat(UserText.decode(saved, "f", null)).as(charset).isEqualTo(clean);
        assertThat(properties(saved)).as(charset).isEqualTo(clean);
        assertThat(lines(saved).lines()).as(charset).containsExactly("a=北京🏿", "", "b=für");
      }
    }
    assertThat(UserText.decode(new byte[0], "f", null)).isEmpty();
    assertThat(lines(new byte[0]).lines()).isEmpty();
    assertThat(lines("\uFEFF".getBytes(UTF_8)).lines()).isEmpty();
    assertThat(lines("\r\na".getBytes(UTF_8)).lines()).containsExactly("", "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void wideTextWithoutAMarkIsRefused(Charset charset) {
    byte[] saved = "a=b\n".getBytes(charset);
    String refusal = "f: UTF-16 or UTF-32 without a byte order mark; save it as UTF-8";
    assertThatThrownBy(() -> properties(saved)).hasMessageStartingWith(refusal);
    assertThatThrownBy(() -> lines(saved)).hasMessageStartingWith(refusal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void soIsTextInAnotherScript(Charset charset) {
    for (String text : List.of("Привет\r\nok\r\n", "你好上\n一\n")) {
      assertThatThrownBy(() -> lines(text.getBytes(charset)))
          .hasMessageContaining("without a byte order mark");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ab\0\nnext\n",
        "up\n\0\0\0\0\0\0crashed\n",
        "up\n\0one\n\0two\n\0",
        "key\0value\n"
      })
  void nulsInUtf8AreNotTakenForWideText(String text) throws IOException {
    assertThat(UserText.charsetOf(text.getBytes(UTF_8), "f")).isEqualTo(UTF_8);
  }

  @Test
  void dataInAnotherEncodingIsRefusedWithItsLine() {
    assertThatThrownBy(() -> UserText.decode("one\r\n北京".getBytes(GBK), "plan.csv", null))
        .hasMessageStartingWith("plan.csv, line 2: the encoding is not UTF-8");
  }

  @Test
  void aCommentInAnotherEncodingLeavesUtf8ValuesWhole() throws IOException {
    var file = new ByteArrayOutputStream();
    // In GBK, the second byte of 誠 is a backslash.
    file.write("#配置誠\n#配置\n".getBytes(GBK));
    file.write("\uFEFFa=北京 \n\u00A0 b\u00A0=\u00A0c\n".getBytes(UTF_8));
    file.write(" ! für $1\nd=für".getBytes(ISO_8859_1));

    assertThat(UserProperties.parse(properties(file.toByteArray()), "f"))
        .containsExactly(Map.entry("a", "北京"), Map.entry("b", "c"), Map.entry("d", "für"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SHELL | a # ü~b#ü
          JAVA | # ü~url=http://ü
          JAVA | /* ü */ // ü~url="http://a" password="ü"
          """)
  void anotherEncodingOutsideACommentIsRefusedWithItsLine(Comments comments, String text) {
    byte[] saved = text.replace('~', '\n').getBytes(ISO_8859_1);
    assertThatThrownBy(() -> UserText.decode(saved, "f", comments))
        .hasMessageStartingWith("f, line 2: the encoding is not UTF-8");
  }

  @Test
  void problemsNameFileAndLine(@TempDir Path folder) {
    assertThatThrownBy(() -> UserProperties.parse("a=\\\n b\\\\u\nlog.dirs=C:\\users", "f"))
        .hasMessageStartingWith("f, line 3: Malformed");
    assertThatThrownBy(() -> UserProperties.parse("a=b\nc\0=\0d\0", "f"))
        .hasMessageStartingWith("f, line 2: a NUL byte");
    assertThatThrownBy(() -> UserText.read(folder.resolve("none")))
        .hasMessageEndingWith("none: no such file");
  }

  @Test
  void aStreamIsReadByLinesUpToTheFirstThatIsNotUnicode() throws IOException {
    BufferedReader legacy = lines("a\n北京".getBytes(GBK));
    assertThat(legacy.readLine()).isEqualTo("a");
    assertThatThrownBy(legacy::readLine).hasMessageStartingWith("f, line 2: the encoding");
  }

  @Test
  @Timeout(60)
  void aShortLineIsReturnedBeforeMoreInputArrives() throws IOException {
    try (var typed = new PipedOutputStream();
        var in = new PipedInputStream(typed)) {
      typed.write("a\n".getBytes(UTF_8));
      assertThat(UserText.lines(in, "f").readLine()).isEqualTo("a");
    }
  }
}
