package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.barnabas.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.barnabas.protocol.message.OffsetDeleteResponse;
import io.barnabas.protocol.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.barnabas.protocol.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Deletes single offsets of a group (KIP-496). */
record OffsetDeletions(
    CommittedOffsets offsets,
    PendingOffsets pending,
    KnownGroups groups,
    Supplier<TopicCatalog> topics) {
  /**
   * Deletes what is there; the rest is not an error.
   *
   * @throws RefusedException INVALID_GROUP_ID, GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP
   */
  Decision<OffsetDeleteResponse> decide(OffsetDeleteRequest request) {
    if (request.groupId().isEmpty()) {
      throw new RefusedException(ErrorCode.INVALID_GROUP_ID, "The group id is empty");
    }
    Group group = groups.require(request.groupId());
    group.validateOffsetDelete();
    groups.linger(group.groupId());
    List<CoordinatorRecord> records = new ArrayList<>();
    List<OffsetDeleteResponseTopic> answers =
        request.topics().stream().map(topic -> delete(group, topic, records)).toList();
    return Decision.of(records, new OffsetDeleteResponse().topics(answers));
  }

  private OffsetDeleteResponseTopic delete(
      Group group, OffsetDeleteRequestTopic asked, List<CoordinatorRecord> records) {
    Topic topic = topics.get().find(asked.name());
    boolean inUse = group.isSubscribedTo(asked.name());
    List<OffsetDeleteResponsePartition> answers = new ArrayList<>(asked.partitions().size());
    for (OffsetDeleteRequestPartition asking : asked.partitions()) {
      int partition = asking.partitionIndex();
      ErrorCode error = error(topic, partition, inUse);
      if (error == ErrorCode.NONE
          && hasOffset(new OffsetPlace(group.groupId(), asked.name(), partition))) {
        records.add(OffsetRecords.tombstone(group.groupId(), asked.name(), partition));
      }
      answers.add(
          new OffsetDeleteResponsePartition().partitionIndex(partition).errorCode(error.code()));
    }
    return new OffsetDeleteResponseTopic().name(asked.name()).partitions(answers);
  }

  private static ErrorCode error(@Nullable Topic topic, int partition, boolean inUse) {
    if (topic == null || partition < 0 || partition >= topic.partitionCount()) {
      return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    return inUse ? ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC : ErrorCode.NONE;
  }

  private boolean hasOffset(OffsetPlace place) {
    return offsets.find(place) != null || pending.contains(place);
  }
}
