package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.coordinator.group.offset.OffsetCopies;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the offsets of the groups that read a topic that is failing over. Where a group has no
 * offset, or a copy below the log start offset, its consumers would skip to the end of the log by
 * default. Such a partition gets its log start offset. Confined to the home shard.
 */
final class OffsetFills {
  private static final Logger LOG = LoggerFactory.getLogger(OffsetFills.class);

  /** How long an unavailable coordinator keeps a topic read-only. Its groups are filled later. */
  private static final long PATIENCE_MS = 30_000;

  private static final long RETRY_MS = 250;
  private static final int AT_ONCE = 8;

  private final String link;
  private final NameFilter filter;
  private final Destination local;
  private final Task task;
  private final Map<MirrorCommand.Seen, Fill> fills = new LinkedHashMap<>();

  /**
   * @param starts the log start offsets, by partition number
   * @param coordinators the partitions of the offsets topic whose groups are not filled yet
   */
  private record Fill(
      MirrorTopic topic, List<Long> starts, long deadlineMs, Set<Integer> coordinators) {}

  OffsetFills(MirrorLink link, Destination local, Tasks tasks) {
    this.link = link.name();
    this.filter = link.groups();
    this.local = local;
    task = tasks.loop("mirror offset fill", new Backoff(RETRY_MS, PATIENCE_MS), this::run);
  }

  /**
   * Starts to fill a stopped topic's offsets, and returns whether its promotion must still wait.
   */
  boolean holdsBack(MirrorTopic topic, List<MirrorProgress> partitions) {
    Fill fill = fills.get(topic.seen());
    if (fill == null) {
      List<Long> starts = partitions.stream().map(MirrorProgress::logStartOffset).toList();
      fill =
          new Fill(
              topic, starts, local.nowMs() + PATIENCE_MS, new TreeSet<>(local.groupCoordinators()));
      fills.put(topic.seen(), fill);
      task.runWithin(0);
    }
    return !fill.coordinators.isEmpty() && local.nowMs() < fill.deadlineMs;
  }

  Stream<Note> notCopied() {
    return fills.values().stream()
        .filter(it -> !it.coordinators.isEmpty() && local.nowMs() >= it.deadlineMs)
        .map(
            it ->
                new Note(
                    "groups",
                    "*",
                    "those of the unavailable partitions %s of %s may lack offsets in %s. Start their consumers when this line is gone"
                        .formatted(it.coordinators, InternalTopics.OFFSETS, it.topic.name())));
  }

  private CompletionStage<Long> run() {
    fills.values().removeIf(this::isObsolete);
    Set<Integer> due = new TreeSet<>();
    fills.values().forEach(it -> due.addAll(it.coordinators));
    return Stages.each(local.home(), due, AT_ONCE, it -> Stages.settled(fillAt(it)))
        .thenApply(_ -> fills.isEmpty() ? Task.IDLE : RETRY_MS);
  }

  private boolean isObsolete(Fill fill) {
    MirrorTopic now = MirrorTopic.of(local.image(), fill.topic.name()).orElse(null);
    return now == null
        || now.sinceMs() != fill.topic.sinceMs()
        || (fill.coordinators.isEmpty() && now.state() != MirrorState.STOPPING);
  }

  private CompletionStage<Void> fillAt(int coordinator) {
    List<Fill> due =
        fills.values().stream().filter(it -> it.coordinators.contains(coordinator)).toList();
    return local
        .offsets(link, coordinator)
        .thenCompose(
            found ->
                Stages.each(
                    local.home(),
                    found.groups().stream().filter(it -> filter.test(it.id())).toList(),
                    AT_ONCE,
                    it -> it.isShareGroup() ? fillShareGroup(it, due) : fillGroup(it, due)))
        .thenRun(() -> due.forEach(it -> it.coordinators.remove(coordinator)));
  }

  private CompletionStage<Void> fillGroup(MirrorAnswer.Group group, List<Fill> due) {
    Map<String, Map<Integer, Long>> held = new HashMap<>();
    group
        .offsets()
        .forEach(
            it ->
                held.computeIfAbsent(it.topic(), _ -> new HashMap<>())
                    .put(it.partition(), it.offset()));
    List<OffsetCommitRequestTopic> topics = new ArrayList<>();
    for (Fill fill : due) {
      Map<Integer, Long> offsets = held.get(fill.topic.name());
      List<OffsetCommitRequestPartition> missing =
          numbers(fill).stream()
              .filter(it -> offsets != null && offsets.getOrDefault(it, -1L) < fill.starts.get(it))
              .map(it -> OffsetCopies.fill(it, fill.starts.get(it)))
              .toList();
      if (!missing.isEmpty()) {
        topics.add(
            new OffsetCommitRequestTopic()
                .name(fill.topic.name())
                .topicId(fill.topic.topic().id())
                .partitions(missing));
      }
    }
    return topics.isEmpty()
        ? Stages.done()
        : local
            .copyOffsets(link, new OffsetCommitRequest().groupId(group.id()).topics(topics))
            .thenAccept(
                response ->
                    response.topics().stream()
                        .flatMap(it -> it.partitions().stream())
                        .map(it -> Responses.error(it.errorCode()))
                        .distinct()
                        .forEach(it -> check(group.id(), it)));
  }

  private void check(String group, ErrorCode error) {
    if (error == ErrorCode.UNKNOWN_TOPIC_ID) {
      warn(group, "its coordinator runs 0.7.0 or earlier");
    } else if (error != OffsetCopies.UNNAMED) {
      Responses.check(error.code(), "Setting the offsets of " + group);
    }
  }

  /** A share group with members has started in every partition already. */
  private CompletionStage<Void> fillShareGroup(MirrorAnswer.Group group, List<Fill> due) {
    return Stages.each(
            local.home(),
            group.hasMembers() ? List.<Fill>of() : due,
            1,
            it -> fillShareGroup(group.id(), it))
        .exceptionallyCompose(
            recovery(
                failure -> {
                  if (!Responses.isDenial(failure)) {
                    return CompletableFuture.failedStage(failure);
                  }
                  warn(group.id(), Responses.messageOf(failure));
                  return Stages.done();
                }));
  }

  private CompletionStage<Void> fillShareGroup(String group, Fill fill) {
    Map<TopicPartition, Long> missing = new TreeMap<>(ShareSync.BY_TOPIC);
    return Stages.each(
            local.home(),
            numbers(fill),
            AT_ONCE,
            number ->
                local
                    .shareStates()
                    .summarize(new SharePartitionKey(group, fill.topic.topic().id(), number))
                    .thenAccept(
                        it -> {
                          if (it.startOffset() < 0) {
                            missing.put(
                                new TopicPartition(fill.topic.name(), number),
                                fill.starts.get(number));
                          }
                        }))
        .thenCompose(
            _ ->
                missing.isEmpty() || missing.size() == fill.starts.size()
                    ? Stages.done()
                    : local.setShareStarts(group, missing));
  }

  private void warn(String group, String reason) {
    LOG.warn(
        "Mirror link {} can't set the missing offsets of group {}, which may skip records: {}",
        link,
        group,
        reason);
  }

  private static List<Integer> numbers(Fill fill) {
    return IntStream.range(0, fill.starts.size()).boxed().toList();
  }
}
