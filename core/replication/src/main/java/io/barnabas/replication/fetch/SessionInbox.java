package io.barnabas.replication.fetch;

import io.barnabas.environment.Shard;
import io.barnabas.replication.Subscription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Carries change notifications from the partitions' shards to a fetch session's shard. A
 * notification is queued before the producer is acknowledged, so any later fetch sees it. A waiting
 * request is woken once, however many notifications arrive.
 */
final class SessionInbox {
  private static final long ACTIVE = Long.MAX_VALUE;

  private final Queue<SessionPartition> news = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Runnable> waker = new AtomicReference<>();
  private volatile long activeUntilNs = ACTIVE;

  /** Delivers one partition's change notifications. */
  final class Registration extends Subscription {
    private final SessionPartition partition;
    private final Shard owner;

    Registration(SessionPartition partition, Shard owner) {
      this.partition = partition;
      this.owner = owner;
    }

    @Override
    protected void onNews() {
      news.add(partition);
      wake();
    }

    @Override
    protected long activeNs(long nowNs) {
      return Math.min(nowNs, activeUntilNs);
    }
  }

  /** Cancels the partitions' registrations, with one message per shard. */
  static void cancel(Collection<SessionPartition> partitions) {
    Map<Shard, List<Subscription>> byShard = new LinkedHashMap<>();
    for (SessionPartition partition : partitions) {
      Registration registration = partition.registration;
      if (registration != null) {
        partition.registration = null;
        byShard.computeIfAbsent(registration.owner, _ -> new ArrayList<>()).add(registration);
      }
    }
    byShard.forEach((shard, all) -> shard.execute(() -> all.forEach(Subscription::cancel)));
  }

  @Nullable SessionPartition poll() {
    return news.poll();
  }

  /** Runs the action once, on any thread, when a notification is available. */
  void await(Runnable action) {
    waker.set(action);
    if (!news.isEmpty()) {
      wake();
    }
  }

  private void wake() {
    Runnable action = waker.getAndSet(null);
    if (action != null) {
      action.run();
    }
  }

  void onRequest() {
    activeUntilNs = ACTIVE;
  }

  /** Called when a request gets its response or loses its session. In the latter case, wakes it. */
  void onRequestEnded(long nowNs, boolean isAnswered) {
    activeUntilNs = nowNs;
    if (isAnswered) {
      waker.set(null);
    } else {
      wake();
    }
  }
}
