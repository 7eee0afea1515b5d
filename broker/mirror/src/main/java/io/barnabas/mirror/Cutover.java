package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Failure;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.replication.LogBound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to stop all draining topics of a link together. It compares the end offsets and
 * copies the group offsets, waits, and repeats both. It succeeds only if no offset has changed and
 * a {@link Comparison} finds no difference.
 */
final class Cutover {
  static final String NO_LEADER = "it has no leader here that responds";
  static final long QUIET_MS = 2_000;
  private static final String PAUSE_HINT =
      ". If records keep falling due, pause this schedule topic with read.only=true at the source";

  private final MirrorLink link;
  private final Destination local;
  private final List<MirrorTopic> topics;
  private final OffsetSync offsets;
  private final List<Note> waiting = new ArrayList<>();
  private final List<Difference> differences = new ArrayList<>();
  private final Map<TopicPartition, Long> firstEnds = new HashMap<>();
  private final Map<String, Long> firstPositions = new HashMap<>();

  Cutover(MirrorLink link, Destination local, List<MirrorTopic> topics, OffsetSync offsets) {
    this.link = link;
    this.local = local;
    this.topics = topics;
    this.offsets = offsets;
  }

  /**
   * Completes with the differences that still block the cutover.
   *
   * @param fresh reads the source's metadata again
   * @param lastCopy copies settings and ACLs
   */
  CompletionStage<List<Difference>> attempt(
      Source source,
      Supplier<CompletionStage<Source>> fresh,
      Supplier<CompletionStage<?>> lastCopy) {
    List<Supplier<CompletionStage<?>>> steps =
        List.of(
            this::requireWholeSchedules,
            () -> compare(source),
            () ->
                offsets.copyForCutover(source, topics, waiting).thenAccept(firstPositions::putAll),
            () -> Stages.after(local.home(), QUIET_MS),
            lastCopy,
            () ->
                fresh
                    .get()
                    .thenCompose(it -> offsets.copyForCutover(it, topics, waiting))
                    .thenAccept(this::requireAtRest),
            () -> fresh.get().thenCompose(this::verify),
            () -> pauseSchedules(source),
            () -> fresh.get().thenCompose(this::compare),
            () ->
                local.submit(
                    link.name(),
                    new MirrorCommand.Stop(topics.stream().map(MirrorTopic::seen).toList())));
    return Stages.each(
            local.home(),
            steps,
            1,
            step -> waiting.isEmpty() && differences.isEmpty() ? step.get() : Stages.done())
        .thenApply(
            _ ->
                Note.worst(
                    Stream.concat(
                        differences.stream(),
                        waiting.stream().map(it -> it.as(Severity.PASSING, "")))));
  }

  /**
   * Locks schedule topics at the source early. The source's brokers write whenever a scheduled
   * record is due, and a partly copied delivery would lose or duplicate the record.
   */
  private CompletionStage<Void> pauseSchedules(Source source) {
    List<MirrorTopic> scheduled = topics.stream().filter(it -> isScheduleTopic(it.name())).toList();
    return scheduled.isEmpty() || !link.locksSource()
        ? Stages.done()
        : new SourceLock(source)
            .lock(scheduled)
            .thenAccept(
                isPending -> {
                  if (isPending) {
                    waiting.add(
                        new Note(
                            "topic",
                            scheduled.getFirst().name(),
                            "its deliveries are being paused at the source, by read.only=true"));
                  }
                });
  }

  /**
   * A schedule topic and its target must be cut over together. If they were writable in different
   * clusters, neither cluster could deliver.
   */
  private CompletionStage<Void> requireWholeSchedules() {
    Set<String> names = topics.stream().map(MirrorTopic::name).collect(Collectors.toSet());
    ClusterImage image = local.image();
    for (MirrorTopic topic : local.mirrors(link.name(), MirrorState.values())) {
      String target =
          ScheduleSettings.targetIn(image.configs(ConfigResource.ofTopic(topic.name())));
      boolean isSplit =
          !target.isEmpty()
              && (names.contains(topic.name())
                  ? !names.contains(target)
                      && (image.topics().find(target) == null
                          || MirrorTopic.isReadOnly(image, target))
                  : names.contains(target) && !topic.isPromoted());
      if (isSplit) {
        waiting.add(
            new Note(
                "topic",
                topic.name(),
                "this schedule topic and its target %s must be cut over together. Mirror both, and name both in --topics"
                    .formatted(target)));
      }
    }
    return Stages.done();
  }

  private boolean lacksRegistry(String topic) {
    return local.image().topics().find(SchemasTopic.NAME) == null
        && ValidationSettings.of(local.image().configs(ConfigResource.ofTopic(topic)))
            .filter(it -> !it.onlyReports())
            .isPresent();
  }

  private boolean isScheduleTopic(String topic) {
    return !ScheduleSettings.targetIn(local.image().configs(ConfigResource.ofTopic(topic)))
        .isEmpty();
  }

  private CompletionStage<Void> verify(Source source) {
    Set<String> names = topics.stream().map(MirrorTopic::name).collect(Collectors.toSet());
    var comparison = new Comparison(link, local, source, names::contains);
    return comparison
        .run(0)
        .thenCompose(
            found -> {
              found.differences().stream().filter(it -> !it.isRemark()).forEach(differences::add);
              return Stages.each(
                  local.home(),
                  comparison.shareStarts().entrySet(),
                  1,
                  it -> setShareStarts(it.getKey(), it.getValue()));
            });
  }

  /** Sets a share group's start offsets. The next cutover attempt verifies the result. */
  private CompletionStage<?> setShareStarts(String group, Map<TopicPartition, Long> starts) {
    return local
        .createOffsetsTopic()
        .thenCompose(_ -> local.setShareStarts(group, starts))
        .thenApply(_ -> "its start offsets are being copied")
        .exceptionally(
            recovery(
                it ->
                    "its start offsets can't be set here (%s). Stop or delete the group of that name, or exclude it"
                        .formatted(Failure.of(it).error())))
        .thenAccept(it -> waiting.add(new Note("share group", group, it)));
  }

  private void requireAtRest(Map<String, Long> positions) {
    positions.forEach(
        (group, position) -> {
          if (!position.equals(firstPositions.get(group))) {
            waiting.add(new Note("group", group, "it is still consuming at the source"));
          }
        });
  }

  /** Queries the source last, so that its end offsets are newer than the local offsets. */
  private CompletionStage<Void> compare(Source source) {
    List<TopicPartition> asked = new ArrayList<>();
    for (MirrorTopic topic : topics) {
      if (lacksRegistry(topic.name())) {
        waiting.add(
            new Note(
                "topic",
                topic.name(),
                "it validates schemas, but this cluster has no schema registry, so no producer could write to it. Mirror _schemas too, or turn its validation off at the source"));
      }
      var origin = source.originOf(topic).orElse(null);
      if (origin == null) {
        waiting.add(new Note("topic", topic.name(), TopicSync.GONE));
      } else if (origin.partitions().size() != topic.topic().partitions().size()) {
        waiting.add(
            new Note(
                "topic",
                topic.name(),
                "it has %d partitions at the source and %d here"
                    .formatted(origin.partitions().size(), topic.topic().partitions().size())));
      } else {
        asked.addAll(source.partitionsOf(topic.name()));
      }
    }
    return local
        .progress(link.name(), topics)
        .thenCompose(
            progress ->
                source
                    .offsets(LogBound.LATEST, asked)
                    .thenAccept(
                        ends -> {
                          for (TopicPartition name : asked) {
                            String why =
                                obstacle(name, progress.get(name), ends.getOrDefault(name, -1L));
                            if (!why.isEmpty()) {
                              waiting.add(
                                  new Note(
                                      "partition",
                                      name.toString(),
                                      isScheduleTopic(name.topic()) ? why + PAUSE_HINT : why));
                            }
                          }
                        }));
  }

  private String obstacle(TopicPartition name, @Nullable MirrorProgress copy, long sourceEnd) {
    if (copy == null) {
      return NO_LEADER;
    }
    if (copy.phase() != MirrorProgress.Phase.COPYING) {
      return copy.problem().isEmpty()
          ? "its leader is comparing it with the source"
          : copy.problem();
    }
    if (sourceEnd < 0) {
      return "no leader at the source returned its end offset";
    }
    if (sourceEnd != copy.highWatermark()) {
      return "it ends at offset %d at the source and at %d here"
          .formatted(sourceEnd, copy.highWatermark());
    }
    if (copy.openTransactions() > 0) {
      return "a transaction is open at the source";
    }
    return firstEnds.computeIfAbsent(name, _ -> sourceEnd) == sourceEnd
        ? ""
        : "producers are still writing at the source";
  }
}
