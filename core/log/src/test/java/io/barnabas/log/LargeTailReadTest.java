package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.FileCache;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.Segment;
import java.io.IOException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads of batches that are both in the tail and in the page cache. */
class LargeTailReadTest {
  private final LogFixture fixture =
      new LogFixture(1, true, new JournalTerms(1 << 20, 2, 100_000), 8 << 20);
  private final PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
  private boolean isCacheVerified = true;

  @BeforeEach
  void openTheSegment() throws IOException {
    fixture.append(log, LogFixture.batch("first"));
    fixture.await(log.flush()); // so that a large batch bypasses the journal
    Segment active = log.segments().active();
    try (VolumeFile file = fixture.volume.open(active.paths().log(), OpenMode.READ)) {
      active.adopt(withCache(file));
    }
  }

  @ParameterizedTest
  @CsvSource({"600000, true, false", "600000, false, true", "400000, true, true"})
  void onlyALargeVerifiedRangeComesFromTheFile(int bytes, boolean isVerified, boolean isFromTail)
      throws IOException {
    isCacheVerified = isVerified;
    String value = "x".repeat(bytes);
    fixture.append(log, LogFixture.batch(value));

    FileSlice slice = secondBatch();

    assertThat(slice.file() instanceof MemoryFile).isEqualTo(isFromTail);
    assertThat(valueOf(slice)).isEqualTo(value);
  }

  @Test
  void aTruncationDoesNotChangeWhatIsOnItsWayToAFollower() throws IOException {
    String value = "x".repeat(600_000);
    fixture.await(log.append(LogFixture.batch(value), 0, AppendOrigin.CLIENT));
    FileSlice slice = secondBatch();

    fixture.await(log.truncateTo(1));
    fixture.append(log, LogFixture.batch("y".repeat(value.length())));
    fixture.await(log.flush());

    assertThat(valueOf(slice)).isEqualTo(value);
  }

  private FileSlice secondBatch() {
    ReadResult read = fixture.await(log.read(1, 1 << 20, log.writtenOffset(), true));
    return ((Outbound.FileBytes) read.data()).slice();
  }

  private static String valueOf(FileSlice slice) throws IOException {
    return LogFixture.values(LogFixture.batches(slice.load()).getFirst()).getFirst();
  }

  /** Adds a stub cache, because a simulated file does not track verified ranges. */
  private VolumeFile withCache(VolumeFile file) {
    FileCache cache =
        new FileCache() {
          @Override
          public boolean isVerified(long start, long end) {
            return isCacheVerified;
          }
        };
    return (VolumeFile)
        Proxy.newProxyInstance(
            VolumeFile.class.getClassLoader(),
            new Class<?>[] {VolumeFile.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "cache" -> cache;
                  case "retain" -> withCache(file.retain());
                  default -> method.invoke(file, arguments);
                });
  }
}
