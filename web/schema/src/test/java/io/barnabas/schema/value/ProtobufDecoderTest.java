package io.barnabas.schema.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Struct;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UInt32Value;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufDecoderTest {
  private static final String FILE =
      """
      name: 't.proto' syntax: 'proto3'
      dependency: ['google/protobuf/timestamp.proto', 'google/protobuf/duration.proto',
        'google/protobuf/wrappers.proto', 'google/protobuf/struct.proto', 'google/protobuf/any.proto']
      enum_type { name: 'E' value { name: 'ZERO' number: 0 } value { name: 'ONE' number: 1 } }
      message_type { name: 'M' field { name: 'f' number: 1 %s } %s
        nested_type { name: 'FEntry' options { map_entry: %s }
          field { name: 'key' number: 1 type: TYPE_INT32 } field { name: 'value' number: 2 type: TYPE_INT32 } } }
      message_type { name: 'Other' field { name: 'g' number: 1 type: TYPE_SINT32 } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          type: TYPE_INT32 | `` | {'f':0}
          type: TYPE_BOOL | `` | {'f':false}
          type: TYPE_STRING | `` | {'f':''}
          type: TYPE_DOUBLE | `` | {'f':0.0}
          type: TYPE_INT32 label: LABEL_REPEATED | `` | {'f':[]}
          type: TYPE_INT32 oneof_index: 0 | `` | {}
          type: TYPE_INT32 oneof_index: 0 | 08 00 | {'f':0}
          type_name: '.E' | `` | {'f':'ZERO'}
          type_name: '.E' | 08 07 | {'f':7}
          type_name: '.Other' | `` | {}
          type_name: '.Other' | 0a 00 | {'f':{'g':0}}
          type: TYPE_UINT32 | 08 ffffffff0f | {'f':4294967295}
          type: TYPE_FIXED32 | 0d ffffffff | {'f':4294967295}
          type: TYPE_SFIXED32 | 0d ffffffff | {'f':-1}
          type: TYPE_UINT64 | 08 ffffffffffffffffff01 | {'f':18446744073709551615}
          type: TYPE_FIXED64 | 09 ffffffffffffffff | {'f':18446744073709551615}
          type: TYPE_SINT64 | 08 03 | {'f':-2}
          type: TYPE_FLOAT | 0d cdcccc3d | {'f':0.1}
          type: TYPE_FLOAT | 0d 0000807f | {'f':'Infinity'}
          type: TYPE_BYTES | 0a 02 ff00 | {'f':'/wA='}
          type_name: '.M.FEntry' label: LABEL_REPEATED | 0a 00 0a 02 0805 | {'f':{'0':0,'5':0}}
          type_name: '.google.protobuf.Timestamp' | 0a 02 0801 | {'f':'1970-01-01T00:00:01Z'}
          type_name: '.google.protobuf.Duration' | 0a 04 080a 1001 | {'f':'10.000000001s'}
          type_name: '.google.protobuf.UInt32Value' | 0a 00 | {'f':0}
          type_name: '.google.protobuf.Struct' | 0a 09 0a07 0a0161 1202 0800 | {'f':{'a':null}}
          type_name: '.google.protobuf.Any' | 0a 0d 0a07 782f4f74686572 1202 0801 | {'f':{'@type':'x/Other','g':-1}}
          type: TYPE_INT32 | 00 00000009 00 08 01 | {'f':1}
          type: TYPE_INT32 | 00 00000009 02 02 08 01 | {'g':-1}
          """)
  void everyTypeIsShownAsWhatItMeans(String field, String hex, String json) throws IOException {
    FileDescriptorSet.Builder files = FileDescriptorSet.newBuilder();
    Stream.of(
            Timestamp.getDescriptor(),
            Duration.getDescriptor(),
            UInt32Value.getDescriptor(),
            Struct.getDescriptor(),
            Any.getDescriptor())
        .map(type -> type.getFile())
        .map(FileDescriptor::toProto)
        .forEach(files::addFile);
    String oneof = field.contains("oneof") ? "oneof_decl { name: 'o' }" : "";
    files.addFile(
        TextFormat.parse(
            FILE.formatted(field, oneof, field.contains("FEntry")), FileDescriptorProto.class));

    byte[] decoded =
        new ProtobufDecoder(files.build().toByteArray(), "M")
            .jsonOf(ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", ""))));

    assertThat(new String(decoded, UTF_8).replace('"', '\'')).isEqualTo(json);
  }
}
