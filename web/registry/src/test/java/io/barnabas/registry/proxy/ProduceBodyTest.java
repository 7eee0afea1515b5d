package io.barnabas.registry.proxy;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.registry.http.HttpJson;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.encode.EncodingBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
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
  void anAvroRecordMayHaveAFurtherField() throws Exception {
    String record = "{'type':'record','name':'R','fields':[{'name':'a','type':'int'}]}";
    SchemaText text = new SchemaText(SchemaType.AVRO, record.replace('\'', '"'), List.of());
    ParsedSchema parsed = SchemaParser.parse(text, ReferenceResolver.NONE);
    Class<?>[] types = {SchemaCatalog.class};
    var catalog =
        (SchemaCatalog)
            Proxy.newProxyInstance(getClass().getClassLoader(), types, (_, _, _) -> parsed);

    var value = json.read("{\"a\":1,\"z\":2}".getBytes(UTF_8));
    assertThat(new EncoderCache(catalog, 1 << 20).of(text).encode(value, new EncodingBudget(100)))
        .containsExactly(2);
  }

  @Test
  void aSecondListOfRecordsDoesNotReplaceTheFirst() {
    assertThatThrownBy(() -> values("{'records':[{'value':1}],'records':[{'value':2}]}", UTF_8))
        .hasMessage("records is given twice");
  }
}
