package io.barnabas.broker.partition;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Asks many partitions with one message to each shard. Answers that are ready in the same turn come
 * back in one message. To be used once, on the asking shard.
 */
@Internal
public final class PartitionBatch {
  private final Partitions partitions;
  private final Shard asker;
  private final Map<Shard, Trip> trips = new LinkedHashMap<>();

  public PartitionBatch(Partitions partitions, Shard asker) {
    this.partitions = partitions;
    this.asker = asker;
  }

  /** As {@link Partitions#ask}; other shards get the question with {@link #send}. */
  @SuppressWarnings("ReferenceEquality")
  public <R> CompletionStage<R> ask(TopicPartition partition, PartitionQuestion<R> question) {
    ShardPartitions owner = partitions.ownerOf(partition);
    return owner.shard() == asker
        ? owner.ask(partition, question)
        : trips.computeIfAbsent(owner.shard(), Trip::new).add(() -> owner.ask(partition, question));
  }

  /** As {@link Partitions#askToAppend}; other shards get the question with {@link #send}. */
  @SuppressWarnings("ReferenceEquality")
  public <R> CompletionStage<R> askToAppend(
      TopicPartition partition, long bytes, PartitionQuestion<R> question) {
    ShardPartitions owner = partitions.ownerOf(partition);
    // Appends here wait until the others are sent, so that all shards validate at the same time.
    return owner.shard() == asker && trips.isEmpty()
        ? owner.askToAppend(partition, bytes, question)
        : trips
            .computeIfAbsent(owner.shard(), Trip::new)
            .add(() -> owner.askToAppend(partition, bytes, question));
  }

  /**
   * Runs a task on the asking shard, in order with the answers. Called on a shard that was asked.
   */
  @SuppressWarnings("ReferenceEquality")
  public void tellAsker(Shard owner, Runnable task) {
    if (owner == asker) {
      task.run();
    } else {
      Objects.requireNonNull(trips.get(owner)).collect(task);
    }
  }

  public void send() {
    Trip own = trips.remove(asker);
    trips.forEach((owner, trip) -> owner.execute(trip));
    if (own != null) {
      own.run();
    }
  }

  /** Belongs to the other shard from when it is sent. */
  private final class Trip implements Runnable {
    private final Shard owner;
    private final List<Runnable> questions = new ArrayList<>();
    private List<Runnable> answers = new ArrayList<>();
    private boolean isAsking;

    Trip(Shard owner) {
      this.owner = owner;
    }

    <R> CompletionStage<R> add(Supplier<CompletionStage<R>> question) {
      CompletableFuture<R> answer = new CompletableFuture<>();
      Stages.Callback<R> onDone =
          (result, failure) -> tellAsker(owner, () -> Stages.complete(answer, result, failure));
      questions.add(() -> Stages.whenDone(Stages.attempt(question), onDone));
      return answer;
    }

    @Override
    public void run() {
      isAsking = true;
      questions.forEach(Runnable::run);
      isAsking = false;
      if (!answers.isEmpty()) {
        reply();
      }
    }

    private void collect(Runnable answer) {
      if (answers.isEmpty() && !isAsking) {
        owner.execute(this::reply);
      }
      answers.add(answer);
    }

    private void reply() {
      List<Runnable> ready = answers;
      answers = new ArrayList<>();
      asker.execute(() -> ready.forEach(Runnable::run));
    }
  }
}
