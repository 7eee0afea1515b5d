package io.barnabas.log.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.compaction.CleaningPlan;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.TransactionIndex;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests aborted transactions that are held only in index files, and corruption of those files. */
class ManyAbortsTest {
  private static final long SLOW = 9;

  private final LogFixture fixture = new LogFixture(1);
  private final Set<Long> abortedOffsets = new TreeSet<>();
  private final List<Long> committedOffsets = new ArrayList<>();
  private PartitionLog log;

  /** Writes transactions and commits every tenth. One more aborted transaction spans them all. */
  private void fill(int transactions, int segmentBytes) {
    log =
        fixture.open(
            LogFixture.segmentsOf(segmentBytes)
                .withRetention(new LogConfig.Retention(-1, -1, true)),
            StartPoint.UNKNOWN);
    abortedOffsets.add(write(SLOW, 0));
    for (int i = 0; i < transactions; i++) {
      (i % 10 == 0 ? committedOffsets : abortedOffsets).add(write(1, i));
      fixture.end(log, 1, 0, i % 10 == 0);
    }
    fixture.end(log, SLOW, 0, false);
    fixture.await(log.flush());
  }

  private long write(long producer, int sequence) {
    ByteBuffer key = UTF_8.encode("key " + sequence / 10);
    return fixture
        .appendInTransaction(
            log,
            LogFixture.builder()
                .producer(producer, (short) 0, sequence)
                .transactional()
                .add(1000, key, key)
                .build())
        .baseOffset();
  }

  private void assertOnlyCommittedAreRead() throws IOException {
    log.advanceHighWatermark(log.writtenOffset());
    List<Long> seen = new ArrayList<>();
    for (long offset = 0; offset < log.lastStableOffset(); ) {
      try (ReadResult read = fixture.await(log.readStable(offset, 10_000))) {
        for (RecordBatch batch : fixture.read(log, offset, read.sizeBytes())) {
          if (!batch.isControl()
              && batch.recordCount() > 0
              && read.aborted().stream().noneMatch(t -> t.firstOffset() == batch.baseOffset())) {
            seen.add(batch.baseOffset());
          }
          offset = batch.nextOffset();
        }
      }
    }
    assertThat(seen).isEqualTo(committedOffsets);
  }

  @Test
  void fewAreOnTheHeapAndAllAreFoundByReadersRecoveryAndTheCleaner() throws IOException {
    fill(2000, 200_000);
    assertThat(log.state().segments().aborted()).hasSizeLessThan(64);
    assertOnlyCommittedAreRead();
    log = fixture.crash(log);
    assertThat(log.state().segments().aborted()).isEmpty();
    assertOnlyCommittedAreRead();

    Lane lane = fixture.shard().disk().lane(77);
    CleaningPlan plan = fixture.await(log.planCleaning(lane)).orElseThrow();
    assertThat(fixture.await(log.clean(plan, lane, () -> CleanerLimits.DEFAULT))).isTrue();
    assertThat(fixture.read(log, 0, 50_000))
        .noneMatch(batch -> batch.recordCount() > 0 && abortedOffsets.contains(batch.baseOffset()));
    assertOnlyCommittedAreRead();
  }

  enum Damage {
    DELETED,
    SHORTENED,
    FLIPPED
  }

  private void damage(Path path, Damage damage) throws IOException {
    try (VolumeFile file = fixture.volume.open(path, OpenMode.WRITE)) {
      switch (damage) {
        case DELETED -> fixture.volume.delete(path);
        case SHORTENED -> file.truncate(Math.max(0, file.size() - TransactionIndex.ENTRY_BYTES));
        case FLIPPED -> file.write(5, UTF_8.encode("x"));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Damage.class)
  void aDamagedIndexOrChecksumIsRebuiltAtTheStart(Damage damage) throws IOException {
    fill(30, 2000);
    for (Segment segment : List.copyOf(log.state().segments().all())) {
      for (Path path :
          List.of(segment.paths().transactionIndex(), segment.paths().transactionChecksum())) {
        fixture.await(log.close());
        ByteBuffer intact = fixture.volume.readFully(path);
        damage(path, damage);
        log = fixture.open(log.config(), new StartPoint(0, log.recoveryPoint(), true));
        assertThat(fixture.volume.readFully(path)).isEqualTo(intact);
        assertOnlyCommittedAreRead();
      }
    }
  }

  private void restartWithout(String suffixes, boolean isClean) throws IOException {
    fixture.await(log.close());
    Path folder = log.identity().folder();
    for (Volume.Entry entry : fixture.volume.list(folder)) {
      if (entry.name().matches(".*\\.(" + suffixes + ")")) {
        fixture.volume.delete(folder.resolve(entry.name()));
      }
    }
    log = fixture.open(log.config(), new StartPoint(0, log.recoveryPoint(), isClean));
  }

  @ParameterizedTest
  @CsvSource({
    "txn.*, true",
    "txn.*, false",
    "txn.*|aborted|index, true",
    "txn.*|aborted|snapshot, true"
  })
  void anIndexLostWithItsChecksumIsRebuilt(String suffixes, boolean isClean) throws IOException {
    fill(30, 2000);
    restartWithout(suffixes, isClean);
    assertOnlyCommittedAreRead();
  }

  @Test
  void anIndexOfKafkaIsMissedFromTheSecondStartOn() throws IOException {
    fill(30, 2000);
    restartWithout("txncrc|aborted", true);
    restartWithout("txn.*", true);
    assertOnlyCommittedAreRead();
  }

  @ParameterizedTest
  @EnumSource(Damage.class)
  void damageWhileTheLogIsOpenFailsTheRead(Damage damage) throws IOException {
    fill(30, 2000);
    damage(log.state().segments().first().paths().transactionIndex(), damage);
    assertThatThrownBy(() -> fixture.await(log.readStable(0, 10_000)))
        .isInstanceOf(LogException.Damaged.class);
  }
}
