package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records and the answer of one commit, as they are put together partition by partition. */
final class OffsetCommitDraft {
  private static final short FIRST_VERSION_WITH_TOPIC_IDS = 10;

  /** Of a request that leaves retention to the broker. */
  private static final long BROKERS_RETENTION = -1;

  /** Of a partition in version 1 that leaves the time of the commit to the broker. */
  private static final long BROKERS_TIME = -1;

  private final OffsetCommitRequest request;
  private final boolean byTopicId;
  private final boolean isTransactional;
  private final CommittedOffsets offsets;
  private final TopicCatalog catalog;
  private final int metadataMaxChars;
  private final long nowMs;
  private final List<CoordinatorRecord> records = new ArrayList<>();

  OffsetCommitDraft(
      OffsetCommitRequest request,
      short apiVersion,
      boolean isTransactional,
      OffsetCommits commits) {
    this.request = request;
    this.byTopicId = apiVersion >= FIRST_VERSION_WITH_TOPIC_IDS;
    this.isTransactional = isTransactional;
    this.offsets = commits.offsets();
    this.catalog = commits.topics().get();
    this.metadataMaxChars = commits.config().metadataMaxChars();
    this.nowMs = commits.context().clock().stampMs();
  }

  /**
   * Commits what can be committed.
   *
   * @throws RefusedException what the check says to any of the partitions: nothing is committed
   */
  Decision<OffsetCommitResponse> decide(PartitionCommitCheck check) {
    OffsetCommitResponse answer = answer((topic, partition) -> commit(check, topic, partition));
    return Decision.of(records, answer);
  }

  /** Commits nothing; a partition that is not there is still told so. */
  Decision<OffsetCommitResponse> refuse(ErrorCode refusal) {
    return Decision.answer(answer((_, _) -> refusal));
  }

  /** What becomes of a partition that is there. */
  private interface Verdict {
    ErrorCode of(Topic topic, OffsetCommitRequestPartition partition);
  }

  private OffsetCommitResponse answer(Verdict verdict) {
    List<OffsetCommitResponseTopic> answers = new ArrayList<>(request.topics().size());
    for (OffsetCommitRequestTopic topic : request.topics()) {
      answers.add(answer(topic, verdict));
    }
    return new OffsetCommitResponse().topics(answers);
  }

  private OffsetCommitResponseTopic answer(OffsetCommitRequestTopic asked, Verdict verdict) {
    Topic topic = byTopicId ? catalog.find(asked.topicId()) : catalog.find(asked.name());
    List<OffsetCommitResponsePartition> answers = new ArrayList<>(asked.partitions().size());
    for (OffsetCommitRequestPartition partition : asked.partitions()) {
      int index = partition.partitionIndex();
      ErrorCode error =
          topic != null && index >= 0 && index < topic.partitionCount()
              ? verdict.of(topic, partition)
              : unknown(topic);
      answers.add(
          new OffsetCommitResponsePartition().partitionIndex(index).errorCode(error.code()));
    }
    return new OffsetCommitResponseTopic()
        .name(asked.name())
        .topicId(asked.topicId())
        .partitions(answers);
  }

  private ErrorCode unknown(@Nullable Topic topic) {
    return byTopicId && topic == null
        ? ErrorCode.UNKNOWN_TOPIC_ID
        : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }

  private ErrorCode commit(
      PartitionCommitCheck check, Topic topic, OffsetCommitRequestPartition partition) {
    String metadata = partition.committedMetadata();
    if (metadata != null && metadata.length() > metadataMaxChars) {
      return ErrorCode.OFFSET_METADATA_TOO_LARGE;
    }
    check.check(topic.name(), partition.partitionIndex());
    records.add(record(topic, partition));
    return ErrorCode.NONE;
  }

  /** The topic's id is noted even if the client gave its name only: the name may come again. */
  private CoordinatorRecord record(Topic topic, OffsetCommitRequestPartition partition) {
    String metadata = partition.committedMetadata();
    CommittedOffset offset =
        new CommittedOffset(
            partition.committedOffset(),
            partition.committedLeaderEpoch(),
            metadata == null ? "" : metadata,
            commitTimestampMs(topic, partition),
            markOrExpiry(topic, partition),
            topic.id());
    return OffsetRecords.commit(
        request.groupId(), topic.name(), partition.partitionIndex(), offset);
  }

  /** A consumer that found no offset may have begun at the end, and a tool has read nothing. */
  private long markOrExpiry(Topic topic, OffsetCommitRequestPartition partition) {
    TopicCatalog.Mirror mirror = topic.mirror();
    if (mirror == null || !mirror.isFollowing()) {
      return expireTimestampMs();
    }
    var place = new OffsetPlace(request.groupId(), topic.name(), partition.partitionIndex());
    CommittedOffset before = offsets.find(place);
    long offset = partition.committedOffset();
    if (before == null || before.offset() < 0 || !before.mayBeOf(topic.id())) {
      return offset > 0 ? CommittedOffset.JUMP : expireTimestampMs();
    }
    if (before.isMarked()) {
      // After a reset to an earlier offset, it is unknown again where the next consumer begins.
      return offset >= before.readFrom() ? before.expireTimestampMs() : CommittedOffset.JUMP;
    }
    // No copy is stored under a member. A consumer that assigns itself may have begun before it.
    boolean hasReadOn =
        !request.memberId().isEmpty()
            || ((isTransactional || partition.committedLeaderEpoch() >= 0)
                && (before.isLocalIn(mirror) || offsets.wasFetched(place)));
    return hasReadOn || offset <= before.offset() ? expireTimestampMs() : CommittedOffset.JUMP;
  }

  /** In a mirror the time tells a local commit, also if this clock is behind the controller's. */
  private long commitTimestampMs(Topic topic, OffsetCommitRequestPartition partition) {
    long timeMs = partition.commitTimestamp() == BROKERS_TIME ? nowMs : partition.commitTimestamp();
    TopicCatalog.Mirror mirror = topic.mirror();
    return mirror != null && mirror.isFollowing() ? Math.max(timeMs, mirror.sinceMs() + 1) : timeMs;
  }

  private long expireTimestampMs() {
    return request.retentionTimeMs() == BROKERS_RETENTION
        ? CommittedOffset.NO_EXPIRY
        : nowMs + request.retentionTimeMs();
  }
}
