package io.barnabas.replication.remote;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Lets so many pieces of work run at a time, in order of arrival. One shard. */
final class Permits {
  private final Shard shard;
  private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
  private int free;

  Permits(Shard shard, int count) {
    this.shard = shard;
    this.free = count;
  }

  CompletionStage<Void> acquire() {
    if (free > 0) {
      free--;
      return Stages.done();
    }
    CompletableFuture<Void> turn = new CompletableFuture<>();
    waiting.add(turn);
    return turn;
  }

  void release() {
    CompletableFuture<Void> next = waiting.poll();
    if (next == null) {
      free++;
    } else {
      shard.execute(() -> next.complete(null));
    }
  }
}
