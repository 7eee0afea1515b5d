package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DiskLoad;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.BackgroundCopy;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.simulated.DiskCaps;
import io.barnabas.simulated.FaultPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers on a simulated cloud volume. Its caps are low, so that the logs stay small. */
@Tag("slow")
class CappedDiskTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long CAP = 2_000_000;
  private static final int RECORD_BYTES = 12_000;
  private static final LogConfig CONFIG =
      LogFixture.segmentsOf(3 << 20)
          .withFlush(new LogConfig.Flush(Long.MAX_VALUE, Long.MAX_VALUE, true));

  private final List<Producer> producers = new ArrayList<>();
  private DiskCaps caps = new DiskCaps(CAP, 3_000, 1_000_000);
  private LogFixture fixture;
  private int scrubTurns;

  private final class Producer {
    final PartitionLog log;
    long acknowledged;

    long pauseMs;

    Producer(int partition) {
      log = open(partition);
    }

    void send() {

      Stages.onSuccess(
          log.append(LogFixture.batch(valueAt(log.logEndOffset())), 0, AppendOrigin.CLIENT),
          result -> {
            acknowledged = result.lastOffset() + 1;

            fixture.shard().timers().schedule(pauseMs, this::send);
          });
    }
  }

  private static String valueAt(long offset) {
    return offset + "x".repeat(RECORD_BYTES);
  }

  private PartitionLog open(int partition) {
    return fixture.open(new TopicPartition("topic", partition), CONFIG);
  }

  private void start(long seed, int partitions, int inFlight, long pauseMs) {
    fixture = new LogFixture(seed, true, new JournalTerms(2 << 20, 8), 2 << 20);
    fixture.volume.cap(caps);
    producers.clear();
    IntStream.range(0, partitions).mapToObj(Producer::new).forEach(producers::add);
    fixture.append(producers.getFirst().log, LogFixture.batch(valueAt(0)));
    for (Producer producer : producers) {
      producer.pauseMs = pauseMs;
      IntStream.range(0, inFlight).forEach(_ -> producer.send());
    }
  }

  private DiskLoad load() {
    return fixture.shard().disk().scheduler(fixture.shard().clock()).load();
  }

  private double bytesOf(DiskUse use) {
    return load().totals().get(use).bytes();
  }

  private long bytesPerSecondOver(int seconds) {
    long before = producers.stream().mapToLong(it -> it.acknowledged).sum();
    fixture.world.runFor(seconds * SECOND_NS);
    return (producers.stream().mapToLong(it -> it.acknowledged).sum() - before)
        * RECORD_BYTES
        / seconds;
  }

  @Test
  void smallBatchesAreWrittenOnceWhileBytesAreShort() {
    start(1, 8, 8, 0);
    bytesPerSecondOver(25);

    assertThat(bytesPerSecondOver(10)).isGreaterThan(CAP * 7 / 10);
    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.BYTES);

    producers.forEach(it -> it.pauseMs = 1_500);
    bytesPerSecondOver(25);
    double bypassed = bytesOf(DiskUse.APPEND);
    assertThat(bytesPerSecondOver(5)).isPositive();
    assertThat(bytesOf(DiskUse.APPEND)).isEqualTo(bypassed);
    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.NONE);
  }

  @Test
  void aLightLoadStaysInTheJournal() {
    start(1, 4, 1, 200);

    assertThat(bytesPerSecondOver(30)).isGreaterThan(CAP / 20);
    assertThat(bytesOf(DiskUse.APPEND)).isZero();
    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.NONE);
  }

  @Test
  void aHiccupIsNotTakenForALimit() {
    start(1, 4, 8, 300);
    DiskCaps fast = new DiskCaps(100 * CAP, 10_000, 1_000_000);
    for (int seconds : List.of(1, 5)) {
      fixture.volume.cap(fast);
      bytesPerSecondOver(5);
      fixture.volume.cap(new DiskCaps(CAP / 2, 10_000, 1_000_000));
      bytesPerSecondOver(seconds);
    }
    fixture.volume.cap(fast);
    bytesPerSecondOver(15);

    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.NONE);
    assertThat(writesOnce()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30})
  void aRisingLatencyIsNoLimit(int latencyMs) {
    caps = new DiskCaps(500 * CAP, 50_000, 1_000_000);
    start(1, 48, 1, 100);
    bytesPerSecondOver(3);
    fixture.volume.cap(new DiskCaps(500 * CAP, 50_000, latencyMs * 1_000_000L));
    bytesPerSecondOver(20);

    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.NONE);
    assertThat(writesOnce()).isFalse();
  }

  @Test
  void aFullDeviceNeverHasAllLogsWriteTwiceAgain() {
    start(1, 16, 8, 0);
    bytesPerSecondOver(25);

    for (int second = 0; second < 150; second++) {
      assertThat(writesOnce()).isTrue();
      bytesPerSecondOver(1);
    }
  }

  @Test
  void logsReturnToTheJournalWhenTheDeviceHasRecoveredUnderASteadyLoad() {
    start(1, 8, 8, 400);
    bytesPerSecondOver(30);
    assertThat(writesOnce()).isTrue();

    fixture.volume.cap(new DiskCaps(4 * CAP, 3_000, 1_000_000));
    bytesPerSecondOver(80);

    assertThat(writesOnce()).isFalse();
  }

  @Test
  void writingOnceIsLeftWithinSecondsIfItIsSlower() {
    start(1, 8, 8, 0);
    assertThat(fixture.world.runUntil(this::writesOnce, 30 * SECOND_NS)).isTrue();
    bytesPerSecondOver(15);

    fixture.volume.cap(new DiskCaps(CAP, 12, 1_000_000));

    assertThat(fixture.world.runUntil(() -> !writesOnce(), 7 * SECOND_NS)).isTrue();
  }

  @Test
  void theEndsOfThinPartitionsAreWrittenBackBeforeTheKernelWouldDoSo() {
    start(1, 20, 1, 600_000);
    bytesPerSecondOver(15);

    assertThat(bytesOf(DiskUse.WRITE_BACK)).isGreaterThan(20.0 * RECORD_BYTES);
  }

  private boolean writesOnce() {
    return fixture.shard().disk().scheduler(fixture.shard().clock()).writesOnce();
  }

  @Test
  void aVolumeWithFewRequestsIsShortOfThose() {
    start(1, 2, 1, 500);
    bytesPerSecondOver(5);
    fixture.volume.cap(new DiskCaps(100 * CAP, 50, 1_000_000));
    producers.forEach(it -> it.pauseMs = 0);
    bytesPerSecondOver(20);

    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.REQUESTS);
    assertThat(bytesOf(DiskUse.APPEND)).isZero();
  }

  @Test
  void aSlowSyncIsNoLimit() {
    caps = new DiskCaps(500 * CAP, 50_000, 10_000_000);
    start(1, 4, 2, 0);

    assertThat(bytesPerSecondOver(30)).isGreaterThan(CAP);
    assertThat(load().shortage()).isEqualTo(DiskLoad.Shortage.NONE);
    assertThat(bytesOf(DiskUse.APPEND)).isZero();
  }

  @Test
  void theScrubRestsWhileARebuildIsUrgent() {
    start(1, 1, 0, 0);
    PartitionLog log = producers.getFirst().log;
    copyForever(log);
    scrubForever();

    int beside = scrubTurnsDuringRebuild(log, false);
    assertThat(scrubTurnsDuringRebuild(log, true)).isBetween(1, beside / 5);
    assertThat(scrubTurnsDuringRebuild(log, false)).isGreaterThan(beside / 2);
  }

  @Test
  void anUrgentRebuildGetsMostOfASlowDeviceBesideProducers() {
    caps = new DiskCaps(16_000_000, 375, 8_000_000);
    start(1, 9, 0, 400);
    producers.stream().skip(1).forEach(Producer::send);
    PartitionLog log = producers.getFirst().log;
    new BackgroundCopy(log).rebuild(true, true);
    copyForever(log);

    fixture.world.runFor(10 * SECOND_NS);

    assertThat(bytesOf(DiskUse.REBUILD)).isGreaterThan(10 * 16_000_000 / 2.0);
  }

  private int scrubTurnsDuringRebuild(PartitionLog log, boolean isUrgent) {
    new BackgroundCopy(log).rebuild(true, isUrgent);
    scrubTurns = 0;
    fixture.world.runFor(10 * SECOND_NS);
    return scrubTurns;
  }

  private void copyForever(PartitionLog log) {
    Stages.onSuccess(
        log.append(LogFixture.batch("x".repeat(500_000)), 0, AppendOrigin.CLIENT),
        _ -> copyForever(log));
  }

  private void scrubForever() {
    Shard shard = fixture.shard();
    CompletableFuture<Void> read = new CompletableFuture<>();
    Stages.onSuccess(
        shard
            .disk()
            .scheduler(shard.clock())
            .turn(shard, DiskUse.SCRUB)
            .run(
                () -> {
                  scrubTurns++;
                  shard.timers().schedule(20, () -> read.complete(null));
                  return read;
                }),
        _ -> scrubForever());
  }

  @Test
  void acknowledgedRecordsSurviveFaultsAndACrashWhileWritesChangeTheirPath() {
    int first = Integer.getInteger("firstSeed", 0);
    for (int seed = first; seed < first + Integer.getInteger("seeds", 9); seed++) {
      Random chance = new Random(31L * seed);
      start(seed, 8, 8, 0);
      assertThat(fixture.world.runUntil(() -> bytesOf(DiskUse.APPEND) > 0, 60 * SECOND_NS))
          .as("seed %d", seed)
          .isTrue();
      fixture.world.runFor(chance.nextLong(3 * SECOND_NS));
      Predicate<Path> isSegment = it -> it.toString().endsWith(".log");
      switch (seed % 3) {
        case 0 -> fixture.volume.failWriteBack(isSegment);
        case 1 ->
            fixture.volume.setFaults(
                it ->
                    isSegment.test(it.path()) && chance.nextInt(20) == 0
                        ? FaultPlan.Fault.FAIL
                        : FaultPlan.Fault.NONE);
        default -> producers.forEach(it -> it.pauseMs = 700);
      }
      fixture.world.runFor(chance.nextLong(3 * SECOND_NS));
      fixture.process.crash();
      fixture.volume.setFaults(FaultPlan.NONE);
      fixture.volume.cap(new DiskCaps(1_000 * CAP, 1_000_000, 0));
      fixture.process = fixture.world.start(fixture.volume, 1);

      for (Producer producer : producers) {
        PartitionLog log = open(producers.indexOf(producer));
        log.advanceHighWatermark(log.writtenOffset());
        List<String> found = fixture.readAll(log);
        assertThat(IntStream.range(0, (int) producer.acknowledged))
            .as("seed %d", seed)
            .allMatch(it -> it < found.size() && found.get(it).equals(valueAt(it)));
      }
    }
  }
}
