package io.barnabas.log;

import static io.barnabas.log.LogFixture.CONFIG;
import static io.barnabas.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Truncating inside a compaction gap or a batch leaves the log shorter than requested. */
class TruncatedEndTest {
  private final LogFixture fixture = new LogFixture(1, true);

  private void replicate(PartitionLog log, long offset, String... values) {
    ByteBuffer bytes = batch(values);
    RecordBatch.at(bytes, 0).assignOffset(offset);
    RecordBatch.at(bytes, 0).assignPartitionLeaderEpoch(0);
    fixture.await(log.append(bytes, 0, AppendOrigin.REPLICATION));
  }

  /** Creates a log with offsets 0, 1 and 10 to 13, none of them in the journal. */
  private PartitionLog logWithAGap() {
    PartitionLog log = fixture.open(CONFIG, StartPoint.UNKNOWN);
    replicate(log, 0, "a", "b");
    replicate(log, 10, "c", "d");
    replicate(log, 12, "e", "f");
    return fixture.restart(log);
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "5, 2", "10, 2", "11, 2", "13, 12"})
  void aCrashAfterItIsNoLoss(long offset, long end) {
    PartitionLog log = logWithAGap();
    fixture.await(log.truncateTo(offset));

    PartitionLog reopened = fixture.crash(log);

    assertThat(reopened.logEndOffset()).isEqualTo(end);
    assertThat(reopened.flushedBeforeOpening()).isEqualTo(end);
  }

  @Test
  void aLossAfterItIsStillNoticed() throws IOException {
    PartitionLog log = logWithAGap();
    fixture.await(log.truncateTo(5));
    fixture.volume.shorten(new SegmentPaths(log.identity().folder(), 0).log(), 0);

    PartitionLog reopened = fixture.crash(log);

    assertThat(reopened.logEndOffset()).isZero();
    assertThat(reopened.flushedBeforeOpening()).isEqualTo(2);
  }

  @Test
  void whatIsAppendedAfterItSurvivesACrash() {
    PartitionLog log = logWithAGap();
    fixture.await(log.truncateTo(5));
    replicate(log, 3, "new");

    PartitionLog reopened = fixture.crash(log);
    reopened.advanceHighWatermark(4);

    assertThat(fixture.readAll(reopened)).containsExactly("a", "b", "new");
  }
}
