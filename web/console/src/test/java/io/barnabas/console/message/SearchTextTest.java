package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.record.TimestampType;
import io.barnabas.schema.value.AvroDecoder;
import io.barnabas.schema.value.ValueDecoder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTextTest {
  private static boolean finds(
      String place, String text, String value, @Nullable ValueDecoder decoder) {
    return new SearchText(Decoding.by(decoder), place, text)
        .isIn(
            new ConsumerRecord<>(
                new TopicPartition("t", 0),
                0,
                0,
                TimestampType.CREATE_TIME,
                null,
                UTF_8.encode(value),
                List.of(),
                0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "value | error disk    | a \033[1;31mERROR\033[0m disk | true",
        "value | error disk    | {\"log\":\"\\u001b[31mERROR\\u001b[0m disk\"} | true",
        "value | 北京          | {\"city\":\"\\u5317\\u4EAC\"} | true",
        "value | 北京          | {\"log\":\"{\\\"city\\\":\\\"\\\\u5317\\\\u4eac\\\"}\"} | true",
        "value | 😀            | \"\\ud83d\\ude00\" | true",
        "value | http://a/b    | \"http:\\/\\/a\\/b\" | true",
        "value | c:\\new       | C:\\new\\ü | true",
        "value | überlingen    | in Überlingen | true",
        "value | Überlingen    | in U\u0308berlingen | true",
        "value | STRASSE       | Straße | true",
        "value | привет        | ПРИВЕТ | true",
        "value | 南京          | \"\\u5317\\u4eac\\u12 | false",
        "value | uber          | Über | false",
        "field | city = Überlingen | {\"city\":\"Überlingen\"} | true",
        "field | $.a[0].b = \"北京\" | {\"a\":[{\"b\":\"\\u5317\\u4eac\"}]} | true",
        "field | n = 100       | {\"n\":100.0} | true",
        "field | n = 100.0     | {\"n\":1e2} | true",
        "field | log.level = warn | {\"log.level\":\"WARN\"} | true",
        "field | n = 10        | {\"n\":100} | false",
      })
  void textIsFoundAsItIsRead(String place, String text, String value, boolean isFound) {
    assertThat(finds(place, text, value, null)).isEqualTo(isFound);
  }

  @Test
  void aMatchMayLieAcrossTwoWindowsOfALargeValue() throws Exception {
    for (int before = 65_520; before < 65_540; before++) {
      assertThat(finds("", "北京ü", "x".repeat(before) + "\\u5317京Ü" + "y".repeat(500), null))
          .isTrue();
    }
  }

  @Test
  void aValueIsSearchedAsItsSchemaShowsIt() throws Exception {
    assertThat(
            finds(
                "",
                "123.45",
                "09",
                new AvroDecoder(
                    "{\"type\":\"fixed\",\"name\":\"P\",\"size\":2,\"logicalType\":\"decimal\",\"precision\":4,\"scale\":2}")))
        .isTrue();
  }
}
