package io.barnabas.log;

import static io.barnabas.log.LogFixture.IDENTITY;
import static io.barnabas.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Stages;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests segment writes that the kernel accepts, but later fails to write back. */
class FailedWriteBackTest implements LogListener {
  private LogFixture fixture;
  private PartitionLog log;
  private final List<String> acknowledged = new ArrayList<>();
  private final List<Corruption> reported = new ArrayList<>();

  @Override
  public void onCorruption(PartitionLog corrupt, Corruption found) {
    reported.add(found);
  }

  private void open(int seed, int segmentBytes) {
    fixture = new LogFixture(seed, true, new JournalTerms(4 << 20, 4, 50_000), 256 << 10);
    log = fixture.open(LogFixture.segmentsOf(segmentBytes), StartPoint.UNKNOWN, this);
    acknowledged.clear();
  }

  private void append(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      String value = acknowledged.size() + "x".repeat(bytes);
      fixture.append(log, batch(value));
      acknowledged.add(value);
    }
  }

  private void failWriteBack() {
    fixture.await(log.offsetForTimestamp(0)); // writes the tail to the segment file
    fixture.volume.failWriteBack(it -> it.startsWith(IDENTITY.folder()));
  }

  private void assertReopensWhole() {
    fixture.await(log.reopen());
    append(1, 10);
    assertThat(fixture.readAll(log).equals(acknowledged)).isTrue();
    fixture.await(log.flush());
    fixture.volume.evictPages(true);
    log = fixture.restart(log);
    log.advanceHighWatermark(log.writtenOffset());
    assertThat(fixture.readAll(log).equals(acknowledged)).isTrue();
    assertThat(reported).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void theLogReopensFromTheJournal(boolean evicts, boolean keepsSizes) {
    for (int seed = 0; seed < 20; seed++) {
      open(seed, 1_000);
      append(seed, 100);
      fixture.await(log.flush());
      append(1 + seed % 3, 100);
      failWriteBack();
      if (evicts) {
        fixture.volume.evictPages(keepsSizes);
      }
      assertThatThrownBy(() -> append(100, 100)).isInstanceOf(LogException.StorageFailure.class);
      assertReopensWhole();
    }
  }

  @Test
  void aBypassedWriteDoesNotVouchForLostOnesBeforeIt() {
    open(1, 1 << 20);
    append(1, 100);
    fixture.await(log.flush());
    append(1, 60_000);
    append(3, 100);
    failWriteBack();
    fixture.volume.evictPages(true);
    assertThatThrownBy(() -> append(1, 60_000)).isInstanceOf(LogException.StorageFailure.class);
    assertReopensWhole();
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aReaderThatComesFirstGetsARetriableError(boolean isFlushing) {
    open(1, 1 << 20);
    append(60, 10_000);
    failWriteBack();
    fixture.volume.evictPages(true);
    if (isFlushing) {
      fixture.volume.slowSyncsBy(500_000_000);
      Stages.watch(log.flush());
      fixture.world.runFor(100_000_000);
    }
    assertThatThrownBy(() -> fixture.readAll(log)).isInstanceOf(LogException.StorageFailure.class);
    fixture.world.runFor(1_000_000_000);
    assertReopensWhole();
  }

  /** Recovery has closed the files, so no later sync reports the write-back error. */
  @Test
  void anErrorThatTheSystemHasForgottenIsFoundByReadingBack() {
    open(1, 1 << 20);
    append(5, 100);
    log = fixture.crash(log);
    fixture.volume.failWriteBack(it -> it.toString().endsWith(".log"));
    fixture.volume.evictPages(true);
    assertThatThrownBy(() -> fixture.await(log.flush())).hasMessageContaining("has lost a write");
    assertReopensWhole();
  }

  /** Mimics ext4: reads of the lost range fail until the file is truncated. */
  @ParameterizedTest
  @CsvSource({"false", "true"})
  void anUnreadableEndIsReplaced(boolean restarts) {
    open(1, 1 << 20);
    append(5, 100);
    failWriteBack();
    assertThatThrownBy(() -> fixture.await(log.flush()))
        .isInstanceOf(LogException.StorageFailure.class);
    Path segment = log.segments().active().paths().log();
    fixture.volume.setFaults(
        it -> {
          if (it.path().equals(segment) && it.kind() == Kind.TRUNCATE) {
            fixture.volume.setFaults(FaultPlan.NONE);
          }
          return it.path().equals(segment) && it.kind() == Kind.READ ? Fault.FAIL : Fault.NONE;
        });
    if (restarts) {
      fixture.process.kill();
      fixture.volume.evictPages(true);
      fixture.process = fixture.world.start(fixture.volume, 1);
      log = fixture.open(log.config(), StartPoint.UNKNOWN, this);
    }
    log.takeOffline(new IOException("No space left on device"));
    assertReopensWhole();
  }

  /** The recovery point reaches a segment before its producer snapshot is synced. */
  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "false, 1", "true, 1"})
  void anUnreadableSnapshotAtTheRecoveryPointIsReplaced(boolean restarts, int laterRecords) {
    open(1, 1 << 20);
    append(5, 100);
    append(1, (1 << 20) - 500);
    fixture.world.runFor(1_000_000_000);
    if (laterRecords == 0) {
      fixture.await(log.truncateTo(5));
      acknowledged.removeLast();
    }
    assertThat(log.recoveryPoint()).isEqualTo(5);
    Path snapshot = log.segments().active().paths().producerSnapshot();
    fixture.volume.setFaults(
        it -> {
          if (it.path().equals(snapshot) && it.kind() == Kind.TRUNCATE) {
            fixture.volume.setFaults(FaultPlan.NONE);
          }
          return it.path().equals(snapshot) && it.kind() == Kind.READ ? Fault.FAIL : Fault.NONE;
        });
    if (restarts) {
      fixture.process.kill();
      fixture.process = fixture.world.start(fixture.volume, 1);
      log = fixture.open(log.config(), new StartPoint(0, 5, false), this);
    }
    log.takeOffline(new IOException("No space left on device"));
    assertReopensWhole();
  }
}
