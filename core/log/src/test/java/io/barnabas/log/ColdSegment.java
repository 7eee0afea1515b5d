package io.barnabas.log;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.integrity.SegmentCheck;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;

/** Writes real segment files with direct I/O, so that they are not in the page cache. */
public final class ColdSegment {
  public static final int BYTES = 12 << 20;

  private ColdSegment() {}

  /**
   * A segment of equal batches with one record each.
   *
   * @param flippedAt a byte to corrupt, or -1
   */
  public static SegmentCheck in(Path folder, int valueBytes, int flippedAt) throws IOException {
    ByteBuffer batch = LogFixture.batch("x".repeat(valueBytes));
    ByteBuffer content = ByteBuffer.allocate(BYTES);
    int count = 0;
    while (content.remaining() >= batch.remaining()) {
      RecordBatch.at(batch, 0).assignOffset(count++);
      content.put(batch.duplicate());
    }
    if (flippedAt >= 0) {
      content.put(flippedAt, (byte) ~content.get(flippedAt));
    }
    SegmentCheck check =
        new SegmentCheck(
            new SegmentPaths(folder, 0), content.position(), true, count, new LeaderEpochs());
    try (VolumeFile file = new NioVolume().open(check.paths().log(), OpenMode.DIRECT)) {
      file.write(0, content.clear());
    }
    Assumptions.assumeTrue(cachedBytes(check) == 0, "no direct I/O in " + folder);
    return check;
  }

  public static long cachedBytes(SegmentCheck check) throws IOException {
    int pieceBytes = 64 << 10;
    try (VolumeFile file = new NioVolume().open(check.paths().log(), OpenMode.READ)) {
      return pieceBytes
          * LongStream.range(0, BYTES / pieceBytes)
              .filter(piece -> file.isInMemory(piece * pieceBytes, pieceBytes))
              .count();
    }
  }
}
