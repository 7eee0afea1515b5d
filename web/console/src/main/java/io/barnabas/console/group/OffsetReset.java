package io.barnabas.console.group;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets a group go on from somewhere else in a topic, or shows what that would come to. */
public final class OffsetReset {
  private final OffsetLookup lookup;
  private final Cluster cluster;
  private final GroupOffsets offsets;

  public OffsetReset(Cluster cluster) {
    this.cluster = cluster;
    this.lookup = new OffsetLookup(cluster);
    this.offsets = new GroupOffsets(cluster);
  }

  /**
   * What a person wants.
   *
   * @param to earliest, latest, time, offset or shift
   * @param value milliseconds since the epoch, an offset, or how far to shift
   * @param apply false to see only what would come of it
   * @param partition null for all of the topic
   */
  public record Wish(
      String topic, String to, long value, boolean apply, @Nullable Integer partition) {
    /**
     * @deprecated use the canonical constructor
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Wish(String topic, String to, long value, boolean apply) {
      this(topic, to, value, apply, null);
    }
  }

  /**
   * What becomes of one partition.
   *
   * @param before -1 if the group has committed none
   * @param lag messages left to read afterwards
   */
  public record Change(int partition, long before, long after, long lag) {}

  /**
   * Works out the new offsets, none outside of what is there, and commits them if that is asked.
   */
  public List<Change> of(String group, Wish wish) {
    BadRequestException.require(wish.topic(), "topic");
    BadRequestException.require(wish.to(), "to");
    TopicView topic = cluster.topic(wish.topic());
    List<TopicPartition> partitions =
        (wish.partition() == null ? topic.partitions() : List.of(topic.partition(wish.partition())))
            .stream()
                .map(partition -> new TopicPartition(wish.topic(), partition.index()))
                .toList();
    Map<TopicPartition, CommittedOffset> committed = offsets.fetchAll(group);
    Map<TopicPartition, Long> starts = lookup.findAll(partitions, OffsetSpec.EARLIEST);
    Map<TopicPartition, Long> ends = lookup.findAll(partitions, OffsetSpec.LATEST);
    Map<TopicPartition, Long> atTime =
        wish.to().equals("time")
            ? lookup.findAll(partitions, OffsetSpec.ofTime(Math.max(0, wish.value())))
            : Map.of();
    List<Change> changes = new ArrayList<>();
    Map<TopicPartition, CommittedOffset> renewed = new HashMap<>();
    for (TopicPartition partition : partitions) {
      long start = starts.getOrDefault(partition, 0L);
      long end = ends.getOrDefault(partition, 0L);
      CommittedOffset current = committed.get(partition);
      long before = current == null ? -1 : current.offset();
      long wanted =
          switch (wish.to()) {
            case "earliest" -> start;
            case "latest" -> end;
            case "offset" -> wish.value();
            case "shift" -> (before < 0 ? end : before) + Math.min(wish.value(), end);
            case "time" -> {
              long found = atTime.getOrDefault(partition, -1L);
              yield found < 0 ? end : found;
            }
            default -> throw new BadRequestException("offsets can't be set to " + wish.to());
          };
      long after = Math.clamp(wanted, start, Math.max(start, end));
      changes.add(new Change(partition.partition(), before, after, end - after));
      renewed.put(partition, CommittedOffset.at(after));
    }
    if (wish.apply()) {
      offsets.commit(group, Committer.OUTSIDE, renewed);
    }
    return changes;
  }
}
