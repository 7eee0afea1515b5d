package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.BadBatches;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.legacy.DownConversion;
import io.barnabas.simulated.CrashedException;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compaction of more keys than the offset map holds. */
@Tag("slow")
class ManyKeysTest {
  private static final LogConfig CONFIG =
      LogFixture.CONFIG
          .withSegments(new LogConfig.Segments(1 << 30, 1_000, 0, 4096, 10 << 20))
          .withRetention(new LogConfig.Retention(-1, -1, true))
          .withCompaction(new LogConfig.Compaction.ByKey(5_000, 0, Long.MAX_VALUE, 0));
  private static final long SECOND_NS = 1_000_000_000L;

  /** A spilled key: its hash, its offset, and its share of the blocks' slack. */
  private static final int SPILLED_BYTES = 24;

  private LogFixture fixture = new LogFixture(1);
  private PartitionLog log = fixture.open(CONFIG, StartPoint.UNKNOWN);
  private final SequencedMap<String, KeyedRecord> latest = new LinkedHashMap<>();
  private long readBytes;
  private long writtenBytes;

  private static CleanerLimits limits(int slots) {
    return new CleanerLimits(
        (long) slots * OffsetMap.ENTRY_BYTES, 0.9, 64 << 10, 1e12, 1, total -> total / 10);
  }

  /** Appends every {@code step}th key of a range. */
  private void put(int from, int to, int step, int keyLength) {
    for (int next = from; next < to; ) {
      RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE, 0);
      for (int i = 0; i < 1_500 && next < to; i++, next += step) {
        String key = ("%0" + keyLength + "d").formatted(next);
        long nowMs = fixture.shard().clock().wallMs();
        KeyedRecord record = new KeyedRecord(log.logEndOffset() + i, key, "v", nowMs);
        record.addTo(builder);
        latest.putLast(key, record);
      }
      fixture.append(log, builder.build());
    }
  }

  private void roll() {
    fixture.world.runFor(2 * SECOND_NS);
    int key = -1 - (int) log.logEndOffset();
    put(key, key + 1, 1, 8);
    fixture.await(log.flush());
  }

  private Lane countingLane() {
    Lane lane = fixture.shard().disk().lane(77);
    return new Lane() {
      @Override
      public <T> CompletionStage<T> submit(DiskWork<T> work) {
        return lane.submit(volume -> work.run(counting(Volume.class, volume)));
      }
    };
  }

  private <T> T counting(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (method.getName().equals("write")) {
                for (ByteBuffer bytes : (ByteBuffer[]) arguments[1]) {
                  writtenBytes += bytes.remaining();
                }
              }
              Object result = method.invoke(target, arguments);
              switch (method.getName()) {
                case "read" -> readBytes += (int) result;
                case "peek" -> readBytes += ((ByteBuffer) result).remaining();
                default -> {}
              }
              return result instanceof VolumeFile file ? counting(VolumeFile.class, file) : result;
            }));
  }

  private boolean clean(Lane lane, int slots) {
    Optional<CleaningPlan> plan = fixture.await(log.planCleaning(lane));
    return plan.isPresent() && fixture.await(log.clean(plan.get(), lane, () -> limits(slots)));
  }

  /** Returns the number of cleanings. */
  private int cleanAll(int slots) {
    int cleanings = 0;
    while (clean(countingLane(), slots)) {
      cleanings++;
    }
    return cleanings;
  }

  private long logBytes() {
    return log.segments().all().stream().mapToLong(it -> it.writtenBytes()).sum();
  }

  private Collection<Path> spillFiles() {
    return fixture.volume.fileSizes().keySet().stream()
        .filter(it -> it.getFileName().toString().matches("(keys|replaced)-.*"))
        .toList();
  }

  private void assertClean() {
    assertThat(KeyedRecord.all(fixture, log)).isEqualTo(new ArrayList<>(latest.values()));
    assertThat(spillFiles()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5000, 1, 8", "100000, 1, 8", "30000, 3, 8", "20000, 2, 300"})
  void bytesReadAndWrittenGrowLinearlyWithTheRecords(int keys, int copies, int keyLength) {
    for (int copy = 0; copy < copies; copy++) {
      put(0, keys, 1, keyLength);
    }
    roll();
    long logBytes = logBytes();
    long spilledBytes = (long) keys * copies * SPILLED_BYTES;

    int cleanings = cleanAll(2_000);

    assertThat(writtenBytes).isLessThan(logBytes() + spilledBytes);
    assertThat(readBytes).isBetween(logBytes, 3 * logBytes + 2 * spilledBytes);
    assertThat(cleanings).isOne();
    assertClean();
  }

  @Test
  void dirtyKeysReplaceCleanOnesThatNeedNoRoomInTheMap() {
    put(0, 60_000, 1, 8);
    roll();
    cleanAll(100_000);
    put(0, 60_000, 20, 8);
    roll();

    assertThat(cleanAll(1_000)).isOne();

    assertClean();
  }

  @Test
  void keysBeyondWhatAllFilesHoldTakeFurtherCleanings() {
    put(0, 20_000, 1, 8);
    put(0, 20_000, 3, 8);
    roll();

    assertThat(cleanAll(100)).isBetween(2, 10);

    assertClean();
  }

  @Test
  void aShortDiskGetsSeveralCleaningsInsteadOfSpilledKeys() throws IOException {
    put(0, 3_000, 1, 8);
    put(0, 3_000, 2, 8);
    roll();
    try (VolumeFile other = fixture.volume.open(Path.of("/data/other"), Volume.OpenMode.WRITE)) {
      other.write(0, ByteBuffer.allocate(20 << 20));
    }
    fixture.volume.setCapacity(fixture.volume.usedBytes() + (1 << 20));

    assertThat(cleanAll(2_000)).isGreaterThan(1);

    assertClean();
  }

  @Test
  void aSpillThatWillNotFitIsRefusedBeforeItFillsItsShareOfTheDisk() {
    put(0, 200_000, 1, 8);
    roll();
    long logBytes = logBytes();
    fixture.volume.setCapacity((fixture.volume.usedBytes() + logBytes + (1 << 20)) * 10 / 9);

    assertThat(clean(countingLane(), 2_000)).isTrue();

    assertThat(writtenBytes).isLessThan(logBytes + logBytes / 10);
    assertClean();
  }

  @Test
  void aLogWithLegacyMessagesGetsSeveralCleaningsInsteadOfSpilledKeys() {
    ByteBuffer batch =
        new KeyedRecord(0, "%08d".formatted(7), "old", 1).addTo(new RecordBatchBuilder()).build();
    ByteBuffer message = new DownConversion((byte) 1, 1_000, 1_000).convert(batch, 0).messages();
    fixture.await(log.append(message, 0, AppendOrigin.REPLICATION));
    put(0, 3_000, 1, 8);
    roll();

    assertThat(cleanAll(1_000)).isGreaterThan(1);

    assertClean();
  }

  @Test
  void aBadBatchAmongSpilledKeysStaysAndReplacesNothing() {
    put(0, 3_000, 1, 8);
    ByteBuffer bad = BadBatches.withOffsets("%08d".formatted(7), 0, 500).putLong(0, 3_000);
    fixture.await(log.append(bad.duplicate(), 0, AppendOrigin.REPLICATION));
    put(0, 3_000, 2, 8);
    roll();

    assertThat(cleanAll(1_000)).isOne();

    assertThat(KeyedRecord.of(fixture.read(log, 0, 1 << 20).getFirst()))
        .hasSize(750)
        .anyMatch(it -> it.offset() == 7);
    assertThat(fixture.read(log, 3_000, 1 << 20).getFirst().bytes()).isEqualTo(bad);
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys-1.deleted", "replaced-1.deleted"})
  void aCorruptSpillFileFailsTheCleaningAndRemovesNothing(String name) throws IOException {
    put(0, 3_000, 1, 8);
    put(0, 3_000, 2, 8);
    roll();
    List<KeyedRecord> before = KeyedRecord.all(fixture, log);
    Lane lane = fixture.shard().disk().lane(77);
    CleaningPlan plan = fixture.await(log.planCleaning(lane)).orElseThrow();
    Path file = LogFixture.IDENTITY.folder().resolve(name);

    CompletionStage<Boolean> cleaned = log.clean(plan, lane, () -> limits(1_000));
    assertThat(fixture.world.runUntil(() -> spillFiles().contains(file), SECOND_NS)).isTrue();
    fixture.volume.flipBit(file, 8 * 9);

    assertThat(fixture.await(cleaned)).isFalse();
    assertThat(KeyedRecord.all(fixture, log)).isEqualTo(before);
    assertThat(spillFiles()).isEmpty();
    assertThat(cleanAll(1_000)).isOne();
    assertClean();
  }

  @ParameterizedTest
  @EnumSource(names = {"CRASH", "FAIL"})
  void aFaultAtAnyOperationLosesNothingAndLeavesNoFileAfterARestart(Fault fault) {
    int faults = 0;
    for (boolean isHit = true; isHit; faults++) {
      fixture = new LogFixture(faults);
      log = fixture.open(CONFIG, StartPoint.UNKNOWN);
      latest.clear();
      put(0, 50, 1, 8);
      put(0, 50, 2, 8);
      roll();
      long operation = fixture.volume.operations() + faults + 1;
      fixture.volume.setFaults(FaultPlan.onOperation(operation, fault));
      Lane lane = fixture.shard().disk().lane(77);
      log.planCleaning(lane)
          .thenCompose(plan -> log.clean(plan.orElseThrow(), lane, () -> limits(50)));
      try {
        fixture.world.runFor(SECOND_NS);
        isHit = fixture.volume.operations() >= operation;
      } catch (CrashedException e) {
        isHit = true;
      }
      fixture.volume.setFaults(FaultPlan.NONE);
      log = fixture.crash(log);
      log.advanceHighWatermark(log.logEndOffset());

      assertThat(spillFiles()).isEmpty();
      assertThat(KeyedRecord.all(fixture, log)).containsAll(latest.values());
      cleanAll(50);
      assertClean();
    }
    assertThat(faults).isGreaterThan(100);
  }
}
