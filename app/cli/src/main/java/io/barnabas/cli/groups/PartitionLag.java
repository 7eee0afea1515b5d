package io.barnabas.cli.groups;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupDescription;
import io.barnabas.client.admin.GroupMember;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.GroupOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells how far a group has read a partition.
 *
 * @param partition null in the row of a member that has none
 * @param committed null if the group has committed nothing
 * @param endOffset null if the partition is not there any more
 * @param member null if nobody reads it at the moment
 */
record PartitionLag(
    @Nullable TopicPartition partition,
    @Nullable CommittedOffset committed,
    @Nullable Long endOffset,
    @Nullable GroupMember member) {

  /** The records left to read, null if that is not known. */
  @Nullable Long lag() {
    return committed == null || endOffset == null ? null : endOffset - committed.offset();
  }

  /**
   * A row for each partition that a group is assigned or has an offset of, in order, and then one
   * for each member without partitions.
   */
  static List<PartitionLag> of(Cluster cluster, GroupDescription group) {
    Map<TopicPartition, CommittedOffset> committed = new GroupOffsets(cluster).fetchAll(group.id());
    Map<TopicPartition, GroupMember> readers = new HashMap<>();
    group.members().forEach(member -> member.assigned().forEach(one -> readers.put(one, member)));
    SortedSet<TopicPartition> all = new TreeSet<>(committed.keySet());
    all.addAll(readers.keySet());
    Map<TopicPartition, Long> ends = new ExistingPartitions(cluster).find(all, OffsetSpec.LATEST);
    List<PartitionLag> lags = new ArrayList<>();
    for (TopicPartition one : all) {

      lags.add(new PartitionLag(one, committed.get(one), ends.get(one), readers.get(one)));
    }
    group.members().stream()
        .filter(member -> member.assigned().isEmpty())
        .map(idle -> new PartitionLag(null, null, null, idle))
        .forEach(lags::add);
    return lags;
  }
}
