package io.barnabas.replication;

import io.barnabas.environment.Shard;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** Serves the deprecated {@link Role#whenReadable} by subscriptions. One shard. */
final class TicketWaits {
  /** Callers may count marks as bytes, so a record counts as more than any of them waits for. */
  private static final int MARK_BITS_PER_OFFSET = 21;

  /** Empty for good in a broker, which has one of these for each partition. */
  private Map<Object, CompletableFuture<Long>> waits = Collections.emptyMap();

  static long markOf(long offset) {
    return offset << MARK_BITS_PER_OFFSET;
  }

  /**
   * Completes with the mark of the readable offset once that is above the given one, or has moved.
   *
   * @param readable the offset up to which the ticket's reader can read
   */
  CompletionStage<Long> add(
      Object ticket, long mark, LongSupplier readable, DataWaiters waiters, Shard shard) {
    long seen = Math.min(mark, markOf(readable.getAsLong()));
    CompletableFuture<Long> wait = new CompletableFuture<>();
    waits = waits.isEmpty() ? new LinkedHashMap<>() : waits;
    waits.put(ticket, wait);
    new Subscription() {
      @SuppressWarnings("ReferenceEquality")
      boolean goesOn() {
        long reached = markOf(readable.getAsLong());
        if (reached > seen && waits.remove(ticket, wait)) {
          wait.complete(reached);
        }
        return waits.get(ticket) == wait;
      }

      void await() {
        if (goesOn()) {
          waiters.arm(this);
        }
      }

      @Override
      protected void onNews() {
        if (goesOn()) {
          shard.execute(this::await); // armed now, it would fire again in this signal
        }
      }
    }.await();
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
