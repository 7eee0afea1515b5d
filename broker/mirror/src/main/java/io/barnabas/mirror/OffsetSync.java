package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Failure;
import io.barnabas.coordinator.group.offset.OffsetCopies;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.mirror.SourceGroups.Offset;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the offsets of a link's groups. Keeps a fingerprint per group, so that unchanged groups
 * are skipped. {@link OffsetCopies} defines which offsets a copy may replace. Confined to the home
 * shard.
 */
final class OffsetSync {
  /** All offsets are resent at this interval, in case a group was deleted locally. */
  private static final long REFRESH_MS = 600_000;

  /** The pause after a pass grows with its work, which bounds the load on both clusters. */
  private static final double PAUSE_MS_PER_REQUEST = 5;

  private static final double PAUSE_MS_PER_OFFSET = 0.1;

  private static final long NOT_COPIED = 0;

  /**
   * Each pass resends this many unchanged groups in rotation, so that a local offset reset is soon
   * overwritten.
   */
  private static final int RESENT_PER_PASS = 20;

  /**
   * Delays the deletion of copied offsets. When a source topic is deleted, its offsets disappear
   * before its log; after this delay its mirroring has stopped, and the copies are kept.
   */
  private static final long DELETION_DELAY_MS = 1_000;

  private final String link;
  private final Destination local;
  private final NameFilter filter;
  private final ShareSync shares;
  private final SourceAssignments assignments = new SourceAssignments();

  /** The groups with offsets in mirrored topics, and the fingerprint of the last complete copy. */
  private final NavigableMap<String, Long> copied = new TreeMap<>();

  private String lastResent = "";

  /** Groups that have copied offsets in this cluster, possibly from an earlier link coordinator. */
  private final Set<String> inherited = new TreeSet<>();

  private Map<String, Note> notes = new TreeMap<>();
  private String problem = "";
  private boolean isBehind;
  private long refreshAtMs = Long.MIN_VALUE;
  private long notBeforeMs = Long.MIN_VALUE;

  /** Short at first: group coordinators are often loading when a link's coordinator changes. */
  private long refreshPauseMs = 5_000;

  OffsetSync(MirrorLink link, Destination local) {
    this.link = link.name();
    this.local = local;
    this.filter = link.groups();
    this.shares = new ShareSync(link.name(), local);
  }

  Stream<Note> notCopied() {
    return notes.values().stream();
  }

  Set<String> groups() {
    return copied.keySet();
  }

  /** Whether the last pass has left something to try again. */
  boolean isBehind() {
    return isBehind;
  }

  /**
   * Returns "" unless two passes in a row were incomplete, so that a leader election is not
   * reported.
   */
  String problem() {
    return problem;
  }

  CompletionStage<Void> copy(Source source) {
    List<MirrorTopic> topics = local.following(link);
    if (topics.isEmpty()) {
      isBehind = false;
      problem = "";
    }
    if (topics.isEmpty() || local.nowMs() < notBeforeMs) {
      return Stages.done();
    }
    for (int i = Math.min(RESENT_PER_PASS, copied.size()); i > 0; i--) {
      lastResent = Objects.requireNonNullElse(copied.higherKey(lastResent), copied.firstKey());
      copied.put(lastResent, NOT_COPIED);
    }
    Pass pass = new Pass(source, topics, false);
    return refresh()
        .thenCompose(_ -> pass.run())
        .thenRun(
            () -> {
              problem =
                  pass.pending.stream()
                      .filter(_ -> isBehind)
                      .findFirst()
                      .map(it -> "offsets of " + it.line())
                      .orElse("");
              isBehind = !pass.pending.isEmpty();
              notes = pass.skipped;
              notBeforeMs = local.nowMs() + (long) pass.pauseMs;
            });
  }

  /**
   * Copies all stable offsets in these topics, and completes with a fingerprint of each group's
   * offsets.
   *
   * @param waiting receives a note for each group that could not be copied yet
   */
  CompletionStage<Map<String, Long>> copyForCutover(
      Source source, List<MirrorTopic> topics, List<Note> waiting) {
    Pass pass = new Pass(source, topics, true);
    return local
        .copiedGroups(link)
        .thenAccept(inherited::addAll)
        .thenCompose(_ -> pass.run())
        .thenApply(
            _ -> {
              waiting.addAll(pass.pending);
              notes.putAll(pass.skipped);
              return pass.positions;
            });
  }

  private CompletionStage<Void> refresh() {
    if (local.nowMs() < refreshAtMs) {
      return Stages.done();
    }
    if (refreshPauseMs == REFRESH_MS) {
      copied.replaceAll((_, _) -> NOT_COPIED);
    }
    refreshAtMs = local.nowMs() + refreshPauseMs;
    refreshPauseMs = Math.min(4 * refreshPauseMs, REFRESH_MS);
    return local.copiedGroups(link).thenAccept(inherited::addAll);
  }

  /** One pass over all groups. */
  private final class Pass {
    private final Source source;
    private final SourceGroups groups;
    private final boolean isForCutover;
    private final Map<String, MirrorTopic> topics = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<String, Note> skipped = new TreeMap<>();
    private final List<Note> pending = new ArrayList<>();
    private final Map<String, Long> positions = new TreeMap<>();
    private final Set<String> named = new HashSet<>(filter.literals());

    /** By group, the copies of offsets that the source no longer has. */
    private final Map<String, List<Offset>> deleted = new TreeMap<>();

    private @Nullable CompletionStage<Map<TopicPartition, MirrorProgress>> progress;
    private double pauseMs;

    Pass(Source source, List<MirrorTopic> mirrors, boolean isForCutover) {
      this.source = source;
      this.groups = new SourceGroups(source, filter);
      this.isForCutover = isForCutover;
      for (MirrorTopic mirror : mirrors) {
        if (source.originOf(mirror).isPresent()) {
          topics.put(mirror.name(), mirror);
          names.put(mirror.topic().id(), mirror.name());
        }
      }
    }

    CompletionStage<Void> run() {
      inherited.removeIf(filter.negate());
      return groups
          .list()
          .thenCompose(
              listed ->
                  (isForCutover ? Stages.done() : assignments.refresh(source, groups))
                      .thenApply(_ -> listed))
          .thenCompose(
              listed -> {
                Set<String> all = new TreeSet<>(listed);
                all.addAll(copied.keySet());
                all.addAll(inherited);
                return groups.read(
                    all,
                    topics::containsKey,
                    isForCutover,
                    (group, found) -> copyGroup(group, withUncommitted(group, found)));
              })
          .thenCompose(_ -> deleted.isEmpty() ? Stages.done() : delete())
          .thenCompose(_ -> isForCutover ? Stages.done() : shares.copy(groups, topics, skipped))
          .thenRun(
              () -> {
                pauseMs += groups.requests() * PAUSE_MS_PER_REQUEST;
                pending.addAll(groups.pending());
                skipped.putAll(groups.denied());
              });
    }

    /**
     * Adds the start of each topic that the group reads without having committed, in case of a
     * failover. A cutover deletes these copies, because no commit is left behind then.
     */
    private List<Offset> withUncommitted(String group, List<Offset> committed) {
      Set<String> names = new TreeSet<>(assignments.topicsOf(group));
      committed.forEach(it -> names.remove(it.topic()));
      List<Offset> all = new ArrayList<>(committed);
      for (String name : names) {
        MirrorTopic topic = topics.get(name);
        if (topic != null && topic.state() == MirrorState.MIRRORING) {
          IntStream.range(0, topic.topic().partitions().size())
              .forEach(it -> all.add(new Offset(name, it, 0, "", (short) 0, false)));
        }
      }
      return all;
    }

    private CompletionStage<?> copyGroup(String group, List<Offset> offsets) {
      pauseMs += offsets.size() * PAUSE_MS_PER_OFFSET;
      if (offsets.isEmpty()) {
        return release(group);
      }
      long fingerprint = fingerprint(offsets);
      inherited.remove(group);
      if (isForCutover) {
        positions.put(group, fingerprint);
      } else if (copied.getOrDefault(group, NOT_COPIED) == fingerprint) {
        return Stages.done();
      }
      copied.put(group, NOT_COPIED);
      if (progress == null) {
        progress =
            local.createOffsetsTopic().thenCompose(_ -> local.progress(link, topics.values()));
      }
      return progress
          .thenCompose(logs -> commit(group, offsets, logs))
          .thenAccept(
              isComplete -> {
                if (isComplete && !isForCutover && !deleted.containsKey(group)) {
                  copied.put(group, fingerprint);
                }
              });
    }

    /**
     * Finds the copied offsets of a group that has no offsets at the source. The group stays
     * tracked until all copies are deleted.
     */
    private CompletionStage<?> release(String group) {
      if (named.contains(group) && !isForCutover) {
        skip(group, "it has no offsets in these topics at the source");
      }
      if (!inherited.contains(group) && !copied.containsKey(group)) {
        return Stages.done();
      }
      copied.computeIfPresent(group, (_, _) -> NOT_COPIED);
      return send(group, Map.of(), List.of())
          .thenAccept(
              isDone -> {
                if (isDone && !isForCutover && !deleted.containsKey(group)) {
                  copied.remove(group);
                  inherited.remove(group);
                }
              });
    }

    private CompletionStage<Void> delete() {
      Map<String, List<Offset>> all = new TreeMap<>(deleted);
      return Stages.after(local.home(), DELETION_DELAY_MS)
          .thenCompose(_ -> local.progress(link, topics.values()))
          .thenCompose(
              logs ->
                  Stages.each(
                      local.home(),
                      all.entrySet(),
                      8,
                      it -> commit(it.getKey(), it.getValue(), logs)));
    }

    /** Completes with true if nothing is left to copy. */
    private CompletionStage<Boolean> commit(
        String group, List<Offset> offsets, Map<TopicPartition, MirrorProgress> logs) {
      Map<String, List<OffsetCommitRequestPartition>> byTopic = new TreeMap<>();
      int exact = 0;
      for (Offset one : offsets) {
        var name = new TopicPartition(one.topic(), one.partition());
        MirrorProgress log = logs.get(name);
        // Outside COPYING, the source's offsets may refer to different records.
        if (log != null && log.phase() == MirrorProgress.Phase.COPYING) {
          exact += one.offset() <= log.highWatermark() ? 1 : 0;
          byTopic.computeIfAbsent(one.topic(), _ -> new ArrayList<>()).add(copyOf(one, log));

        } else if (isForCutover
            && one.partition() < mirror(one.topic()).topic().partitions().size()) {
          retry(group, name + " is not being copied");
        }
      }
      if (byTopic.isEmpty()) {
        return CompletableFuture.completedStage(false);
      }
      boolean isExact = exact == offsets.size();
      return send(group, byTopic, offsets).thenApply(isDone -> isDone && isExact);
    }

    /**
     * Completes with true if all offsets were committed.
     *
     * @param atSource the offsets that the source still has, whose copies must not be deleted
     */
    private CompletionStage<Boolean> send(
        String group,
        Map<String, List<OffsetCommitRequestPartition>> byTopic,
        List<Offset> atSource) {
      pauseMs += 1;
      List<OffsetCommitRequestTopic> asked = new ArrayList<>();
      byTopic.forEach(
          (name, partitions) ->
              asked.add(
                  new OffsetCommitRequestTopic()
                      .name(name)
                      .topicId(mirror(name).topic().id())
                      .partitions(partitions)));
      return local
          .copyOffsets(link, new OffsetCommitRequest().groupId(group).topics(asked))
          .thenApply(response -> errorsIn(response, group, atSource))
          .exceptionally(recovery(failure -> Set.of(Failure.of(failure).error())))
          .thenApply(
              errors -> {
                errors.forEach(it -> onLocalError(group, it));
                return errors.isEmpty();
              });
    }

    private Set<ErrorCode> errorsIn(
        OffsetCommitResponse response, String group, List<Offset> atSource) {
      Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
      Set<TopicPartition> unnamed = new LinkedHashSet<>();
      for (var topic : response.topics()) {
        String name = names.get(topic.topicId());
        for (var partition : topic.partitions()) {
          if (partition.errorCode() != OffsetCopies.UNNAMED.code()) {
            errors.add(Responses.error(partition.errorCode()));
          } else if (name != null) {
            unnamed.add(new TopicPartition(name, partition.partitionIndex()));
          }
        }
      }
      if (!unnamed.isEmpty()) {
        atSource.forEach(it -> unnamed.remove(new TopicPartition(it.topic(), it.partition())));
      }
      if (!unnamed.isEmpty()) {
        deleted.putIfAbsent(
            group,
            unnamed.stream()
                .map(it -> new Offset(it.topic(), it.partition(), -1, "", (short) 0))
                .toList());
      }
      errors.remove(ErrorCode.NONE);
      return errors;
    }

    private void onLocalError(String group, ErrorCode error) {
      switch (error) {
        case NON_EMPTY_GROUP ->
            skip(group, "it has members in this cluster that read a mirror topic");
        case INVALID_UPDATE_VERSION ->
            skip(group, "it has committed higher offsets in this cluster, which are kept");
        case UNSTABLE_OFFSET_COMMIT -> {
          String reason = "an open transaction in this cluster has higher offsets";
          if (isForCutover) {
            retry(group, reason);
          } else {
            skip(group, reason);
          }
        }
        case GROUP_ID_NOT_FOUND -> skip(group, "it is a share group in this cluster");
        default -> retry(group, "committing here failed: " + error);
      }
    }

    /**
     * Hashes the offsets regardless of their order. A cutover ignores the commit metadata, which
     * may contain a changing timestamp.
     */
    private long fingerprint(List<Offset> offsets) {
      long sum = 0;
      for (Offset one : offsets) {
        MirrorTopic topic = mirror(one.topic());
        long place =
            mix(mix(topic.topic().id().leastSignificantBits() + topic.sinceMs()) + one.partition());
        sum +=
            mix(mix(place + one.offset()) + (isForCutover ? 0 : Objects.hashCode(one.metadata())));
      }
      return sum;
    }

    private MirrorTopic mirror(String name) {
      return Objects.requireNonNull(topics.get(name));
    }

    private void skip(String group, String reason) {
      skipped.put(group, new Note("group", group, reason));
    }

    private void retry(String group, String reason) {
      if (pending.isEmpty() || !pending.getLast().name().equals(group)) {
        pending.add(new Note("group", group, reason));
      }
    }
  }

  private static OffsetCommitRequestPartition copyOf(Offset offset, MirrorProgress log) {
    long inLog = Math.min(Math.max(offset.offset(), log.logStartOffset()), log.highWatermark());
    return offset.isCommitted()
        ? new OffsetCommitRequestPartition()
            .partitionIndex(offset.partition())
            .committedOffset(offset.offset() < 0 ? -1 : inLog)
            .committedMetadata(offset.metadata())
        : OffsetCopies.fill(offset.partition(), inLog);
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
