package io.barnabas.mirror;

import io.barnabas.config.TopicConfig;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Decides where a topic's partitions are truncated.
 *
 * @param common by partition, the offset up to which the source is known to have the same records
 * @param splitTransactions the partitions in which a transaction was open at that offset
 * @param rewindsGroups whether group offsets beyond that offset are meaningless at the source
 * @param isRestored whether the log may have been restored to an earlier point and then appended to
 */
record TruncationPlan(
    TopicImage topic,
    MirrorCommand.TopicCut common,
    Set<Integer> splitTransactions,
    boolean rewindsGroups,
    boolean isRestored) {
  static TruncationPlan ofFailback(
      ClusterImage image, MirrorTopicDescription promoted, MetadataResponseTopic origin) {
    TopicImage topic = Objects.requireNonNull(image.topics().find(promoted.name()));
    require(origin.topicId().equals(promoted.id()), topic.name(), "the source has recreated it");
    requirePartitions(topic, promoted.partitions().size());
    Map<Integer, Long> ends = new TreeMap<>();
    Set<Integer> split = new TreeSet<>();
    for (int number = 0; number < topic.partitions().size(); number++) {
      MirrorPartition.End end = promoted.partitions().get(number).end();
      // A partition that was added after the promotion has no recorded end offset.
      ends.put(number, Math.max(0, end.offset()));
      if (end.abortedTransactions() > 0) {
        split.add(number);
      }
    }
    var seen =
        MirrorTopic.of(image, topic.name())
            .map(MirrorTopic::seen)
            .orElse(new MirrorCommand.Seen(topic.id(), 0));
    return new TruncationPlan(
        topic,
        new MirrorCommand.TopicCut(seen, promoted.id(), promoted.revision(), ends),
        split,
        true,
        !promoted.sourceClusterId().equals(image.clusterId()));
  }

  /**
   * Plans a recovery. If the source has recreated the topic, all partitions are emptied. Without
   * topic ids any failure may mean a recreated topic, so local groups restart from the beginning or
   * from their offsets at the source.
   */
  static TruncationPlan ofRecovery(
      MirrorTopic mirror, List<Integer> failed, MetadataResponseTopic origin) {
    requirePartitions(mirror.topic(), origin.partitions().size());
    boolean isRecreated =
        !origin.topicId().equals(mirror.sourceTopicId())
            && !origin.topicId().equals(Uuid.ZERO)
            && !mirror.sourceTopicId().equals(Uuid.ZERO);
    Map<Integer, Long> starts = new TreeMap<>();
    (isRecreated ? IntStream.range(0, mirror.topic().partitions().size()).boxed().toList() : failed)
        .forEach(it -> starts.put(it, 0L));
    return new TruncationPlan(
        mirror.topic(),
        new MirrorCommand.TopicCut(mirror.seen(), origin.topicId(), 0, starts),
        Set.of(),
        isRecreated
            || origin.topicId().equals(Uuid.ZERO)
            || mirror.sourceTopicId().equals(Uuid.ZERO),
        false);
  }

  /** For a restored topic, returns the last record that each partition would keep. */
  List<OffsetSpan> lastRecords(Map<TopicPartition, LogRange> ranges) {
    List<OffsetSpan> spans = new ArrayList<>();
    common
        .offsets()
        .forEach(
            (number, commonEnd) -> {
              long end = Math.min(commonEnd, range(ranges, number).end());
              if (isRestored && end > range(ranges, number).start()) {
                spans.add(new OffsetSpan(topic.name(), number, end - 1, end));
              }
            });
    return spans;
  }

  /** Returns a plan that empties the diverged partitions. */
  TruncationPlan without(Collection<OffsetSpan> diverged) {
    Map<Integer, Long> ends = new TreeMap<>(common.offsets());
    diverged.stream()
        .filter(it -> it.topic().equals(topic.name()))
        .forEach(it -> ends.put(it.partition(), 0L));
    return new TruncationPlan(topic, with(ends), splitTransactions, rewindsGroups, isRestored);
  }

  private static void requirePartitions(TopicImage topic, int atSource) {
    require(
        atSource >= topic.partitions().size(),
        topic.name(),
        "it has %d partitions here and %d at the source; add the missing ones there"
            .formatted(topic.partitions().size(), atSource));
  }

  /**
   * Computes the truncation offsets.
   *
   * @throws RefusedException if the truncated records cannot be set aside, because they are only in
   *     remote storage
   */
  MirrorCommand.TopicCut cut(TopicConfig settings, Map<TopicPartition, LogRange> ranges) {
    Map<Integer, Long> offsets = new TreeMap<>(common.offsets());
    offsets.replaceAll((number, end) -> offset(number, end, settings, range(ranges, number)));
    return with(offsets);
  }

  private long offset(int number, long commonEnd, TopicConfig settings, LogRange log) {
    if (log.end() <= commonEnd) {
      return commonEnd;
    }
    // The tail may have changed earlier records: through compaction, or through a transaction's
    // outcome, which is uploaded with the transaction's records.
    boolean isAltered =
        settings.isCleaned()
            || (settings.tiering().isEnabled() && splitTransactions.contains(number));
    long offset = isAltered || log.start() > commonEnd ? 0 : commonEnd;
    long first = Math.max(offset, log.start());
    require(
        first >= log.localStart(),
        topic.name(),
        "the offsets %d to %d of partition %d would have to be set aside, and are only in remote storage. Save what you need, delete the topic here, and start mirroring it anew"
            .formatted(first, log.localStart() - 1, number));
    return offset;
  }

  /** Returns the partitions in which groups may have read beyond the common offset. */
  MirrorCommand.TopicCut tail(Map<TopicPartition, LogRange> ranges) {
    Map<Integer, Long> offsets = new TreeMap<>(common.offsets());
    offsets
        .entrySet()
        .removeIf(it -> !rewindsGroups || range(ranges, it.getKey()).end() <= it.getValue());
    return with(offsets);
  }

  private LogRange range(Map<TopicPartition, LogRange> ranges, int number) {
    return Objects.requireNonNull(ranges.get(new TopicPartition(topic.name(), number)));
  }

  private MirrorCommand.TopicCut with(Map<Integer, Long> offsets) {
    return new MirrorCommand.TopicCut(
        common.topic(), common.sourceTopicId(), common.sourceRevision(), offsets);
  }

  static void require(boolean holds, String topic, String otherwise) {
    if (!holds) {
      throw refusal(topic, otherwise);
    }
  }

  static RefusedException refusal(String topic, String why) {
    return new RefusedException(
        ErrorCode.POLICY_VIOLATION, "Can't truncate " + topic + ": " + why + ".");
  }

  static RefusedException tryAgain(String why) {
    return new RefusedException(ErrorCode.LEADER_NOT_AVAILABLE, why + ". Try again.");
  }
}
