package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Mirror;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorAnswer.Origin;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Commits the group offsets that a mirror link copies from its source.
 *
 * <p>A copied offset's record has a tagged field, which distinguishes it from a local commit and
 * keeps it from expiring before promotion. A copy never moves a local commit backwards. A copy's
 * commit time is the time when mirroring started, so an unchanged offset needs no new record.
 */
public final class OffsetCopies {
  /**
   * In a response, marks a copied offset that the request did not include. Committing offset -1
   * deletes that copy.
   */
  public static final ErrorCode UNNAMED = ErrorCode.OFFSET_NOT_AVAILABLE;

  /** Far above any tag that Kafka will assign. */
  private static final int TAG = 10_000;

  /** A coordinator of 0.7.0 responds with {@link #UNNAMED} only if the request has this tag. */
  private static final int WANTS_UNNAMED_TAG = 10_001;

  /** Marks a partition of a request; see {@link #fill}. */
  private static final int FILL_TAG = 10_002;

  private final CommittedOffsets offsets;
  private final PendingOffsets pending;
  private final KnownGroups groups;
  private final OffsetCommits commits;
  private final TopicCatalog catalog;
  private final String link;
  private final List<CoordinatorRecord> records = new ArrayList<>();

  OffsetCopies(
      CommittedOffsets offsets,
      PendingOffsets pending,
      KnownGroups groups,
      OffsetCommits commits,
      TopicCatalog catalog,
      String link) {
    this.offsets = offsets;
    this.pending = pending;
    this.groups = groups;
    this.commits = commits;
    this.catalog = catalog;
    this.link = link;
  }

  /** Marks a commit request as coming from a mirror link. */
  public static OffsetCommitRequest tagged(OffsetCommitRequest request, String link) {
    return request.unknownTaggedFields(
        List.of(
            new RawTaggedField(TAG, StandardCharsets.UTF_8.encode(link)),
            new RawTaggedField(WANTS_UNNAMED_TAG, MessageReader.NO_BYTES)));
  }

  /**
   * Returns a copy of the log start offset, for a group that may have no usable offset. It replaces
   * neither a local commit nor a higher offset, and is also accepted after the copying has stopped.
   */
  public static OffsetCommitRequestPartition fill(int partition, long logStartOffset) {
    return new OffsetCommitRequestPartition()
        .partitionIndex(partition)
        .committedOffset(logStartOffset)
        .unknownTaggedFields(List.of(new RawTaggedField(FILL_TAG, MessageReader.NO_BYTES)));
  }

  private static boolean isFill(OffsetCommitRequestPartition partition) {
    return partition.unknownTaggedFields().stream().anyMatch(it -> it.tag() == FILL_TAG);
  }

  public static Optional<String> linkOf(OffsetCommitRequest request) {
    return request.unknownTaggedFields().stream()
        .filter(it -> it.tag() == TAG)
        .findFirst()
        .map(it -> StandardCharsets.UTF_8.decode(it.bytes().slice()).toString());
  }

  Decision<OffsetCommitResponse> decide(OffsetCommitRequest request) {
    String groupId = request.groupId();
    Group group = groups.find(groupId);
    if (group != null && group.type() == GroupType.SHARE && !request.topics().isEmpty()) {
      throw new RefusedException(ErrorCode.GROUP_ID_NOT_FOUND, groupId + " is a share group");
    }
    Map<Uuid, Map<Integer, ErrorCode>> results = new LinkedHashMap<>();
    for (var asked : request.topics()) {
      Topic topic = catalog.find(asked.topicId());
      Mirror mirror = mirrorOf(topic);
      for (var partition : asked.partitions()) {
        results
            .computeIfAbsent(asked.topicId(), _ -> new LinkedHashMap<>())
            .put(
                partition.partitionIndex(),
                topic == null || mirror == null || !(mirror.isFollowing() || isFill(partition))
                    ? ErrorCode.UNKNOWN_TOPIC_ID
                    : copy(groupId, topic, mirror, partition));
      }
    }
    for (MirrorAnswer.Offset held : offsetsOf(groupId)) {
      Topic topic = catalog.find(held.topic());
      Mirror mirror = mirrorOf(topic);
      if (held.origin() == Origin.LINK && topic != null && mirror != null && mirror.isFollowing()) {
        results
            .computeIfAbsent(topic.id(), _ -> new LinkedHashMap<>())
            .putIfAbsent(held.partition(), UNNAMED);
      }
    }
    if (!records.isEmpty()) {
      commits.requireHeap(groupId, records, false);
    }
    return Decision.of(records, response(results));
  }

  private static OffsetCommitResponse response(Map<Uuid, Map<Integer, ErrorCode>> results) {
    List<OffsetCommitResponseTopic> topics = new ArrayList<>();
    results.forEach(
        (id, errors) -> {
          List<OffsetCommitResponsePartition> partitions = new ArrayList<>();
          errors.forEach(
              (index, error) ->
                  partitions.add(
                      new OffsetCommitResponsePartition()
                          .partitionIndex(index)
                          .errorCode(error.code())));
          topics.add(new OffsetCommitResponseTopic().topicId(id).partitions(partitions));
        });
    return new OffsetCommitResponse().topics(topics);
  }

  private @Nullable Mirror mirrorOf(@Nullable Topic topic) {
    Mirror mirror = topic == null ? null : topic.mirror();
    return mirror != null && mirror.link().equals(link) ? mirror : null;
  }

  private ErrorCode copy(
      String groupId, Topic topic, Mirror mirror, OffsetCommitRequestPartition partition) {
    int index = partition.partitionIndex();
    if (index < 0 || index >= topic.partitionCount()) {
      return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    GroupOffsets found = offsets.find(groupId);
    CommittedOffset before = found == null ? null : found.find(topic.name(), index);
    if (before != null && !before.mayBeOf(topic.id())) {
      before = null;
    }
    // The source's leader epochs mean nothing here, and a high one would stall consumers.
    var copy =
        new CommittedOffset(
            partition.committedOffset(),
            -1,
            Objects.requireNonNullElse(partition.committedMetadata(), ""),
            mirror.sinceMs(),
            CommittedOffset.COPY,
            topic.id());
    if (isFill(partition)
        && before != null
        && before.offset() >= 0
        && (before.isLocalIn(mirror) || before.offset() >= copy.offset())) {
      return ErrorCode.NONE;
    }
    if (!mirror.isFollowing()) {
      // No later copy will come, so a fill waits neither for members nor for open transactions.
      records.add(OffsetRecords.commit(groupId, topic.name(), index, copy));
      return ErrorCode.NONE;
    }
    boolean deletes = copy.offset() < 0;
    if (deletes ? before == null || !before.isCopyIn(mirror) : copy.equals(before)) {
      return ErrorCode.NONE;
    }
    // As the later record, any commit here would void the offset of an open transaction.
    List<CommittedOffset> open = pending.at(new OffsetPlace(groupId, topic.name(), index));
    if (before != null && before.isLocalIn(mirror) && before.offset() > copy.offset()) {
      if (before.readFrom() > 0 && before.readFrom() <= copy.offset()) {
        if (!open.isEmpty()) {
          return ErrorCode.UNSTABLE_OFFSET_COMMIT;
        }
        records.add(OffsetRecords.commit(groupId, topic.name(), index, before.withReadFrom(0)));
      }
      return ErrorCode.INVALID_UPDATE_VERSION;
    }
    Group group = groups.find(groupId);
    if (group != null && !group.isEmpty() && group.isSubscribedTo(topic.name())) {
      return ErrorCode.NON_EMPTY_GROUP;
    }
    if (open.stream().anyMatch(it -> it.offset() > copy.offset())) {
      return ErrorCode.UNSTABLE_OFFSET_COMMIT;
    }
    records.add(
        deletes
            ? OffsetRecords.tombstone(groupId, topic.name(), index)
            : OffsetRecords.commit(groupId, topic.name(), index, copy));
    return ErrorCode.NONE;
  }

  MirrorAnswer.Offsets read() {
    List<MirrorAnswer.Group> found = new ArrayList<>();
    for (Group group : groups.all()) {
      boolean isShare = group.type() == GroupType.SHARE;
      List<MirrorAnswer.Offset> held = offsetsOf(group.groupId());
      held.addAll(firstCommitsOf(group.groupId()));
      if (isShare || !held.isEmpty() || !group.isEmpty()) {
        found.add(new MirrorAnswer.Group(group.groupId(), isShare, !group.isEmpty(), held));
      }
    }
    return new MirrorAnswer.Offsets(found);
  }

  /**
   * Returns a group's offsets, as a consumer would fetch them, in the link's current and former
   * mirror topics.
   */
  private List<MirrorAnswer.Offset> offsetsOf(String groupId) {
    GroupOffsets found = offsets.find(groupId);
    List<MirrorAnswer.Offset> held = new ArrayList<>();
    for (GroupOffsets.OfTopic its :
        found == null ? List.<GroupOffsets.OfTopic>of() : found.topics()) {
      Topic topic = catalog.find(its.topic());
      Mirror mirror = mirrorOf(topic);
      if (topic == null || mirror == null) {
        continue;
      }
      for (int place = 0; place < its.partitions().size(); place++) {
        CommittedOffset one = its.partitions().offsetAt(place);
        if (one.offset() >= 0 && one.mayBeOf(topic.id())) {
          held.add(
              new MirrorAnswer.Offset(
                  its.topic(),
                  its.partitions().partitionAt(place),
                  one.offset(),
                  originOf(one, mirror)));
        }
      }
    }
    return held;
  }

  /** Returns the offset -1 for each partition whose only offset is in an open transaction. */
  private List<MirrorAnswer.Offset> firstCommitsOf(String groupId) {
    return pending.ofGroup(groupId).stream()
        .filter(it -> offsets.find(it) == null && mirrorOf(catalog.find(it.topic())) != null)
        .map(it -> new MirrorAnswer.Offset(it.topic(), it.partition(), -1, Origin.CONSUMER))
        .toList();
  }

  private static Origin originOf(CommittedOffset offset, Mirror mirror) {
    if (!offset.isLocalIn(mirror)) {
      return offset.isCopyIn(mirror) ? Origin.LINK : Origin.EARLIER;
    }
    return offset.isMarked() && offset.readFrom() != 0 ? Origin.JUMP : Origin.CONSUMER;
  }
}
