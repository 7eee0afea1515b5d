package io.barnabas.record.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffHeapZstdCodecTest {
  private static final Codec OFF_HEAP = new OffHeapZstdCodec();
  private static final Codec USUAL = new ZstdCodec();

  @ParameterizedTest
  @CsvSource({"21.0.2, false", "25, true", "25.0.2+10, true", "25.0.3, false", "26, false"})
  void onlyTheFirstReleasesOf25HaveTheBug(String jdk, boolean hasIt) {
    assertThat(OffHeapZstdCodec.hasPinningBug(Runtime.Version.parse(jdk))).isEqualTo(hasIt);
  }

  @Property(tries = 60)
  void eachCodecReadsWhatTheOtherWrites(Draw draw) throws IOException {
    byte[] plain = text(draw);

    assertThat(read(USUAL, written(OFF_HEAP, plain, 1))).isEqualTo(plain);
    assertThat(read(OFF_HEAP, written(USUAL, plain, 1))).isEqualTo(plain);
    assertThat(read(OFF_HEAP, written(OFF_HEAP, plain, 2))).hasSize(2 * plain.length);
  }

  @Property(tries = 60)
  void aFrameThatIsCutShortOrFollowedByJunkIsRefused(Draw draw) throws IOException {
    byte[] frame = written(OFF_HEAP, text(draw), 1);
    int size = draw.oneOf(draw.intIn(1, frame.length - 1), frame.length + draw.intIn(1, 20));

    assertThatIOException().isThrownBy(() -> read(OFF_HEAP, Arrays.copyOf(frame, size)));
  }

  private static byte[] text(Draw draw) {
    int buffer = CodecPool.BUFFER_BYTES;
    byte[] text = new byte[draw.oneOf(0, 1, buffer, 2 * buffer, draw.intIn(2, 4 * buffer))];
    int letters = draw.oneOf(1, 4, 256);
    Random random = new Random(text.length);
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) random.nextInt(letters);
    }
    return text;
  }

  private static byte[] written(Codec codec, byte[] plain, int frames) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    for (int i = 0; i < frames; i++) {
      try (OutputStream out = codec.compressing(packed, 1)) {
        int half = plain.length / 2;
        out.write(plain, 0, half);
        out.write(plain, half, plain.length - half);
      }
    }
    return packed.toByteArray();
  }

  private static byte[] read(Codec codec, byte[] packed) throws IOException {
    try (InputStream in = codec.decompressing(ByteBuffer.wrap(packed))) {
      return in.readAllBytes();
    }
  }
}
