package io.barnabas.broker.coordinator;

import io.barnabas.broker.partition.PartitionListener;
import io.barnabas.coordinator.runtime.CoordinatorRuntime;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateMachine;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.PartitionLeader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The coordinators of one kind on one shard: one for each partition of their topic that is led
 * there, from when its log is open until it goes away. To be used on the shard.
 */
public final class ShardCoordinators<S extends StateMachine> implements PartitionListener {
  private final Shard shard;
  private final String topic;
  private final Function<PartitionLeader, CoordinatorRuntime<S>> factory;
  private final Map<Integer, CoordinatorRuntime<S>> runtimes = new TreeMap<>();
  private final Set<Integer> unopened = new HashSet<>();

  /**
   * @param topic the name of their topic
   * @param factory makes what runs the coordinator of a partition, not loaded yet
   */
  public ShardCoordinators(
      Shard shard, String topic, Function<PartitionLeader, CoordinatorRuntime<S>> factory) {
    this.shard = shard;
    this.topic = topic;
    this.factory = factory;
  }

  Shard shard() {
    return shard;
  }

  @Override
  public void onElected(TopicPartition partition) {
    if (isOurs(partition)) {
      unopened.add(partition.partition());
    }
  }

  @Override
  public void onLed(PartitionLeader leader) {
    TopicPartition partition = leader.log().topicPartition();
    if (isOurs(partition) && unopened.remove(partition.partition())) {
      CoordinatorRuntime<S> runtime = factory.apply(leader);
      runtimes.put(partition.partition(), runtime);
      runtime.load();
    }
  }

  @Override
  public void onEnded(TopicPartition partition) {
    if (isOurs(partition)) {
      unopened.remove(partition.partition());
      CoordinatorRuntime<S> runtime = runtimes.remove(partition.partition());
      if (runtime != null) {
        runtime.unload();
      }
    }
  }

  private boolean isOurs(TopicPartition partition) {
    return partition.topic().equals(topic);
  }

  /** Asks what runs the coordinator of a partition. */
  <T> CompletionStage<T> ask(
      int partition, Function<CoordinatorRuntime<S>, CompletionStage<T>> question) {
    CoordinatorRuntime<S> runtime = runtimes.get(partition);
    if (runtime != null) {
      return question.apply(runtime);
    }
    return unopened.contains(partition)
        ? refused(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, partition, " is being opened")
        : refused(ErrorCode.NOT_COORDINATOR, partition, " is not on this broker");
  }

  private <T> CompletionStage<T> refused(ErrorCode error, int partition, String why) {
    return CompletableFuture.failedStage(
        new RefusedException(error, topic + "-" + partition + why));
  }

  /** Asks all coordinators here; fails if one of them does. */
  <T> CompletionStage<List<T>> askAll(Function<S, Decision<T>> question) {
    List<CompletionStage<T>> answers = new ArrayList<>();
    for (int partition : unopened) {
      answers.add(ask(partition, runtime -> runtime.ask(question)));
    }
    for (CoordinatorRuntime<S> runtime : runtimes.values()) {
      answers.add(runtime.ask(question).exceptionallyCompose(Stages.recovery(this::retryHere)));
    }
    return Stages.gather(answers);
  }

  /** A request for all coordinators of a broker has no other to go to: clients would give up. */
  private <T> CompletionStage<T> retryHere(Throwable failure) {
    return CompletableFuture.failedStage(
        failure instanceof RefusedException refusal && refusal.error() == ErrorCode.NOT_COORDINATOR
            ? new RefusedException(
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, String.valueOf(refusal.getMessage()))
            : failure);
  }

  CoordinatorCensus<S> census() {
    List<S> active = runtimes.values().stream().flatMap(it -> it.loaded().stream()).toList();
    int failed = (int) runtimes.values().stream().filter(CoordinatorRuntime::hasFailed).count();
    return new CoordinatorCensus<>(
        active, unopened.size() + runtimes.size() - active.size() - failed, failed);
  }

  /** Tells those that are loaded. */
  void tellAll(Consumer<S> message) {
    runtimes.values().forEach(runtime -> runtime.tell(message));
  }

  /** Ends all of them; those who wait are answered. */
  void unload() {
    unopened.clear();
    List.copyOf(runtimes.values()).forEach(CoordinatorRuntime::unload);
    runtimes.clear();
  }
}
