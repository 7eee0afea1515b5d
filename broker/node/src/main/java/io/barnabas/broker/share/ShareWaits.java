package io.barnabas.broker.share;

import io.barnabas.broker.share.SharePartitions.Target;
import io.barnabas.coordinator.share.delivery.SharePartition;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the share partitions on which a connection is waiting for records. A wait outlives the
 * fetch that started it, so later fetches send no message to a partition with nothing to deliver.
 * Confined to the connection's shard.
 */
final class ShareWaits {
  private final SharePartitions partitions;
  private final Shard shard;
  private final Map<Target, Wait> waits = new LinkedHashMap<>();
  private volatile @Nullable ShareFetchExecution current;
  private boolean isClosed;

  private final class Wait implements SharePartition.Waiter {
    @Override
    public boolean isFetching() {
      return current != null;
    }
  }

  ShareWaits(SharePartitions partitions, Shard shard) {
    this.partitions = partitions;
    this.shard = shard;
  }

  /**
   * Returns the targets that the fetch must read now. The other targets wake the fetch when they
   * have records.
   */
  List<Target> begin(ShareFetchExecution fetch, List<Target> targets, Predicate<Target> mustRead) {
    ShareFetchExecution earlier = current;
    current = fetch;
    if (earlier != null) {
      earlier.stop();
    }
    List<Target> due = new ArrayList<>();
    for (Target target : targets) {
      if (!waits.containsKey(target) || mustRead.test(target)) {
        due.add(target);
        forget(target);
      }
    }
    if (waits.size() > targets.size() - due.size()) {
      retain(Set.copyOf(targets));
    }
    return due;
  }

  /**
   * Starts waiting on a partition in which the fetch found no records, unless a later fetch has
   * replaced it.
   */
  void add(ShareFetchExecution fetch, Target target) {
    if (!fetch.equals(current)) {
      return;
    }
    Wait wait = new Wait();
    waits.put(target, wait);
    Stages.whenDone(
        partitions.whenAvailable(shard, target, wait),
        (_, failure) -> {
          ShareFetchExecution listener = current;
          if (waits.remove(target, wait) && listener != null) {
            listener.onWoken(target, failure);
          }
        });
  }

  void end(ShareFetchExecution fetch) {
    if (fetch.equals(current)) {
      current = null;
    }
    if (isClosed && current == null) {
      retain(Set.of());
    }
  }

  /** After this call, waits end together with their fetch. */
  ShareWaits close() {
    isClosed = true;
    if (current == null) {
      retain(Set.of());
    }
    return this;
  }

  private void retain(Set<Target> kept) {
    waits.keySet().stream().filter(it -> !kept.contains(it)).toList().forEach(this::forget);
  }

  private void forget(Target target) {
    Wait wait = waits.remove(target);
    if (wait != null) {
      partitions.tell(target.key().groupId(), target.partition(), it -> it.forget(wait));
    }
  }
}
