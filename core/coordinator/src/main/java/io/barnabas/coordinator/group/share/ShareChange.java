package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.EpochChange;
import io.barnabas.coordinator.group.consumer.MetadataHash;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A change to a share group, in which at most one member joins, changes or leaves. */
final class ShareChange extends EpochChange<ShareGroup, ShareMember, Assignment> {
  private final TopicCatalog catalog;
  private final ShareRecords write;
  private StatePartitions partitions;

  ShareChange(ShareGroup group, TopicCatalog catalog) {
    super(group, group.epoch().epoch(), new ShareRecords(group.groupId()));
    this.catalog = catalog;
    write = new ShareRecords(group.groupId());
    partitions = group.partitions();
  }

  TopicCatalog catalog() {
    return catalog;
  }

  StatePartitions partitions() {
    return partitions;
  }

  void putPartitions(StatePartitions all) {
    if (!all.equals(partitions)) {
      records.add(write.partitions(all));
      partitions = all;
    }
  }

  /** Bumps the group epoch, at most once per change. */
  void advance() {
    if (epoch == group.epoch().epoch()) {
      records.add(write.groupEpoch(++epoch, MetadataHash.of(topics(), catalog)));
    }
  }

  /** Whether the subscribed topics' metadata has changed since the last group epoch bump. */
  boolean haveTopicsChanged() {
    return MetadataHash.of(topics(), catalog) != group.epoch().metadataHash();
  }

  /**
   * Returns the subscribed partitions that can't be assigned yet because their share state is not
   * initialized.
   */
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
    replaced().forEach(it -> it.metadata().topics().forEach(topic -> counts.remove(topic, 1)));
    SortedSet<String> topics = new TreeSet<>(counts.keySet());
    put.values().forEach(it -> topics.addAll(it.metadata().topics()));
    return topics;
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
