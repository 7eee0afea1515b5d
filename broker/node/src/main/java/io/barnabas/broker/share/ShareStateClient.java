package io.barnabas.broker.share;

import static io.barnabas.broker.share.ShareStateMessages.only;
import static io.barnabas.broker.share.ShareStateMessages.requireSuccess;
import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareState;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.coordinator.share.state.ShareStateStore;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DeleteShareGroupStateResponse;
import io.barnabas.protocol.message.InitializeShareGroupStateResponse;
import io.barnabas.protocol.message.ReadShareGroupStateResponse;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryResponse;
import io.barnabas.protocol.message.WriteShareGroupStateResponse;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Routes one shard's share state requests to the right share coordinator, on this broker or
 * another.
 */
final class ShareStateClient implements ShareStateStore, ShareStateAdmin {
  private static final Backoff RETRY = new Backoff(20, 250);
  private static final long PATIENCE_MS = 5_000;

  /**
   * UNKNOWN_TOPIC_OR_PARTITION is retried because the coordinator's metadata may be behind this
   * broker's.
   */
  private static final Set<ErrorCode> RETRIED =
      Set.of(
          ErrorCode.NOT_COORDINATOR,
          ErrorCode.COORDINATOR_NOT_AVAILABLE,
          ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
          ErrorCode.NETWORK_EXCEPTION,
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

  private final Shard shard;
  private final Tasks tasks;
  private final HostedCoordinators<ShareCoordinator> own;
  private final OtherBrokers others;
  private final TopicCreation topics;
  private final Supplier<ClusterImage> image;

  ShareStateClient(
      Shard shard,
      HostedCoordinators<ShareCoordinator> own,
      OtherBrokers others,
      TopicCreation topics,
      Supplier<ClusterImage> image) {
    this.shard = shard;
    this.tasks = new Tasks(shard);
    this.own = own;
    this.others = others;
    this.topics = topics;
    this.image = image;
  }

  @Override
  public CompletionStage<ShareState> read(SharePartitionKey key, int leaderEpoch) {
    return route(
        key,
        coordinator -> coordinator.read(key, leaderEpoch),
        () -> ShareStateMessages.read(key, leaderEpoch),
        ReadShareGroupStateResponse.class,
        response -> {
          var result = only(only(response.results()).partitions());
          requireSuccess(result.errorCode(), result.errorMessage());
          return ShareStateMessages.stateOf(result, leaderEpoch);
        });
  }

  @Override
  public CompletionStage<Void> write(SharePartitionKey key, ShareState write) {
    return route(
        key,
        coordinator -> coordinator.write(key, write),
        () -> ShareStateMessages.write(key, write),
        WriteShareGroupStateResponse.class,
        response -> {
          var result = only(only(response.results()).partitions());
          requireSuccess(result.errorCode(), result.errorMessage());
          return null;
        });
  }

  @Override
  public CompletionStage<ShareStateSummary> readSummary(SharePartitionKey key) {
    return route(
        key,
        coordinator -> coordinator.summarize(key),
        () -> ShareStateMessages.summarize(key),
        ReadShareGroupStateSummaryResponse.class,
        response -> {
          var result = only(only(response.results()).partitions());
          requireSuccess(result.errorCode(), result.errorMessage());
          return new ShareStateSummary(
              result.stateEpoch(),
              result.leaderEpoch(),
              result.startOffset(),
              result.deliveryCompleteCount());
        });
  }

  @Override
  public CompletionStage<ShareStateSummary> summarize(SharePartitionKey key) {
    return patiently(key, () -> readSummary(key));
  }

  @Override
  public CompletionStage<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset) {
    return patiently(
        key,
        () ->
            route(
                key,
                coordinator -> coordinator.initialize(key, stateEpoch, startOffset),
                () -> ShareStateMessages.initialize(key, stateEpoch, startOffset),
                InitializeShareGroupStateResponse.class,
                response -> {
                  var result = only(only(response.results()).partitions());
                  requireSuccess(result.errorCode(), result.errorMessage());
                  return null;
                }));
  }

  @Override
  public CompletionStage<Void> delete(SharePartitionKey key) {
    return patiently(
        key,
        () ->
            route(
                key,
                coordinator -> coordinator.delete(key),
                () -> ShareStateMessages.delete(key),
                DeleteShareGroupStateResponse.class,
                response -> {
                  var result = only(only(response.results()).partitions());
                  requireSuccess(result.errorCode(), result.errorMessage());
                  return null;
                }));
  }

  private <T, R extends Message> CompletionStage<T> route(
      SharePartitionKey key,
      Function<ShareCoordinator, Decision<T>> question,
      Supplier<Message> request,
      Class<R> responseType,
      Function<R, T> result) {
    if (image.get().topics().find(InternalTopics.SHARE_STATE) == null) {
      return topics
          .create(own.topic().creatable(image.get()))
          .handle(
              outcome(
                  (_, failure) -> {
                    String why =
                        failure == null
                            ? "is being created"
                            : "can't be created: " + Failure.of(failure).message();
                    throw new RefusedException(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        InternalTopics.SHARE_STATE + " " + why);
                  }));
    }
    String id = key.toString();
    OptionalInt broker =
        others.leaderOf(new TopicPartition(InternalTopics.SHARE_STATE, own.partitionOf(id)));
    return broker.isEmpty()
        ? own.ask(shard, id, question)
        : others.ask(shard, broker.getAsInt(), request.get(), responseType).thenApply(result);
  }

  private <T> CompletionStage<T> patiently(
      SharePartitionKey key, Supplier<CompletionStage<T>> call) {
    return tasks.retry(
        "share state administration", RETRY, PATIENCE_MS, it -> isRetried(key, it), call);
  }

  private boolean isRetried(SharePartitionKey key, Throwable failure) {
    TopicImage topic = image.get().topics().find(key.topicId());
    return topic != null
        && topic.partition(key.partition()) != null
        && failure instanceof RefusedException refusal
        && RETRIED.contains(refusal.error());
  }
}
