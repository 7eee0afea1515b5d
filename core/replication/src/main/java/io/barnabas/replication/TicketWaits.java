package io.barnabas.replication;

import io.barnabas.environment.Shard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** Serves the deprecated {@link Role#whenReadable} by subscriptions. One shard. */
final class TicketWaits {
  private final Map<Object, CompletableFuture<Long>> waits = new LinkedHashMap<>();

  /**
   * Completes with the readable offset once that is above the mark, or has moved.
   *
   * @param readable the offset up to which the ticket's reader can read
   */
  CompletionStage<Long> add(
      Object ticket, long mark, LongSupplier readable, DataWaiters waiters, Shard shard) {
    long seen = Math.min(mark, readable.getAsLong());
    CompletableFuture<Long> wait = new CompletableFuture<>();
    waits.put(ticket, wait);
    new Subscription() {
      void check() {
        if (readable.getAsLong() > seen && waits.remove(ticket, wait)) {
          wait.complete(readable.getAsLong());
        } else if (waits.containsValue(wait)) {
          waiters.arm(this);
        }
      }

      @Override
      protected void onNews() {
        shard.execute(this::check);
      }
    }.check();
    return wait;
  }

  void remove(Object ticket) {
    waits.remove(ticket);
  }

  void fail(RuntimeException why) {
    List<CompletableFuture<Long>> all = List.copyOf(waits.values());
    waits.clear();
    all.forEach(it -> it.completeExceptionally(why));
  }
}
