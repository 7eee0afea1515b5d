package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectReadsTest {
  private static final int FILE_BYTES = (12 << 20) + 4096;
  private static final int FETCH_BYTES = 1 << 20;

  @TempDir Path folder;

  private final byte[] content = bytes(1);

  private static byte[] bytes(long seed) {
    byte[] bytes = new byte[FILE_BYTES];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  /** Writes a file with direct I/O, so that it is not in the page cache. */
  private VolumeFile cold(Volume volume, String name, byte[] bytes) throws IOException {
    try (VolumeFile file = volume.open(folder.resolve(name), OpenMode.DIRECT)) {
      file.write(0, ByteBuffer.wrap(bytes));
    }
    VolumeFile file = volume.open(folder.resolve(name), OpenMode.READ);
    Assumptions.assumeFalse(file.isInMemory(0, FETCH_BYTES), "no direct I/O in " + folder);
    return file;
  }

  private void assertHolds(VolumeFile file, int position, int sizeBytes) throws IOException {
    ByteBuffer found = ByteBuffer.allocate(sizeBytes);
    file.read(found, position);
    assertThat(found.flip().mismatch(ByteBuffer.wrap(content, position, sizeBytes))).isEqualTo(-1);
  }

  private void readThrough(VolumeFile file, int stableBytes) throws IOException {
    for (int at = 0; at < stableBytes - 100_000; at += FETCH_BYTES - 12_345) {
      int sizeBytes = Math.min(FETCH_BYTES, stableBytes - at);
      try (MemoryFile held = file.readCold(at, sizeBytes, stableBytes).orElseThrow()) {
        assertHolds(held, at, sizeBytes);
      }
    }
  }

  @Test
  void aFileOfSeveralTimesTheMemoryIsReadPastThePageCache() throws IOException {
    try (VolumeFile file = cold(new NioVolume(100, 9 << 20), "a", content)) {
      readThrough(file, FILE_BYTES - 777);

      assertThat(file.isInMemory(0, 4096)).isFalse();
    }
  }

  @Test
  void aChunkThatWasReadShortIsReadAgainWhenTheFileHasGrown() throws IOException {
    try (VolumeFile file = cold(new NioVolume(100, 4 << 20), "a", content);
        MemoryFile first = file.readCold(0, 100_000, 100_000).orElseThrow();
        MemoryFile second = file.readCold(90_000, 100_000, FILE_BYTES).orElseThrow()) {
      assertThat(first.size()).isEqualTo(100_000);
      assertHolds(first, 0, 100_000);
      assertHolds(second, 90_000, 100_000);
    }
  }

  @Test
  void aReaderThatKeepsAllMemoryLeavesOthersToThePageCache() throws IOException {
    Volume volume = new NioVolume(100, 3 * FETCH_BYTES / 2);
    try (VolumeFile other = cold(volume, "b", bytes(2));
        VolumeFile file = cold(volume, "a", content);
        MemoryFile kept = file.readCold(0, FETCH_BYTES, FILE_BYTES).orElseThrow()) {
      assertThat(other.readCold(0, FETCH_BYTES, FILE_BYTES)).isEmpty();
      assertHolds(kept, 0, FETCH_BYTES);
    }
  }

  @Test
  void aFileWhoseNameWasTakenIsNotReadByThatName() throws IOException {
    Volume volume = new NioVolume(100, 4 << 20);
    try (VolumeFile file = cold(volume, "a", content)) {
      cold(volume, "b", bytes(2)).close();
      volume.move(folder.resolve("b"), folder.resolve("a"));

      assertThat(file.readCold(0, FETCH_BYTES, FILE_BYTES)).isEmpty();
      assertHolds(file, 0, FETCH_BYTES);
    }
  }

  @Test
  void aReadGoesOnThroughADeletionWithFewDescriptors() throws IOException {
    Volume volume = new NioVolume(1, 16 << 20);
    try (VolumeFile file = cold(volume, "a", content)) {
      try (MemoryFile held = file.readCold(0, FETCH_BYTES, FILE_BYTES).orElseThrow()) {
        volume.delete(folder.resolve("a"));
        cold(volume, "a", bytes(2)).close();
        assertHolds(held, 0, FETCH_BYTES);
        assertHolds(file, FETCH_BYTES, FETCH_BYTES);
      }
    }
  }

  @Test
  void aFileThatIsShorterThanItWasGivesNothingOfAnotherRead() throws IOException {
    try (VolumeFile file = cold(new NioVolume(100, 4 << 20), "a", content)) {
      assertThat(file.readCold(FILE_BYTES - 100_000, 200_000, 2L * FILE_BYTES)).isEmpty();
    }
  }

  @Test
  void readersSideBySideGetTheirOwnBytes() throws IOException {
    try (VolumeFile file = cold(new NioVolume(100, 3 << 20), "a", content)) {
      long served =
          IntStream.range(0, 200).parallel().filter(seed -> readsAtRandom(file, seed)).count();

      assertThat(served).isPositive();
    }
  }

  private boolean readsAtRandom(VolumeFile file, int seed) {
    int at = new SplittableRandom(seed).nextInt(FILE_BYTES - 200_000);
    try (MemoryFile held = file.readCold(at, 200_000, FILE_BYTES).orElse(null)) {
      if (held != null) {
        assertHolds(held, at, 200_000);
      }
      return held != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
