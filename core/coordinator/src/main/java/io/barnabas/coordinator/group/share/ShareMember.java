package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.Requester;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.EpochMember;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A member of a share group. Immutable.
 *
 * @param previousEpoch still accepted in heartbeats, in case the response with the new epoch was
 *     lost
 */
record ShareMember(
    String memberId, Metadata metadata, int epoch, int previousEpoch, Assignment assigned)
    implements EpochMember {
  /** The metadata that the member reports in its heartbeats. */
  record Metadata(
      @Nullable String rackId, String clientId, String clientHost, SortedSet<String> topics) {}

  static ShareMember joining(String memberId) {
    return new ShareMember(
        memberId,
        new Metadata(null, "", "", Collections.emptySortedSet()),
        0,
        -1,
        Assignment.EMPTY);
  }

  ShareMember with(Metadata newMetadata) {
    return new ShareMember(memberId, newMetadata, epoch, previousEpoch, assigned);
  }

  ShareMember with(int newEpoch, int newPreviousEpoch, Assignment newAssigned) {
    return new ShareMember(memberId, metadata, newEpoch, newPreviousEpoch, newAssigned);
  }

  /** Fields that the heartbeat omits keep their values. */
  ShareMember updatedBy(ShareGroupHeartbeatRequest request, Requester requester) {
    List<String> topics = request.subscribedTopicNames();
    return with(
        new Metadata(
            request.rackId() == null ? metadata.rackId() : request.rackId(),
            requester.clientId(),
            requester.clientHost(),
            topics == null ? metadata.topics() : new TreeSet<>(topics)));
  }

  /** Includes the member's timer and its entries in the group's indexes. */
  long heapBytes() {
    return 640
        + 2 * HeapAccount.bytesOf(memberId)
        + HeapAccount.bytesOf(metadata.rackId())
        + HeapAccount.bytesOf(metadata.clientId())
        + HeapAccount.bytesOf(metadata.clientHost())
        + HeapAccount.bytesOfNames(metadata.topics())
        + assigned.heapBytes();
  }
}
