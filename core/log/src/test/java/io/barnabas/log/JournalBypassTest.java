package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class JournalBypassTest {
  private static final int BYPASS_BYTES = 100_000;
  private static final String LARGE = "x".repeat(2 * BYPASS_BYTES);
  private static final Path SEGMENT = new SegmentPaths(LogFixture.IDENTITY.folder(), 0).log();

  private LogFixture fixture;
  private PartitionLog log;
  private final List<String> acknowledged = new ArrayList<>();

  private void open(long seed, LogConfig config) {
    fixture = new LogFixture(seed, true, new JournalTerms(1 << 20, 2, BYPASS_BYTES), 4 << 20);
    log = fixture.open(config, StartPoint.UNKNOWN);
    acknowledged.clear();
    append("first");
    fixture.await(log.flush()); // large groups bypass the journal only after a flush
  }

  private void append(String... values) {
    for (String value : values) {
      fixture.append(log, LogFixture.batch(value));
      acknowledged.add(value);
    }
  }

  private List<String> afterCrash() {
    fixture.volume.setFaults(FaultPlan.NONE);
    log = fixture.crash(log);
    log.advanceHighWatermark(log.writtenOffset());
    return fixture.readAll(log);
  }

  @Test
  void largeBatchesAreWrittenOnce() {
    open(1, LogFixture.CONFIG);
    for (int i = 0; i < 50; i++) {
      append(LARGE);
    }

    long journalBytes =
        fixture.volume.fileSizes().entrySet().stream()
            .filter(it -> it.getKey().toString().endsWith(".journal"))
            .mapToLong(Map.Entry::getValue)
            .sum();
    assertThat(journalBytes).as("one block for each mark, and zeros ahead").isLessThan(80 * 4096);
    assertThat(afterCrash()).isEqualTo(acknowledged);
  }

  @Test
  void aFloodIsWrittenOnceButForTheStartOfEachSegment() throws IOException {
    fixture = new LogFixture(1, true, new JournalTerms(64 << 20, 2), 32 << 20);
    log = fixture.open(LogFixture.segmentsOf(16_100_000), StartPoint.UNKNOWN);
    fixture.volume.slowSyncsBy(10_000_000);
    String value = "x".repeat(1_000_000);
    for (int i = 0; i < 36; i++) {
      append(value);
    }

    long twiceBytes = 0;
    for (Path file : fixture.volume.fileSizes().keySet()) {
      if (file.toString().endsWith(".journal")) {
        for (byte it : fixture.volume.content(file)) {
          twiceBytes += it == 'x' ? 1 : 0;
        }
      }
    }
    assertThat(twiceBytes / value.length()).isEqualTo(log.segmentCount());
    assertThat(afterCrash().equals(acknowledged)).isTrue();
  }

  @Test
  void aPowerCutKeepsTheWriteThatHasWaitedForTheFlushOfARoll() {
    for (int seed = 0; seed < 8; seed++) {
      open(seed, LogFixture.segmentsOf(1_900_000));
      fixture.volume.slowSyncsBy(10_000_000);
      for (int i = 0; i < 6; i++) {
        append(i + LARGE.repeat(3));
      }
      assertThat(afterCrash().equals(acknowledged)).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void aPowerCutAtAnyMomentKeepsWhatWasAcknowledgedInEitherWay() {
    for (int seed = 0; seed < 60; seed++) {
      open(seed, LogFixture.segmentsOf(700_000));
      Random chance = new Random(seed);
      List<String> sent = new ArrayList<>(acknowledged);
      for (int i = chance.nextInt(20); i >= 0; i--) {
        String value =
            i + List.of(LARGE, "y".repeat(BYPASS_BYTES / 3), "small").get(chance.nextInt(3));
        sent.add(value);
        log.append(LogFixture.batch(value), 0, AppendOrigin.CLIENT)
            .thenRun(() -> acknowledged.add(value));
        fixture.world.runFor(chance.nextInt(3_000_000));
      }

      List<String> found = afterCrash();
      assertThat(found.size()).as("seed %d", seed).isGreaterThanOrEqualTo(acknowledged.size());
      assertThat(found.equals(sent.subList(0, found.size()))).as("seed %d", seed).isTrue();
    }
  }

  /** Corrupts the first bypassed batch, the last batch, or the last batch's offset. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void corruptionOfABypassedBatchIsNoTornTail(int place) throws IOException {
    open(1, LogFixture.CONFIG);
    append(LARGE);
    long last = log.sizeBytes();
    append(LARGE);
    long sizeBytes = log.sizeBytes();
    fixture.volume.flipBit(SEGMENT, 8 * new long[] {last - 9, sizeBytes - 9, last + 6}[place]);

    assertThatThrownBy(this::afterCrash).hasRootCauseInstanceOf(DamagedSegmentException.class);
    assertThat(fixture.volume.fileSizes()).containsEntry(SEGMENT, sizeBytes);
  }

  @Test
  void aSegmentThatLacksItsBypassedEndDoesNotOpen() throws IOException {
    open(1, LogFixture.CONFIG);
    append(LARGE);
    long sizeBytes = log.sizeBytes();
    append(LARGE);
    fixture.volume.shorten(SEGMENT, sizeBytes);

    assertThatThrownBy(this::afterCrash).rootCause().hasMessageContaining("from offset 2 to 2");
  }

  /** A failed commit's sync mark may reach the disk, and must not cause a false report of loss. */
  @ParameterizedTest
  @CsvSource({".journal, SYNC", ".journal, WRITE", ".log, SYNC", ".log, WRITE"})
  void aLogThatFailedInABypassedWriteOpensAgain(String suffix, Kind kind) {
    for (int seed = 0; seed < 10; seed++) {
      open(seed, LogFixture.CONFIG);
      append(LARGE);
      fixture.volume.setFaults(
          it ->
              it.kind() == kind && it.path().toString().endsWith(suffix) ? Fault.FAIL : Fault.NONE);
      assertThatThrownBy(() -> append("refused" + LARGE))
          .isInstanceOf(LogException.StorageFailure.class);
      fixture.volume.setFaults(FaultPlan.NONE);
      fixture.await(log.reopen());

      assertThat(afterCrash().subList(0, 2).equals(acknowledged)).isTrue();
    }
  }

  /** The retry is acknowledged as a duplicate, so the batch found at startup must be durable. */
  @Test
  void theFirstWriteAfterACleanStartIsDurableWhenItsRetryIsAnswered() {
    for (int steps = 0; steps < 40; steps++) {
      open(steps, LogFixture.CONFIG);
      log = fixture.restart(log);
      log.append(LogFixture.produced(1, 0, 0, LARGE), 0, AppendOrigin.CLIENT);
      fixture.volume.setFaults(
          it -> it.kind() == Kind.SYNC && it.path().equals(SEGMENT) ? Fault.FAIL : Fault.NONE);
      step(steps);
      fixture.process.kill();
      fixture.volume.setFaults(FaultPlan.NONE);
      fixture.process = fixture.world.start(fixture.volume, 1);
      log = fixture.open(log.config(), new StartPoint(0, log.recoveryPoint(), false));
      fixture.append(log, LogFixture.produced(1, 0, 0, LARGE));

      assertThat(afterCrash().size()).as("killed after %d steps", steps).isEqualTo(2);
    }
  }

  /** A failed journal entry may still reach the disk. Only a later entry invalidates it. */
  @Test
  void aRefusedEntryIsNotReplayedBehindOtherRecords() {
    for (int seed = 0; seed < 200; seed++) {
      open(seed, LogFixture.CONFIG);
      fixture.volume.setFaults(
          it ->
              it.kind() == Kind.SYNC && it.path().toString().endsWith(".journal")
                  ? Fault.FAIL
                  : Fault.NONE);
      assertThatThrownBy(() -> fixture.append(log, LogFixture.batch("refused", "too")))
          .isInstanceOf(LogException.StorageFailure.class);
      fixture.volume.setFaults(FaultPlan.NONE);
      fixture.await(log.reopen());
      log.append(LogFixture.batch(LARGE), 0, AppendOrigin.CLIENT);
      step(seed % 20);
      fixture.process.kill();

      assertThat(afterCrash().stream().map(String::length).toList())
          .as("seed %d", seed)
          .isIn(List.of(5), List.of(5, 7, 3), List.of(5, LARGE.length()));
    }
  }

  private void step(int steps) {
    for (int i = 0; i < steps; i++) {
      fixture.world.step();
    }
  }

  /** After a discard, another log may reuse the folder's name. */
  @Test
  void aFailedLogWritesNothingOnceItIsDiscarded() throws IOException {
    open(1, LogFixture.CONFIG);
    append(LARGE);
    fixture.process.shards().getFirst().stallDisk(10_000_000_000L);
    log.append(LogFixture.batch(LARGE), 0, AppendOrigin.CLIENT);
    fixture.world.runFor(1_000_000);
    log.takeOffline(new IOException("the disk hangs"));

    fixture.await(log.discard());
    fixture.volume.delete(SEGMENT);
    fixture.world.runFor(20_000_000_000L);

    assertThat(fixture.volume.exists(SEGMENT)).isFalse();
  }

  @Test
  void aTruncationBelowTheMarkHolds() {
    open(1, LogFixture.CONFIG);
    append(LARGE);
    fixture.await(log.append(LogFixture.batch(LARGE), 0, AppendOrigin.CLIENT));
    fixture.await(log.truncateTo(2));
    append("after");

    assertThat(afterCrash()).isEqualTo(acknowledged);
  }

  @Test
  void theRecoveryPointStaysWithinAJournalsSizeOfTheEnd() {
    open(1, LogFixture.CONFIG);
    for (int i = 0; i < 60; i++) {
      append(LARGE);
    }

    assertThat(log.logEndOffset() - log.recoveryPoint()).isLessThan(15);
  }

  @Test
  void smallerBatchesBypassTooWhileTheAverageIsLarge() {
    open(1, LogFixture.CONFIG);
    String half = "y".repeat(BYPASS_BYTES / 2);
    append(LARGE, half, half);
    assertThat(fixture.volume.fileSizes()).containsEntry(SEGMENT, log.sizeBytes());

    long bypassedBytes = log.sizeBytes();
    append(half);
    assertThat(fixture.volume.fileSizes()).containsEntry(SEGMENT, bypassedBytes);
    assertThat(afterCrash()).isEqualTo(acknowledged);
  }

  @Test
  void aSmallerBatchAfterAPauseTakesTheJournal() {
    open(1, LogFixture.CONFIG);
    append(LARGE);
    long bypassedBytes = log.sizeBytes();
    fixture.world.runFor(300_000_000);

    append("y".repeat(BYPASS_BYTES / 2));

    assertThat(fixture.volume.fileSizes()).containsEntry(SEGMENT, bypassedBytes);
    assertThat(afterCrash()).isEqualTo(acknowledged);
  }

  @Test
  void theNextGroupIsWrittenDuringASyncAndFailsIfItsWriteBackDoes() {
    open(1, LogFixture.CONFIG);
    fixture.volume.slowSyncsBy(1_000_000_000);
    var first = log.append(LogFixture.batch(LARGE), 0, AppendOrigin.CLIENT);
    fixture.world.runFor(100_000_000);
    var second = log.append(LogFixture.batch(LARGE), 0, AppendOrigin.CLIENT);
    fixture.world.runFor(100_000_000);
    assertThat(first).isNotDone();
    assertThat(fixture.volume.fileSizes()).containsEntry(SEGMENT, log.sizeBytes());

    fixture.volume.failWriteBack(SEGMENT::equals);
    fixture.volume.evictPages(true);
    assertThatThrownBy(() -> fixture.await(second)).isInstanceOf(LogException.StorageFailure.class);
  }
}
