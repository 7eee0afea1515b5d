package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.stream.Stream;

/** Checks shared by the handlers of share groups and streams groups. */
final class GroupChecks {
  private GroupChecks() {}

  static void requireId(String groupId) {
    if (groupId.isEmpty()) {
      throw new RefusedException(ErrorCode.INVALID_GROUP_ID, "The group id is empty");
    }
  }

  /** Prevents a group description from revealing topics that the client may not describe. */
  static void requireSeen(Rights rights, Stream<String> topics) {
    if (!topics.distinct().allMatch(topic -> rights.cover(TOPIC, topic))) {
      throw new RefusedException(
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          "The group has topics that the client is not allowed to describe.");
    }
  }
}
