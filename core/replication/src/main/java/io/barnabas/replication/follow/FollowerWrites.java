package io.barnabas.replication.follow;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.fetch.FetchKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides how long the next fetch waits for the writes of the last. It waits briefly, so that
 * partitions share a sync, and then goes on without the late ones. One shard.
 */
final class FollowerWrites {
  private static final long PATIENCE_MS = 50;

  /** On one disk, a fetch that goes ahead misses the running sync and delays the next. */
  private static final long ONE_DISK_PATIENCE_MS = 1_000;

  private final Shard shard;
  private final long maxHeldBytes;
  private final Runnable onLateEnd;
  private final DeadlineTimer timer;
  private final Set<PartitionFollower> writing = new HashSet<>();
  private final Set<Path> directories = new HashSet<>();

  /** Followers whose last write was late: no fetch waits for their next. */
  private final Set<FetchKey> slow = new HashSet<>();

  /** The responses that late writes keep in memory, by log directory. */
  private final Map<Path, Long> heldBytes = new HashMap<>();

  private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
  private long deadlineNs;

  record Write(PartitionFollower follower, CompletableFuture<Void> done) {}

  FollowerWrites(Shard shard, long maxHeldBytes, Runnable onLateEnd) {
    this.shard = shard;
    this.maxHeldBytes = maxHeldBytes;
    this.onLateEnd = onLateEnd;
    timer = new DeadlineTimer(shard, this::expire);
  }

  boolean mayFetch(PartitionFollower follower) {
    return writing.isEmpty()
        || (!writing.contains(follower)
            && heldBytes.getOrDefault(directoryOf(follower), 0L) <= maxHeldBytes);
  }

  void forget(PartitionFollower follower) {
    slow.remove(follower.key());
  }

  /** Completes when the next fetch is to go out. */
  CompletionStage<Void> await(List<Write> writes, long responseBytes) {
    for (Write write : writes) {
      directories.add(directoryOf(write.follower()));
    }
    long dueNs = timer.after(directories.size() > 1 ? PATIENCE_MS : ONE_DISK_PATIENCE_MS);
    deadlineNs = dueNs;
    round = new CompletableFuture<>();
    timer.watch(dueNs);
    List<Write> awaited =
        slow.isEmpty()
            ? writes
            : writes.stream().filter(it -> !slow.contains(it.follower().key())).toList();
    Stages.forward(all(awaited), round);
    return round.whenComplete((_, _) -> leaveBehind(writes, responseBytes, dueNs));
  }

  static CompletionStage<Void> all(List<Write> writes) {
    CompletableFuture<?>[] stages = new CompletableFuture<?>[writes.size()];
    Arrays.setAll(stages, i -> writes.get(i).done());
    return CompletableFuture.allOf(stages);
  }

  private long expire(long nowNs) {
    if (nowNs >= deadlineNs) {
      round.complete(null);
    }
    return round.isDone() ? DeadlineTimer.NONE : deadlineNs;
  }

  private void leaveBehind(List<Write> writes, long responseBytes, long dueNs) {
    Map<Path, List<Write>> late = new HashMap<>();
    for (Write write : writes) {
      if (!write.done().isDone()) {
        late.computeIfAbsent(directoryOf(write.follower()), _ -> new ArrayList<>()).add(write);
        writing.add(write.follower());
        slow.add(write.follower().key());
        Stages.whenDone(write.done(), (_, _) -> onEnd(write.follower(), dueNs));
      }
    }
    late.forEach(
        (directory, held) -> {
          heldBytes.merge(directory, responseBytes, Long::sum);
          Stages.whenDone(
              all(held), (_, _) -> heldBytes.merge(directory, -responseBytes, Long::sum));
        });
  }

  private void onEnd(PartitionFollower follower, long dueNs) {
    writing.remove(follower);
    if (shard.clock().monotonicNs() < dueNs) {
      slow.remove(follower.key());
    }
    onLateEnd.run();
  }

  private static Path directoryOf(PartitionFollower follower) {
    return follower.log().identity().directory();
  }
}
