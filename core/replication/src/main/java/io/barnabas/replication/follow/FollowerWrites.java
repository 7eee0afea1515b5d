package io.barnabas.replication.follow;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.follow.ShardFollowers.Delivery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long the next fetch waits for the previous response's writes. The fetch waits
 * briefly, so that partitions share a sync, and then proceeds without the late partitions. Confined
 * to one shard.
 */
final class FollowerWrites {
  private static final long PATIENCE_MS = 50;

  /**
   * Longer with a single disk, where an early fetch would miss the running sync and delay the next.
   */
  private static final long ONE_DISK_PATIENCE_MS = 1_000;

  private final Shard shard;
  private final long maxHeldBytes;
  private final Consumer<PartitionFollower> onLateEnd;
  private final Runnable onLimitCrossed;
  private final DeadlineTimer timer;

  /** The followers with a late write, and what is to run at its end. */
  private final Map<PartitionFollower, Runnable> writing = new HashMap<>();

  /** Immutable, since the fetcher reads it on its own shard. */
  private Set<Path> directories = Set.of();

  /** Followers whose last write was late. Fetches do not wait for their next write. */
  private final Set<FetchKey> slow = new HashSet<>();

  /** The bytes of responses that late writes keep in memory, by log directory. */
  private final Map<Path, Long> heldBytes = new HashMap<>();

  /** The writes that the next fetch is waiting for. */
  private @Nullable Round current;

  /**
   * @param onLimitCrossed called when {@link #mayFetch} changes for a whole directory
   */
  FollowerWrites(
      Shard shard,
      long maxHeldBytes,
      Consumer<PartitionFollower> onLateEnd,
      Runnable onLimitCrossed) {
    this.shard = shard;
    this.maxHeldBytes = maxHeldBytes;
    this.onLateEnd = onLateEnd;
    this.onLimitCrossed = onLimitCrossed;
    timer = new DeadlineTimer(shard, this::expire);
  }

  void noteDirectory(PartitionFollower follower) {
    Path directory = directoryOf(follower);
    if (!directories.contains(directory)) {
      directories =
          Stream.concat(directories.stream(), Stream.of(directory))
              .collect(Collectors.toUnmodifiableSet());
    }
  }

  Set<Path> directories() {
    return directories;
  }

  boolean mayFetch(PartitionFollower follower) {
    return writing.isEmpty()
        || (!writing.containsKey(follower)
            && heldBytes.getOrDefault(directoryOf(follower), 0L) <= maxHeldBytes);
  }

  /** Runs a task now, or at the end of the follower's late write. No fetch names it until then. */
  void afterWriteOf(PartitionFollower follower, Runnable task) {
    if (writing.replace(follower, task) == null) {
      task.run();
    }
  }

  void forget(PartitionFollower follower) {
    slow.remove(follower.key());
  }

  /** The writes of one response. */
  final class Round {
    private final List<Write> writes = new ArrayList<>();
    private final Runnable release;
    private final Runnable fetchNext;
    private final Delivery response;
    private long dueNs;

    // Both counters start at one, so that they cannot reach zero before await().
    private int unfinished = 1;
    private int awaited = 1;

    Round(Delivery response, Runnable release, Runnable fetchNext) {
      this.response = response;
      this.release = release;
      this.fetchNext = fetchNext;
    }

    void add(PartitionFollower follower, CompletionStage<Void> done) {
      // A truncation takes several syncs in a row, and shares none with the other partitions.
      boolean isAwaited = !slow.contains(follower.key()) && !follower.isTruncating();
      writes.add(new Write(follower, done));
      unfinished++;
      awaited += isAwaited ? 1 : 0;
      Stages.whenDone(done, (_, _) -> countDown(isAwaited));
    }

    /** Triggers the next fetch once the writes are done or overdue. */
    void await() {
      current = this;
      dueNs = timer.after(response.hasSeveralDirectories() ? PATIENCE_MS : ONE_DISK_PATIENCE_MS);
      if (awaited > 1) {
        timer.watch(dueNs);
      }
      countDown(true);
    }

    private void countDown(boolean isAwaited) {
      if (--unfinished == 0) {
        release.run();
      }
      if (isAwaited && --awaited == 0 && current == this) {
        end();
      }
    }

    private void end() {
      current = null;
      if (unfinished > 0) {
        leaveBehind(writes, response.sizeBytes(), dueNs);
      }
      fetchNext.run();
    }
  }

  private record Write(PartitionFollower follower, CompletionStage<Void> done) {}

  private long expire(long nowNs) {
    if (current != null && nowNs >= current.dueNs) {
      current.end();
    }
    return current == null ? DeadlineTimer.NONE : current.dueNs;
  }

  private void leaveBehind(List<Write> writes, long responseBytes, long dueNs) {
    Map<Path, List<CompletionStage<Void>>> late = new HashMap<>();
    for (Write write : writes) {
      if (!write.done().toCompletableFuture().isDone()) {
        late.computeIfAbsent(directoryOf(write.follower()), _ -> new ArrayList<>())
            .add(write.done());
        writing.put(write.follower(), () -> {});
        slow.add(write.follower().key());
        Stages.whenDone(write.done(), (_, _) -> onEnd(write.follower(), dueNs));
      }
    }
    late.forEach(
        (directory, held) -> {
          hold(directory, responseBytes);
          Stages.whenDone(Stages.all(held), (_, _) -> hold(directory, -responseBytes));
        });
  }

  private void hold(Path directory, long bytes) {
    long held = heldBytes.merge(directory, bytes, Long::sum);
    if ((held > maxHeldBytes) != (held - bytes > maxHeldBytes)) {
      onLimitCrossed.run();
    }
  }

  private void onEnd(PartitionFollower follower, long dueNs) {
    Runnable next = writing.remove(follower);
    if (shard.clock().monotonicNs() < dueNs) {
      slow.remove(follower.key());
    }
    onLateEnd.accept(follower);
    if (next != null) {
      next.run();
    }
  }

  private static Path directoryOf(PartitionFollower follower) {
    return follower.log().identity().directory();
  }
}
