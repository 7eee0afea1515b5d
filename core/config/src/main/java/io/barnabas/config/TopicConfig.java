package io.barnabas.config;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configs that count for one topic: its own, else the broker's under the synonyms, else the
 * defaults. Immutable. Units are in the names; a time or size of -1 is without limit where Kafka
 * has it so.
 */
public final class TopicConfig {
  private static final List<String> TIMESTAMP_LIMITS =
      List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");

  /** Unless they are chosen, these give way so that the retention limits hold. */
  private static final List<String> FOLLOWING_RETENTION =
      List.of("segment.bytes", "segment.ms", "file.delete.delay.ms");

  /**
   * Retention deletes whole segments. With the time between two checks, a limit holds within 25%.
   */
  private static final int SEGMENTS_PER_LIMIT = 5;

  private static final long MIN_EARLY_MS = 1_000;

  // Each segment of a tiered topic is an object in the bucket.
  private static final long MIN_TIERED_BYTES = 16 << 20;
  private static final long MIN_TIERED_MS = 600_000;

  private final ConfigValues values;
  private final int maxMessageBytes;
  private final MinInSync minInSync;
  private final String compressionType;
  private final boolean compacted;
  private final boolean deleted;

  /** Those of {@link #FOLLOWING_RETENTION} that the operator has chosen. */
  private final Set<String> chosen;

  private TopicConfig(ConfigValues values, boolean setsMinInSync, Set<String> chosen) {
    this.chosen = chosen;
    this.values = values;
    this.maxMessageBytes = values.intOf("max.message.bytes");
    this.minInSync = new MinInSync(setsMinInSync ? values.intOf("min.insync.replicas") : 0);
    this.compressionType = values.stringOf("compression.type");
    List<String> policy = values.listOf("cleanup.policy");
    this.compacted = policy.contains("compact");
    this.deleted = policy.contains("delete");
  }

  /**
   * Resolves them.
   *
   * @param broker what is set for the broker
   * @param committed what is set for the topic; what can't be used of it is {@linkplain
   *     ConfigTable#usable left out}
   */
  public static TopicConfig resolve(ConfigLayers broker, Map<String, String> committed) {
    Map<String, String> overrides = ConfigTable.TOPIC.usable(committed);
    ConfigValues values =
        ConfigValues.parse(ConfigTable.TOPIC, name -> text(broker, overrides, name));
    return new TopicConfig(
        values,
        text(broker, overrides, "min.insync.replicas") != null,
        FOLLOWING_RETENTION.stream()
            .filter(name -> overrides.containsKey(name) || differs(inherited(broker, name), name))
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Sample files of brokers, Kafka's among them, spell out the defaults. That is no choice. */
  private static boolean differs(@Nullable String text, String name) {
    return text != null && !text.strip().equals(ConfigTable.TOPIC.require(name).defaultValue());
  }

  /** The text that counts for a topic; null for the table's default. */
  static @Nullable String text(ConfigLayers broker, Map<String, String> overrides, String name) {
    String own = overrides.get(name);
    String text = own != null ? own : inherited(broker, name);
    if (text != null || !TIMESTAMP_LIMITS.contains(name)) {
      return text;
    }
    String eitherWay = text(broker, overrides, "message.timestamp.difference.max.ms");
    return eitherWay == null && broker.predatesKafka4() ? Long.toString(Long.MAX_VALUE) : eitherWay;
  }

  /** What a topic has from its broker, in the topic's unit; null where nothing is set. */
  static @Nullable String inherited(ConfigLayers broker, String name) {
    for (ConfigSynonyms.BrokerName synonym : ConfigSynonyms.ofTopic(name)) {
      String text = broker.text(synonym.name());
      if (text != null) {
        return synonym.toTopicUnit(text);
      }
    }
    return null;
  }

  /**
   * Checks values that must agree with each other.
   *
   * @throws InvalidConfigException where they do not
   */
  void checkAgreement() {
    long least = values.longOf("min.compaction.lag.ms");
    long most = values.longOf("max.compaction.lag.ms");
    if (least > most) {
      throw new InvalidConfigException(
          "min.compaction.lag.ms ("
              + least
              + ") must not be above max.compaction.lag.ms ("
              + most
              + ")");
    }
  }

  ConfigValues values() {
    return values;
  }

  /** The largest batch taken. */
  public int maxMessageBytes() {
    return maxMessageBytes;
  }

  /** In-sync replicas without which {@code acks=all} is refused. */
  public MinInSync minInSync() {
    return minInSync;
  }

  /** The replicas whose sending to others out of sync is limited: * or partition:broker. */
  public List<String> limitedSenders() {
    return values.listOf("leader.replication.throttled.replicas");
  }

  /** The replicas that are limited in what they get while they are out of sync; likewise. */
  public List<String> limitedGetters() {
    return values.listOf("follower.replication.throttled.replicas");
  }

  /** Whether one that may lack committed records leads rather than nobody. */
  public boolean allowsUncleanElection() {
    return values.booleanOf("unclean.leader.election.enable");
  }

  /** The codec batches are kept in: a codec's name, {@code uncompressed} or {@code producer}. */
  public String compressionType() {
    return compressionType;
  }

  /** The level of that codec; 0 if it has none. */
  public int compressionLevel() {
    return switch (compressionType) {
      case "gzip" -> values.intOf("compression.gzip.level");
      case "lz4" -> values.intOf("compression.lz4.level");
      case "zstd" -> values.intOf("compression.zstd.level");
      default -> 0;
    };
  }

  /** The largest record in a compressed batch. */
  public int maxDecompressedMessageBytes() {
    return values.intOf("max.decompressed.message.bytes");
  }

  /** Whether the newest record of a key replaces the older ones. */
  public boolean isCompacted() {
    return compacted;
  }

  public boolean isSchedule() {
    return !values.stringOf("schedule.target").isBlank();
  }

  /** Whether the cleaner removes records: by key, or because a schedule topic has finished them. */
  public boolean isCleaned() {
    return compacted || isSchedule();
  }

  /** Whether old segments are deleted. */
  public boolean isDeleted() {
    return deleted;
  }

  public int segmentBytes() {
    return values.intOf("segment.bytes");
  }

  public long segmentMs() {
    return values.longOf("segment.ms");
  }

  /** The size at which a segment should roll for retention's sake; -1 if the size was chosen. */
  public long earlySegmentBytes() {
    if (chosen.contains("segment.bytes")) {
      return -1;
    }
    return Math.min(
        segmentBytes(), early(retentionBytes(), tiering().localRetentionBytes(), MIN_TIERED_BYTES));
  }

  /** The age at which a segment should roll for retention's sake; -1 for none. */
  public long earlySegmentMs() {
    long ms = early(retentionMs(), tiering().localRetentionMs(), MIN_TIERED_MS);
    return chosen.contains("segment.ms") || ms == Long.MAX_VALUE ? -1 : Math.max(MIN_EARLY_MS, ms);
  }

  private long early(long limit, long localLimit, long minTiered) {
    long early = deleted && limit >= 0 ? limit / SEGMENTS_PER_LIMIT : Long.MAX_VALUE;
    return deleted && tiering().isEnabled() && localLimit >= 0
        ? Math.min(early, Math.max(minTiered, localLimit / SEGMENTS_PER_LIMIT))
        : early;
  }

  public long segmentJitterMs() {
    return values.longOf("segment.jitter.ms");
  }

  public int segmentIndexBytes() {
    return values.intOf("segment.index.bytes");
  }

  public int indexIntervalBytes() {
    return values.intOf("index.interval.bytes");
  }

  public TieringConfig tiering() {
    return TieringConfig.read(values);
  }

  public long retentionMs() {
    return values.longOf("retention.ms");
  }

  public long retentionBytes() {
    return values.longOf("retention.bytes");
  }

  /** How long a tombstone stays once it was cleaned. */
  public long deleteRetentionMs() {
    return values.longOf("delete.retention.ms");
  }

  /** How long a record stays in a compacted log in any case. */
  public long minCompactionLagMs() {
    return values.longOf("min.compaction.lag.ms");
  }

  /** How long a record waits at most for being compacted. */
  public long maxCompactionLagMs() {
    return values.longOf("max.compaction.lag.ms");
  }

  /** How much of a log must be dirty before it is compacted, from 0 to 1. */
  public double minCleanableDirtyRatio() {
    return values.doubleOf("min.cleanable.dirty.ratio");
  }

  /**
   * Under a size limit it is 0 unless chosen, because a burst's deleted files would fill the disk.
   */
  public long fileDeleteDelayMs() {
    boolean hasSizeLimit =
        early(retentionBytes(), tiering().localRetentionBytes(), 0) < Long.MAX_VALUE;
    return hasSizeLimit && !chosen.contains("file.delete.delay.ms")
        ? 0
        : values.longOf("file.delete.delay.ms");
  }

  public long flushMessages() {
    return values.longOf("flush.messages");
  }

  /** Whether an append is acknowledged when the journal has it ({@code durability}). */
  public boolean isJournaled() {
    return values.stringOf("durability").equals("journal");
  }

  public long flushMs() {
    return values.longOf("flush.ms");
  }

  /** Whether the broker's time replaces the producer's in every batch. */
  public boolean isLogAppendTime() {
    return values.stringOf("message.timestamp.type").equals("LogAppendTime");
  }

  /** How far a producer's timestamp may lie behind the broker's time. */
  public long messageTimestampBeforeMaxMs() {
    return values.longOf("message.timestamp.before.max.ms");
  }

  /** How far a producer's timestamp may lie ahead of the broker's time. */
  public long messageTimestampAfterMaxMs() {
    return values.longOf("message.timestamp.after.max.ms");
  }
}
