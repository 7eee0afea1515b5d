package io.barnabas.schema.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroDecoderTest {
  private static String read(String schema, String hex) throws IOException {
    byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
    return new String(
            new AvroDecoder(schema.replace('\'', '"')).read(ByteBuffer.wrap(value)), UTF_8)
        .replace('"', '\'');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'type':'bytes','logicalType':'decimal','precision':9,'scale':2} | 04 3039 | 123.45
          {'type':'bytes','logicalType':'decimal','precision':20,'scale':10} | 02 ff | -0.0000000001
          {'type':'fixed','name':'F','size':4,'logicalType':'decimal','precision':9,'scale':2} | ffffcfc7 | -123.45
          ['null',{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}] | 02 04 2710 | 100.00
          {'type':'bytes','logicalType':'big-decimal'} | 08 04 3039 04 | 123.45
          {'type':'int','logicalType':'date'} | 01 | '1969-12-31'
          {'type':'int','logicalType':'time-millis'} | d00f | '00:00:01.000'
          {'type':'long','logicalType':'time-micros'} | 02 | '00:00:00.000001'
          {'type':'int','logicalType':'time-millis'} | 01 | -1
          {'type':'long','logicalType':'timestamp-millis'} | 01 | '1969-12-31T23:59:59.999Z'
          {'type':'long','logicalType':'timestamp-micros'} | 02 | '1970-01-01T00:00:00.000001Z'
          {'type':'long','logicalType':'timestamp-nanos'} | 02 | '1970-01-01T00:00:00.000000001Z'
          {'type':'long','logicalType':'local-timestamp-millis'} | 00 | '1970-01-01T00:00:00.000'
          {'type':'long','logicalType':'unheard-of'} | 02 | 1
          {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | 00112233445566778899aabbccddeeff | '00112233-4455-6677-8899-aabbccddeeff'
          {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | 01000000 02000000 ffffffff | {'months': 1, 'days': 2, 'milliseconds': 4294967295}
          {'type':'fixed','name':'F','size':2} | ff00 | '/wA='
          'bytes' | 04 ff00 | {'base64': '/wA='}
          ['int','long'] | 02 02 | {'long': 1}
          'string' | 0c e58c97e4baac | '北京'
          'long' | ffffffffffffffffff01 | -9223372036854775808
          'float' | cdcccc3d | 0.1
          'double' | 000000000000f87f | 'NaN'
          ['null','boolean'] | 00 | null
          {'type':'enum','name':'E','symbols':['A','B']} | 02 | 'B'
          {'type':'array','items':'int'} | 03 04 02 04 02 06 00 | [1, 2, 3]
          {'type':'map','values':'boolean'} | 04 02 62 01 02 61 00 00 | {'b': true, 'a': false}
          {'type':'record','name':'L','fields':[{'name':'n','type':['null','L']}]} | 02 00 | {'n': {'n': null}}
          """)
  void everyTypeIsShownAsWhatItMeans(String schema, String hex, String json) throws IOException {
    assertThat(read(schema, hex)).isEqualTo(json);
  }

  @Test
  void bytesOfAnotherSchemaAreNotGuessedAt() {
    assertThatThrownBy(() -> read("'string'", "02 ff")).hasMessageContaining("UTF-8");
    assertThatThrownBy(() -> read("'boolean'", "07")).hasMessageContaining("not a boolean");
  }
}
