package io.barnabas.broker.mirror;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.mirror.SourceGroups.Fetched;
import io.barnabas.broker.mirror.SourceGroups.Offset;
import io.barnabas.broker.partition.Failure;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the offsets of a link's groups. It keeps one number for each group, and sends nothing for
 * one that has not moved. {@link OffsetCopies} has the rules for what a copy may replace. Home
 * shard.
 */
final class OffsetSync {
  private static final int BATCH = 100;

  /** All is sent again this often, in case that a group was deleted here. */
  private static final long REFRESH_MS = 600_000;

  /** The pause after a pass grows with its work, which bounds the load on both clusters. */
  private static final double PAUSE_MS_PER_REQUEST = 5;

  private static final double PAUSE_MS_PER_OFFSET = 0.1;

  private static final long NOT_COPIED = 0;

  private final String link;
  private final Destination local;
  private final NameFilter filter;

  /** The groups with offsets in mirrored topics, and the fingerprint of the last complete copy. */
  private final Map<String, Long> copied = new HashMap<>();

  /** Groups of this cluster, which an earlier coordinator may have copied. */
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

  /** Empty unless two passes in a row were behind: an election is no problem. */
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
   * Copies all stable offsets in these topics; completes with a fingerprint of each group's.
   *
   * @param waiting takes what could not be copied yet
   */
  CompletionStage<Map<String, Long>> copyForCutover(
      Source source, List<MirrorTopic> topics, List<Note> waiting) {
    Pass pass = new Pass(source, topics, true);
    return local
        .groups()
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
    return local.groups().thenAccept(inherited::addAll);
  }

  /** Goes over all groups once. */
  private final class Pass {
    private final Source source;
    private final SourceGroups groups;
    private final boolean isForCutover;
    private final Map<String, MirrorTopic> topics = new HashMap<>();
    private final Map<String, Integer> coordinators = new HashMap<>();
    private final Set<String> unsure = new TreeSet<>();
    private final Map<String, Note> skipped = new TreeMap<>();
    private final List<Note> pending = new ArrayList<>();
    private final Map<String, Long> positions = new TreeMap<>();
    private final Set<String> named = new HashSet<>(filter.names());
    private @Nullable CompletionStage<Map<TopicPartition, MirrorProgress>> progress;
    private double pauseMs;

    Pass(Source source, List<MirrorTopic> mirrors, boolean isForCutover) {
      this.source = source;
      this.groups = new SourceGroups(source);
      this.isForCutover = isForCutover;
      mirrors.stream()
          .filter(it -> source.originOf(it).isPresent())
          .forEach(it -> topics.put(it.name(), it));
    }

    CompletionStage<Void> run() {
      if (filter.hasPatterns() && groups.hasOfflineCoordinators()) {
        pending.add(
            new Note(
                "groups",
                "*",
                "a partition of " + InternalTopics.OFFSETS + " is offline at the source"));
      }
      return Stages.all(
              filter.hasPatterns() ? source.brokers() : List.of(), broker -> guarded(list(broker)))
          .thenCompose(_ -> guarded(findUnlisted()))
          .thenCompose(
              _ -> {
                Map<Integer, List<String>> byBroker = new TreeMap<>();
                coordinators.forEach(
                    (group, broker) ->
                        byBroker.computeIfAbsent(broker, _ -> new ArrayList<>()).add(group));
                return Stages.all(
                    byBroker.entrySet(),
                    it ->
                        guarded(
                            source.inBatches(
                                it.getValue(), BATCH, batch -> copyBatch(it.getKey(), batch))));
              });
    }

    /** One broker's failure does not keep the groups of the others from being copied. */
    private CompletionStage<Void> guarded(CompletionStage<Void> work) {
      return work.exceptionally(
          recovery(
              failure -> {
                pending.add(new Note("groups", "*", Responses.messageOf(failure)));
                return null;
              }));
    }

    private CompletionStage<Void> list(int broker) {
      return groups
          .list(broker)
          .thenAccept(listed -> listed.forEach(it -> onListed(broker, it)))
          .exceptionallyCompose(
              recovery(
                  failure -> {
                    if (!Responses.isDenial(failure)) {
                      return CompletableFuture.failedStage(failure);
                    }
                    skipped.put(
                        "*",
                        new Note(
                            "groups",
                            "*",
                            "the source refuses to list them; name them in "
                                + LinkSettings.GROUPS_INCLUDE));
                    return Stages.done();
                  }));
    }

    private void onListed(int broker, ListedGroup listed) {
      String group = listed.groupId();
      if (!copied.containsKey(group) && !filter.test(group)) {
        return;
      }
      if (listed.protocolType().equals("share") || listed.groupType().equalsIgnoreCase("share")) {
        skipped.put(
            group,
            new Note(
                "share group",
                group,
                "its delivery state can't be copied; reset its offsets here before its members start"));
      } else if (coordinators.put(group, broker) != null) {
        unsure.add(group);
      }
    }

    /** While its coordinator moves, a group is listed twice or not at all. */
    private CompletionStage<Void> findUnlisted() {
      inherited.removeIf(filter.negate());
      Stream.of(named, copied.keySet(), inherited)
          .flatMap(Set::stream)
          .filter(it -> !coordinators.containsKey(it) && !skipped.containsKey(it))
          .forEach(unsure::add);
      unsure.forEach(coordinators::remove);
      pauseMs += unsure.size() * PAUSE_MS_PER_REQUEST;
      return source.inBatches(
          unsure,
          BATCH,
          batch ->
              Stages.all(
                  batch,
                  group ->
                      groups
                          .find(group)
                          .thenAccept(
                              found -> {
                                ErrorCode error = Responses.error(found.errorCode());
                                if (error == ErrorCode.NONE) {
                                  coordinators.put(group, found.nodeId());
                                } else {
                                  onSourceError(group, error);
                                }
                              })));
    }

    private void onSourceError(String group, ErrorCode error) {
      if (Responses.isDenial(error)) {
        skip(group, "the source does not tell its offsets: " + error);
      } else {
        retry(
            group,
            error == ErrorCode.UNSTABLE_OFFSET_COMMIT
                ? "a transaction with its offsets is open at the source"
                : "the source responds with " + error);
      }
    }

    private CompletionStage<Void> copyBatch(int broker, List<String> batch) {
      return groups
          .fetch(broker, batch, isForCutover, () -> pauseMs += PAUSE_MS_PER_REQUEST)
          .thenCompose(fetched -> Stages.all(fetched, this::copyGroup));
    }

    private CompletionStage<?> copyGroup(Fetched fetched) {
      String group = fetched.group();
      if (fetched.error() != ErrorCode.NONE && fetched.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
        onSourceError(group, fetched.error());
        return Stages.done();
      }
      pauseMs += fetched.offsets().size() * PAUSE_MS_PER_OFFSET;
      List<Offset> offsets = new ArrayList<>();
      for (Offset one : fetched.offsets()) {
        if (topics.containsKey(one.topic()) && one.errorCode() != ErrorCode.NONE.code()) {
          onSourceError(group, Responses.error(one.errorCode()));
        } else if (topics.containsKey(one.topic()) && one.offset() >= 0) {
          offsets.add(one);
        }
      }
      if (offsets.isEmpty()) {
        return fetched.offsets().isEmpty() && !isForCutover ? release(group) : Stages.done();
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
                if (isComplete && !isForCutover) {
                  copied.put(group, fingerprint);
                }
              });
    }

    /** Lets the copies of a group expire that the source no longer has. */
    private CompletionStage<?> release(String group) {
      if (named.contains(group)) {
        skip(group, "it has no offsets at the source");
      }
      boolean wasCopied = copied.remove(group) != null;
      // After a failure the next refresh finds the group again.
      return inherited.remove(group) || wasCopied
          ? send(new OffsetCommitRequest().groupId(group))
          : Stages.done();
    }

    /** Completes with whether nothing is left to copy. */
    private CompletionStage<Boolean> commit(
        String group, List<Offset> offsets, Map<TopicPartition, MirrorProgress> logs) {
      Map<String, List<OffsetCommitRequestPartition>> byTopic = new TreeMap<>();
      int exact = 0;
      for (Offset one : offsets) {
        var name = new TopicPartition(one.topic(), one.partition());
        MirrorProgress log = logs.get(name);
        // In any other phase the source's offsets may mean other records.
        if (log != null && log.phase() == MirrorProgress.Phase.COPYING) {
          exact += one.offset() <= log.highWatermark() ? 1 : 0;
          byTopic
              .computeIfAbsent(one.topic(), _ -> new ArrayList<>())
              .add(
                  new OffsetCommitRequestPartition()
                      .partitionIndex(one.partition())
                      .committedOffset(
                          Math.min(
                              Math.max(one.offset(), log.logStartOffset()), log.highWatermark()))
                      .committedMetadata(one.metadata()));

        } else if (isForCutover
            && one.partition() < mirror(one.topic()).topic().partitions().size()) {
          retry(group, name + " is not being copied");
        }
      }
      if (byTopic.isEmpty()) {
        return CompletableFuture.completedStage(false);
      }
      boolean isExact = exact == offsets.size();
      return send(new OffsetCommitRequest()
              .groupId(group)
              .topics(
                  byTopic.entrySet().stream()
                      .map(
                          it ->
                              new OffsetCommitRequestTopic()
                                  .name(it.getKey())
                                  .topicId(mirror(it.getKey()).topic().id())
                                  .partitions(it.getValue()))
                      .toList()))
          .thenApply(
              errors -> {
                errors.forEach(it -> onLocalError(group, it));
                return isExact && errors.isEmpty();
              });
    }

    private CompletionStage<List<ErrorCode>> send(OffsetCommitRequest request) {
      pauseMs += 1;
      return local
          .copyOffsets(link, request)
          .thenApply(
              response ->
                  response.topics().stream()
                      .flatMap(it -> it.partitions().stream())
                      .map(it -> Responses.error(it.errorCode()))
                      .filter(it -> it != ErrorCode.NONE)
                      .distinct()
                      .toList())
          .exceptionally(recovery(failure -> List.of(Failure.of(failure).error())));
    }

    private void onLocalError(String group, ErrorCode error) {
      switch (error) {
        case NON_EMPTY_GROUP -> skip(group, "it has members in this cluster");
        case INVALID_UPDATE_VERSION ->
            skip(group, "it has committed higher offsets in this cluster, which are kept");
        case GROUP_ID_NOT_FOUND -> skip(group, "it is a share group in this cluster");
        default -> retry(group, "committing here failed: " + error);
      }
    }

    /** Independent of the order. A cutover does not wait for metadata, which may hold a time. */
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

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
