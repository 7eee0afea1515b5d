package io.barnabas.registry.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpJsonTest {
  private final HttpJson json = new HttpJson(100);

  @Test
  void whatIsNotUnicodeIsRefusedAndNotReplaced() {
    assertThatThrownBy(() -> json.read("\"21 °C\"".getBytes(ISO_8859_1)))
        .hasMessage("Invalid JSON: not UTF-8 or UTF-16");
    assertThatThrownBy(() -> json.read(new byte[] {'"', 0, 'a', 0, 0, (byte) 0xdc, '"', 0}))
        .hasMessage("Invalid JSON: not UTF-8 or UTF-16");
  }

  @Test
  void utf8AndUtf16AreReadWithAndWithoutAByteOrderMark() {
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      for (String mark : List.of("", "\ufeff")) {
        assertThat(json.read((mark + "\"21 °C\"").getBytes(charset)).textValue())
            .isEqualTo("21 °C");
      }
    }
    assertThat(json.read("1".getBytes(UTF_8)).intValue()).isOne();
  }

  @Test
  void emptyInputIsAMissingNode() {
    assertThat(json.read(new byte[0]).isMissingNode()).isTrue();
    assertThat(json.read("\ufeff".getBytes(UTF_8)).isMissingNode()).isTrue();
  }

  @Test
  void aSmallDocumentAllocatesNoReadBuffer() {
    var thread = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    byte[] document = "{\"celsius\":21}".getBytes(UTF_8);
    json.read(document);
    long before = thread.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 1_000; i++) {
      json.read(document);
    }
    assertThat((thread.getCurrentThreadAllocatedBytes() - before) / 1_000).isLessThan(2_500);
  }

  @Test
  void ofEqualKeysTheLastCounts() {
    assertThat(json.read("{\"a\":1,\"a\":2}".getBytes(UTF_8))).hasToString("{\"a\":2}");
  }
}
