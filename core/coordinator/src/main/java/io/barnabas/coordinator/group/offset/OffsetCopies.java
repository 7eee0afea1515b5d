package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Mirror;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Internal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the offsets that a mirror link copies from its source.
 *
 * <p>A copy's commit time is the time at which its topic's mirroring began. That tells it from a
 * commit made here, which no copy moves back, and keeps it from expiring before the promotion.
 */
@Internal
public final class OffsetCopies {
  /** Far above what Kafka will number. */
  private static final int TAG = 10_000;

  private final CoordinatorContext context;
  private final CommittedOffsets offsets;
  private final KnownGroups groups;
  private final OffsetCommits commits;
  private final TopicCatalog catalog;
  private final String link;
  private final List<CoordinatorRecord> records = new ArrayList<>();

  OffsetCopies(
      CoordinatorContext context,
      CommittedOffsets offsets,
      KnownGroups groups,
      OffsetCommits commits,
      TopicCatalog catalog,
      String link) {
    this.context = context;
    this.offsets = offsets;
    this.groups = groups;
    this.commits = commits;
    this.catalog = catalog;
    this.link = link;
  }

  /** Marks a commit as a link's, for another broker. */
  public static OffsetCommitRequest tagged(OffsetCommitRequest request, String link) {
    return request.unknownTaggedFields(
        List.of(new RawTaggedField(TAG, StandardCharsets.UTF_8.encode(link))));
  }

  public static Optional<String> linkOf(OffsetCommitRequest request) {
    return request.unknownTaggedFields().stream()
        .filter(it -> it.tag() == TAG)
        .findFirst()
        .map(it -> StandardCharsets.UTF_8.decode(it.bytes().slice()).toString());
  }

  Decision<OffsetCommitResponse> decide(OffsetCommitRequest request) {
    String groupId = request.groupId();
    if (request.topics().isEmpty()) {
      release(groupId);
      return Decision.of(records, new OffsetCommitResponse());
    }
    Group group = groups.find(groupId);
    if (group != null && group.type() == GroupType.SHARE) {
      throw new RefusedException(ErrorCode.GROUP_ID_NOT_FOUND, groupId + " is a share group");
    }
    if (group != null && !group.isEmpty()) {
      throw new RefusedException(ErrorCode.NON_EMPTY_GROUP, groupId + " has members");
    }
    List<OffsetCommitResponseTopic> results = new ArrayList<>();
    for (var asked : request.topics()) {
      Topic topic = catalog.find(asked.topicId());
      Mirror mirror = mirrorOf(topic);
      List<OffsetCommitResponsePartition> partitions = new ArrayList<>();
      for (var partition : asked.partitions()) {
        ErrorCode error =
            topic == null || mirror == null
                ? ErrorCode.UNKNOWN_TOPIC_ID
                : copy(groupId, topic, mirror, partition);
        partitions.add(
            new OffsetCommitResponsePartition()
                .partitionIndex(partition.partitionIndex())
                .errorCode(error.code()));
      }
      results.add(new OffsetCommitResponseTopic().topicId(asked.topicId()).partitions(partitions));
    }
    commits.requireHeap(groupId, records, false);
    return Decision.of(records, new OffsetCommitResponse().topics(results));
  }

  private @Nullable Mirror mirrorOf(@Nullable Topic topic) {
    Mirror mirror = topic == null ? null : topic.mirror();
    return mirror != null && mirror.isFollowing() && mirror.link().equals(link) ? mirror : null;
  }

  private ErrorCode copy(
      String groupId, Topic topic, Mirror mirror, OffsetCommitRequestPartition partition) {
    int index = partition.partitionIndex();
    if (index < 0 || index >= topic.partitionCount()) {
      return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    GroupOffsets found = offsets.find(groupId);
    CommittedOffset before = found == null ? null : found.find(topic.name(), index);
    if (before != null
        && before.mayBeOf(topic.id())
        && !before.isCopyIn(mirror)
        && before.offset() > partition.committedOffset()) {
      return ErrorCode.INVALID_UPDATE_VERSION;
    }
    // The source's leader epochs mean nothing here, and a high one would stall consumers.
    var copy =
        new CommittedOffset(
            partition.committedOffset(),
            -1,
            Objects.requireNonNullElse(partition.committedMetadata(), ""),
            mirror.sinceMs(),
            CommittedOffset.NO_EXPIRY,
            topic.id());
    if (!copy.equals(before)) {
      records.add(OffsetRecords.commit(groupId, topic.name(), index, copy));
    }
    return ErrorCode.NONE;
  }

  /** Turns the group's copies into ordinary commits, which expire. */
  private void release(String groupId) {
    GroupOffsets found = offsets.find(groupId);
    if (found == null) {
      return;
    }
    for (GroupOffsets.OfTopic topic : found.topics()) {
      Mirror mirror = mirrorOf(catalog.find(topic.topic()));
      PartitionOffsets partitions = topic.partitions();
      for (int place = 0; mirror != null && place < partitions.size(); place++) {
        CommittedOffset copy = partitions.offsetAt(place);
        if (copy.isCopyIn(mirror)) {
          records.add(
              OffsetRecords.commit(
                  groupId,
                  topic.topic(),
                  partitions.partitionAt(place),
                  new CommittedOffset(
                      copy.offset(),
                      -1,
                      copy.metadata(),
                      context.clock().wallMs(),
                      CommittedOffset.NO_EXPIRY,
                      copy.topicId())));
        }
      }
    }
  }
}
