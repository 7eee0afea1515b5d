package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserTextTest {
  @Test
  void everyUnicodeEncodingAndLineEndGivesTheSameText() throws IOException {
    String clean = "a=北京\n\nb=für\n";
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        byte[] saved = ("\uFEFF" + clean.replace("\n", end)).getBytes(charset);
        assertThat(UserText.decode(saved, "f")).as(charset).isEqualTo(clean);
        assertThat(UserText.decodeLenient(saved, "f")).as(charset).isEqualTo(clean);
      }
    }
    assertThat(UserText.decode(clean.getBytes("UTF-16LE"), "f")).isEqualTo(clean);
    assertThat(UserText.decode(new byte[0], "f")).isEmpty();
  }

  @Test
  void dataInAnotherEncodingIsRefusedWithItsLine() {
    assertThatThrownBy(() -> UserText.decode("one\r\n北京".getBytes("GBK"), "plan.csv"))
        .hasMessageStartingWith("plan.csv, line 2: the encoding is not UTF-8");
  }

  @Test
  void aCommentInAnotherEncodingLeavesUtf8ValuesWhole() throws IOException {
    var file = new ByteArrayOutputStream();
    file.write("#配置\n".getBytes("GBK"));
    file.write("\uFEFFa=北京 \n\u00A0 b\u00A0=\u00A0c\n".getBytes(UTF_8));
    file.write("d=für".getBytes(ISO_8859_1));

    assertThat(UserProperties.parse(UserText.decodeLenient(file.toByteArray(), "f"), "f"))
        .isEqualTo(Map.of("a", "北京", "b", "c", "d", "für"));
  }

  @Test
  void problemsNameFileAndLine(@TempDir Path folder) {
    assertThatThrownBy(() -> UserProperties.parse("a=\\\n b\nlog.dirs=C:\\users", "f"))
        .hasMessageStartingWith("f, line 3: Malformed");
    assertThatThrownBy(() -> UserProperties.parse("a=b\nc\0=\0d\0", "f"))
        .hasMessageStartingWith("f, line 2: a NUL byte");
    assertThatThrownBy(() -> UserText.read(folder.resolve("none")))
        .hasMessageEndingWith("none: no such file");
  }

  @Test
  void aStreamIsReadByLinesUpToTheFirstThatIsNotUnicode() throws IOException {
    var wide = new UserLines(new ByteArrayInputStream("北🏿\r\nb".getBytes("UTF-16")), "f");
    assertThat(Arrays.asList(wide.next(), wide.next(), wide.next()))
        .containsExactly("北🏿", "b", null);
    var legacy = new UserLines(new ByteArrayInputStream("a\n北京".getBytes("GBK")), "f");
    assertThat(legacy.next()).isEqualTo("a");
    assertThatThrownBy(legacy::next).hasMessageStartingWith("f, line 2: the encoding");
  }
}
