package io.barnabas.replication;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** An asynchronous semaphore that runs work in order of arrival. Confined to one shard. */
public final class Permits {
  private final Shard shard;
  private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
  private int free;

  public Permits(Shard shard, int count) {
    this.shard = shard;
    this.free = count;
  }

  /** Runs the work once a permit is free, and releases the permit when it succeeds or fails. */
  public <T> CompletionStage<T> run(Supplier<CompletionStage<T>> work) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    if (free > 0) {
      free--;
      turn.complete(null);
    } else {
      waiting.add(turn);
    }
    return turn.thenCompose(_ -> work.get()).whenComplete((_, _) -> release());
  }

  /** Like {@link #run}, but callable from any shard. The work runs and completes on that shard. */
  public <T> CompletionStage<T> runOn(Shard asker, Supplier<CompletionStage<T>> work) {
    return Stages.ask(asker, shard, () -> run(() -> Stages.ask(shard, asker, work)));
  }

  private void release() {
    CompletableFuture<Void> next = waiting.poll();
    if (next == null) {
      free++;
    } else {
      shard.execute(() -> next.complete(null));
    }
  }
}
