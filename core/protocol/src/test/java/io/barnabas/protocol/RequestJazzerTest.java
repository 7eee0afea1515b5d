package io.barnabas.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.message.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** A target of {@code proof/fuzz/run}: every request is either parsed or rejected as malformed. */
public class RequestJazzerTest {

  /** An empty request of each API and version. */
  public static List<ByteBuffer> seeds() {
    List<ByteBuffer> seeds = new ArrayList<>();
    for (ApiKey api : ApiKey.values()) {
      for (short version = 0; version < 32; version++) {
        if (api.hasVersion(version)) {
          seeds.add(RequestFrame.encode(api, version, 1, "fuzz", emptyRequest(api)).bytes());
        }
      }
    }
    return seeds;
  }

  private static Message emptyRequest(ApiKey api) {
    StringBuilder name = new StringBuilder(ProduceRequest.class.getPackageName()).append('.');
    for (String word : api.name().split("_", -1)) {
      name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    }
    try {
      return (Message) Class.forName(name + "Request").getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("No request of " + api, e);
    }
  }

  private static boolean accepts(ByteBuffer input) {
    try {
      RequestFrame frame = RequestFrame.read(input);
      return frame.isSupported() && frame.readBody() != null;
    } catch (MalformedMessageException e) {
      return false;
    }
  }

  @Test
  void theSeedsAreAccepted() {
    for (ByteBuffer seed : seeds()) {
      assertThat(accepts(seed)).isTrue();
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    accepts(ByteBuffer.wrap(input));
  }
}
