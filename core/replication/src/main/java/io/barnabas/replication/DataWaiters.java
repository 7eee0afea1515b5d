package io.barnabas.replication;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The subscriptions that are armed at one partition. To be used on the partition's shard. */
final class DataWaiters {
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
}
