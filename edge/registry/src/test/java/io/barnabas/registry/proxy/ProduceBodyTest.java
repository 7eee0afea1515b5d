package io.barnabas.registry.proxy;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.registry.http.HttpJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Single quotes stand for double ones. */
class ProduceBodyTest {
  private final HttpJson json = new HttpJson(100);

  private List<String> values(String body, Charset charset) throws IOException {
    var in = new ByteArrayInputStream(body.replace('\'', '"').getBytes(charset));
    return ProduceBody.read(in, json, null).values().stream()
        .map(it -> new String(it, UTF_8).replace('"', '\''))
        .toList();
  }

  @Test
  void aBodyInUtf16IsStoredInUtf8() throws IOException {
    assertThat(values("\ufeff{'records':[{'value':'21 °C 温度'}]}\r\n", UTF_16LE))
        .containsExactly("'21 °C 温度'");
  }

  @Test
  void ofEqualKeysOnlyTheLastIsStored() throws IOException {
    String body =
        """
        {'records':[{'value':{'a':1,'n':1.50,'a':2}}, {'value':[{'o':{'a':1,'b':{},'a':[]}}]},
          {'value':[{'a':{'a':1}},{'a':2}]}, {'value':1,'value':2}]}
        """;
    assertThat(values(body, UTF_8))
        .containsExactly(
            "{'a':2,'n':1.50}", "[{'o':{'a':[],'b':{}}}]", "[{'a':{'a':1}},{'a':2}]", "2");
  }

  @Test
  void aSecondListOfRecordsDoesNotReplaceTheFirst() {
    assertThatThrownBy(() -> values("{'records':[{'value':1}],'records':[{'value':2}]}", UTF_8))
        .hasMessage("records is given twice");
  }
}
