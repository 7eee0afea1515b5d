package io.barnabas.conformance.aged;

import io.barnabas.conformance.broker.BrokerSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** The ways in which a log ages on a single broker. */
enum Aging {
  /** Thirty segments of updates to 100 keys, cleaned at once. */
  HOT_KEYS,
  /** 9,000 updates to random keys. */
  RANDOM_KEYS,
  /** 1,500 keys, rewritten six times. */
  REWRITTEN_KEYS,
  /** Compaction keeps each idempotent producer's last batch, even without records. */
  MANY_PRODUCERS,
  /** Empty batches, and then a batch that does not fit into a default fetch together with them. */
  LARGE_BATCH,
  /** Compressed batches that have lost their first and last records. */
  COMPRESSED,
  TOMBSTONES,
  EXPIRED_TOMBSTONES,
  ABORTED,
  ABORTED_COMPACTED,
  /** Compaction has removed the last records, and only an abort marker follows. */
  ABORTED_TAIL,

  /** DeleteRecords has moved the log start offset into a batch. */
  TRIMMED,
  /** Retention has deleted the first segment. */
  EXPIRED;

  String topic() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  AgedLog create(Endpoint endpoint) {
    return apply(AgedLog.create(endpoint, topic(), BrokerSettings.NODE_ID));
  }

  /** Fills and ages an empty log, and returns it. */
  AgedLog apply(AgedLog log) {
    switch (this) {
      case HOT_KEYS -> hotKeys(log);
      case RANDOM_KEYS -> update(log, new Random(1).ints(9_000, 0, 3_000));
      case REWRITTEN_KEYS -> update(log, IntStream.range(0, 9_000).map(it -> it % 1_500));
      case MANY_PRODUCERS -> manyProducers(log);
      case LARGE_BATCH -> largeBatch(log);
      case COMPRESSED -> compressed(log);
      case TOMBSTONES -> tombstones(log);
      case EXPIRED_TOMBSTONES -> expiredTombstones(log);
      case ABORTED -> transactions(log);
      case ABORTED_COMPACTED -> {
        transactions(log);
        rollAndCompact(log);
      }
      case ABORTED_TAIL -> abortedTail(log);
      case TRIMMED -> {
        log.write(0, 100);
        log.trim(37);
      }
      case EXPIRED -> expired(log);
    }
    log.awaitSettled();
    return log;
  }

  private static void rollAndCompact(AgedLog log) {
    log.roll();
    log.compact();
  }

  /** Large batches save syncs. */
  private static void hotKeys(AgedLog log) {

    try (var producer = log.endpoint().newProducer(Map.of("batch.size", 256 << 10))) {
      log.write(producer, AgedLog.keys(IntStream.range(0, 31_000).map(it -> it % 100)), 1_000);
    }
    rollAndCompact(log);
  }

  private static void update(AgedLog log, IntStream keys) {
    log.write(log.endpoint().producer(), AgedLog.keys(keys), 1_000);
    rollAndCompact(log);
  }

  private static void updateFromNewProducers(AgedLog log, int producers, int valueBytes) {
    for (int i = 0; i < producers; i++) {
      try (var producer = log.endpoint().newProducer(Map.of())) {
        log.write(producer, AgedLog.keys(IntStream.range(0, 10)), valueBytes);
      }
    }
  }

  private static void manyProducers(AgedLog log) {
    log.write(0, 20);
    updateFromNewProducers(log, 30, 10_000);
    rollAndCompact(log);
  }

  private static void largeBatch(AgedLog log) {
    updateFromNewProducers(log, 5, 50);
    log.write(log.endpoint().producer(), List.of("large"), 1_048_300);
    log.write(0, 10);
    rollAndCompact(log);
  }

  private static void compressed(AgedLog log) {
    try (var producer = log.endpoint().newProducer(Map.of("compression.type", "gzip"))) {
      log.write(producer, AgedLog.keys(IntStream.range(0, 100)), 50);
      log.write(
          producer, AgedLog.keys(IntStream.range(0, 100).filter(it -> it < 20 || it >= 70)), 50);
    }
    rollAndCompact(log);
  }

  private static void tombstones(AgedLog log) {
    log.write(0, 100);
    log.write(log.endpoint().producer(), AgedLog.keys(IntStream.range(50, 100)), -1);
    rollAndCompact(log);
  }

  /** The first cleaning starts the tombstones' retention, and the second removes them. */
  private static void expiredTombstones(AgedLog log) {
    log.set("delete.retention.ms", "0");
    tombstones(log);
    log.awaitSettled();
    log.roll();
    log.forget(AgedLog.Entry::isTombstone);
  }

  private static void transactions(AgedLog log) {
    log.transact(0, 10, false);
    log.transact(0, 30, true);
    log.transact(10, 60, false);
    log.transact(20, 40, true);
    log.transact(0, 10, false);
  }

  /** The records are old, so the marker's timestamp rolls the segment. */
  private static void abortedTail(AgedLog log) {
    log.shiftTime(-2);
    log.write(0, 20);
    log.transact(0, 50, false);
    log.compact();
  }

  /** Age counts from the arrival at the earliest, so the records that stay are dated ahead. */
  private static void expired(AgedLog log) {
    log.write(0, 50);
    log.shiftTime(4);
    log.write(50, 100);
    log.set("retention.ms", "1000");
    log.startsAt(50);
  }
}
