package io.barnabas.log.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Lane;
import io.barnabas.log.Allocation;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.BadBatches;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.CompressionType;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordLimits;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Batches that are huge when decompressed, and bad ones that an earlier version stored. */
class DifficultBatchesTest {
  private static final LogConfig CONFIG =
      LogFixture.CONFIG
          .withSegments(new LogConfig.Segments(1 << 20, 10_000, 0, 4096, 1 << 20))
          .withRetention(new LogConfig.Retention(-1, -1, true))
          .withCompaction(new LogConfig.Compaction.ByKey(0, 0, Long.MAX_VALUE, 0));

  private final LogFixture fixture = new LogFixture(1);
  private final PartitionLog log = fixture.open(CONFIG, StartPoint.UNKNOWN);

  private static ByteBuffer keyed(long timeMs, String key, @Nullable String value) {
    return new RecordBatchBuilder()
        .add(timeMs, UTF_8.encode(key), value == null ? null : UTF_8.encode(value))
        .build();
  }

  private void sealAndClean() {
    fixture.append(log, keyed(100_000 * log.logEndOffset(), "end", ""));
    fixture.await(log.flush());
    Lane lane = fixture.shard().disk().lane(77);
    CleaningPlan plan = fixture.await(log.planCleaning(lane)).orElseThrow();
    assertThat(fixture.await(log.clean(plan, lane, () -> CleanerLimits.DEFAULT))).isTrue();
  }

  private RecordBatch batchFrom(long offset) {
    return fixture.read(log, offset, 1 << 20).getFirst();
  }

  @Test
  void aHugeValueIsValidatedCompactedAndSearchedWithoutBeingHeld() {
    ByteBuffer value = ByteBuffer.allocate(40 << 20).put(30 << 20, (byte) 7);
    ByteBuffer sent =
        new RecordBatchBuilder(CompressionType.ZSTD, 1)
            .expecting(41 << 20)
            .add(1, UTF_8.encode("a"), UTF_8.encode("old"))
            .add(2, UTF_8.encode("huge"), value)
            .add(3, UTF_8.encode("a"), UTF_8.encode("new"))
            .build();
    long allocated =
        Allocation.bytesOf(
            () -> {
              fixture.append(log, sent);
              sealAndClean();
              assertThat(fixture.await(log.offsetForTimestamp(3)).orElseThrow().offset())
                  .isEqualTo(2);
            });
    assertThat(allocated).isLessThan(20 << 20);
    assertThat(batchFrom(0).records(41 << 20))
        .map(Record::value)
        .containsExactly(value, UTF_8.encode("new"));
  }

  @Test
  void validationAllocatesNothingPerRecord() {
    RecordBatchBuilder builder = new RecordBatchBuilder(CompressionType.LZ4, 9);
    ByteBuffer key = UTF_8.encode("k");
    for (int i = 0; i < 100_000; i++) {
      builder.add(i, key, key);
    }
    RecordBatch batch = RecordBatch.at(builder.build(), 0);
    Runnable validate =
        () ->
            BatchChecker.deep(
                batch, new RecordLimits(true, 0, Long.MAX_VALUE, 1 << 30, Integer.MAX_VALUE));
    validate.run();
    assertThat(Allocation.bytesOf(validate)).isLessThan(200_000);
  }

  static List<ByteBuffer> badBatches() {
    return List.of(
        BadBatches.linkedLz4(BadBatches.withOffsets("k", 0, 1)),
        BadBatches.compressed(BadBatches.withOffsets("k", 0, 0, 0), CompressionType.GZIP),
        BadBatches.withOffsets("k", 0, 500),
        BadBatches.withOffsets("k", -7, 1),
        BadBatches.sealed(BadBatches.withOffsets("k", 0, 1).putInt(57, 3)));
  }

  @ParameterizedTest
  @MethodSource("badBatches")
  void aStoredBadBatchStaysAndReplacesNothing(ByteBuffer bad) {
    fixture.append(log, keyed(1, "other", "old"));
    fixture.append(log, keyed(1, "k", "good"));
    fixture.await(log.append(bad.putLong(0, 2), 0, AppendOrigin.REPLICATION));
    fixture.append(log, keyed(1, "other", "new"));
    sealAndClean();
    assertThat(LogFixture.values(batchFrom(0))).containsExactly("good");
    assertThat(batchFrom(2).bytes()).isEqualTo(bad);
    assertThat(fixture.await(log.offsetForTimestamp(1000)).orElseThrow().offset())
        .isBetween(2L, 3L);

    long tombstone = fixture.append(log, keyed(1, "k", null)).baseOffset();
    sealAndClean();
    sealAndClean();
    assertThat(batchFrom(0).bytes()).isEqualTo(bad);
    assertThat(batchFrom(tombstone).records(1000)).map(Record::offset).containsExactly(tombstone);
  }
}
