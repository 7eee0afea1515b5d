package io.barnabas.console.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PayloadFormatTest {
  @ParameterizedTest
  @CsvSource({
    "INTEGER, -2, fffffffe",
    "LONG, 9007199254740993, 0020000000000001",
    "DOUBLE, 12345678.5, 41678c29d0000000",
    "DOUBLE, NaN, 7ff8000000000000",
    "UUID, 123e4567-e89b-12d3-a456-426614174000, 123e4567e89b12d3a456426614174000",
    "HEX, 00ff, 00ff",
    "STRING, \"ü, 22c3bc"
  })
  void whatIsShownGivesTheSameBytesWhenItIsTyped(PayloadFormat format, String text, String hex) {
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    assertThat(format.textOf(format.decode(bytes))).isEqualTo(text);
    assertThat(format.encode(text)).contains(bytes);
  }

  @ParameterizedTest
  @CsvSource({
    "INTEGER, 2147483648",
    "LONG, 1.0",
    "LONG, ''",
    "DOUBLE, 5d",
    "DOUBLE, 1e999",
    "UUID, 1-2-3-4-5",
    "HEX, abc",
    "JSON, {a}",
    "JSON, {} x",
    "JSON, ''"
  })
  void aTextOfAnotherFormatIsRefused(PayloadFormat format, String text) {
    assertThat(format.encode(text)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"INTEGER", "LONG", "DOUBLE", "UUID", "JSON"})
  void bytesOfAnotherFormatAreReported(PayloadFormat format) {
    assertThat(format.decode(ByteBuffer.allocate(3))).isInstanceOf(Decoded.Unresolved.class);
  }
}
