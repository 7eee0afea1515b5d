package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Lane;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies a live directory, then copies it again after a clean shutdown without deleting files. */
@Tag("slow")
class SecondCopyTest implements LogListener {
  private static final LogConfig CONFIG =
      LogFixture.segmentsOf(600)
          .withRetention(new LogConfig.Retention(-1, -1, true))
          .withCompaction(new LogConfig.Compaction.ByKey(1, 0, Long.MAX_VALUE, 0.1));

  private static final Path MARK = LogFixture.DATA.resolve(".kafka_cleanshutdown");

  private final Map<Path, byte[]> copied = new TreeMap<>();
  private final List<Corruption> reported = new ArrayList<>();
  private LogFixture fixture;
  private PartitionLog log;
  private int epoch;
  private boolean hasInventory = true;

  @Override
  public void onCorruption(PartitionLog corrupt, Corruption found) {
    reported.add(found);
  }

  private void open(int seed) {
    fixture = new LogFixture(seed, true);
    log = fixture.open(CONFIG, StartPoint.UNKNOWN);
    copied.clear();
    epoch = 0;
  }

  private void put(RecordBatchBuilder builder, int key, int bytes) {
    builder.add(
        fixture.shard().clock().wallMs(),
        StandardCharsets.UTF_8.encode("k" + key),
        bytes < 0 ? null : ByteBuffer.allocate(bytes));
    fixture.await(log.append(builder.build(), epoch, AppendOrigin.COORDINATOR));
    log.advanceHighWatermark(log.writtenOffset());
  }

  private void put(Random chance, int count) {
    for (int i = 0; i < count; i++) {
      put(LogFixture.builder(), chance.nextInt(8), chance.nextInt(-20, 90));
    }
  }

  private void compact() {
    fixture.await(log.flush());
    Lane lane = fixture.shard().disk().lane(77);
    fixture
        .await(log.planCleaning(lane))
        .ifPresent(plan -> fixture.await(log.clean(plan, lane, () -> CleanerLimits.DEFAULT)));
  }

  private void copy(Path file) {
    try {
      copied.put(file, fixture.volume.content(file));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Copies files at random times, even during a swap. Skips some, as if they had just vanished. */
  private void copyNowAndThen(Random chance) {
    fixture.volume.setFaults(
        it -> {
          if (chance.nextInt(it.kind() == Kind.MOVE ? 15 : 150) == 0) {
            fixture.volume.fileSizes().keySet().stream()
                .filter(_ -> chance.nextInt(10) > 0)
                .forEach(this::copy);
          }
          return Fault.NONE;
        });
  }

  private void startOnTheCopy() throws IOException {
    fixture.volume.setFaults(FaultPlan.NONE);
    fixture.shutDown(log);
    List<Path> last = List.copyOf(new TreeMap<>(fixture.volume.fileSizes()).keySet());
    for (Map.Entry<Path, byte[]> file : copied.entrySet()) {
      if (!fixture.volume.exists(file.getKey())) {
        fixture.volume.replace(file.getKey(), ByteBuffer.wrap(file.getValue()));
      }
    }
    for (Path file : last) { // make these newer than the files of the first pass
      fixture.world.runFor(1_000_000);
      fixture.volume.replace(file, fixture.volume.readFully(file));
    }
    ByteBuffer mark = hasInventory ? fixture.volume.readFully(MARK) : ByteBuffer.allocate(0);
    fixture.volume.replace(MARK, mark);
    log =
        fixture.open(
            CONFIG,
            new StartPoint(log.logStartOffset(), log.recoveryPoint(), log.cleanedOffset(), true),
            this);
  }

  /** The first batch that a fetch returns at each offset. */
  private List<String> served() {
    log.advanceHighWatermark(log.writtenOffset());
    List<String> batches = new ArrayList<>();
    for (long offset = log.logStartOffset(); offset < log.logEndOffset(); offset++) {
      fixture.read(log, offset, 1).forEach(it -> batches.add(it.baseOffset() + ":" + it.crc()));
    }
    batches.add("end " + log.logEndOffset());
    return batches;
  }

  /** Kafka and earlier releases leave no inventory. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theCopyServesWhatTheOriginalDid(boolean hasInventory) throws IOException {
    this.hasInventory = hasInventory;
    // In seed 110, a deleted segment overlaps the first segment, whose base compaction has lowered.
    IntStream seeds = IntStream.range(0, Integer.getInteger("seeds", 60));
    for (int seed : IntStream.concat(IntStream.of(110), seeds).toArray()) {
      Random chance = new Random(31L * seed);
      open(seed);
      copyNowAndThen(chance);
      for (int round = 0; round < 6; round++) {
        long before = log.logEndOffset();
        put(chance, chance.nextInt(5, 30));
        switch (chance.nextInt(6)) {
          case 0 -> fixture.await(log.deleteRecordsBefore(chance.nextLong(log.logEndOffset())));
          case 1 -> {
            fixture.await(log.truncateTo(chance.nextLong(before + 1, log.logEndOffset())));
            epoch++;
          }
          default -> compact();
        }
      }

      List<String> original = served();
      startOnTheCopy();
      assertThat(served()).as("seed %d", seed).isEqualTo(original);
      fixture.startScrubber(log, 1 << 30, 60_000);
      fixture.world.runFor(5_000_000_000L);
      assertThat(reported).as("seed %d", seed).isEmpty();
      assertThat(fixture.volume.fileSizes().keySet())
          .noneMatch(it -> it.toString().endsWith(".journal"));
      log = fixture.crash(log);
      assertThat(served()).as("seed %d, after a crash", seed).isEqualTo(original);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStaleTransactionIndexHidesNoCommittedRecord(boolean hasInventory) throws IOException {
    this.hasInventory = hasInventory;
    open(1);
    Random chance = new Random(1);
    for (int sequence = 0; sequence < 2; sequence++) {
      put(LogFixture.builder().producer(5, (short) 0, sequence).transactional(), 99, 1);
      fixture.end(log, 5, 0, sequence == 1);
    }
    for (int round = 0; round < 4; round++) {
      put(chance, 20);
      fixture.volume.fileSizes().keySet().stream()
          .filter(it -> it.toString().contains(".txn"))
          .forEach(this::copy);
      compact();
    }
    startOnTheCopy();
    log.advanceHighWatermark(log.writtenOffset());
    assertThat(copied).hasSize(2);
    assertThat(fixture.await(log.readStable(0, 1_000)).aborted()).isEmpty();
  }

  @Test
  void aCorruptOffsetCostsNoOtherSegment() throws IOException {
    for (int bit = 0; bit < 8; bit++) {
      open(bit);
      for (int key = 10; key < 50; key++) {
        put(LogFixture.builder(), key, 70);
      }
      SegmentPaths first = log.segments().first().paths();
      fixture.volume.flipBit(
          first.log(), 8 * (log.segments().first().sizeBytes() / 4 * 3 + 7) + bit);
      startOnTheCopy();
      assertThat(log.segmentCount()).isEqualTo(10);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 10, 60})
  void aRecreatedTopicGetsNothingOfTheDeletedOne(int records) throws IOException {
    open(1);
    put(new Random(1), 40);
    fixture.volume.fileSizes().keySet().forEach(this::copy);
    fixture.await(log.delete());
    log = fixture.open(CONFIG, StartPoint.UNKNOWN);
    put(new Random(2), records);
    List<String> original = served();
    startOnTheCopy();
    assertThat(served()).isEqualTo(original);
    assertThat(reported).isEmpty();
  }

  /** After a flush and a clean shutdown, the recovery point is the last segment's base offset. */
  @Test
  void aLastSegmentOfOneOldRecordIsNotStale() throws IOException {
    open(1);
    put(LogFixture.builder(), 1, 500);
    fixture.await(log.append(LogFixture.batchAt(1, "old"), 0, AppendOrigin.COORDINATOR));
    fixture.await(log.flush());
    startOnTheCopy();
    assertThat(log.segmentCount()).isEqualTo(2);
  }

  @Test
  void theMarkOfAnEarlierShutdownHidesNoJournal() throws IOException {
    open(1);
    put(new Random(1), 10);
    log = fixture.restart(log);
    fixture.volume.replace(MARK, ByteBuffer.allocate(0));
    fixture.world.runFor(1_000_000_000L);
    put(new Random(2), 10);
    List<String> original = served();
    log = fixture.crash(log);
    assertThat(served()).isEqualTo(original);
    assertThat(fixture.volume.exists(MARK)).isFalse();
  }

  @Test
  void segmentsThatAnOperatorPutsIntoAnEmptyPartitionAreServed() throws IOException {
    open(1);
    put(new Random(1), 20);
    fixture.await(log.flush());
    List<String> original = served();
    log.segments().all().forEach(it -> copy(it.paths().log()));
    fixture.await(log.delete());
    log = fixture.open(CONFIG, StartPoint.UNKNOWN);
    startOnTheCopy();
    assertThat(served()).isEqualTo(original);
  }

  @Test
  void anOldCheckpointAndACorruptBatchCostNoOtherSegment() throws IOException {
    open(1);
    for (int key = 0; key < 40; key++) {
      put(LogFixture.builder(), key, 70);
    }
    fixture.shutDown(log);
    Path second = new SegmentPaths(LogFixture.IDENTITY.folder(), 4).log();
    fixture.volume.flipBit(second, 8L * fixture.volume.content(second).length - 20);
    assertThat(fixture.open(CONFIG, new StartPoint(0, 4, true)).logEndOffset()).isEqualTo(40);
  }

  /** Kafka's compaction keeps transaction indexes. */
  @ParameterizedTest
  @ValueSource(longs = {0, 20})
  void anOrdinaryStartLeavesOldSegmentsAlone(long cleanedOffset) {
    open(1);
    put(LogFixture.builder().producer(5, (short) 0, 0).transactional(), 99, 1);
    fixture.end(log, 5, 0, false);
    for (int key = 0; key < 30; key++) {
      put(LogFixture.builder(), key, 70);
      fixture.world.runFor(1_000_000_000L);
    }
    SegmentPaths first = log.segments().first().paths();
    StartPoint start = new StartPoint(0, log.logEndOffset(), cleanedOffset, true);
    fixture.shutDown(log);
    fixture.shutDown(fixture.open(CONFIG, start));
    Path second = log.segments().floor(8).paths().log();
    List<Path> touched = new ArrayList<>();
    fixture.volume.setFaults(
        it -> {
          if (it.kind() == (cleanedOffset == 0 ? Kind.READ : Kind.WRITE)) {
            touched.add(it.path());
          }
          return Fault.NONE;
        });
    fixture.open(CONFIG, start);
    assertThat(touched).doesNotContain(cleanedOffset == 0 ? second : first.transactionChecksum());
  }
}
