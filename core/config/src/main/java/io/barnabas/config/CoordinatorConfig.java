package io.barnabas.config;

import java.util.List;
import java.util.Map;

/** Holds the settings of the groups' coordinators. */
public final class CoordinatorConfig {
  private static final long MINUTE_MS = 60_000;

  private final ConfigValues values;

  CoordinatorConfig(ConfigValues values) {
    this.values = values;
  }

  /**
   * Checks that what counts for each type of groups lies within its own bounds.
   *
   * @throws InvalidConfigException where it does not
   */
  void checkAgreement() {
    for (String type : GroupValues.TYPES) {
      checkAgreement("group." + type + ".");
    }
    checkOrder("group.streams.num.standby.replicas", "group.streams.max.standby.replicas");
    checkOrder(
        "group.streams.min.task.offset.interval.ms", "group.streams.task.offset.interval.ms");
  }

  private void checkAgreement(String prefix) {
    for (String name :
        List.of("session.timeout.ms", "heartbeat.interval.ms", "assignment.interval.ms")) {
      checkOrder(prefix + "min." + name, prefix + "max." + name);
      checkOrder(prefix + "min." + name, prefix + name);
      checkOrder(prefix + name, prefix + "max." + name);
    }
    int heartbeatMs = values.intOf(prefix + "heartbeat.interval.ms");
    int sessionMs = values.intOf(prefix + "session.timeout.ms");
    if (heartbeatMs >= sessionMs) {
      throw new InvalidConfigException(
          "%sheartbeat.interval.ms (%d) must be below %ssession.timeout.ms (%d)"
              .formatted(prefix, heartbeatMs, prefix, sessionMs));
    }
  }

  private void checkOrder(String less, String more) {
    if (values.intOf(less) > values.intOf(more)) {
      throw new InvalidConfigException(
          "%s (%d) must not be above %s (%d)"
              .formatted(less, values.intOf(less), more, values.intOf(more)));
    }
  }

  /** What counts for a group, given what is set for it. */
  public GroupValues ofGroup(Map<String, String> overrides) {
    return new GroupValues(values, overrides);
  }

  public List<String> shareGroupAssignors() {
    return values.listOf("group.share.assignors");
  }

  public List<String> streamsGroupAssignors() {
    return values.listOf("group.streams.assignors");
  }

  /** Partitions of the offsets topic when it is made. */
  public int offsetsTopicNumPartitions() {
    return values.intOf("offsets.topic.num.partitions");
  }

  /** Replicas of the offsets topic, where there are as many brokers. */
  public short offsetsTopicReplicationFactor() {
    return values.shortOf("offsets.topic.replication.factor");
  }

  public int offsetsTopicSegmentBytes() {
    return values.intOf("offsets.topic.segment.bytes");
  }

  /** The number of the codec in which coordinators write. */
  public int offsetsTopicCompressionCodec() {
    return values.intOf("offsets.topic.compression.codec");
  }

  /** How long an asker waits until what was decided is committed. */
  public int offsetsCommitTimeoutMs() {
    return values.intOf("offsets.commit.timeout.ms");
  }

  /** The longest text that may be committed with an offset. */
  public int offsetMetadataMaxBytes() {
    return values.intOf("offset.metadata.max.bytes");
  }

  /** How long unused offsets are kept (KIP-211). */
  public long offsetsRetentionMs() {
    return values.intOf("offsets.retention.minutes") * MINUTE_MS;
  }

  public long offsetsRetentionCheckIntervalMs() {
    return values.longOf("offsets.retention.check.interval.ms");
  }

  /** How long an empty classic group waits for more members when the first one joins. */
  public int groupInitialRebalanceDelayMs() {
    return values.intOf("group.initial.rebalance.delay.ms");
  }

  public int groupMinSessionTimeoutMs() {
    return values.intOf("group.min.session.timeout.ms");
  }

  public int groupMaxSessionTimeoutMs() {
    return values.intOf("group.max.session.timeout.ms");
  }

  /** Members of a classic group. */
  public int groupMaxSize() {
    return values.intOf("group.max.size");
  }

  /** The names of the server's assignors; the first is used where a group names none. */
  public List<String> consumerGroupAssignors() {
    return values.listOf("group.consumer.assignors");
  }

  /** Members of a consumer group. */
  public int consumerGroupMaxSize() {
    return values.intOf("group.consumer.max.size");
  }

  public int consumerGroupRegexRefreshIntervalMs() {
    return values.intOf("group.consumer.regex.refresh.interval.ms");
  }

  /** The protocols that groups are offered, such as classic and consumer. */
  public List<String> rebalanceProtocols() {
    return values.listOf("group.coordinator.rebalance.protocols");
  }

  /** Which ways groups may change between the classic and the consumer protocol, as it is set. */
  public String consumerGroupMigrationPolicy() {
    return values.stringOf("group.consumer.migration.policy");
  }
}
