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
 * Carries news from the partitions' shards to a session's. News is here before a producer is
 * acknowledged, so a later fetch finds it. Only a waiting request is woken, once for all news.
 */
final class SessionInbox {
  private static final long ACTIVE = Long.MAX_VALUE;

  private final Queue<SessionPartition> news = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Runnable> waker = new AtomicReference<>();
  private volatile long activeUntilNs = ACTIVE;

  /** Delivers one partition's news. */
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

  /** Ends the partitions' registrations, by one message to each shard. */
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

  /** Runs the action once, on any thread, when there is news. */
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

  /** The request is answered, or has lost its session and is woken to find that out. */
  void onRequestEnded(long nowNs, boolean isAnswered) {
    activeUntilNs = nowNs;
    if (isAnswered) {
      waker.set(null);
    } else {
      wake();
    }
  }
}
