package io.barnabas.broker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures a log with and without each setting, under both its topic-level and its broker-level
 * name.
 */
class LogSettingEffectsTest {
  private static final long MINUTE_MS = 60_000;
  private static final long WEEK_MS = 7 * 24 * 60 * MINUTE_MS;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
stored bytes | more | compression.gzip.level=1 | compression.type=gzip
stored bytes | less | compression.lz4.level=17 | compression.type=lz4
stored bytes | more | compression.zstd.level=-100 | compression.type=zstd
segments | more | log.index.size.max.bytes=36 segment.index.bytes=36 | ''
segments | less | log.index.interval.bytes=1000000 index.interval.bytes=1000000 | segment.index.bytes=36
segments of 59 min | more | log.roll.jitter.hours=1 log.roll.jitter.ms=3600000 | log.roll.hours=1
tombstones | less | log.cleaner.delete.retention.ms=0 delete.retention.ms=0 | cleanup.policy=compact
compacted records | more | log.cleaner.min.cleanable.ratio=1 min.compaction.lag.ms=86400000000 | cleanup.policy=compact
compacted records | less | log.cleaner.max.compaction.lag.ms=3600000 max.compaction.lag.ms=3600000 | cleanup.policy=compact min.cleanable.dirty.ratio=1
disk operations of compaction | more | log.cleaner.io.buffer.load.factor=0.01 | cleanup.policy=compact log.cleaner.dedupe.buffer.size=24000
disk operations of compaction | more | log.cleaner.io.buffer.size=0 | cleanup.policy=compact
bytes in segment files | more | log.tail.cache.bytes=1048576 | log.journal.file.bytes=8388608
synced segments | more | log.journal.bypass.bytes=1 | ''
synced segments | more | log.flush.interval.ms=1000 flush.ms=1000 log.flush.scheduler.interval.ms=1000 | log.durability=pagecache
future records | more | message.timestamp.after.max.ms=9223372036854775807 message.timestamp.difference.max.ms=86400000 | ''
past records | less | message.timestamp.before.max.ms=0 message.timestamp.difference.max.ms=60000 | ''
""")
  void eachOfTheseSettingsChangesTheLog(String probe, String way, String lines, String beside) {
    long without = measure(SettingTrial.with(beside), probe);
    for (String line : lines.split(" ", -1)) {
      for (SettingTrial trial : SettingTrial.eachWay(beside, line)) {
        long with = measure(trial, probe);
        assertThat(Long.signum(with - without))
            .as("%s: %d, without it %d", line, with, without)
            .isEqualTo(way.equals("more") ? 1 : -1);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"gzip, 1", "lz4, 17", "zstd, -100"})
  void aTopicHasACompressionLevelOfItsOwn(String codec, int level) {
    SettingTrial trial = SettingTrial.with("compression.type=" + codec);
    long usual = storedBytes(trial);
    trial.alter(SettingTrial.TOPIC, "t", "compression.%s.level=%d".formatted(codec, level));

    assertThat(storedBytes(trial)).isNotEqualTo(usual);
  }

  @Test
  void theOlderNameOfTheLogDirectoryIsUsed() {
    SettingTrial trial = SettingTrial.with("log.dir=/disk/other");
    // A new topic's logs are opened after the response.
    trial.broker().runForMs(1_000);

    assertThat(trial.broker().volume().exists(Path.of("/disk/other/t-0"))).isTrue();
    assertThat(trial.broker().volume().exists(SimulatedBroker.LOG_DIR)).isFalse();
  }

  private static long measure(SettingTrial trial, String probe) {
    return switch (probe) {
      case "stored bytes" -> storedBytes(trial);
      case "segments" -> segmentsOf(trial, 8, 1);
      case "segments of 59 min" -> {
        // A segment keeps the jitter that it began with.
        produceKeys(trial, 1, 0, 1, null);
        yield segmentsOf(trial, 2, 59 * MINUTE_MS);
      }
      case "tombstones" -> tombstones(trial);
      case "compacted records" -> compactedRecords(trial);
      case "disk operations of compaction" -> compactionOperations(trial);
      case "bytes in segment files" -> bytesInFiles(trial);
      case "synced segments" -> syncedSegments(trial);
      case "future records" -> accepted(trial, 480 * MINUTE_MS);
      case "past records" -> accepted(trial, -480 * MINUTE_MS);
      default -> throw new IllegalArgumentException(probe);
    };
  }

  private static long nowMs(SettingTrial trial) {
    return trial.broker().world().wallMs();
  }

  private static long storedBytes(SettingTrial trial) {
    String text =
        new Random(1)
            .ints(5_000, 0, 300)
            .mapToObj(it -> "word" + it)
            .collect(Collectors.joining(" "));
    trial.produce(new RecordBatchBuilder().add(nowMs(trial), null, UTF_8.encode(text)));
    return trial.batches("t").getLast().sizeBytes();
  }

  private static long segmentsOf(SettingTrial trial, int batches, long apartMs) {
    for (int i = batches; i > 0; i--) {
      trial.produce(
          new RecordBatchBuilder()
              .add(nowMs(trial) - i * apartMs, null, ByteBuffer.allocate(5_000)));
    }
    trial.broker().stop();
    return segmentSizes(trial).count();
  }

  private static LongStream segmentSizes(SettingTrial trial) {
    return trial.broker().volume().fileSizes().entrySet().stream()
        .filter(it -> it.getKey().toString().matches(".*/[tu]-\\d+/\\d+[.]log"))
        .mapToLong(Map.Entry::getValue);
  }

  private static long bytesInFiles(SettingTrial trial) {
    Topics topics = new Topics(trial.broker().connect());
    topics.create("u", 40);
    IntStream.range(0, 40).forEach(it -> topics.produce("u", it, Topics.batch(40_000)));
    return segmentSizes(trial).sum();
  }

  /** Batches of different weeks are in different segments. */
  private static void produceKeys(
      SettingTrial trial, int weeksAgo, int firstKey, int keys, ByteBuffer value) {
    for (int key = firstKey; key < firstKey + keys; key++) {
      trial.produce(
          new RecordBatchBuilder()
              .add(nowMs(trial) - weeksAgo * WEEK_MS, UTF_8.encode("k" + key), value));
    }
  }

  private static long tombstones(SettingTrial trial) {
    produceKeys(trial, 6, 0, 1, null);
    for (int weeksAgo = 4; weeksAgo >= 0; weeksAgo -= 2) {
      produceKeys(trial, weeksAgo, 1, 1, ByteBuffer.allocate(500));
      trial.broker().runForMs(MINUTE_MS);
    }
    return trial.batches("t").stream()
        .filter(it -> it.baseOffset() == 0)
        .mapToLong(RecordBatch::recordCount)
        .sum();
  }

  private static long compactedRecords(SettingTrial trial) {
    compactionOperations(trial);
    return trial.batches("t").stream().mapToLong(RecordBatch::recordCount).sum();
  }

  private static long compactionOperations(SettingTrial trial) {
    produceKeys(trial, 2, 0, 30, ByteBuffer.allocate(4_000));
    produceKeys(trial, 2, 0, 30, ByteBuffer.allocate(4_000));
    produceKeys(trial, 0, 30, 1, ByteBuffer.allocate(1));
    long before = trial.broker().volume().operations();
    trial.broker().runForMs(MINUTE_MS);
    return trial.broker().volume().operations() - before;
  }

  private static long syncedSegments(SettingTrial trial) {
    produceKeys(trial, 0, 0, 2, null);
    trial.broker().runForMs(3_000);
    return trial
        .broker()
        .volume()
        .sureFiles(SimulatedBroker.LOG_DIR.resolve("t-0"))
        .entrySet()
        .stream()
        .filter(it -> it.getKey().endsWith(".log") && it.getValue().length > 0)
        .count();
  }

  private static long accepted(SettingTrial trial, long shiftMs) {
    ByteBuffer batch = new RecordBatchBuilder().add(nowMs(trial) + shiftMs, null, null).build();
    return new Topics(trial.broker().connect()).produce("t", 0, batch).errorCode() == 0 ? 1 : 0;
  }
}
