package io.barnabas.console.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.admin.GroupDescriber;
import io.barnabas.client.admin.GroupDescription;
import io.barnabas.client.admin.GroupMember;
import io.barnabas.client.admin.ListedGroup;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.client.group.UnreadAges;
import io.barnabas.client.group.UnreadAges.Unread;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.protocol.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds out how far the groups of a cluster are behind. */
public final class GroupReading {
  private static final int UNKNOWN = -1;

  private final Cluster cluster;
  private final GroupDescriber describer;
  private final GroupOffsets offsets;
  private final OffsetLookup lookup;

  public GroupReading(Cluster cluster) {
    this.cluster = cluster;
    this.describer = new GroupDescriber(cluster);
    this.offsets = new GroupOffsets(cluster);
    this.lookup = new OffsetLookup(cluster);
  }

  /**
   * All groups of consumers; one that goes away meanwhile is left out.
   *
   * @throws ClientException if one can't be read: a shorter list would pass for all
   */
  public List<GroupLag> all() {
    List<GroupLag> groups = new ArrayList<>();
    for (ListedGroup listed : new GroupAdmin(cluster).list(List.of(), List.of())) {
      if (listed.isOfConsumers()) {
        try {
          groups.add(read(describer.describe(listed.id()), listed.type()));
        } catch (ServerErrorException e) {
          if (e.code() != ErrorCode.GROUP_ID_NOT_FOUND) {
            throw e;
          }
        }
      }
    }
    return groups;
  }

  private GroupLag read(GroupDescription group, String protocol) {
    Map<TopicPartition, CommittedOffset> committed = offsets.fetchAll(group.id());
    Map<TopicPartition, String> readers = new HashMap<>();
    for (GroupMember member : group.members()) {
      member.assigned().forEach(partition -> readers.put(partition, member.id()));
    }
    SortedSet<TopicPartition> all = new TreeSet<>(committed.keySet());
    all.addAll(readers.keySet());
    Map<TopicPartition, Long> ends = ends(all);
    Map<TopicPartition, Duration> ages = ages(committed, ends);
    List<PartitionLag> partitions =
        all.stream()
            .map(
                partition ->
                    lagOf(
                        partition,
                        committed.get(partition),
                        ends.getOrDefault(partition, (long) UNKNOWN),
                        ages.getOrDefault(partition, Duration.ZERO),
                        readers.get(partition)))
            .toList();
    return new GroupLag(group.id(), group.state(), protocol, members(group), partitions);
  }

  private static List<GroupLag.Member> members(GroupDescription group) {
    return group.members().stream()
        .map(
            member ->
                new GroupLag.Member(
                    member.id(), member.clientId(), member.host(), member.assigned().size()))
        .toList();
  }

  private Map<TopicPartition, Long> ends(SortedSet<TopicPartition> partitions) {
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    partitions.forEach(partition -> wanted.put(partition, OffsetSpec.LATEST));
    Map<TopicPartition, Long> ends = new HashMap<>();
    lookup
        .findEach(wanted, false)
        .forEach(
            (partition, outcome) -> {
              if (outcome instanceof Outcome.Answered<ListedOffset>(ListedOffset end)) {
                ends.put(partition, end.offset());
              }
            });
    return ends;
  }

  private Map<TopicPartition, Duration> ages(
      Map<TopicPartition, CommittedOffset> committed, Map<TopicPartition, Long> ends) {
    Map<TopicPartition, Unread> unread = new HashMap<>();
    committed.forEach(
        (partition, offset) -> {
          Long end = ends.get(partition);
          if (end != null && end > offset.offset()) {
            unread.put(partition, new Unread(offset.offset(), end));
          }
        });
    return unread.isEmpty() ? Map.of() : new UnreadAges(cluster, InstantSource.system()).of(unread);
  }

  private static PartitionLag lagOf(
      TopicPartition partition,
      @Nullable CommittedOffset committed,
      long end,
      Duration age,
      @Nullable String reader) {
    long next = committed == null ? UNKNOWN : committed.offset();
    return new PartitionLag(
        partition.topic(),
        partition.partition(),
        next,
        end,
        next < 0 || end < 0 ? UNKNOWN : Math.max(0, end - next),
        age.toMillis(),
        reader);
  }
}
