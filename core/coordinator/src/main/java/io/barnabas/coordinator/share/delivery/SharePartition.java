package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.environment.Internal;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One share group's view of one partition, for as long as one leader epoch lasts at most.
 *
 * <pre>
 *   loading --> loaded --> closed: deposed, fenced, reset by an operator, or idle
 * </pre>
 */
public final class SharePartition {
  /** How long the next waiting fetch leaves the records to the one that was woken. */
  private static final long WAKE_INTERVAL_MS = 10;

  private final ShareWorld world;
  private final SharePartitionKey key;
  private final ShareLog log;
  private final Runnable onClosed;
  private final CoordinatorCalls calls;
  private final ShareCounters counters;
  private final Map<Object, CompletableFuture<Void>> waiters = new LinkedHashMap<>();
  private final Tasks tasks;
  private final Task nextWake;
  private @Nullable LoadedPartition loaded;
  private int verifications;

  /** A ticket whose wait goes on between its member's fetches. */
  @Internal
  public interface Waiter {
    /** Whether a fetch is under way. Any thread. */
    boolean isFetching();
  }

  /**
   * Begins to load.
   *
   * @throws RefusedException if there is no memory for it
   */
  public SharePartition(ShareWorld world, SharePartitionKey key, ShareLog log, Runnable onClosed) {
    world.memory().addPartition();
    this.world = world;
    this.key = key;
    this.log = log;
    this.onClosed = onClosed;
    this.counters = new ShareCounters(world.counters());
    this.tasks = new Tasks(world.shard());
    this.nextWake = tasks.timer("share fetch wake-up", this::wake);
    this.calls = new CoordinatorCalls(world, tasks, key, log.leaderEpoch(), this::close);
    calls.read(this::onRead);
  }

  /**
   * The first start offset is stored before a record goes out, or a failover would choose anew. Its
   * count of finished records stays unknown, which tells it from an offset that was reached or set.
   */
  private void onRead(ShareProgress stored) {
    if (stored.startOffset() >= 0) {
      onLoaded(stored);
      return;
    }
    Stages.whenDone(
        firstStartOffset(),
        (offset, failure) -> {
          if (failure == null) {
            calls.write(new ShareProgress(offset, -1, List.of()), () -> calls.read(this::onRead));
          } else {
            close(
                new RefusedException(
                    ErrorCode.KAFKA_STORAGE_ERROR, "No start offset was found: " + failure));
          }
        });
  }

  private CompletionStage<Long> firstStartOffset() {
    return switch (world.settings().apply(key.groupId()).reset()) {
      case ShareSettings.Reset.Earliest _ -> CompletableFuture.completedStage(log.startOffset());
      case ShareSettings.Reset.Latest _ -> CompletableFuture.completedStage(log.endOffset(false));
      case ShareSettings.Reset.ByDuration(long durationMs) ->
          log.offsetAt(Math.max(0, world.shard().clock().wallMs() - durationMs));
    };
  }

  private void onLoaded(ShareProgress stored) {
    loaded = new LoadedPartition(world, key, log, stored, calls, counters, this::wake);
    loaded.settle();
  }

  /**
   * A session begins to fetch. The group's offsets may have been reset or deleted while it was
   * empty, of which nobody tells a leader; nothing is delivered until the coordinator denies that.
   */
  public void verify() {
    LoadedPartition current = loaded;
    // Two under way are enough, however many sessions open while the coordinator is away.
    if (current == null || verifications > 1) {
      return;
    }
    verifications++;
    long storedStart = current.storedStartOffset();
    calls.readSummary(
        summary -> {
          verifications--;
          if (summary.stateEpoch() == calls.stateEpoch()
              && summary.startOffset() >= storedStart
              && summary.startOffset() <= current.startOffset()) {
            wake();
          } else {
            close(new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, key + " was reset"));
          }
        });
  }

  /** Locks what can be delivered now; that is nothing while it loads. */
  public CompletionStage<Acquired> acquire(Demand demand) {
    return loaded == null || verifications > 0
        ? CompletableFuture.completedStage(Acquired.nothing())
        : loaded.acquire(demand);
  }

  /** How much {@link #acquire} could read, up to a limit. Locks nothing. */
  public CompletionStage<Integer> availableBytes(int maxBytes) {
    return loaded == null || verifications > 0
        ? CompletableFuture.completedStage(0)
        : loaded.availableBytes(maxBytes);
  }

  /**
   * Completes when it is worth trying to acquire again; fails if the state can't be loaded.
   *
   * @param ticket by which the wait is taken back
   */
  public CompletionStage<Void> whenAvailable(Object ticket) {
    CompletableFuture<Void> available = new CompletableFuture<>();
    waiters.put(ticket, available);
    wake();
    return available;
  }

  public void forget(Object ticket) {
    waiters.remove(ticket);
  }

  /**
   * If there is work, wakes the fetch that has waited longest, for one batch would not do for all
   * of them. Members ahead of it that are between two fetches hear of it too.
   */
  @Internal
  public void wake() {
    if (tasks.isClosed() || waiters.isEmpty() || loaded == null || verifications > 0) {
      return;
    }
    log.watch(this::wake);
    if (!loaded.hasWork()) {
      return;
    }
    boolean isTaken = false;
    while (!isTaken && !waiters.isEmpty()) {
      Object first = waiters.keySet().iterator().next();
      isTaken = !(first instanceof Waiter waiter) || waiter.isFetching();
      CompletableFuture<Void> woken = Objects.requireNonNull(waiters.remove(first));
      world.shard().execute(() -> woken.complete(null));
    }
    if (!waiters.isEmpty()) {
      nextWake.runWithin(WAKE_INTERVAL_MS);
    }
  }

  /** Applies all or none; completes when they are committed, or fails with the refusal. */
  public CompletionStage<Void> acknowledge(String memberId, List<AckRange> ranges) {
    try {
      if (loaded == null) {
        throw new RefusedException(
            ErrorCode.INVALID_RECORD_STATE, "The locks of " + key + " ended with its last leader");
      }
      return loaded.acknowledge(memberId, ranges);
    } catch (RefusedException refusal) {
      return CompletableFuture.failedStage(refusal);
    }
  }

  /** Ends a member's locks, which counts as a failed delivery. */
  public void releaseAllOf(String memberId) {
    if (loaded != null) {
      loaded.releaseAllOf(memberId);
    }
  }

  /** Ends the locks of a response that can't be sent, which counts as a failed delivery. */
  public void giveBack(String memberId, List<Acquired.Range> ranges) {
    if (loaded != null) {
      loaded.giveBack(memberId, ranges);
    }
  }

  /** Whether it can be closed without anybody noticing. */
  public boolean isIdle() {
    return waiters.isEmpty() && (loaded == null || loaded.isIdle());
  }

  /** Empty while it loads. */
  public Optional<ShareCounts> counts() {
    return Optional.ofNullable(loaded).map(LoadedPartition::counts);
  }

  /** The delivery count of a record that a member has acquired; 0 for any other record. */
  @Internal
  public int lockedDeliveries(long offset) {
    return loaded == null ? 0 : loaded.lockedDeliveries(offset);
  }

  public ShareCounters counters() {
    return counters;
  }

  /** Acknowledgements that are not committed fail with the reason. */
  public void close(RefusedException why) {
    if (tasks.isClosed()) {
      return;
    }
    tasks.close();
    log.stopWatching();
    world.memory().removePartition();
    onClosed.run();
    List<CompletableFuture<Void>> waiting = List.copyOf(waiters.values());
    waiters.clear();
    if (loaded == null) {
      waiting.forEach(waiter -> waiter.completeExceptionally(why));
    } else {
      loaded.close(why);
      // Later, or a fetch would open it again under the leader that is going away.
      world.shard().execute(() -> waiting.forEach(waiter -> waiter.complete(null)));
    }
  }
}
