package io.barnabas.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Holds the broker's storage settings; what may differ by topic is in TopicConfig. */
public final class StorageConfig {
  private final ConfigValues values;

  StorageConfig(ConfigValues values) {
    this.values = values;
  }

  /** The folders of partitions: {@code log.dirs}, else {@code log.dir}; at least one. */
  @SuppressWarnings("unchecked")
  public List<String> logDirs() {
    Object dirs = values.find("log.dirs");
    return dirs != null ? (List<String>) dirs : values.listOf("log.dir");
  }

  /** The log directories that take no new partitions (KIP-1066). */
  public List<Path> cordonedLogDirs() {
    List<String> named = values.listOf("cordoned.log.dirs");
    return logDirs().stream()
        .filter(it -> named.contains("*") || named.contains(it))
        .map(Path::of)
        .toList();
  }

  /** What is wrong with {@code cordoned.log.dirs}. Only the broker itself knows its directories. */
  public Optional<String> cordonFault() {
    List<String> named = values.listOf("cordoned.log.dirs");
    return named.equals(List.of("*")) || logDirs().containsAll(named)
        ? Optional.empty()
        : Optional.of(
            "cordoned.log.dirs is %s, but must be * alone or entries of log.dirs %s"
                .formatted(named, logDirs()));
  }

  /** The folder of the metadata log: {@code metadata.log.dir}, else the first log folder. */
  public String metadataLogDir() {
    Object dir = values.find("metadata.log.dir");
    return dir != null ? (String) dir : logDirs().getFirst();
  }

  /** Size of each file of a journal. */
  public long journalFileBytes() {
    return values.longOf("log.journal.file.bytes");
  }

  /** How many files a journal has as long as the disk keeps up. */
  public int journalFiles() {
    return values.intOf("log.journal.files");
  }

  /** From this size on a write is synced in its segment, and not in the journal. */
  public int journalBypassBytes() {
    return values.intOf("log.journal.bypass.bytes");
  }

  /** Memory for the ends of logs, all together. */
  public long tailCacheBytes() {
    return values.longOf("log.tail.cache.bytes");
  }

  /** What producers leave free in each log folder's file system, -1 for a share of it. */
  public long diskReserveBytes() {
    return values.longOf("log.disk.reserve.bytes");
  }

  /** The most that this node's logs may hold together; -1 for no limit. */
  public long nodeRetentionBytes() {
    return values.longOf("log.retention.node.bytes");
  }

  public long retentionCheckIntervalMs() {
    return values.longOf("log.retention.check.interval.ms");
  }

  /** Whether compacted topics are compacted. */
  public boolean cleanerEnable() {
    return values.booleanOf("log.cleaner.enable");
  }

  public int cleanerThreads() {
    return values.intOf("log.cleaner.threads");
  }

  /** Memory for the keys of the cleanings that run at a time, in bytes. */
  public long cleanerDedupeBufferSize() {
    return values.longOf("log.cleaner.dedupe.buffer.size");
  }

  /** How much of that memory may be used, from 0 to 1. */
  public double cleanerIoBufferLoadFactor() {
    return values.doubleOf("log.cleaner.io.buffer.load.factor");
  }

  /** Bytes read and written in one go, by all cleaner threads together. */
  public int cleanerIoBufferSize() {
    return values.intOf("log.cleaner.io.buffer.size");
  }

  public double cleanerIoMaxBytesPerSecond() {
    return values.doubleOf("log.cleaner.io.max.bytes.per.second");
  }

  /** How long cleaning pauses when there was nothing to clean. */
  public long cleanerBackoffMs() {
    return values.longOf("log.cleaner.backoff.ms");
  }

  /** How often recovery points are written down. */
  public int flushOffsetCheckpointIntervalMs() {
    int intervalMs = values.intOf("log.flush.offset.checkpoint.interval.ms");
    // As in Kafka, 0 turns the periodic checkpoint off.
    return intervalMs == 0 ? Integer.MAX_VALUE : intervalMs;
  }

  /** How long a producer that is silent is remembered. */
  public int producerIdExpirationMs() {
    return values.intOf("producer.id.expiration.ms");
  }

  public int producerIdExpirationCheckIntervalMs() {
    return values.intOf("producer.id.expiration.check.interval.ms");
  }

  /** Bytes of metadata records after which a snapshot is written. */
  public long metadataSnapshotBytes() {
    return values.longOf("metadata.log.max.record.bytes.between.snapshots");
  }

  /** How often high watermarks are written down. */
  public long highWatermarkCheckpointIntervalMs() {
    return Math.max(1, values.longOf("replica.high.watermark.checkpoint.interval.ms"));
  }

  /** How long a write may take before its disk counts as hung. */
  public long diskTimeoutMs() {
    return values.longOf("log.disk.timeout.ms");
  }

  /** What the scrub reads at most; 0 for no scrub. */
  public long scrubBytesPerSecond() {
    return values.longOf("log.scrub.bytes.per.second");
  }

  /** The longest rest between two passes of the scrub. */
  public long scrubIntervalMs() {
    return values.longOf("log.scrub.interval.ms");
  }
}
