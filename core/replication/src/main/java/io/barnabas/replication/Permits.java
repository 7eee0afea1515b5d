package io.barnabas.replication;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Lets so many pieces of work run at a time, in order of arrival. One shard. */
@Internal
public final class Permits {
  private final Shard shard;
  private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
  private int free;

  public Permits(Shard shard, int count) {
    this.shard = shard;
    this.free = count;
  }

  /** Starts the work in its turn, which ends with the work, however that ends. */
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

  /** As {@link #run}, for any shard. The work runs on that shard, and completes there. */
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
