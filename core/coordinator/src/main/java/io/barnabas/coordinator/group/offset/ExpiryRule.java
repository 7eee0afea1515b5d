package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.OffsetsUnused;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.environment.Clock;
import java.util.function.Supplier;

/**
 * Removes offsets that nobody has used for the time of retention (KIP-211), unless they are
 * reprieved, and empty groups that have no offset left.
 */
record ExpiryRule(
    CommittedOffsets offsets,
    PendingOffsets pending,
    KnownGroups groups,
    Supplier<TopicCatalog> topics,
    Clock clock,
    OffsetConfig config)
    implements Sweeps.Rule {
  @Override
  public void collect(String groupId, SweepBatch piece) {
    groups.lingering().remove(groupId);
    Group group = groups.find(groupId);
    piece.examined(1);
    if (group != null
        && collectExpired(group, piece)
        && group.isEmpty()
        && group.expires()
        && !pending.hasGroup(groupId)) {
      piece.addAll(group.tombstones());
    }
  }

  /** Whether nothing is left of the group's offsets. */
  private boolean collectExpired(Group group, SweepBatch piece) {
    GroupOffsets found = offsets.find(group.groupId());
    if (found == null) {
      return true;
    }
    boolean all = true;
    for (GroupOffsets.OfTopic topic : found.topics()) {
      all &= !group.isSubscribedTo(topic.topic()) && collectExpired(group, topic, piece);
    }
    return all;
  }

  private boolean collectExpired(Group group, GroupOffsets.OfTopic topic, SweepBatch piece) {
    OffsetsUnused unused = group.offsetsUnused();
    PartitionOffsets partitions = topic.partitions();
    piece.examined(partitions.size());
    boolean all = true;
    for (int place = 0; place < partitions.size(); place++) {
      int partition = partitions.partitionAt(place);
      boolean expired =
          isExpired(partitions.offsetAt(place), unused)
              && !isPending(group, topic.topic(), partition)
              && !isKeptCopy(topic.topic(), partitions.offsetAt(place))
              && !isReprieved(topic.topic(), partition, partitions.offsetAt(place));
      if (expired && piece.isFull()) {
        return false;
      }
      if (expired) {
        piece.add(group.groupId(), topic.topic(), partition);
      }
      all &= expired;
    }
    return all;
  }

  /**
   * The retention of what a mirror link has copied begins with the topic's promotion, and anew with
   * a restore.
   */
  private boolean isKeptCopy(String name, CommittedOffset offset) {
    TopicCatalog.Topic topic = topics.get().find(name);
    if (topic != null
        && topic.restoredMs() > 0
        && nowMs() - topic.restoredMs() < config.retentionMs()) {
      return true;
    }
    TopicCatalog.Mirror mirror = topic == null ? null : topic.mirror();
    return mirror != null
        && !offset.isLocalIn(mirror)
        && (mirror.promotedMs() < 0 || nowMs() - mirror.promotedMs() < config.retentionMs());
  }

  /** A client that has asked for an expiry gets it. */
  private boolean isReprieved(String name, int partition, CommittedOffset offset) {
    TopicCatalog.Topic topic = topics.get().find(name);
    return topic != null
        && !offset.hasExpiry()
        && config.reprieve().keeps(topic, partition, offset.offset());
  }

  private long nowMs() {
    return clock.nowForAge(config.retentionMs());
  }

  private boolean isPending(Group group, String topic, int partition) {
    return !pending.isEmpty()
        && pending.contains(new OffsetPlace(group.groupId(), topic, partition));
  }

  private boolean isExpired(CommittedOffset offset, OffsetsUnused unused) {
    return switch (unused) {
      case OffsetsUnused.SinceCommitIfNotSubscribed ignored -> isExpired(offset, Long.MIN_VALUE);
      case OffsetsUnused.SinceCommit ignored -> isExpired(offset, Long.MIN_VALUE);
      case OffsetsUnused.Since since -> isExpired(offset, since.emptySinceMs());
      case OffsetsUnused.Never ignored -> false;
    };
  }

  private boolean isExpired(CommittedOffset offset, long unusedSinceMs) {
    long nowMs = nowMs();
    return offset.hasExpiry()
        ? nowMs >= offset.expireTimestampMs()
        : nowMs - Math.max(unusedSinceMs, offset.commitTimestampMs()) >= config.retentionMs();
  }
}
