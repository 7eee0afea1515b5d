package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the files that 0.6.0 leaves if it crashes in a swap that has a placeholder segment. */
class ReleasedSwapTest {
  private static final Path FOLDER = LogFixture.IDENTITY.folder();

  private final LogFixture fixture = new LogFixture(1);

  @Test
  void aDecidedSwapIsCompletedWithItsPlaceholder() throws IOException {
    write("00000000000000000000.log", batch(0, "a"), batch(1, "b"));
    write("00000000000000000002.log", batch(2, "b"));
    write("00000000000000000000.log.swap", batch(0, "a"));
    write(
        "00000000000000000001.log.cleaned",
        CompactedBatch.emptied(RecordBatch.at(batch(1, "b"), 0)));
    LogConfig config =
        LogFixture.segmentsOf(300).withRetention(new LogConfig.Retention(-1, -1, true));

    PartitionLog log = fixture.open(config, new StartPoint(0, 2, 0, false), new LogListener() {});
    log.advanceHighWatermark(log.logEndOffset());

    assertThat(KeyedRecord.all(fixture, log)).map(KeyedRecord::offset).containsExactly(0L, 2L);
    assertThat(fixture.volume.list(FOLDER))
        .map(Volume.Entry::name)
        .filteredOn(it -> it.contains(".log"))
        .containsExactlyInAnyOrder(
            "00000000000000000000.log", "00000000000000000001.log", "00000000000000000002.log");
  }

  private static ByteBuffer batch(long offset, String key) {
    var batch = new RecordBatchBuilder().baseOffset(offset).partitionLeaderEpoch(0);
    new KeyedRecord(offset, key, "v", 1).addTo(batch);
    return batch.build();
  }

  private void write(String name, ByteBuffer... batches) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(1_000);
    List.of(batches).forEach(content::put);
    fixture.volume.createDirectoriesDurably(FOLDER);
    fixture.volume.replace(FOLDER.resolve(name), content.flip());
  }
}
