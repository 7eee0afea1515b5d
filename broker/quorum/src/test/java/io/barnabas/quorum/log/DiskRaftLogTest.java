package io.barnabas.quorum.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskRaftLogTest {
  private static final int ALL = 1 << 20;

  private final Volume volume = new NioVolume();
  private Path folder;
  private DiskRaftLog log;

  @BeforeEach
  void open(@TempDir Path logDir) throws IOException {
    folder = logDir.resolve("__cluster_metadata-0");
    log = DiskRaftLog.open(volume, folder);
  }

  private void reopen() throws IOException {
    log.close();
    log = DiskRaftLog.open(volume, folder);
  }

  private static MemoryRecords batch(long baseOffset, int epoch, int records) {
    RecordBatchBuilder builder =
        new RecordBatchBuilder().baseOffset(baseOffset).partitionLeaderEpoch(epoch);
    for (int i = 0; i < records; i++) {
      builder.add(1_000, null, ByteBuffer.wrap(new byte[] {1, 2, 3}));
    }
    return MemoryRecords.readableRecords(builder.build());
  }

  private void append(int epoch, int records) {
    log.appendAsLeader(batch(log.endOffset().offset(), epoch, records), epoch);
  }

  private List<Long> read(long from, Isolation isolation, int maxBytes) {
    List<Long> offsets = new ArrayList<>();
    for (RecordBatch batch : log.read(from, isolation, maxBytes).records.batches()) {
      offsets.add(batch.baseOffset());
    }
    return offsets;
  }

  private void commitAll() {
    log.updateHighWatermark(new LogOffsetMetadata(log.endOffset().offset()));
  }

  private void snapshot(OffsetAndEpoch id) {
    try (RawSnapshotWriter writer = log.createNewSnapshot(id).orElseThrow()) {
      writer.append(batch(0, id.epoch(), 1));
      writer.freeze();
    }
  }

  @Test
  void whatWasFlushedIsThereAfterARestart() throws IOException {
    append(1, 2);
    append(1, 1);
    append(3, 4);
    log.flush(false);
    reopen();
    assertThat(log.endOffset().offset()).isEqualTo(7);
    assertThat(log.lastFetchedEpoch()).isEqualTo(3);
    assertThat(read(0, Isolation.UNCOMMITTED, ALL)).containsExactly(0L, 2L, 3L);
    assertThat(read(2, Isolation.UNCOMMITTED, 1)).containsExactly(2L);
    assertThat(read(0, Isolation.COMMITTED, ALL)).isEmpty();
  }

  @Test
  void anEpochEndsWhereTheNextBegins() {
    append(1, 2);
    append(3, 4);
    assertThat(log.endOffsetForEpoch(0)).isEqualTo(new OffsetAndEpoch(0, 0));
    assertThat(log.endOffsetForEpoch(1)).isEqualTo(new OffsetAndEpoch(2, 1));
    assertThat(log.endOffsetForEpoch(2)).isEqualTo(new OffsetAndEpoch(2, 1));
    assertThat(log.endOffsetForEpoch(3)).isEqualTo(new OffsetAndEpoch(6, 3));
    assertThat(log.endOffsetForEpoch(4)).isEqualTo(new OffsetAndEpoch(6, 3));
  }

  @Test
  void whatAnotherLeaderDoesNotHaveIsCutOff() throws IOException {
    append(1, 2);
    commitAll();
    append(1, 2);
    append(1, 2);
    log.truncateTo(4);
    assertThat(log.endOffset().offset()).isEqualTo(4);
    append(2, 1);
    log.flush(false);
    reopen();
    assertThat(read(0, Isolation.UNCOMMITTED, ALL)).containsExactly(0L, 2L, 4L);
    assertThat(log.lastFetchedEpoch()).isEqualTo(2);
    commitAll();
    assertThatThrownBy(() -> log.truncateTo(3)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aSnapshotStandsForWhatWasBeforeIt() throws IOException {
    append(1, 2);
    append(1, 2);
    commitAll();
    snapshot(new OffsetAndEpoch(4, 1));
    append(2, 2);
    assertThat(log.maybeClean()).isTrue();
    assertThat(log.startOffset()).isEqualTo(4);
    assertThat(log.endOffsetForEpoch(1)).isEqualTo(new OffsetAndEpoch(4, 1));
    commitAll();
    snapshot(new OffsetAndEpoch(6, 2));
    assertThat(log.maybeClean()).isTrue();
    reopen();
    assertThat(log.startOffset()).isEqualTo(6);
    assertThat(log.endOffset().offset()).isEqualTo(6);
    assertThat(log.lastFetchedEpoch()).isEqualTo(2);
    assertThat(log.latestSnapshotId()).contains(new OffsetAndEpoch(6, 2));
    assertThat(log.earliestSnapshotId()).contains(new OffsetAndEpoch(6, 2));
    append(3, 1);
    assertThat(read(6, Isolation.UNCOMMITTED, ALL)).containsExactly(6L);
  }

  @Test
  void aSnapshotIsOnlyOfWhatIsCommitted() {
    append(1, 2);
    assertThatThrownBy(() -> log.createNewSnapshot(new OffsetAndEpoch(2, 1)))
        .isInstanceOf(IllegalArgumentException.class);
    commitAll();
    assertThatThrownBy(() -> log.createNewSnapshot(new OffsetAndEpoch(2, 5)))
        .isInstanceOf(IllegalArgumentException.class);
    snapshot(new OffsetAndEpoch(2, 1));
    assertThat(log.createNewSnapshot(new OffsetAndEpoch(2, 1))).isEmpty();
  }

  @Test
  void aFollowerGoesOnFromASnapshotBeyondItsLog() throws IOException {
    append(1, 2);
    OffsetAndEpoch id = new OffsetAndEpoch(50, 4);
    try (RawSnapshotWriter writer = log.createNewSnapshotUnchecked(id).orElseThrow()) {
      writer.append(batch(0, 4, 1));
      writer.freeze();
    }
    assertThat(log.truncateToLatestSnapshot()).isTrue();
    assertThat(log.startOffset()).isEqualTo(50);
    log.appendAsFollower(batch(50, 4, 3), 4);
    log.flush(false);
    reopen();
    assertThat(log.startOffset()).isEqualTo(50);
    assertThat(log.endOffset().offset()).isEqualTo(53);
  }

  @Test
  void anUnfinishedSnapshotIsForgotten() throws IOException {
    append(1, 1);
    commitAll();
    log.createNewSnapshot(new OffsetAndEpoch(1, 1)).orElseThrow().append(batch(0, 1, 1));
    reopen();
    assertThat(log.latestSnapshotId()).isEmpty();
    assertThat(volume.list(folder)).hasSize(1);
  }

  @Test
  void whatACrashTearsIsCutOff() throws IOException {
    append(1, 2);
    append(1, 2);
    log.flush(false);
    log.close();
    Path file = folder.resolve("00000000000000000000.log");
    try (VolumeFile opened = volume.open(file, OpenMode.WRITE)) {
      opened.truncate(opened.size() - 3);
    }
    log = DiskRaftLog.open(volume, folder);
    assertThat(log.endOffset().offset()).isEqualTo(2);
    append(2, 1);
    assertThat(read(0, Isolation.UNCOMMITTED, ALL)).containsExactly(0L, 2L);
  }

  @Test
  void aLogThatLacksItsBeginningIsRefused() throws IOException {
    append(1, 2);
    commitAll();
    snapshot(new OffsetAndEpoch(2, 1));
    append(1, 2);
    log.maybeClean();
    log.close();
    volume.delete(folder.resolve("00000000000000000002-0000000001.checkpoint"));
    volume.delete(folder.resolve("00000000000000000000.log"));
    assertThatThrownBy(() -> DiskRaftLog.open(volume, folder))
        .isInstanceOf(MetadataStoreException.class)
        .hasMessageContaining("there is no snapshot of what was before");
  }

  @Test
  void aFollowerTakesNothingDamagedAndNothingOfALaterEpoch() {
    MemoryRecords damaged = batch(0, 1, 1);
    damaged.buffer().put(damaged.sizeInBytes() - 1, (byte) 77);
    assertThatThrownBy(() -> log.appendAsFollower(damaged, 1))
        .isInstanceOf(CorruptRecordException.class);
    log.appendAsFollower(batch(0, 5, 1), 4);
    assertThat(log.endOffset().offset()).isZero();
  }

  @Test
  void aLongSegmentIsReadInPiecesAndKnownFromItsLatestSnapshotOn() throws IOException {
    for (int i = 0; i < 30; i++) {
      append(1, 5_000);
    }
    append(1, 150_000);
    append(2, 1);
    commitAll();
    snapshot(new OffsetAndEpoch(10_000, 1));
    snapshot(new OffsetAndEpoch(145_000, 1));
    reopen();
    assertThat(log.startOffset()).isEqualTo(145_000);
    assertThat(read(145_000, Isolation.UNCOMMITTED, Integer.MAX_VALUE))
        .containsExactly(145_000L, 150_000L, 300_000L);
  }

  @Test
  void aTornSegmentFromAnEarlierCopyIsPassedOver() throws IOException {
    append(1, 2);
    append(1, 2);
    Path first = folder.resolve("00000000000000000000.log");
    ByteBuffer copied = volume.readFully(first);
    append(1, 2);
    commitAll();
    snapshot(new OffsetAndEpoch(6, 1));
    append(1, 2);
    log.maybeClean();
    assertThat(first).doesNotExist();
    volume.replace(first, copied.limit(copied.limit() - 5));
    reopen();
    assertThat(read(6, Isolation.UNCOMMITTED, ALL)).containsExactly(6L);
  }
}
