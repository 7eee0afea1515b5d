package io.barnabas.broker.coordinator;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorRuntime;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateMachine;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.record.TransactionMarker;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The coordinators of one kind on this broker, and the way to them from any shard. Answers come
 * back on the asking shard. Questions fail with {@link io.barnabas.protocol.RefusedException}:
 * NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, or what the coordinator
 * says. Immutable; any shard may ask.
 */
public final class HostedCoordinators<S extends StateMachine> {
  private final CoordinatorTopic topic;
  private final Supplier<ClusterImage> image;
  private final Partitions partitions;
  private final List<ShardCoordinators<S>> shards;

  /**
   * Begins to coordinate on the partitions that are led here and will be.
   *
   * @param shards in the order of their indexes
   */
  public HostedCoordinators(
      CoordinatorTopic topic,
      Supplier<ClusterImage> image,
      Partitions partitions,
      List<ShardCoordinators<S>> shards) {
    this.topic = topic;
    this.image = image;
    this.partitions = partitions;
    this.shards = List.copyOf(shards);
    partitions.orderAll(owner -> owner.follow(this.shards.get(owner.shard().index())));
  }

  public CoordinatorTopic topic() {
    return topic;
  }

  /** To be called on that shard. Unlike a question it waits for no commit. */
  public CoordinatorCensus<S> census(Shard shard) {
    return shards.get(shard.index()).census();
  }

  /** The partition that a group or transactional id belongs to. */
  public int partitionOf(String id) {
    return topic.partitionOf(id, image.get());
  }

  /** Asks the coordinator of a group or transactional id. */
  public <T> CompletionStage<T> ask(Shard asker, String id, Function<S, Decision<T>> question) {
    return onPartition(asker, partitionOf(id), runtime -> runtime.ask(question));
  }

  /** Asks the coordinator of a partition of their topic. */
  public <T> CompletionStage<T> askPartition(
      Shard asker, int partition, Function<S, Decision<T>> question) {
    return onPartition(asker, partition, runtime -> runtime.ask(question));
  }

  /** See {@link CoordinatorRuntime#askAsMember}. */
  public <T> CompletionStage<T> askAsMember(
      Shard asker, String groupId, Function<S, Decision<T>> question) {
    return onPartition(asker, partitionOf(groupId), runtime -> runtime.askAsMember(question));
  }

  /** As {@link #askAsMember}, if the client has its API's permission on the group. */
  public <T> CompletionStage<T> askForMember(
      Call<?> call, String groupId, Function<S, Decision<T>> question) {
    return call.rights()
        .ifAllowed(ResourceType.GROUP, groupId, () -> askAsMember(call.shard(), groupId, question));
  }

  /** Asks for a client that has its API's permission on the group or transactional id. */
  public <T> CompletionStage<T> askFor(
      Call<?> call, ResourceType type, String id, Function<S, Decision<T>> question) {
    return askFor(call, call.rights().operationOn(type), type, id, question);
  }

  /** Asks for a client, if it may do that to the group or transactional id. */
  public <T> CompletionStage<T> askFor(
      Call<?> call,
      Operation operation,
      ResourceType type,
      String id,
      Function<S, Decision<T>> question) {
    return call.rights().ifAllowed(operation, type, id, () -> ask(call.shard(), id, question));
  }

  /**
   * See {@link CoordinatorRuntime#askInTransaction}.
   *
   * @param confirmation is given the shard on which it is to complete
   */
  public <T> CompletionStage<T> askInTransaction(
      Shard asker,
      String id,
      ProducerIdentity producer,
      Function<Shard, CompletionStage<Void>> confirmation,
      Function<S, Decision<T>> question) {
    int partition = partitionOf(id);
    Shard owner = ownerOf(partition);
    return onPartition(
        asker,
        partition,
        runtime -> runtime.askInTransaction(producer, () -> confirmation.apply(owner), question));
  }

  /** See {@link CoordinatorRuntime#endTransaction}. */
  public CompletionStage<Void> endTransaction(
      Shard asker, int partition, TransactionMarker marker) {
    return onPartition(asker, partition, runtime -> runtime.endTransaction(marker));
  }

  /** The shard of the coordinator of a group or transactional id. */
  public Shard shardOf(String id) {
    return ownerOf(partitionOf(id));
  }

  private Shard ownerOf(int partition) {
    return partitions.shardOf(new TopicPartition(topic.name(), partition));
  }

  private <T> CompletionStage<T> onPartition(
      Shard asker, int partition, Function<CoordinatorRuntime<S>, CompletionStage<T>> question) {
    Shard owner = ownerOf(partition);
    ShardCoordinators<S> coordinators = shards.get(owner.index());
    return Stages.ask(asker, owner, () -> coordinators.ask(partition, question));
  }

  /**
   * Asks all coordinators on this broker, loading ones too; completes with their answers when the
   * last has answered, and fails if one fails.
   */
  public <T> CompletionStage<List<T>> askAll(Shard asker, Function<S, Decision<T>> question) {
    return Stages.gather(shards, it -> Stages.ask(asker, it.shard(), () -> it.askAll(question)))
        .thenApply(answers -> answers.stream().flatMap(List::stream).toList());
  }

  /** Tells all coordinators something that no record says, loading ones as soon as they can. */
  public void tellAll(Consumer<S> message) {
    shards.forEach(owner -> owner.shard().execute(() -> owner.tellAll(message)));
  }

  /** Ends all coordinators; completes on the asking shard when all who waited are answered. */
  public CompletionStage<Void> stop(Shard asker) {
    return Stages.all(
        shards,
        coordinators ->
            Stages.askLater(
                asker, coordinators.shard(), () -> Stages.done().thenRun(coordinators::unload)));
  }
}
