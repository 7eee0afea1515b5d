package io.barnabas.broker.handler.share;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Routes each partition of another broker's share state request to its share coordinator. */
record ShareStateCall(
    Call<?> call, HostedCoordinators<ShareCoordinator> coordinators, String groupId) {

  /**
   * Collects the results of all topics, in order. As in Kafka, an empty group id or a topic without
   * partitions gets no result.
   */
  <T, P, A, R> CompletionStage<List<R>> each(
      List<T> topics,
      Function<T, List<P>> partitions,
      BiFunction<T, P, CompletionStage<A>> ask,
      Function<T, Function<List<A>, R>> result) {
    return Stages.gather(
        topics.stream()
            .filter(it -> !groupId.isEmpty() && !partitions.apply(it).isEmpty())
            .toList(),
        topic ->
            Stages.gather(partitions.apply(topic), it -> ask.apply(topic, it))
                .thenApply(result.apply(topic)));
  }

  /**
   * Runs an operation at one partition's coordinator.
   *
   * @param refused builds a result from an error code and message
   */
  <R> CompletionStage<R> ask(
      Uuid topicId,
      int partition,
      BiFunction<ShareCoordinator, SharePartitionKey, Decision<R>> question,
      BiFunction<Short, @Nullable String, R> refused) {
    SharePartitionKey key = new SharePartitionKey(groupId, topicId, partition);
    return call.rights()
        .ifAllowedOnCluster(
            () -> coordinators.ask(call.shard(), key.toString(), it -> question.apply(it, key)))
        .exceptionally(Failure.explained(refused));
  }
}
