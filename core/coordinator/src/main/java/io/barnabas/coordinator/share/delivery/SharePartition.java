package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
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
 * One share group's view of one partition. An instance lives for at most one leader epoch.
 *
 * <pre>
 *   loading --> loaded --> closed: deposed, fenced, reset by an operator, or idle
 * </pre>
 */
public final class SharePartition {
  /** The head start that a woken fetch gets before the next waiting fetch is woken. */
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
  private boolean isJobQueue;

  /** A wait ticket that stays registered between its member's fetches. */
  public interface Waiter {
    /** Whether a fetch is in progress. May be called from any thread. */
    boolean isFetching();
  }

  /**
   * Starts loading the share state.
   *
   * @throws RefusedException if there is no memory for another share partition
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
   * Switches to a job queue's defaults until this instance closes. Other members' fetches do not
   * switch back, which would archive the jobs that are being retried.
   */
  public void serveAsJobQueue() {
    isJobQueue = true;
  }

  private ShareSettings settings() {
    return world.settings().of(key.groupId(), isJobQueue);
  }

  /**
   * Persists the initial start offset before any delivery, or a failover would choose a new one.
   * Its delivery-complete count is left unknown, to distinguish it from a start offset that was
   * consumed up to or set explicitly.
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
    return switch (settings().reset()) {
      case ShareSettings.Reset.Earliest _ -> CompletableFuture.completedStage(log.startOffset());
      case ShareSettings.Reset.Latest _ -> CompletableFuture.completedStage(log.endOffset(false));
      case ShareSettings.Reset.ByDuration(long durationMs) ->
          log.offsetAt(Math.max(0, world.shard().clock().wallMs() - durationMs));
    };
  }

  private void onLoaded(ShareProgress stored) {
    loaded = new LoadedPartition(world, this::settings, log, stored, calls, counters, this::wake);
    loaded.settle();
  }

  /**
   * Called when a share session starts fetching. Pauses delivery until the coordinator confirms
   * that the offsets were not reset or deleted while the group was empty, since leaders are not
   * notified of that.
   */
  public void verify() {
    LoadedPartition current = loaded;
    // Two pending checks are enough, however many sessions open while the coordinator is
    // unavailable.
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

  /** Acquires the records that are deliverable now. Returns none while the state is loading. */
  public CompletionStage<Acquired> acquire(Demand demand) {
    return loaded == null || verifications > 0
        ? CompletableFuture.completedStage(Acquired.nothing())
        : loaded.acquire(demand);
  }

  /**
   * Returns how many bytes {@link #acquire} could read, up to a limit, without acquiring records.
   */
  public CompletionStage<Integer> availableBytes(int maxBytes) {
    return loaded == null || verifications > 0
        ? CompletableFuture.completedStage(0)
        : loaded.availableBytes(maxBytes);
  }

  /**
   * Completes when records may be available; fails if the state can't be loaded.
   *
   * @param ticket identifies the wait for {@link #forget}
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
   * If records are available, wakes only the longest-waiting fetch, because one batch would not
   * satisfy all of them. Earlier waiters that are between two fetches are notified too.
   */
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

  /**
   * Applies acknowledgements atomically. Completes when they are committed, or fails if they are
   * rejected.
   */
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

  /** Releases a member's locks, which counts as a failed delivery. */
  public void releaseAllOf(String memberId) {
    if (loaded != null) {
      loaded.releaseAllOf(memberId);
    }
  }

  /** Releases the locks of a response that can't be sent, which counts as a failed delivery. */
  public void giveBack(String memberId, List<Acquired.Range> ranges) {
    if (loaded != null) {
      loaded.giveBack(memberId, ranges);
    }
  }

  /** Whether the share partition can be closed without affecting any member. */
  public boolean isIdle() {
    return waiters.isEmpty() && (loaded == null || loaded.isIdle());
  }

  /** Returns empty while the state is loading. */
  public Optional<ShareCounts> counts() {
    return Optional.ofNullable(loaded).map(LoadedPartition::counts);
  }

  /** The delivery count of a record that a member has acquired; 0 for any other record. */
  public int lockedDeliveries(long offset) {
    return loaded == null ? 0 : loaded.lockedDeliveries(offset);
  }

  public ShareCounters counters() {
    return counters;
  }

  /** Closes the share partition. Uncommitted acknowledgements fail with {@code why}. */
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
      // Wake the waiters in a later turn, or a fetch would reopen the share partition under the
      // outgoing leader.
      world.shard().execute(() -> waiting.forEach(waiter -> waiter.complete(null)));
    }
  }
}
