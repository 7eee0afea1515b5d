package io.barnabas.broker.handler.group;

import static io.barnabas.metadata.acl.Operation.DESCRIBE;
import static io.barnabas.metadata.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.partition.Failure;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the handlers of share and streams groups check alike. */
final class GroupChecks {
  private GroupChecks() {}

  static void requireId(String groupId) {
    if (groupId.isEmpty()) {
      throw new RefusedException(ErrorCode.INVALID_GROUP_ID, "The group id is empty");
    }
  }

  /** A group is no way to learn of topics that the client may not see. */
  static void requireSeen(Rights rights, Stream<String> topics) {
    if (!topics.distinct().allMatch(topic -> rights.cover(DESCRIBE, TOPIC, topic))) {
      throw new RefusedException(
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          "The group has topics that the client is not allowed to describe.");
    }
  }

  /** Turns a failure into a response with its error code and message. */
  static <T> Function<Throwable, T> refusal(Refusal<T> response) {
    return failure -> {
      Failure told = Failure.of(failure);
      return response.of(told.error().code(), told.message());
    };
  }

  interface Refusal<T> {
    T of(short errorCode, @Nullable String message);
  }
}
