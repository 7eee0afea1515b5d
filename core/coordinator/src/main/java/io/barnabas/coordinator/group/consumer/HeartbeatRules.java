package io.barnabas.coordinator.group.consumer;

import static io.barnabas.coordinator.group.member.MemberErrors.invalid;

import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import org.jspecify.annotations.Nullable;

/** Validates heartbeats, whatever the group (KIP-848, and KIP-1082 for version 1). */
record HeartbeatRules(TargetAssigner assigner) {
  /** From here on clients make their member ids themselves. */
  private static final short CLIENT_MADE_IDS = 1;

  /**
   * @throws RefusedException INVALID_REQUEST or UNSUPPORTED_ASSIGNOR
   */
  void check(ConsumerGroupHeartbeatRequest request, short version) {
    int epoch = request.memberEpoch();
    if ((version >= CLIENT_MADE_IDS || epoch != 0) && request.memberId().isEmpty()) {
      throw invalid("the member id must not be empty");
    }
    if (request.groupId().isEmpty()) {
      throw invalid("the group id must not be empty");
    }
    MemberErrors.requireNotBlank(request.instanceId(), "instance");
    MemberErrors.requireNotBlank(request.rackId(), "rack");
    if (epoch == 0) {
      checkJoin(request);
    } else if (epoch == CurrentAssignment.STATIC_LEFT && request.instanceId() == null) {
      throw invalid("only a member with an instance id can leave for a while");
    } else if (epoch < CurrentAssignment.STATIC_LEFT) {
      throw invalid("there is no member epoch " + epoch);
    }
    checkAssignor(request.serverAssignor());
  }

  private static void checkJoin(ConsumerGroupHeartbeatRequest request) {
    if (request.rebalanceTimeoutMs() == -1) {
      throw invalid("a joining member must set its rebalance timeout");
    }
    if (request.topicPartitions() == null || !request.topicPartitions().isEmpty()) {
      throw invalid("who joins must own no partitions, and say so");
    }
    if (request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null) {
      throw invalid("who joins must subscribe to topics, by names or by a regular expression");
    }
  }

  private void checkAssignor(@Nullable String name) {
    if (name != null && !assigner.has(name)) {
      throw new RefusedException(
          ErrorCode.UNSUPPORTED_ASSIGNOR,
          "there is no assignor " + name + "; there are " + String.join(", ", assigner.names()));
    }
  }
}
