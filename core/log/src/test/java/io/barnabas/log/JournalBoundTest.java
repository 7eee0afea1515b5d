package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.journal.JournalInspection;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.simulated.DiskCaps;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal usually has two files here, and at most eight besides a compacted one. */
class JournalBoundTest {
  private static final int FILE_BYTES = 64 << 10;
  private static final int MAX_FILES = 8;
  private static final LogConfig CONFIG =
      LogFixture.CONFIG.withFlush(new LogConfig.Flush(Long.MAX_VALUE, Long.MAX_VALUE, true));

  private LogFixture fixture = fixture(1);
  private final List<String> lockedFolders = new ArrayList<>();
  private long mostFiles;
  private boolean hasCompacted;

  private static LogFixture fixture(long seed) {
    return new LogFixture(seed, true, new JournalTerms(FILE_BYTES, 2, Long.MAX_VALUE), 256 << 10);
  }

  private PartitionLog open(String topic) {
    return fixture.open(new TopicPartition(topic, 0), CONFIG);
  }

  private PartitionLog logWith(String topic, String... values) {
    PartitionLog log = open(topic);
    List.of(values).forEach(value -> fixture.append(log, LogFixture.batch(value)));
    return log;
  }

  /** As if the folders belonged to another user. */
  private void lock(String... topics) {
    lockedFolders.clear();
    List.of(topics).forEach(topic -> lockedFolders.add(topic + "-0"));
    failAlso(_ -> Fault.NONE);
  }

  @Test
  void theLargestFileSizeStillTakesLargeWrites() {
    fixture = new LogFixture(1, true, new JournalTerms(Long.MAX_VALUE, 8, 1_000), 256 << 10);

    PartitionLog log = open("t");

    fill(log, 1);
    fill(log, 1);

    assertThat(log.writtenOffset()).isEqualTo(6);
  }

  private void failAlso(FaultPlan plan) {
    fixture.volume.setFaults(
        it -> {
          hasCompacted |= it.kind() == FaultPlan.Kind.MOVE && isCompaction(it.path());
          return lockedFolders.stream().anyMatch(it.path().toString()::contains)
              ? Fault.FAIL
              : plan.at(it);
        });
  }

  private static boolean isCompaction(Path path) {
    return path.toString().contains("journal-compaction");
  }

  private List<Volume.Entry> journalFiles() {
    try {
      return fixture.volume.list(LogFixture.DATA, ".journal");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fill(PartitionLog log, int files) {
    for (int i = 0; i < 3 * files; i++) {
      fixture.append(log, LogFixture.batch("x".repeat(16_000)));
      mostFiles = Math.max(mostFiles, journalFiles().size());
    }
    fixture.world.runFor(1_000_000_000);
  }

  private void crash() {
    fixture.process.crash();
    fixture.process = fixture.world.start(fixture.volume, 1);
  }

  private List<String> valuesOf(PartitionLog log) {
    log.advanceHighWatermark(log.writtenOffset());
    return fixture.readAll(log);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLogThatDoesNotOpenHoldsNoOtherAndOpensOnceItCan(boolean restarts) {
    var _ = logWith("locked", "a", "b");
    crash();
    lock("locked");
    assertThatThrownBy(() -> open("locked")).isInstanceOf(LogException.StorageFailure.class);

    fill(open("busy"), 40);

    assertThat(mostFiles).isLessThanOrEqualTo(MAX_FILES + 1);
    assertThat(journalFiles()).hasSizeLessThanOrEqualTo(4);
    lock();
    if (restarts) {
      crash();
    }
    assertThat(valuesOf(open("locked"))).containsExactly("a", "b");
    assertThat(lossAfterACrash().isLikely()).isFalse();
  }

  @Test
  void theBoundHoldsOverManyShortRuns() {
    var _ = logWith("locked", "a", "b");
    lock("locked");
    for (int run = 0; run < 12; run++) {
      crash();
      fill(open("busy"), 2);
    }

    assertThat(mostFiles).isLessThanOrEqualTo(MAX_FILES + 3);
    lock();
    assertThat(valuesOf(open("locked"))).containsExactly("a", "b");
    assertThat(lossAfterACrash().isLikely()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLogThatFailsToFlushHoldsNoOther(boolean restarts) {
    PartitionLog failing = logWith("locked", "a", "b");
    PartitionLog busy = open("busy");
    lock("locked");

    fill(busy, 40);

    assertThat(failing.unavailable()).isPresent();
    assertThat(mostFiles).isLessThanOrEqualTo(MAX_FILES + 1);
    lock();
    if (restarts) {
      crash();
      assertThat(valuesOf(open("locked"))).containsExactly("a", "b");
    } else {
      fixture.await(failing.reopen());
      assertThat(valuesOf(failing)).containsExactly("a", "b");
      fill(busy, 10);
      assertThat(journalFiles()).hasSizeLessThanOrEqualTo(3).allMatch(this::isOfBusy);
    }
  }

  private boolean isOfBusy(Volume.Entry file) {
    try {
      return new JournalInspection(fixture.volume)
          .inspect(LogFixture.DATA.resolve(file.name())).orElseThrow().findings().stream()
              .allMatch(it -> it.toString().contains("busy"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private DataLoss lossAfterACrash() {
    try {
      return new JournalInspection(fixture.volume).read(LogFixture.DATA).loss();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aTruncationOutlivesEntriesThatWereCompactedWithAnotherLogs() {
    var _ = logWith("first", "a", "truncated");
    var _ = logWith("second", "b");
    crash();
    lock("first", "second");
    PartitionLog busy = open("busy");
    fill(busy, 20);
    assertThat(hasCompacted).isTrue();

    lock("second");
    fixture.await(open("first").truncateTo(1));
    fill(busy, 20);
    lock();
    crash();

    assertThat(valuesOf(open("first"))).containsExactly("a");
    assertThat(valuesOf(open("second"))).containsExactly("b");
    assertThat(mostFiles).isLessThanOrEqualTo(MAX_FILES + 1);
  }

  @Test
  void aMissingCompactedFileIsNoticed() throws IOException {
    var _ = logWith("locked", "a");
    crash();
    fill(open("busy"), 20);
    assertThat(lossAfterACrash()).isEqualTo(DataLoss.NONE);

    Predicate<Volume.Entry> isOfLocked = Predicate.not(this::isOfBusy);
    String name = journalFiles().stream().filter(isOfLocked).findFirst().orElseThrow().name();
    fixture.volume.delete(LogFixture.DATA.resolve(name));

    assertThat(lossAfterACrash().isLikely()).isTrue();
  }

  @Test
  void appendsGoOnIfTheJournalCannotBeCompacted() {
    var _ = logWith("locked", "a");
    crash();
    failAlso(it -> isCompaction(it.path()) ? Fault.FAIL : Fault.NONE);
    PartitionLog busy = open("busy");
    fill(busy, 20);
    assertThat(mostFiles).isGreaterThan(2 * MAX_FILES);

    lock();
    fill(busy, 5);

    assertThat(journalFiles()).hasSizeLessThanOrEqualTo(4);
    assertThat(valuesOf(open("locked"))).containsExactly("a");
  }

  @Test
  void appendsWaitAtTheBoundForLogsThatAreOnlySlowToFlush() {
    List<PartitionLog> logs = IntStream.range(0, 80).mapToObj(it -> logWith("t" + it)).toList();
    fixture.volume.cap(new DiskCaps(1_000_000_000, 200, 1_000_000));
    lock();
    logs.forEach(this::appendForever);

    long before = 0;
    for (int step = 1; step <= 1_000; step++) {
      fixture.world.runFor(20_000_000);
      mostFiles = Math.max(mostFiles, journalFiles().size());
      if (step % 250 == 0) {
        long least = logs.stream().mapToLong(PartitionLog::writtenOffset).min().orElseThrow();
        assertThat(least).isGreaterThan(before);
        before = least;
      }
    }

    // The appends under way come on top, and they fit into the tails' memory.
    assertThat(mostFiles).isBetween((long) MAX_FILES, MAX_FILES + 4L);
    assertThat(hasCompacted).isFalse();
  }

  @Test
  void logsThatFailAndRecoverAtTheBoundStopNobody() {
    for (int seed = 0; seed < 4; seed++) {
      fixture = fixture(seed);
      Random random = new Random(seed);
      List<PartitionLog> logs =
          IntStream.range(0, 60).mapToObj(it -> logWith("t" + it, "a")).toList();
      fixture.volume.cap(new DiskCaps(1_000_000_000, 200, 1_000_000));
      logs.subList(10, 60).forEach(this::appendForever);
      for (int index = 0; index < 10; index++) {
        lock("t" + index);
        fixture.world.runFor(random.nextLong(1_000_000_000));
        lock();
        if (logs.get(index).unavailable().isPresent()) {
          fixture.await(logs.get(index).reopen());
        }
        fixture.append(logs.get(index), LogFixture.batch("b"));
      }

      assertThat(logs.subList(0, 10)).allMatch(it -> valuesOf(it).equals(List.of("a", "b")));
    }
  }

  private void appendForever(PartitionLog log) {
    Stages.onSuccess(
        log.append(LogFixture.batch("x".repeat(1_000)), 0, AppendOrigin.CLIENT),
        _ -> appendForever(log));
  }

  @Test
  void aFaultAtAnyStepOfACompactionLosesNothingAndBringsNothingBack() {
    for (int seed = 0; seed < Integer.getInteger("seeds", 60); seed++) {
      fixture = fixture(seed);
      var _ = logWith("locked", "a", "b");
      PartitionLog busy = logWith("busy", "kept", "truncated".repeat(1_000));
      fixture.await(busy.truncateTo(1));
      lock("locked");
      Fault fault = seed % 2 == 0 ? Fault.CRASH : Fault.FAIL;
      int[] left = {new Random(31L * seed).nextInt(40)};
      boolean[] hasBegun = {false};
      failAlso(
          it -> {
            hasBegun[0] |= isCompaction(it.path());
            return hasBegun[0] && left[0]-- == 0 ? fault : Fault.NONE;
          });
      int acknowledged = 1;
      for (; acknowledged < 60; acknowledged++) {
        var append =
            busy.append(LogFixture.batch("x".repeat(16_000)), 0, AppendOrigin.CLIENT)
                .toCompletableFuture();
        if (!fixture.world.runUntil(append::isDone, 1_000_000_000)
            || append.isCompletedExceptionally()) {
          break;
        }
      }
      assertThat(left[0]).as("seed %d", seed).isNegative();
      lock();
      crash();

      assertThat(lossAfterACrash().isLikely()).as("seed %d", seed).isFalse();
      assertThat(valuesOf(open("locked"))).as("seed %d", seed).containsExactly("a", "b");
      assertThat(valuesOf(open("busy")))
          .as("seed %d", seed)
          .hasSizeGreaterThanOrEqualTo(acknowledged)
          .noneMatch(it -> it.startsWith("truncated"));
    }
  }
}
