package io.barnabas.broker.cluster;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The way to the controller from any shard. */
public final class ControllerClient {
  private final Shard shard;
  private final ControllerLink controller;
  private final LeaderRedirects referrals;
  private volatile CreationReview review = _ -> CompletableFuture.completedStage(Map.of());

  /** Sees the topics that are to be created automatically, on the controller's shard. */
  @FunctionalInterface
  public interface CreationReview {
    /** Completes with the reasons why some must not be created yet, by name. */
    CompletionStage<Map<String, String>> refusals(List<CreatableTopic> topics);
  }

  /**
   * @param shard the controller's
   */
  public ControllerClient(Shard shard, ControllerLink controller) {
    this.shard = shard;
    this.controller = controller;
    this.referrals = new LeaderRedirects(shard.clock());
  }

  public LeaderRedirects referrals() {
    return referrals;
  }

  /** Whom the controller has probably elected in this broker's place, unknown to the image. */
  public OptionalInt presumedSuccessor(TopicImage topic, int partition) {
    return referrals.successorOf(topic, partition);
  }

  /**
   * Submits a command. The response comes back on the asking shard, when the command's records are
   * committed. Fails with {@link RefusedException}: NOT_CONTROLLER where another node leads or none
   * answers, and KAFKA_STORAGE_ERROR where the metadata can't be written.
   */
  public <R> CompletionStage<R> submit(Shard asker, Command<R> command) {
    return Stages.askLater(asker, shard, () -> controller.submit(command))
        .exceptionallyCompose(recovery(cause -> CompletableFuture.failedStage(told(cause))));
  }

  public void reviewAutoCreation(CreationReview next) {
    review = next;
  }

  /**
   * As {@link #submit}, for topics that a client needs and has not asked to create. Those that the
   * review refuses get UNKNOWN_TOPIC_OR_PARTITION.
   */
  public CompletionStage<List<CreatableTopicResult>> autoCreate(
      Shard asker, List<CreatableTopic> topics) {
    return Stages.ask(asker, shard, () -> review.refusals(topics))
        .thenCompose(
            refusals -> {
              List<CreatableTopicResult> results = new ArrayList<>();
              short unknown = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code();
              refusals.forEach(
                  (name, why) ->
                      results.add(
                          new CreatableTopicResult()
                              .name(name)
                              .errorCode(unknown)
                              .errorMessage(why)));
              var free = topics.stream().filter(it -> !refusals.containsKey(it.name())).toList();
              return (free.isEmpty()
                      ? Stages.done()
                      : submit(
                              asker,
                              new Command.CreateTopics(new CreateTopicsRequest().topics(free)))
                          .thenAccept(it -> results.addAll(it.topics())))
                  .thenApply(_ -> results);
            });
  }

  /** The leader epoch of a node that is a cluster by itself, else -1; on the asking shard. */
  public CompletionStage<Integer> epoch(Shard asker) {
    return Stages.ask(
        asker,
        shard,
        () ->
            CompletableFuture.completedStage(
                controller instanceof Controller own ? own.epoch() : -1));
  }

  /** A failure of the controller, as those hear it who have asked. */
  public static Throwable told(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    return switch (cause) {
      case NotLeaderException e -> refused(ErrorCode.NOT_CONTROLLER, e);
      case IOException e -> refused(ErrorCode.NOT_CONTROLLER, e);
      case MetadataStoreException e -> refused(ErrorCode.KAFKA_STORAGE_ERROR, e);
      case Throwable defect -> defect;
    };
  }

  private static RefusedException refused(ErrorCode error, Throwable cause) {
    return new RefusedException(error, String.valueOf(cause.getMessage()));
  }
}
