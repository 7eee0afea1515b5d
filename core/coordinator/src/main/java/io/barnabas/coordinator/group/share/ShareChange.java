package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.MetadataHash;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the records of one decision, and shows the group as it will be when they are replayed.
 * One member at most comes, changes or goes in it.
 */
final class ShareChange {
  private final ShareGroup group;
  private final TopicCatalog catalog;
  private final ShareRecords write;
  private final List<CoordinatorRecord> records = new ArrayList<>();
  private final Map<String, Assignment> targets = new HashMap<>();
  private @Nullable String changedId;
  private @Nullable ShareMember changed;
  private StatePartitions partitions;
  private int epoch;
  private int targetEpoch;

  ShareChange(ShareGroup group, TopicCatalog catalog) {
    this.group = group;
    this.catalog = catalog;
    write = new ShareRecords(group.groupId());
    partitions = group.partitions();
    epoch = group.epoch().epoch();
    targetEpoch = group.targetEpoch().epoch();
  }

  ShareGroup group() {
    return group;
  }

  TopicCatalog catalog() {
    return catalog;
  }

  List<CoordinatorRecord> records() {
    return records;
  }

  int epoch() {
    return epoch;
  }

  int targetEpoch() {
    return targetEpoch;
  }

  StatePartitions partitions() {
    return partitions;
  }

  Assignment target(String memberId) {
    return targets.getOrDefault(memberId, group.target(memberId));
  }

  void putMetadata(ShareMember member) {
    records.add(write.member(member));
    changedId = member.memberId();
    changed = member;
  }

  void putCurrent(ShareMember member) {
    records.add(write.current(member));
  }

  void remove(String memberId) {
    records.addAll(write.noMember(memberId));
    changedId = memberId;
    changed = null;
  }

  void putTarget(String memberId, Assignment target) {
    if (!target.equals(target(memberId))) {
      records.add(write.target(memberId, target));
      targets.put(memberId, target);
    }
  }

  /** The targets are those of the group's epoch. */
  void putTargetEpoch(long computedMs) {
    records.add(write.targetEpoch(epoch, computedMs));
    targetEpoch = epoch;
  }

  void putPartitions(StatePartitions all) {
    if (!all.equals(partitions)) {
      records.add(write.partitions(all));
      partitions = all;
    }
  }

  /** The group gets its next epoch, once in a change. */
  void advance() {
    if (epoch == group.epoch().epoch()) {
      records.add(write.groupEpoch(++epoch, MetadataHash.of(topics(), catalog)));
    }
  }

  /** Whether the subscribed topics are other than those that the group's epoch is for. */
  boolean haveTopicsChanged() {
    return MetadataHash.of(topics(), catalog) != group.epoch().metadataHash();
  }

  /** The partitions of subscribed topics that can't be assigned before their state is there. */
  Assignment uninitialized() {
    Assignment.Builder missing = Assignment.builder();
    for (String name : topics()) {
      Topic topic = catalog.find(name);
      for (int partition = 0; topic != null && partition < topic.partitionCount(); partition++) {
        if (!partitions.initialized().contains(topic.id(), partition)) {
          missing.add(topic.id(), partition);
        }
      }
    }
    return missing.build();
  }

  private SortedSet<String> topics() {
    Map<String, Integer> counts = new HashMap<>(group.subscribers());
    ShareMember before = changedId == null ? null : group.member(changedId);
    if (before != null) {
      before.metadata().topics().forEach(topic -> counts.remove(topic, 1));
    }
    SortedSet<String> topics = new TreeSet<>(counts.keySet());
    if (changed != null) {
      topics.addAll(changed.metadata().topics());
    }
    return topics;
  }

  /** By their id. */
  SortedMap<String, ShareMember> members() {
    SortedMap<String, ShareMember> members = new TreeMap<>(group.members());
    if (changedId != null) {
      members.compute(changedId, (_, _) -> changed);
    }
    return members;
  }

  /** The topics that a member subscribes to and that exist. */
  SortedSet<Uuid> topicIdsOf(ShareMember member) {
    return member.metadata().topics().stream()
        .map(catalog::find)
        .filter(Objects::nonNull)
        .map(Topic::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
