package io.barnabas.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The broker's settings for share partitions and share coordinators. */
public final class ShareConfig {
  private static final long JOB_BACKOFF_MS = 1_000;

  private final ConfigValues values;
  private final boolean setsDeliveryLimit;

  ShareConfig(ConfigValues values, boolean setsDeliveryLimit) {
    this.values = values;
    this.setsDeliveryLimit = setsDeliveryLimit;
  }

  /** Returns a group's effective settings, given its overrides. */
  public ShareGroupConfig ofGroup(Map<String, String> overrides) {
    return new ShareGroupConfig(values, overrides, false);
  }

  /**
   * Returns the effective settings for the client library's {@code queue} call. Its defaults lose
   * no job, and every explicit setting overrides them.
   */
  public ShareGroupConfig ofJobQueue(Map<String, String> overrides) {
    Map<String, String> all = new HashMap<>(ConfigTable.GROUP.usable(overrides));
    long backoffMs = Math.min(JOB_BACKOFF_MS, ofGroup(overrides).maxBackoffMs());
    all.putIfAbsent(ShareGroupConfig.RESET, "earliest");
    all.putIfAbsent(ShareGroupConfig.BACKOFF, Long.toString(backoffMs));
    all.putIfAbsent(ShareGroupConfig.COPY, "true");
    boolean isLimited = setsDeliveryLimit || all.containsKey(ShareGroupConfig.DELIVERY_LIMIT);
    return new ShareGroupConfig(values, all, !isLimited);
  }

  public int maxSessions() {
    return values.intOf("group.share.max.share.sessions");
  }

  public int topicNumPartitions() {
    return values.intOf("share.coordinator.state.topic.num.partitions");
  }

  public short topicReplicationFactor() {
    return values.shortOf("share.coordinator.state.topic.replication.factor");
  }

  public int topicMinInSync() {
    return values.shortOf("share.coordinator.state.topic.min.isr");
  }

  public int topicSegmentBytes() {
    return values.intOf("share.coordinator.state.topic.segment.bytes");
  }

  public int topicCompressionCodec() {
    return values.intOf("share.coordinator.state.topic.compression.codec");
  }

  public int writeTimeoutMs() {
    return values.intOf("share.coordinator.write.timeout.ms");
  }

  public int updatesPerSnapshot() {
    return values.intOf("share.coordinator.snapshot.update.records.per.snapshot");
  }

  public int coldSnapshotIntervalMs() {
    return values.intOf("share.coordinator.cold.partition.snapshot.interval.ms");
  }

  public int pruneIntervalMs() {
    return values.intOf("share.coordinator.state.topic.prune.interval.ms");
  }

  public String deadLetterTopicPrefix() {
    return values.stringOf("errors.deadletterqueue.topic.name.prefix");
  }

  public boolean createsDeadLetterTopics() {
    return values.booleanOf("errors.deadletterqueue.auto.create.topics.enable");
  }

  /** Checks that the groups' defaults lie within the groups' bounds. */
  void checkAgreement() {
    for (String name :
        List.of("record.lock.duration.ms", "delivery.count.limit", "partition.max.record.locks")) {
      int value = values.intOf("group.share." + name);
      int min = values.intOf("group.share.min." + name);
      int max = values.intOf("group.share.max." + name);
      if (value < min || value > max) {
        throw new InvalidConfigException(
            "group.share.%s (%d) must lie between group.share.min.%s (%d) and group.share.max.%s (%d)"
                .formatted(name, value, name, min, name, max));
      }
    }
  }
}
