package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.directory.MetaPropertiesBackup;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DamageAtRecoveryTest {
  @Test
  void aCorruptMarkerIsReportedAsCorruption() throws IOException {
    LogFixture fixture = new LogFixture(1);
    LogConfig config = LogFixture.segmentsOf(200);
    PartitionLog log = fixture.open(config, StartPoint.UNKNOWN);
    ByteBuffer batch = LogFixture.transactional(7, 0, 0, "a");
    int markerAt = batch.remaining();
    fixture.appendInTransaction(log, batch);
    fixture.end(log, 7, 0, true);
    fixture.append(log, LogFixture.batch("in the next segment"));
    fixture.await(log.close());
    fixture.volume.flipBit(
        files(fixture, ".log").getFirst(), 8L * (markerAt + RecordBatch.HEADER_BYTES) + 6);
    for (Path snapshot : files(fixture, ".snapshot")) {
      fixture.volume.lose(snapshot);
    }
    assertThatThrownBy(() -> fixture.open(config, new StartPoint(0, 3, true)))
        .hasRootCauseInstanceOf(DamagedSegmentException.class);
  }

  /** Truncates the segment within a batch or between two, or flips a bit of a sequence number. */
  @ParameterizedTest
  @ValueSource(strings = {"torn", "shortened", "flipped"})
  void producerStateFromADamagedSealedSegmentIsReported(String damage) throws IOException {
    LogFixture fixture = new LogFixture(1);
    int batchBytes = LogFixture.produced(7, 0, 0, "a").remaining();
    LogConfig config = LogFixture.segmentsOf(2 * batchBytes);
    PartitionLog log = fixture.open(config, StartPoint.UNKNOWN);
    fixture.append(log, LogFixture.produced(7, 0, 0, "a"));
    fixture.append(log, LogFixture.produced(7, 0, 1, "b"));
    fixture.append(log, LogFixture.batch("in the next segment"));
    fixture.await(log.close());
    Path sealed = files(fixture, ".log").getFirst();
    try (VolumeFile file = fixture.volume.open(sealed, OpenMode.WRITE)) {
      switch (damage) {
        case "torn" -> file.truncate(batchBytes + 20);
        case "shortened" -> file.truncate(batchBytes);
        default -> fixture.volume.flipBit(sealed, 8L * (batchBytes + 56) + 2);
      }
    }

    assertThat(findingsWithoutSnapshots(fixture, config, 3))
        .singleElement()
        .asString()
        .contains(sealed.toString());
  }

  /** The checksum does not cover the offset, and a negative producer id looks like no producer. */
  @ParameterizedTest
  @CsvSource({"43, -128", "7, 1", "7, 4", "0, -128"})
  void soIsAChangedProducerIdOrOffset(int position, byte mask) throws IOException {
    LogFixture fixture = new LogFixture(1);
    int batchBytes = LogFixture.produced(7, 0, 0, "a").remaining();
    LogConfig config = LogFixture.segmentsOf(3 * batchBytes);
    PartitionLog log = fixture.open(config, StartPoint.UNKNOWN);
    for (int producer = 7; producer < 11; producer++) {
      fixture.append(log, LogFixture.produced(producer, 0, 0, "a"));
    }
    fixture.await(log.close());
    Path sealed = files(fixture, ".log").getFirst();
    int at = batchBytes + position;
    try (VolumeFile file = fixture.volume.open(sealed, OpenMode.WRITE)) {
      byte changed = (byte) (fixture.volume.content(sealed)[at] ^ mask);
      file.write(at, ByteBuffer.wrap(new byte[] {changed}));
    }

    assertThat(findingsWithoutSnapshots(fixture, config, 4))
        .singleElement()
        .asString()
        .contains(sealed.toString());
  }

  /** An idle log's journal entries all predate its flush, so their recovery points are stale. */
  @Test
  void whatLiesBeforeTheFirstJournalEntryIsNotTruncatedAsTorn() throws IOException {
    LogFixture fixture = new LogFixture(1, true);
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    for (int i = 0; i < 4; i++) {
      fixture.append(log, LogFixture.batch("x".repeat(20_000)));
    }
    fixture.await(log.flush());
    fixture.process.crash();
    fixture.process = fixture.world.start(fixture.volume, 1);
    List<Path> journal = files(fixture, ".journal").stream().sorted().toList();
    assertThat(journal).hasSize(2);
    fixture.volume.lose(journal.getFirst()); // as if the file had been reused
    Path segment = files(fixture, ".log").getFirst();
    fixture.volume.flipBit(segment, 8 * 100);
    byte[] before = fixture.volume.content(segment);

    assertThatThrownBy(() -> fixture.open(LogFixture.CONFIG, new StartPoint(0, 0, false)))
        .isInstanceOf(LogException.StorageFailure.class);

    assertThat(fixture.volume.content(segment).length).isEqualTo(before.length);
  }

  @Test
  void aLogWhoseOnlyJournalEntryIsATruncationKnowsItsEnd() throws IOException {
    LogFixture fixture = new LogFixture(1, true);
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    for (String value : List.of("a", "b", "c")) {
      fixture.await(log.append(LogFixture.batch(value), 0, AppendOrigin.CLIENT));
    }
    fixture.await(log.close());
    fixture.process.kill();
    fixture.process = fixture.world.start(fixture.volume, 1);
    for (Path file : files(fixture, ".journal")) {
      fixture.volume.lose(file); // as a clean shutdown does
    }
    log = fixture.open(LogFixture.CONFIG, new StartPoint(0, 3, true));
    fixture.await(log.truncateTo(2));
    fixture.volume.flipBit(files(fixture, ".log").getFirst(), 8 * 65);

    PartitionLog reopened = fixture.crash(log);

    assertThat(reopened.logEndOffset()).isZero();
    assertThat(reopened.flushedBeforeOpening()).isEqualTo(2);
  }

  @Test
  void aLostSegmentThatTheJournalRestoresIsSynced() throws IOException {
    LogFixture fixture = new LogFixture(1, true);
    PartitionLog log = fixture.open(LogFixture.segmentsOf(100), StartPoint.UNKNOWN);
    for (String value : List.of("a", "b", "c")) {
      fixture.append(log, LogFixture.batch(value));
    }
    fixture.await(log.flush());
    for (Path segment : files(fixture, ".log")) {
      fixture.volume.lose(segment);
    }
    PartitionLog restored = fixture.crash(log);
    fixture.await(restored.flush());
    assertThat(restored.logEndOffset()).isEqualTo(3);
    assertThat(fixture.volume.isSynced(files(fixture, ".log").getFirst())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aRaisedBaseOffsetDoesNotHideAcknowledgedAppends(int batch) throws IOException {
    LogFixture fixture = new LogFixture(1, true);
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    for (String value : List.of("a", "b", "c")) {
      fixture.append(log, LogFixture.batch(value));
    }
    fixture.await(log.flush());
    fixture.append(log, LogFixture.batch("only in the journal"));
    fixture.volume.flipBit(
        files(fixture, ".log").getFirst(),
        8L * (batch * LogFixture.batch("a").remaining() + 7) + 6);
    assertThatThrownBy(() -> fixture.crash(log))
        .hasRootCauseInstanceOf(DamagedSegmentException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRaisedLastOffsetIsNoticedWithoutTheJournal(boolean wasClosed) throws IOException {
    LogFixture fixture = new LogFixture(1);
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    fixture.append(log, LogFixture.batch("a"));
    fixture.append(log, LogFixture.batch("b", "c"));
    fixture.await(wasClosed ? log.close() : log.flush());
    fixture.volume.flipBit(
        files(fixture, ".log").getFirst(), 8L * (LogFixture.batch("a").remaining() + 7) + 6);

    assertThatThrownBy(
            () -> {
              PartitionLog _ =
                  wasClosed
                      ? fixture.open(LogFixture.CONFIG, new StartPoint(0, 3, true))
                      : fixture.crash(log);
            })
        .hasRootCauseInstanceOf(DamagedSegmentException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aCopiedCompactionGapBeforeTheLastBatchIsNoCorruption(int gap) {
    LogFixture fixture = new LogFixture(1);
    LogConfig config = LogFixture.CONFIG.withRetention(new LogConfig.Retention(-1, -1, true));
    PartitionLog log = fixture.open(config, StartPoint.UNKNOWN);
    for (long offset : new long[] {0, 1 + gap}) {
      ByteBuffer batch = LogFixture.batch("a");
      RecordBatch.at(batch, 0).assignOffset(offset);
      fixture.await(log.append(batch, -1, AppendOrigin.REPLICATION));
    }
    fixture.await(log.flush());

    assertThat(fixture.crash(log).logEndOffset()).isEqualTo(2 + gap);
  }

  @Test
  void theBackupOfMetaPropertiesIsNotTakenFromACorruptFile() throws IOException {
    SimulatedVolume volume = new SimulatedVolume(1, LogFixture.DATA);
    Path file = LogFixture.DATA.resolve(MetaProperties.FILE_NAME);
    MetaProperties owner =
        new MetaProperties(Optional.of("cluster"), 1, Optional.of(new Uuid(7, 9)));
    volume.replace(file, owner.encode());
    volume.flipBit(file, 0);
    MetaPropertiesBackup backup = new MetaPropertiesBackup(volume, LogFixture.DATA);
    backup.write(owner);
    backup.restoreIf(owner::equals, LogFixture.DATA);
    assertThat(MetaProperties.read(volume, LogFixture.DATA)).contains(owner);
  }

  private static List<String> findingsWithoutSnapshots(
      LogFixture fixture, LogConfig config, long endOffset) throws IOException {
    for (Path snapshot : files(fixture, ".snapshot")) {
      fixture.volume.lose(snapshot);
    }
    List<String> findings = new ArrayList<>();
    fixture.open(
        config,
        new StartPoint(0, endOffset, true),
        new LogListener() {
          @Override
          public void onCorruption(PartitionLog opened, String finding) {
            findings.add(finding);
          }
        });
    return findings;
  }

  private static List<Path> files(LogFixture fixture, String suffix) {
    return fixture.volume.fileSizes().keySet().stream()
        .filter(file -> file.toString().endsWith(suffix))
        .toList();
  }
}
