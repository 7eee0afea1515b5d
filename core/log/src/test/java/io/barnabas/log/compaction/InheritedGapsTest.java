package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Lane;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A Kafka follower copies the gaps between cleaned segments, but not the cleaner's checkpoint. */
class InheritedGapsTest implements LogListener {
  private final LogFixture fixture = new LogFixture(1);
  private final List<String> corruptions = new ArrayList<>();

  @Override
  public boolean isReplaceable() {
    return true;
  }

  @Override
  public void onCorruption(PartitionLog log, String finding) {
    corruptions.add(finding);
  }

  /** Writes one record for each letter of the keys, at every second offset. */
  private void writeSegment(long baseOffset, String keys) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(1_000);
    for (int i = 0; i < keys.length(); i++) {
      var batch = new RecordBatchBuilder().baseOffset(baseOffset + 2L * i).partitionLeaderEpoch(0);
      new KeyedRecord(baseOffset + 2L * i, keys.substring(i, i + 1), "v", 1).addTo(batch);
      content.put(batch.build());
    }
    Path folder = LogFixture.IDENTITY.folder();
    fixture.volume.createDirectoriesDurably(folder);
    fixture.volume.replace(new SegmentPaths(folder, baseOffset).log(), content.flip());
  }

  @Test
  void aPlaceholderBeforeAGapIsNotCorrupt() throws IOException {
    writeSegment(0, "abx");
    writeSegment(10, "xxx");
    writeSegment(20, "cdx");
    writeSegment(25, "e");
    LogConfig config =
        LogFixture.segmentsOf(300).withRetention(new LogConfig.Retention(-1, -1, true));
    PartitionLog log = fixture.open(config, new StartPoint(0, 26, 0, true), this);
    log.advanceHighWatermark(log.logEndOffset());
    Lane lane = fixture.shard().disk().lane(77);

    CleaningPlan plan = fixture.await(log.planCleaning(lane)).orElseThrow();
    assertThat(fixture.await(log.clean(plan, lane, () -> CleanerLimits.DEFAULT))).isTrue();

    assertThat(KeyedRecord.all(fixture, log))
        .map(KeyedRecord::offset)
        .containsExactly(0L, 2L, 20L, 22L, 24L, 25L);
    assertThat(corruptions).isEmpty();
  }
}
