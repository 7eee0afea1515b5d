package io.barnabas.console.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupDescriber;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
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
      String topic, String to, long value, boolean apply, @Nullable Integer partition) {}

  /** A {@link Wish} for several topics. */
  public record OfTopics(List<String> topics, String to, long value, boolean apply) {
    public OfTopics {
      if (topics == null || topics.isEmpty() || topics.stream().anyMatch(Objects::isNull)) {
        throw new BadRequestException("topics lists the topics whose offsets are to be reset");
      }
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
    return List.copyOf(reset(group, wish, partitionsOf(wish)).values());
  }

  private List<TopicPartition> partitionsOf(Wish wish) {
    BadRequestException.require(wish.topic(), "topic");
    BadRequestException.require(wish.to(), "to");
    TopicView topic = cluster.topic(wish.topic());
    return (wish.partition() == null
            ? topic.partitions()
            : List.of(topic.partition(wish.partition())))
        .stream().map(partition -> new TopicPartition(wish.topic(), partition.index())).toList();
  }

  /** As {@link #of}, for all partitions of several topics in one commit. */
  public SortedMap<TopicPartition, Change> ofTopics(String group, OfTopics all) {
    List<String> topics = all.topics();
    Wish wish = new Wish("", all.to(), all.value(), all.apply(), null);
    BadRequestException.require(wish.to(), "to");
    ClusterView view = cluster.describeTopics(topics, false);
    return reset(
        group,
        wish,
        topics.stream().flatMap(it -> view.existing(it).topicPartitions().stream()).toList());
  }

  private SortedMap<TopicPartition, Change> reset(
      String group, Wish wish, List<TopicPartition> partitions) {
    Map<TopicPartition, CommittedOffset> committed = offsets.fetchAll(group);
    Map<TopicPartition, Long> starts = lookup.findAll(partitions, OffsetSpec.EARLIEST);
    Map<TopicPartition, Long> ends = lookup.findAll(partitions, OffsetSpec.LATEST);
    Map<TopicPartition, Long> atTime =
        wish.to().equals("time")
            ? lookup.findAll(partitions, OffsetSpec.ofTime(Math.max(0, wish.value())))
            : Map.of();
    SortedMap<TopicPartition, Change> changes = new TreeMap<>();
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
            default ->
                throw new BadRequestException(
                    "offsets can't be set to "
                        + wish.to()
                        + "; use earliest, latest, offset, shift or time");
          };
      long after = Math.clamp(wanted, start, Math.max(start, end));
      changes.put(partition, new Change(partition.partition(), before, after, end - after));
      renewed.put(partition, CommittedOffset.at(after));
    }
    if (wish.apply()) {
      commit(group, renewed);
    }
    return changes;
  }

  private void commit(String group, Map<TopicPartition, CommittedOffset> renewed) {
    try {
      offsets.commit(group, Committer.OUTSIDE, renewed);
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.UNKNOWN_MEMBER_ID) {
        throw e;
      }
      throw new ClientException(
          "the group %s has active members%s. Stop its consumers, then reset its offsets"
              .formatted(group, someMembersOf(group)),
          e);
    }
  }

  private String someMembersOf(String group) {
    return new GroupDescriber(cluster)
        .describeWithType(group).stream()
            .flatMap(it -> it.getValue().members().stream())
            .limit(3)
            .map(it -> it.clientId() + " at " + it.host().replace("/", ""))
            .reduce((one, other) -> one + ", " + other)
            .map(it -> ", such as " + it)
            .orElse("");
  }

  /** Deletes the group's committed offsets in one topic. */
  public void delete(String group, String topic) {
    List<TopicPartition> committed =
        offsets.fetchAll(group).keySet().stream().filter(it -> it.topic().equals(topic)).toList();
    if (committed.isEmpty()) {
      throw new BadRequestException(
          "the group %s has no committed offsets in %s".formatted(group, topic));
    }
    for (ErrorCode error : offsets.delete(group, committed).values()) {
      if (error == ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC) {
        throw new ClientException(
            "the group %s has members that subscribe to %s. Stop them, then delete the offsets"
                .formatted(group, topic));
      }
      ServerErrorException.check(error.code(), null);
    }
  }
}
