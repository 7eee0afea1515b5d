package io.barnabas.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.record.codec.SnappyCodec;
import io.barnabas.record.legacy.DownConversion;
import io.barnabas.record.legacy.UpConversion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;

/** Records and blocks that are larger than the window through which they are read. */
class LargeRecordsTest {
  private static final int BOUND = 64 << 20;

  /** Generates random bytes with repeated runs at short and long distances. */
  private static ByteBuffer text(int size) {
    Random random = new Random(size);
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    for (int at = 9000; at < size - 200; at += random.nextInt(400)) {
      System.arraycopy(bytes, at - 1 - random.nextInt(9000), bytes, at, random.nextInt(200));
    }
    return ByteBuffer.wrap(bytes);
  }

  @ParameterizedTest
  @EnumSource(names = {"GZIP", "SNAPPY", "LZ4"})
  void theySurviveRecompressionAndConversionBothWays(CompressionType codec) {
    RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.ZSTD, 1);
    for (int size : new int[] {3, 300_000, 8192, 0, 140_000, 5}) {
      builder.add(size, text(size), text(size + 1));
    }
    ByteBuffer sent = builder.build();
    ByteBuffer stored =
        Recompression.recompress(RecordBatch.at(sent, 0), codec, codec.defaultLevel(), BOUND);
    ByteBuffer legacy = new DownConversion((byte) 1, BOUND, BOUND).convert(stored, 0).messages();
    assertThat(Peer.read(legacy)).isEqualTo(Peer.read(sent));
    assertThat(Peer.read(UpConversion.toV2(legacy, BOUND))).isEqualTo(Peer.read(sent));
  }

  @Test
  void aLargeBareSnappyBlockIsStreamed() throws IOException {
    byte[] plain = text(9 << 20).array();
    ByteBuffer packed = ByteBuffer.wrap(Snappy.compress(plain));
    assertThat(Arrays.mismatch(new SnappyCodec().streaming(packed).readAllBytes(), plain))
        .isEqualTo(-1);
    assertThatThrownBy(
            () -> new SnappyCodec().streaming(packed.limit(packed.limit() - 1)).readAllBytes())
        .hasMessageContaining("truncated");
  }

  @Test
  void aBatchThatGrowsMuchIsConvertedOverSeveralFetches() {
    RecordBatchBuilder builder = new RecordBatchBuilder();
    for (int i = 0; i < 400_000; i++) {
      builder.add(0, null, null);
    }
    ByteBuffer stored = builder.build();
    DownConversion conversion = new DownConversion((byte) 1, BOUND, BOUND);
    DownConversion.Converted first = conversion.convert(stored, 0);
    DownConversion.Converted second = conversion.convert(stored, first.nextOffset());
    assertThat(first.nextOffset()).isLessThan(400_000);
    assertThat(first.messages().limit() + second.messages().limit())
        .isEqualTo(400_000 * RecordBatch.minSizeBytes((byte) 1));
  }
}
