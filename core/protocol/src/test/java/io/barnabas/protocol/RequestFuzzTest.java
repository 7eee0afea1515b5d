package io.barnabas.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.protocol.frame.RequestFrame;
import java.nio.ByteBuffer;

class RequestFuzzTest {
  @Property(tries = 3000)
  void anyBytesBehindAnyHeadAreReadOrRefused(Draw draw) {
    short api = (short) draw.intIn(-1, 100);
    short version = (short) draw.intIn(-1, 20);
    byte[] rest = draw.bytes(0, 200);
    ByteBuffer frame = ByteBuffer.allocate(4 + rest.length);
    frame.putShort(api).putShort(version).put(rest).flip();

    assertThat(isReadOrRefused(frame)).isTrue();
  }

  @Property(tries = 1000)
  void anyBytesAreReadOrRefused(Draw draw) {
    byte[] bytes = draw.bytes(0, 50);
    assertThat(isReadOrRefused(ByteBuffer.wrap(bytes))).isTrue();
  }

  /** Anything but the one exception leaves this method. */
  private static boolean isReadOrRefused(ByteBuffer bytes) {
    try {
      RequestFrame frame = RequestFrame.read(bytes);
      if (frame.isSupported()) {
        return frame.readBody().apiKey() == frame.apiKeyId();
      }
      return true;
    } catch (MalformedMessageException e) {
      return e.getMessage() != null;
    }
  }
}
