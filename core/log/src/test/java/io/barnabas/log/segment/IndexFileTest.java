package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexFileTest {
  private static final SegmentPaths PATHS = new SegmentPaths(Path.of("topic-0"), 1000);

  private int reads;

  /** Entry n, from 1, has the relative offset 3n and the position 100n. */
  private VolumeFile indexOf(int entries) {
    ByteBuffer content = ByteBuffer.allocate(entries * OffsetIndex.ENTRY_BYTES);
    for (int n = 1; n <= entries; n++) {
      content.putInt(3 * n).putInt(100 * n);
    }
    return (VolumeFile)
        Proxy.newProxyInstance(
            VolumeFile.class.getClassLoader(),
            new Class<?>[] {VolumeFile.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "size" -> (long) content.limit();
                  case "isInMemory" -> true;
                  case "read" -> read(content, (ByteBuffer) arguments[0], (long) arguments[1]);
                  default -> throw new AssertionError(method.getName());
                });
  }

  private int read(ByteBuffer content, ByteBuffer target, long position) {
    reads++;
    int sizeBytes = target.remaining();
    target.put(content.slice((int) position, sizeBytes));
    return sizeBytes;
  }

  @ParameterizedTest
  @CsvSource({
    "0, 5",
    "1, 5",
    "2, 1",
    "511, 600",
    "512, 600",
    "513, 600",
    "3000, 3000",
    "3000, 1025"
  })
  void everyOffsetLeadsToTheLastEntryThatIsNotAboveIt(int entries, int maxEntries)
      throws IOException {
    VolumeFile index = indexOf(entries);
    for (int relative = 0; relative < 3 * entries + 5; relative++) {
      assertThat(IndexFile.cachedFloorPosition(index, PATHS, maxEntries, 1000L + relative))
          .isEqualTo(100 * Math.min(relative / 3, Math.min(entries, maxEntries)));
    }
  }

  @ParameterizedTest
  @CsvSource({"500, 1", "8000, 5"})
  void theEndOfASearchTakesOneRead(int entries, int expectedReads) throws IOException {
    assertThat(IndexFile.cachedFloorPosition(indexOf(entries), PATHS, entries, 1999))
        .isEqualTo(33_300);
    assertThat(reads).isEqualTo(expectedReads);
  }
}
