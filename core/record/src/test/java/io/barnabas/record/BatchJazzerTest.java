package io.barnabas.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.record.legacy.DownConversion;
import io.barnabas.record.legacy.UpConversion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/**
 * A target of {@code proof/fuzz/run}: a produced batch is refused, or stored so that readers get
 * all its records.
 */
public class BatchJazzerTest {

  private static final int MAX_BYTES = 1 << 20;
  private static final RecordLimits LIMITS =
      new RecordLimits(false, Long.MIN_VALUE, Long.MAX_VALUE, MAX_BYTES, Integer.MAX_VALUE);

  public static List<ByteBuffer> seeds() {
    List<ByteBuffer> seeds = new ArrayList<>();
    ByteBuffer text = UTF_8.encode("text ".repeat(9));
    for (CompressionType codec : CompressionType.values()) {
      ByteBuffer batch =
          new RecordBatchBuilder(codec, codec.defaultLevel())
              .add(5, text, null)
              .add(9, null, text, List.of(new RecordHeader("h", text)))
              .build();
      seeds.add(batch);
      for (byte magic = 0; magic < 2 && codec != CompressionType.ZSTD; magic++) {
        seeds.add(new DownConversion(magic, MAX_BYTES, MAX_BYTES).convert(batch, 0).messages());
      }
    }
    return seeds;
  }

  private static boolean accepts(ByteBuffer input) {
    ByteBuffer stored;
    try {
      RecordBatch batch = BatchChecker.checkProduced(sealedV2(input), MAX_BYTES);
      stored = RecordValidator.validate(batch, LIMITS).corrected(batch.compression(), 0, MAX_BYTES);
    } catch (InvalidBatchException e) {
      return false;
    }
    RecordBatch batch = RecordBatch.at(stored, 0);
    long offset = 0;
    for (Record record : batch.records(MAX_BYTES)) {
      if (record.offset() != offset++ || record.timestampMs() > batch.maxTimestamp()) {
        throw new AssertionError(record + " contradicts " + batch);
      }
    }
    return true;
  }

  /** Recomputes the checksums, which would otherwise reject nearly all fuzzed input. */
  private static ByteBuffer sealedV2(ByteBuffer input) {
    boolean isLegacy = false;
    for (RecordBatch batch : RecordBatches.whole(input)) {
      isLegacy = batch.isLegacy();
      if (isLegacy) {
        CRC32 crc = new CRC32();
        crc.update(batch.bytes().position(RecordBatch.MAGIC_OFFSET));
        batch.bytes().putInt(RecordBatch.LOG_OVERHEAD_BYTES, (int) crc.getValue());
      } else {
        batch.renewCrc();
      }
    }
    return isLegacy ? UpConversion.toV2(input, MAX_BYTES) : input;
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
