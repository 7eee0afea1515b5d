package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.metadata.mirror.TopicTransitions;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.replication.LogBound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the current state of a link's topics in both clusters. Queries logs and group
 * coordinators directly instead of trusting the link's reports. Single-use, and confined to the
 * home shard.
 */
final class Comparison {
  private static final long POLL_MS = 250;
  private static final int TAILS_AT_ONCE = 8;

  private final MirrorLink link;
  private final Destination local;
  private final Source source;
  private final Predicate<String> isChosen;
  private final List<Difference> found = new ArrayList<>();
  private final Map<TopicPartition, Logs> logs = new LinkedHashMap<>();
  private final Set<String> named = new HashSet<>();

  /**
   * The partitions to which the source has appended, since the promotion, records that this cluster
   * lacks.
   */
  private final List<TopicPartition> later = new ArrayList<>();

  private final GroupComparison groups;

  /**
   * A partition's offsets in both clusters.
   *
   * @param copiedEnd the offset at which the promotion stopped the copying; -1 before the promotion
   */
  record Logs(LogRange here, long sourceStart, long sourceEnd, long copiedEnd) {
    /** Returns the first offset that both clusters have. */
    long start() {
      return Math.max(here.start(), sourceStart);
    }

    long end() {
      return Math.min(sourceEnd, isFinal() ? copiedEnd : here.end());
    }

    boolean isFinal() {
      return copiedEnd >= 0;
    }

    /**
     * Whether the source has records beyond the promotion. After a failback, these may be copies of
     * this cluster's records.
     */
    boolean hasLaterRecords() {
      return isFinal() && sourceEnd > Math.max(copiedEnd, sourceStart);
    }
  }

  Comparison(MirrorLink link, Destination local, Source source, Predicate<String> isChosen) {
    this.link = link;
    this.local = local;
    this.source = source;
    this.isChosen = isChosen;
    this.groups = new GroupComparison(link, local, source, logs);
  }

  /**
   * Runs the comparison.
   *
   * @param patienceMs how long to wait for each of: new mirror topics, logs to reach the source's
   *     initial end offsets, and group offsets
   */
  CompletionStage<MirrorAnswer.Compared> run(long patienceMs) {
    return awaitMirrors(local.nowMs() + patienceMs).thenCompose(_ -> compare(patienceMs));
  }

  private CompletionStage<Void> awaitMirrors(long deadlineMs) {
    ClusterImage image = local.image();
    return new Selection(link)
        .missing(source, local)
        .thenCompose(
            all -> {
              List<Difference> missing =
                  all.stream().filter(it -> isChosen.test(it.topic())).toList();
              if (local.nowMs() >= deadlineMs
                  || missing.stream().noneMatch(it -> it.severity() == Severity.PASSING)) {
                found.addAll(missing);
                return Stages.done();
              }
              return Stages.after(local.home(), POLL_MS)
                  .thenRun(() -> local.onImage(image, local.image()))
                  .thenCompose(_ -> awaitMirrors(deadlineMs));
            });
  }

  private CompletionStage<MirrorAnswer.Compared> compare(long patienceMs) {
    List<MirrorTopic> topics = chosen(MirrorState.values());
    topics.forEach(this::noteGaps);
    long waitMs = topics.stream().anyMatch(Comparison::isFollowing) ? patienceMs : 0;
    return compareEnds(topics, local.nowMs() + waitMs)
        .thenCompose(_ -> compareLastBatches())
        .thenCompose(_ -> patienceMs > 0 ? noteLocks(topics) : Stages.done())
        .thenCompose(_ -> groups.run(local.nowMs() + waitMs))
        .thenApply(
            ofGroups ->
                new MirrorAnswer.Compared(
                    Note.worst(Stream.concat(found.stream(), ofGroups.stream())),
                    topics.size(),
                    groups.count(),
                    logs.entrySet().stream()
                        .map(it -> span(it.getKey(), it.getValue().start(), it.getValue().end()))
                        .filter(it -> it.fromOffset() < it.toOffset())
                        .toList()));
  }

  /**
   * Adds warnings about the source's topic locks. Runs only for an operator's comparison ({@code
   * patienceMs > 0}), because the link's own comparisons ignore warnings.
   */
  private CompletionStage<Void> noteLocks(List<MirrorTopic> topics) {
    List<MirrorTopic> cutOver =
        topics.stream()
            .filter(it -> it.isPromoted() && !it.isFailover() && !isLockedHere(it.name()))
            .filter(it -> !link.takesAlong(it.name()))
            .toList();
    if (!link.locksSource()) {
      cutOver.stream()
          .filter(
              it ->
                  !ScheduleSettings.targetIn(
                          local.image().configs(ConfigResource.ofTopic(it.name())))
                      .isEmpty())
          .forEach(
              it ->
                  found.add(
                      Selection.of(
                          Severity.REMARK,
                          it.name(),
                          "both clusters deliver its pending records, unless you set schedule.paused=true at the source")));
    }
    return new SourceLock(source).remarks(cutOver).thenAccept(found::addAll);
  }

  /** Whether the local topic is read-only, as it is after a cutover back to the source. */
  private boolean isLockedHere(String topic) {
    return TopicLock.isOn(local.image(), topic);
  }

  /**
   * Gaps are only warnings: neither cluster has the skipped records, so there is nothing to repair.
   */
  private void noteGaps(MirrorTopic topic) {
    int unlisted = topic.topic().partitions().size() - TopicTransitions.MAX_WITH_GAPS;
    if (unlisted > 0 && topic.gaps().size() >= TopicTransitions.MAX_WITH_GAPS) {
      found.add(
          Selection.of(
              Severity.REMARK,
              topic.name(),
              "gaps are stored for only %d partitions, so the other %d may have gaps too. The brokers' logs list them"
                  .formatted(TopicTransitions.MAX_WITH_GAPS, unlisted)));
    }
    topic
        .gaps()
        .forEach(
            (number, gaps) ->
                note(
                    Severity.REMARK,
                    new TopicPartition(topic.name(), Integer.parseInt(number)),
                    gaps.text()));
  }

  /**
   * Finds records that were written to the source after the promotion. Costs one request if there
   * are none.
   */
  CompletionStage<List<Difference>> stranded() {
    List<MirrorTopic> promoted =
        chosen(MirrorState.PROMOTED).stream().filter(this::isAtSource).toList();
    return source
        .offsets(LogBound.LATEST, partitionsOf(promoted))
        .thenApply(
            ends ->
                promoted.stream()
                    .filter(
                        topic ->
                            source.partitionsOf(topic.name()).stream()
                                .anyMatch(it -> ends.getOrDefault(it, 0L) > copiedEnd(topic, it)))
                    .toList())
        .thenCompose(grown -> compareEnds(grown, 0))
        .thenRun(() -> logs.values().removeIf(it -> !it.hasLaterRecords()))
        .thenCompose(_ -> compareLastBatches())
        .thenApply(_ -> found.stream().filter(Difference::isFinal).toList());
  }

  /** Includes these topics even if they are promoted and the link does not select them. */
  Comparison naming(Collection<String> topics) {
    named.addAll(topics);
    return this;
  }

  /** Returns the start offsets that a cutover must set, by share group. Valid after a run. */
  Map<String, Map<TopicPartition, Long>> shareStarts() {
    return groups.shareStarts();
  }

  /**
   * Skips promoted topics that the link does not select, because they may come from an earlier link
   * with the same name.
   */
  private List<MirrorTopic> chosen(MirrorState... states) {
    Predicate<String> isSelected = link.chosenTopics().or(named::contains);
    return local.mirrors(link.name(), states).stream()
        .filter(it -> isChosen.test(it.name()) && (!it.isPromoted() || isSelected.test(it.name())))
        .toList();
  }

  private static boolean isFollowing(MirrorTopic topic) {
    return topic.state() == MirrorState.MIRRORING || topic.state() == MirrorState.DRAINING;
  }

  private static boolean hasEnded(MirrorTopic topic) {
    return topic.isPromoted() || topic.state() == MirrorState.SEALING;
  }

  /**
   * A promoted topic also counts if it has a new id at the source, where a leftover producer may
   * have auto-created it.
   */
  private boolean isAtSource(MirrorTopic topic) {
    var origin = source.topics().get(topic.name());
    return source.originOf(topic).isPresent()
        || (hasEnded(topic) && origin != null && origin.errorCode() == ErrorCode.NONE.code());
  }

  private long copiedEnd(MirrorTopic topic, TopicPartition name) {
    if (!hasEnded(topic)) {
      return -1;
    }
    return source.originOf(topic).isEmpty()
        ? 0
        : Math.max(0, topic.partition(name.partition()).end().offset());
  }

  private List<TopicPartition> partitionsOf(List<MirrorTopic> topics) {
    return topics.stream().flatMap(it -> source.partitionsOf(it.name()).stream()).toList();
  }

  /**
   * Reads the source's end offsets both before and after the local offsets, so that running
   * producers cause no false difference.
   */
  private CompletionStage<Void> compareEnds(List<MirrorTopic> all, long deadlineMs) {
    List<MirrorTopic> topics = all.stream().filter(this::isAtSource).toList();
    all.stream()
        .filter(it -> !isAtSource(it))
        .forEach(
            it ->
                found.add(
                    Selection.of(
                        hasEnded(it) ? Severity.REMARK : Severity.OMITTED,
                        it.name(),
                        TopicSync.GONE)));
    List<TopicPartition> names = partitionsOf(topics);
    return source
        .offsets(LogBound.LATEST, names)
        .thenCompose(
            first ->
                awaitCopy(topics, first, deadlineMs)
                    .thenCompose(
                        here ->
                            source
                                .offsets(LogBound.EARLIEST, names)
                                .thenAcceptBoth(
                                    source.offsets(LogBound.LATEST, names),
                                    (starts, ends) ->
                                        topics.forEach(
                                            it -> judge(it, here, first, starts, ends)))));
  }

  private CompletionStage<Map<TopicPartition, LogRange>> awaitCopy(
      List<MirrorTopic> topics, Map<TopicPartition, Long> ends, long deadlineMs) {
    List<TopicPartition> moving =
        partitionsOf(topics.stream().filter(Comparison::isFollowing).toList());
    return local
        .ranges(topics.stream().map(MirrorTopic::topic).toList())
        .thenCompose(
            here ->
                local.nowMs() < deadlineMs
                        && moving.stream()
                            .anyMatch(
                                it ->
                                    here.getOrDefault(it, LogRange.EMPTY).end()
                                        < ends.getOrDefault(it, 0L))
                    ? Stages.after(local.home(), POLL_MS)
                        .thenCompose(_ -> awaitCopy(topics, ends, deadlineMs))
                    : CompletableFuture.completedStage(here));
  }

  private void judge(
      MirrorTopic topic,
      Map<TopicPartition, LogRange> here,
      Map<TopicPartition, Long> firstEnds,
      Map<TopicPartition, Long> starts,
      Map<TopicPartition, Long> ends) {
    List<TopicPartition> names = source.partitionsOf(topic.name());
    int own = topic.topic().partitions().size();
    if (names.size() != own && !hasEnded(topic)) {
      String counts = "it has %d partitions at the source and %d here".formatted(names.size(), own);
      found.add(Selection.of(Severity.PASSING, topic.name(), counts));
    }
    for (TopicPartition name : names) {
      Long firstEnd = firstEnds.get(name);
      Long start = starts.get(name);
      Long end = ends.get(name);
      if (firstEnd == null || start == null || end == null) {
        note(Severity.PASSING, name, "no leader at the source returned its offsets");
        continue;
      }
      var both =
          new Logs(here.getOrDefault(name, LogRange.EMPTY), start, end, copiedEnd(topic, name));
      logs.put(name, both);
      if (!both.isFinal() && (both.here.end() < firstEnd || both.here.end() > end)) {
        note(
            Severity.PASSING,
            name,
            "it ends at offset %d at the source and at %d here".formatted(end, both.here.end()));
      } else if (both.here.start() > start) {
        note(
            Severity.REMARK,
            name,
            "it starts at offset %d at the source and at %d here"
                .formatted(start, both.here.start()));
      }
    }
  }

  private CompletionStage<Void> compareLastBatches() {
    List<OffsetSpan> spans = new ArrayList<>();
    logs.forEach(
        (name, both) -> {
          long end = both.hasLaterRecords() ? both.sourceEnd : both.end();
          if (end > both.start() && end <= both.here.end()) {
            spans.add(span(name, end - 1, end));
          } else if (both.hasLaterRecords()) {
            later.add(name);
          }
        });
    return new RecordComparison(link.name(), local, source)
        .all(spans)
        .thenAccept(it -> it.forEach(this::noteMismatch))
        .thenCompose(_ -> givenBack())
        .thenCompose(
            back -> Stages.each(local.home(), later, TAILS_AT_ONCE, it -> noteTail(it, back)));
  }

  /**
   * Finds the topics that are locked locally and that the source has mirrored from this cluster. A
   * lock alone is no proof: it may be a mistake, or come from a cutover to a third cluster.
   */
  private CompletionStage<Set<String>> givenBack() {
    if (later.stream().noneMatch(it -> isLockedHere(it.topic()))) {
      return CompletableFuture.completedStage(Set.of());
    }
    return source
        .mirrors()
        .thenApply(
            mirrors ->
                mirrors.stream()
                    .filter(it -> it.sourceClusterId().equals(local.image().clusterId()))
                    .map(MirrorTopicDescription::name)
                    .filter(this::isLockedHere)
                    .collect(Collectors.toSet()))
        // A Kafka source rejects the request. A lost response proves nothing, and must not raise an
        // alert.
        .exceptionallyCompose(
            recovery(
                failure ->
                    failure instanceof RefusedException
                        ? CompletableFuture.completedStage(Set.<String>of())
                        : CompletableFuture.failedStage(failure)));
  }

  private void noteMismatch(OffsetSpan span) {
    TopicPartition name = new TopicPartition(span.topic(), span.partition());
    Logs both = Objects.requireNonNull(logs.get(name));
    if (both.hasLaterRecords()) {
      later.add(name);
    } else {
      found.add(new Difference(Severity.LASTING, span.topic(), span.mismatch()));
    }
  }

  /**
   * Ignores a tail of only markers, because the source still writes the abort marker of a producer
   * that the lock has rejected.
   */
  private CompletionStage<Void> noteTail(TopicPartition name, Set<String> givenBack) {
    Logs both = Objects.requireNonNull(logs.get(name));
    long from = Math.max(both.copiedEnd, both.sourceStart);
    if (givenBack.contains(name.topic())) {
      note(
          Severity.REMARK,
          name,
          "it is read-only here, and continues at the source from offset " + from);
      return Stages.done();
    }
    OffsetSpan tail = span(name, from, both.sourceEnd);
    return source
        .hasOnlyMarkers(tail)
        .thenAccept(
            isEmpty -> {
              if (!isEmpty) {
                found.add(Difference.stranded(tail));
              }
            });
  }

  private static OffsetSpan span(TopicPartition name, long fromOffset, long toOffset) {
    return new OffsetSpan(name.topic(), name.partition(), fromOffset, toOffset);
  }

  private void note(Severity severity, TopicPartition name, String reason) {
    found.add(new Note("partition", name.toString(), reason).as(severity, name.topic()));
  }
}
