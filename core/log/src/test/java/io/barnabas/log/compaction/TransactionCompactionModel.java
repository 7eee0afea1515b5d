package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Lane;
import io.barnabas.log.CommittedReader;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A compacted log that is written to in transactions, and the records of those that were committed:
 * of them consumers see the latest of each key, and of the others none.
 */
final class TransactionCompactionModel {
  private static final long MS = 1_000_000;
  private static final long DELETE_RETENTION_MS = 50;
  private static final int KEYS = 10;
  private static final int PRODUCERS = 3;
  private static final CleanerLimits SMALL_MAP =
      new CleanerLimits(5L * OffsetMap.ENTRY_BYTES, 0.9, 300, Double.MAX_VALUE, 1, _ -> 0);

  private final Random chance;
  private final LogFixture fixture;
  private final LogConfig config;
  private final List<KeyedRecord> committed = new ArrayList<>();
  private final Map<Integer, List<KeyedRecord>> open = new HashMap<>();
  private final int[] epochs = new int[PRODUCERS];
  private final int[] sequences = new int[PRODUCERS];
  private PartitionLog log;
  private int number;

  TransactionCompactionModel(long seed) {
    chance = new Random(seed);
    fixture = new LogFixture(seed, seed % 2 == 1);
    config =
        LogFixture.segmentsOf(400 + chance.nextInt(1_500))
            .withRetention(new LogConfig.Retention(-1, -1, true))
            .withCompaction(
                new LogConfig.Compaction.ByKey(DELETE_RETENTION_MS, 0, Long.MAX_VALUE, 0))
            .withFileDeleteDelayMs(50);
    log = fixture.open(config, StartPoint.UNKNOWN);
  }

  void act() {
    int producer = chance.nextInt(PRODUCERS);
    switch (chance.nextInt(14)) {
      case 0, 1 -> clean();
      case 2 -> fixture.world.runFor(chance.nextLong(80 * MS));
      case 3 -> reopen(true);
      case 4 -> reopen(false);
      case 5 -> check();
      case 6, 7, 8, 9 -> end(producer);
      default -> append(producer);
    }
  }

  private void append(int producer) {
    RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.NONE, 0);
    builder.producer(producer, (short) epochs[producer], sequences[producer]).transactional();
    long offset = log.logEndOffset();
    int count = 1 + chance.nextInt(3);
    for (int i = 0; i < count; i++) {
      String key = "key-" + chance.nextInt(KEYS);
      KeyedRecord record = new KeyedRecord(offset + i, key, "value-" + number++, 1000);
      record.addTo(builder);
      open.computeIfAbsent(producer, _ -> new ArrayList<>()).add(record);
    }
    sequences[producer] += count;
    fixture.appendInTransaction(log, builder.build());
  }

  private void end(int producer) {
    boolean commits = chance.nextBoolean();
    if (chance.nextBoolean()) {
      epochs[producer]++;
      sequences[producer] = 0;
    }
    fixture.end(log, producer, epochs[producer], commits);
    List<KeyedRecord> records = open.remove(producer);
    if (commits && records != null) {
      committed.addAll(records);
    }
  }

  private void clean() {
    fixture.await(log.flush());
    Lane lane = fixture.shard().disk().lane(77);
    // Half of the cleanings have to spill their keys.
    CleanerLimits limits = number % 2 == 0 ? CleanerLimits.DEFAULT : SMALL_MAP;
    fixture.await(
        log.planCleaning(lane)
            .thenCompose(plan -> log.clean(plan.orElseThrow(), lane, () -> limits))
            .exceptionally(_ -> false));
  }

  /** All is synced before, so that nothing is lost. */
  private void reopen(boolean crashes) {
    fixture.await(log.flush());
    long recoveryPoint = chance.nextBoolean() ? log.recoveryPoint() : 0;
    if (crashes) {
      fixture.process.crash();
    } else {
      fixture.await(log.close());
      fixture.process.kill();
    }
    fixture.process = fixture.world.start(fixture.volume, 1);
    log = fixture.open(config, new StartPoint(0, recoveryPoint, log.cleanedOffset(), !crashes));
    log.advanceHighWatermark(log.writtenOffset());
    check();
  }

  /** Ends all transactions, and looks whether compaction leaves nothing of the aborted ones. */
  void finish() {
    for (int producer = 0; producer < PRODUCERS; producer++) {
      end(producer);
    }
    assertThat(log.lastStableOffset()).isEqualTo(log.logEndOffset());
    check();
  }

  private void check() {
    long firstOpen =
        open.values().stream().mapToLong(records -> records.getFirst().offset()).min().orElse(-1);
    assertThat(log.lastStableOffset()).isEqualTo(firstOpen < 0 ? log.logEndOffset() : firstOpen);
    List<KeyedRecord> seen = new ArrayList<>();
    for (RecordBatch batch : CommittedReader.read(fixture, log, 0, 1 + chance.nextInt(2_000))) {
      seen.addAll(KeyedRecord.of(batch));
    }
    Map<String, KeyedRecord> latest = new HashMap<>();
    List<KeyedRecord> expected =
        committed.stream().filter(record -> record.offset() < log.lastStableOffset()).toList();
    expected.forEach(
        record -> latest.merge(record.key(), record, (a, b) -> a.offset() > b.offset() ? a : b));
    assertThat(expected).containsAll(seen);
    assertThat(seen).containsAll(latest.values());
  }
}
