package io.barnabas.config;

import java.util.List;
import java.util.Map;

/** The broker's settings for share partitions and share coordinators. */
public final class ShareConfig {
  private final ConfigValues values;

  ShareConfig(ConfigValues values) {
    this.values = values;
  }

  /** Returns a group's effective settings, given its overrides. */
  public ShareGroupConfig ofGroup(Map<String, String> overrides) {
    return new ShareGroupConfig(values, overrides);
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
