package io.barnabas.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Those who wait at one partition: tickets for more records, subscriptions for any change. To be
 * used on the partition's shard.
 */
final class DataWaiters {
  private final Map<WaitTicket, CompletableFuture<Long>> waiters = new LinkedHashMap<>();
  private final Consumer<Subscription> onDisarmed;
  private @Nullable Subscription first;

  DataWaiters() {
    this(_ -> {});
  }

  DataWaiters(Consumer<Subscription> onDisarmed) {
    this.onDisarmed = onDisarmed;
  }

  void arm(Subscription subscription) {
    subscription.disarm();
    if (!subscription.isCancelled()) {
      subscription.list = this;
      subscription.next = first;
      if (first != null) {
        first.previous = subscription;
      }
      first = subscription;
    }
  }

  void unlink(Subscription subscription) {
    if (subscription.previous == null) {
      first = subscription.next;
    } else {
      subscription.previous.next = subscription.next;
    }
    if (subscription.next != null) {
      subscription.next.previous = subscription.previous;
    }
    subscription.list = null;
    subscription.previous = null;
    subscription.next = null;
    onDisarmed.accept(subscription);
  }

  /** Fires the subscriptions. */
  void signal() {
    for (Subscription it = first; it != null; it = first) {
      unlink(it);
      it.onNews();
    }
  }

  /** When one of them last had a fetch under way; Long.MIN_VALUE if there is none. */
  long activeNs(long nowNs) {
    long lastNs = waiters.isEmpty() ? Long.MIN_VALUE : nowNs;
    for (Subscription it = first; it != null; it = it.next) {
      lastNs = Math.max(lastNs, it.activeNs(nowNs));
    }
    return lastNs;
  }

  CompletionStage<Long> add(WaitTicket ticket) {
    CompletableFuture<Long> wait = new CompletableFuture<>();
    waiters.put(ticket, wait);
    return wait;
  }

  void remove(WaitTicket ticket) {
    waiters.remove(ticket);
  }

  /** Ends all waits with the mark that has been reached. */
  void complete(long mark) {
    signal();
    for (CompletableFuture<Long> wait : takeAll()) {
      wait.complete(mark);
    }
  }

  void fail(RuntimeException cause) {
    signal();
    for (CompletableFuture<Long> wait : takeAll()) {
      wait.completeExceptionally(cause);
    }
  }

  private List<CompletableFuture<Long>> takeAll() {
    if (waiters.isEmpty()) {
      return List.of();
    }
    List<CompletableFuture<Long>> all = new ArrayList<>(waiters.values());
    waiters.clear();
    return all;
  }
}
