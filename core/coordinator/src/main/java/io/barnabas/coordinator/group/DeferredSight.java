package io.barnabas.coordinator.group;

import io.barnabas.environment.Internal;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** A {@link Requester#seesTopic} that has to ask somebody else. Unasked, it shows nothing. */
@Internal
public interface DeferredSight extends Predicate<String> {
  /** Completes on the coordinator's shard with the topics that may be seen. */
  CompletionStage<Set<String>> among(Set<String> topics);

  @Override
  default boolean test(String topic) {
    return false;
  }
}
