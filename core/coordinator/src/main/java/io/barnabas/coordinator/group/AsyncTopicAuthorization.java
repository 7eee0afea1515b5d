package io.barnabas.coordinator.group;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * A {@link Requester#seesTopic} whose authorization is asynchronous. The synchronous {@link #test}
 * denies every topic.
 */
public interface AsyncTopicAuthorization extends Predicate<String> {
  /** Completes on the coordinator's shard with the authorized topics. */
  CompletionStage<Set<String>> among(Set<String> topics);

  @Override
  default boolean test(String topic) {
    return false;
  }
}
