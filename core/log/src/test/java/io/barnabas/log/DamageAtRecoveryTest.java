package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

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

  private static List<Path> files(LogFixture fixture, String suffix) {
    return fixture.volume.fileSizes().keySet().stream()
        .filter(file -> file.toString().endsWith(suffix))
        .toList();
  }
}
