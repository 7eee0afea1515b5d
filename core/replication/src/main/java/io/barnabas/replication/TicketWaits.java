package io.barnabas.replication;

import io.barnabas.environment.Shard;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Implements the deprecated {@link Role#whenReadable} with subscriptions. Confined to one shard.
 */
final class TicketWaits {
  /**
   * Callers may treat marks as byte counts, so one record must exceed any caller's minimum size.
   */
  private static final int MARK_BITS_PER_OFFSET = 21;

  /** Allocated lazily, because a broker has an instance per partition and never uses it. */
  private Map<Object, CompletableFuture<Long>> waits = Collections.emptyMap();

  static long markOf(long offset) {
    return offset << MARK_BITS_PER_OFFSET;
  }

  /**
   * Completes with the readable offset's mark once it exceeds {@code mark}, or advances.
   *
   * @param readable supplies the offset up to which the ticket's reader can read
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
          shard.execute(this::await); // re-arming now would fire again within the same signal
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
