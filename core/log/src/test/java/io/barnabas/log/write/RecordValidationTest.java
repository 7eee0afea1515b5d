package io.barnabas.log.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.BadBatches;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.CompressionType;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.InvalidBatchException.Reason;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.TimestampType;
import io.barnabas.record.legacy.DownConversion;
import io.barnabas.record.legacy.UpConversion;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.SnappyError;

/** Compares the log's batch validation with Kafka's own validator and consumer. */
class RecordValidationTest {
  private static final int ROUNDS = Integer.getInteger("validation.rounds", 500);
  private static final long NOW_MS = KafkaValidation.NOW_MS;
  private static final long DAY_MS = 86_400_000;

  private static LogConfig topic(
      @Nullable CompressionType codec, int maxRecordBytes, boolean compact) {
    int level = codec == null ? 0 : codec.defaultLevel();
    return LogConfig.DEFAULT
        .withRetention(new LogConfig.Retention(-1, -1, compact))
        .withMessages(
            new LogConfig.Messages(
                1 << 20,
                TimestampType.CREATE_TIME,
                Long.MAX_VALUE,
                DAY_MS,
                codec,
                level,
                maxRecordBytes));
  }

  private static ByteBuffer store(ByteBuffer sent, LogConfig config) {
    ByteBuffer frame =
        ByteBuffer.allocateDirect(sent.limit() + 3).position(3).put(sent.duplicate()).position(3);
    ByteBuffer v2 = RecordBatch.at(frame, 3).isLegacy() ? UpConversion.toV2(frame, 1 << 20) : frame;
    return new AppendCheck(config, NOW_MS, Integer.MAX_VALUE).check(v2);
  }

  private static void assertRefused(ByteBuffer sent, LogConfig config, Reason reason) {
    assertThatThrownBy(() -> store(sent, config))
        .isInstanceOfSatisfying(
            InvalidBatchException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  /** Returns whether the batch is accepted. */
  private static boolean assertAsKafka(ByteBuffer sent, LogConfig config) {
    List<Object> expected;
    try {
      expected = KafkaValidation.consume(KafkaValidation.store(sent, config));
    } catch (RecordValidationException kafka) {
      assertThatThrownBy(() -> store(sent, config))
          .isInstanceOfSatisfying(
              InvalidBatchException.class, ours -> assertSameBlame(sent, ours, kafka));
      return false;
    } catch (RuntimeException | SnappyError kafka) {
      if (String.valueOf(kafka.getMessage()).startsWith("Invalid negative timestamp")) {
        return false; // Kafka accepts negative timestamps, unless it must rewrite the batch
      }
      assertThatThrownBy(() -> store(sent, config), "Kafka: %s", kafka)
          .isInstanceOf(InvalidBatchException.class);
      return false;
    }
    ByteBuffer stored = store(sent, config);
    assertThat(KafkaValidation.consume(stored)).isEqualTo(expected);
    assertThat(KafkaValidation.offsets(stored))
        .isEqualTo(LongStream.range(0, RecordBatch.at(stored, 0).recordCount()).boxed().toList());
    return true;
  }

  /**
   * Compares the per-record errors. Skips legacy formats, whose responses have none, and batches
   * that we reject as malformed, which Kafka may not detect before its consumer does.
   */
  private static void assertSameBlame(
      ByteBuffer sent, InvalidBatchException ours, RecordValidationException kafka) {
    if (!RecordBatch.at(sent, 0).isLegacy() && !ours.recordErrors().isEmpty()) {
      assertThat(ours.error().code())
          .isEqualTo(Errors.forException(kafka.invalidException()).code());
      assertThat(ours.recordErrors().stream().map(e -> e.batchIndex()).toList())
          .isEqualTo(kafka.recordErrors().stream().map(e -> e.batchIndex).toList());
    }
  }

  private static ByteBuffer generated(Random random) {
    RecordBatchBuilder builder = new RecordBatchBuilder();
    long[] oddTimes = {-1, 0, -DAY_MS, NOW_MS + 9 * DAY_MS};
    for (int i = random.nextInt(4); i >= 0; i--) {
      long timeMs =
          random.nextInt(8) == 0 ? oddTimes[random.nextInt(4)] : NOW_MS - random.nextInt(999);
      builder.add(
          timeMs,
          field(random),
          field(random),
          Collections.nCopies(random.nextInt(3), new RecordHeader("h", field(random))));
    }
    return builder.build();
  }

  private static @Nullable ByteBuffer field(Random random) {
    byte[] bytes = new byte[random.nextInt(random.nextInt(60) == 0 ? 40_000 : 5)];
    random.nextBytes(bytes);
    return random.nextInt(8) == 0 ? null : ByteBuffer.wrap(bytes);
  }

  /** In one case of three, changes a byte from an index on or drops the last bytes. */
  private static ByteBuffer mutated(ByteBuffer bytes, int from, Random random) {
    int at = random.nextInt(from, Math.max(from + 1, bytes.limit()));
    return switch (at < bytes.limit() ? random.nextInt(9) : -1) {
      case 0 -> bytes.put(at, (byte) (bytes.get(at) ^ (1 << random.nextInt(8))));
      case 1 -> bytes.put(at, (byte) random.nextInt(4));
      case 2 -> bytes.limit(Math.max(at, bytes.limit() - 1 - random.nextInt(8)));
      default -> bytes;
    };
  }

  private static LogConfig anyTopic(Random random, int maxRecordBytes) {
    CompressionType codec = random.nextBoolean() ? null : CompressionType.ofId(random.nextInt(5));
    return topic(codec, maxRecordBytes, random.nextInt(4) == 0);
  }

  @ParameterizedTest
  @EnumSource(CompressionType.class)
  void generatedAndMutatedBatchesFareAsInKafka(CompressionType codec) {
    Random random = new Random(codec.id());
    int taken = 0;
    for (int round = 0; round < ROUNDS; round++) {
      ByteBuffer plain = mutated(generated(random), RecordBatch.HEADER_BYTES, random);
      if (random.nextBoolean()) {
        plain.putLong(BadBatches.MAX_TIMESTAMP, random.nextBoolean() ? 0 : random.nextLong());
      }
      ByteBuffer sent =
          mutated(BadBatches.compressed(plain, codec), RecordBatch.HEADER_BYTES, random);
      taken +=
          assertAsKafka(
                  BadBatches.sealed(sent), anyTopic(random, random.nextInt(5) == 0 ? 20 : 1 << 20))
              ? 1
              : 0;
    }
    assertThat(taken).isBetween(ROUNDS / 5, ROUNDS * 4 / 5);
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "GZIP", "SNAPPY", "LZ4"})
  void legacyMessagesAreStoredAsKafkaStoresThem(CompressionType codec) {
    Random random = new Random(codec.id());
    int taken = 0;
    for (int round = 0; round < ROUNDS / 5; round++) {
      DownConversion conversion = new DownConversion((byte) (round % 2), 1 << 20, 1 << 20);
      ByteBuffer sent =
          conversion.convert(BadBatches.compressed(generated(random), codec), 0).messages();
      LogConfig config = anyTopic(random, 1 << 20);
      if (assertAsKafka(sent, config)) {
        taken++;
        assertFlipIsHarmless(sent, config, random);
      }
    }
    assertThat(taken).isGreaterThan(ROUNDS / 25);
  }

  /**
   * Our validation is stricter than Kafka's, which drops the rest of a wrapper after a message with
   * a wrong size.
   */
  private static void assertFlipIsHarmless(ByteBuffer wrapper, LogConfig config, Random random) {
    if (!RecordBatch.at(wrapper, 0).isCompressed()) {
      return;
    }
    ByteBuffer intact = store(wrapper, config);
    int at = random.nextInt(RecordBatch.minSizeBytes((byte) 1), wrapper.limit());
    wrapper.put(at, (byte) (wrapper.get(at) ^ 1));
    CRC32 crc = new CRC32();
    crc.update(wrapper.duplicate().position(16));
    wrapper.putInt(12, (int) crc.getValue());
    try {
      assertThat(store(wrapper, config)).isEqualTo(intact);
    } catch (InvalidBatchException e) {
      assertThat(e.reason()).isIn(Reason.INVALID_RECORD, Reason.CORRUPT_MESSAGE);
    }
  }

  @Test
  void everyLz4DescriptorFaresAsInKafka() {
    ByteBuffer plain = LogFixture.batch("a", "b");
    for (int value = 0; value < 256; value++) {
      assertAsKafka(BadBatches.lz4(plain, value, 0x40), LogConfig.DEFAULT);
      assertAsKafka(BadBatches.lz4(plain, 0x60, value), LogConfig.DEFAULT);
    }
    assertRefused(BadBatches.linkedLz4(plain), LogConfig.DEFAULT, Reason.INVALID_RECORD);
  }

  @ParameterizedTest
  @EnumSource(CompressionType.class)
  void equalOffsetsAreRefusedOrCorrected(CompressionType codec) {
    ByteBuffer sent = BadBatches.compressed(BadBatches.withOffsets("k", 0, 0, 0, 0), codec);
    assertThat(assertAsKafka(sent, LogConfig.DEFAULT)).isEqualTo(codec == CompressionType.NONE);
    assertThat(assertAsKafka(sent, topic(CompressionType.NONE, 1000, false))).isTrue();
  }

  @Test
  void theRecordsWithoutAKeyAreNamed() {
    ByteBuffer key = UTF_8.encode("k");
    ByteBuffer sent =
        new RecordBatchBuilder().add(1, key, key).add(1, null, key).add(1, null, key).build();
    assertThatThrownBy(() -> store(sent, topic(null, 1000, true)))
        .isInstanceOfSatisfying(
            InvalidBatchException.class,
            e ->
                assertThat(e.recordErrors())
                    .map(error -> error.batchIndex())
                    .containsExactly(1, 2));
  }

  @Test
  void aBatchThatOutgrowsTheLimitInTheTopicsCodecIsRefused() {
    ByteBuffer sent =
        BadBatches.compressed(LogFixture.batch("x".repeat(2 << 20)), CompressionType.ZSTD);
    assertRefused(
        sent, topic(CompressionType.NONE, Integer.MAX_VALUE, false), Reason.MESSAGE_TOO_LARGE);
  }

  @Test
  void retentionKeepsFreshRecordsWithAWrongHeaderOrFromBefore1970() {
    LogFixture fixture = new LogFixture(1);
    PartitionLog log = fixture.open(LogFixture.segmentsOf(100), StartPoint.UNKNOWN);
    ByteBuffer fresh = LogFixture.batchAt(fixture.shard().clock().wallMs(), "fresh");
    fixture.append(log, BadBatches.sealed(fresh.putLong(BadBatches.MAX_TIMESTAMP, 0)));
    fixture.await(log.deleteOldSegments());
    assertThat(fixture.readAll(log)).containsExactly("fresh");

    fixture = new LogFixture(2);
    log = fixture.open(LogFixture.segmentsOf(100), StartPoint.UNKNOWN);
    fixture.append(log, LogFixture.batchAt(-DAY_MS, "1969"));
    fixture.append(log, LogFixture.batchAt(-400 * DAY_MS, "1968"));
    fixture.await(log.deleteOldSegments());
    log = fixture.restart(log);
    log.advanceHighWatermark(2);
    assertThat(fixture.readAll(log)).containsExactly("1969", "1968");
  }
}
