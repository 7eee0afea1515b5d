package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations on many partitions with one message per shard. Results that are ready together
 * also return in one message. Single-use, and confined to the calling shard.
 */
public final class PartitionBatch {
  private static final Trip[] NO_TRIPS = {};

  private final Partitions partitions;
  private final Shard asker;
  private final List<Trip> trips = new ArrayList<>();

  /** Indexed by shard. Empty until an operation targets another shard. */
  private @Nullable Trip[] byShard = NO_TRIPS;

  public PartitionBatch(Partitions partitions, Shard asker) {
    this.partitions = partitions;
    this.asker = asker;
  }

  /** Like {@link Partitions#ask}, but other shards receive the operation only on {@link #send}. */
  @SuppressWarnings("ReferenceEquality")
  public <R> CompletionStage<R> ask(TopicPartition partition, PartitionQuestion<R> question) {
    ShardPartitions owner = partitions.ownerOf(partition);
    return owner.shard() == asker
        ? owner.ask(partition, question)
        : tripTo(owner.shard()).add(() -> owner.ask(partition, question));
  }

  /**
   * Like {@link Partitions#askToAppend}, but other shards receive the operation only on {@link
   * #send}.
   */
  @SuppressWarnings("ReferenceEquality")
  public <R> CompletionStage<R> askToAppend(
      TopicPartition partition, long bytes, PartitionQuestion<R> question) {
    ShardPartitions owner = partitions.ownerOf(partition);
    // Defer local appends until the other shards' appends are sent, so that all shards validate in
    // parallel.
    return owner.shard() == asker && trips.isEmpty()
        ? owner.askToAppend(partition, bytes, question)
        : tripTo(owner.shard()).add(() -> owner.askToAppend(partition, bytes, question));
  }

  private Trip tripTo(Shard owner) {
    if (byShard.length == 0) {
      byShard = new Trip[partitions.shards().size()];
    }
    Trip trip = byShard[owner.index()];
    if (trip == null) {
      trip = new Trip(owner);
      byShard[owner.index()] = trip;
      trips.add(trip);
    }
    return trip;
  }

  /**
   * Runs a task on the shard that created this batch, in order with the results. Must be called on
   * {@code owner}.
   */
  @SuppressWarnings("ReferenceEquality")
  public void tellAsker(Shard owner, Runnable task) {
    if (owner == asker) {
      task.run();
    } else {
      Objects.requireNonNull(byShard[owner.index()]).collect(task);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  public void send() {
    Trip own = null;
    for (Trip trip : trips) {
      if (trip.owner == asker) {
        own = trip;
      } else {
        trip.owner.execute(trip);
      }
    }
    if (own != null) {
      own.run();
    }
  }

  /** The operations for one shard. Confined to that shard once sent. */
  private final class Trip implements Runnable {
    private final Shard owner;
    private final List<Runnable> questions = new ArrayList<>(2);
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
      try {
        questions.forEach(Runnable::run);
      } finally {
        isAsking = false;
        if (!answers.isEmpty()) {
          reply();
        }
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
