package io.barnabas.broker.cluster;

import io.barnabas.config.MinInSync;
import io.barnabas.config.TieringConfig;
import io.barnabas.config.TopicConfig;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogConfig.Compaction;
import io.barnabas.log.LogConfig.Flush;
import io.barnabas.log.LogConfig.Messages;
import io.barnabas.log.LogConfig.Retention;
import io.barnabas.log.LogConfig.Segments;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.record.CompressionType;
import io.barnabas.record.TimestampType;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Eligibility;
import io.barnabas.replication.ReplicaTerms;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a topic's configs into the settings of its partitions. */
public record TopicTerms(
    MinInSync minInSync,
    LogConfig logConfig,
    List<String> limitedSenders,
    List<String> limitedGetters,
    boolean allowsUnclean,
    TieringConfig tiering) {
  public static TopicTerms of(TopicConfig config, long producerIdExpirationMs) {
    return new TopicTerms(
        config.minInSync(),
        logConfig(config, producerIdExpirationMs),
        config.limitedSenders(),
        config.limitedGetters(),
        config.allowsUncleanElection(),
        config.tiering());
  }

  /** The local retention of a tiered topic stays. */
  public TopicTerms withoutRetention() {
    LogConfig it = logConfig;
    Retention none = new Retention(-1, -1, it.retention().compact());
    return new TopicTerms(
        minInSync,
        new LogConfig(
            it.segments(),
            it.messages(),
            none,
            it.compaction(),
            it.flush(),
            it.fileDeleteDelayMs(),
            it.producerIdExpirationMs()),
        limitedSenders,
        limitedGetters,
        allowsUnclean,
        tiering);
  }

  /** The terms of one partition on a broker. */
  public ReplicaTerms on(
      int number,
      PartitionImage partition,
      @Nullable PartitionImage before,
      int broker,
      int uncleanEpoch) {
    Assignment assignment =
        new Assignment(
            partition.leader(),
            partition.leaderEpoch(),
            partition.partitionEpoch(),
            partition.replicas(),
            partition.isr(),
            eligibility(partition, before, uncleanEpoch));
    String replica = number + ":" + broker;
    return new ReplicaTerms(
        assignment,
        minInSyncOf(partition.replicaSet()),
        logConfig,
        names(limitedSenders, replica),
        names(limitedGetters, replica),
        partition.replicaSet().adding().contains(broker));
  }

  /**
   * Replicas that are being added do not count. Kafka's controller counts them, and may then keep
   * one eligible, which no commit may leave behind.
   */
  private int minInSyncOf(ReplicaSet set) {
    return minInSync.of(
        set.eligibleLeaders().isEmpty() ? set.replicationFactor() : set.replicas().size());
  }

  private Eligibility eligibility(
      PartitionImage partition, @Nullable PartitionImage before, int uncleanEpoch) {
    ReplicaSet replicas = partition.replicaSet();
    return new Eligibility(
        replicas.eligibleLeaders(),
        replicas.in(ReplicaSet.SUSPENDED_DIRECTORY),
        replicas.in(ReplicaSet.LOST_DIRECTORY),
        allowsUnclean || (before != null && isUncleanOnRequest(before, partition)),
        uncleanEpoch);
  }

  /** Unasked, the controller elects only the last known leader uncleanly. */
  private static boolean isUncleanOnRequest(PartitionImage before, PartitionImage after) {
    ReplicaSet old = before.replicaSet();
    return before.leader() == PartitionImage.NO_LEADER
        && after.leaderEpoch() == before.leaderEpoch() + 1
        && after.leaderRecoveryState() != 0
        && Stream.of(old.isr(), old.eligibleLeaders(), old.lastKnownLeaders())
            .noneMatch(ids -> ids.contains(after.leader()));
  }

  private static boolean names(List<String> replicas, String replica) {
    return replicas.contains("*") || replicas.contains(replica);
  }

  private static LogConfig logConfig(TopicConfig config, long producerIdExpirationMs) {
    return new LogConfig(
        new Segments(
            config.segmentBytes(),
            config.segmentMs(),
            config.segmentJitterMs(),
            config.indexIntervalBytes(),
            config.segmentIndexBytes(),
            config.earlySegmentBytes(),
            config.earlySegmentMs()),
        new Messages(
            config.maxMessageBytes(),
            config.isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
            config.messageTimestampBeforeMaxMs(),
            config.messageTimestampAfterMaxMs(),
            compressionType(config.compressionType()),
            config.compressionLevel(),
            config.maxDecompressedMessageBytes()),
        retention(config),
        compaction(config),
        new Flush(config.flushMessages(), config.flushMs(), config.isJournaled()),
        config.fileDeleteDelayMs(),
        producerIdExpirationMs);
  }

  private static Compaction compaction(TopicConfig config) {
    return config.isSchedule()
        ? new Compaction.BySummary(config.deleteRetentionMs(), config.minCleanableDirtyRatio())
        : new Compaction.ByKey(
            config.deleteRetentionMs(),
            config.minCompactionLagMs(),
            config.maxCompactionLagMs(),
            config.minCleanableDirtyRatio());
  }

  /** Only a policy that deletes has limits of age and size. */
  private static Retention retention(TopicConfig config) {
    return config.isDeleted()
        ? new Retention(config.retentionMs(), config.retentionBytes(), config.isCleaned())
        : new Retention(-1, -1, config.isCleaned());
  }

  /** Null leaves each batch in the codec that its producer chose. */
  public static @Nullable CompressionType compressionType(String name) {
    return switch (name) {
      case "producer" -> null;
      case "uncompressed" -> CompressionType.NONE;
      default -> CompressionType.valueOf(name.toUpperCase(Locale.ROOT));
    };
  }
}
