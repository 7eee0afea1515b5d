package io.barnabas.remotelog;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shard's heap cache of data read from the bucket. Loads in flight and bytes held by fetches
 * count against the limit, so it bounds the memory of all remote reads. The last admitted item may
 * exceed the limit, so that large batches are not starved.
 */
final class RemoteCache {
  /** The cache has no room for a load, or a running load is overdue. The reader should retry. */
  static final class Busy extends RefusedException {
    Busy() {
      super(ErrorCode.KAFKA_STORAGE_ERROR, "too many reads of remote storage are under way");
    }
  }

  /** A larger cache would only keep blocks that were already read. */
  private static final long MAX_BYTES = 160 << 20;

  private static final int MAX_LOADS = 64;
  private static final int MAX_LOADS_AHEAD = 48;
  private static final int SLOT_BYTES = 512;
  private static final long IDLE_NS = 30_000_000_000L;

  /** How long a failure is cached, to protect the store from clients that retry at once. */
  private static final long FAILURE_MS = 500;

  /**
   * How long a loaded block is pinned for its reader. Otherwise readers could evict each other's
   * blocks forever.
   */
  private static final long LEASE_MS = 2_000;

  private final Shard shard;
  private final DividedMemory.Part memory;
  private final long maxRangeBytes;
  private final LongSupplier maxWaitMs;

  /** Slots that are neither loading nor held, least recently used first. */
  private final SequencedSet<Slot> spent = new LinkedHashSet<>();

  /** Blocks whose lease has ended before they were read. */
  private final SequencedSet<Slot> unread = new LinkedHashSet<>();

  private final Map<String, Slot> slots = new HashMap<>();
  private long spentBytes;
  private long heldBytes;
  private int loads;

  /** Read-ahead is off until this time, because its blocks would be evicted unread. */
  private long crowdedUntilNs = Long.MIN_VALUE;

  /** The buffer of a just-evicted slot, for reuse by the load that is starting. */
  private byte @Nullable [] freed;

  private static final class Slot {
    final String key;
    final long bytes;
    final CompletableFuture<Object> value = new CompletableFuture<>();
    int holders;
    boolean isUnread;
    long usedNs;
    Timers.@Nullable Timer lease;
    byte @Nullable [] buffer;

    Slot(String key, long bytes) {
      this.key = key;
      this.bytes = bytes + SLOT_BYTES;
    }
  }

  /**
   * An item to load. Items with equal keys must have the same type.
   *
   * @param isLeased whether the item is pinned for its reader, which calls {@link #onRead}
   */
  record Item<T>(String key, long heapBytes, boolean isLeased, Supplier<CompletionStage<T>> load) {}

  /**
   * @param maxWaitMs a load older than this gets no more waiters, so that a hung store does not
   *     delay every fetch
   */
  RemoteCache(Shard shard, DividedMemory.Part memory, long maxRangeBytes, LongSupplier maxWaitMs) {
    this.shard = shard;
    this.memory = memory;
    this.maxRangeBytes = maxRangeBytes;
    this.maxWaitMs = maxWaitMs;
  }

  /**
   * Returns an item, loading it if absent. Fails with {@link Busy} or the load's error.
   *
   * @param isAhead whether this is read-ahead, which may use only half of the cache
   */
  @SuppressWarnings("unchecked")
  <T> CompletionStage<T> get(Item<T> item, boolean isAhead) {
    Slot slot = slots.get(item.key());
    if (slot == null) {
      slot = new Slot(item.key(), item.heapBytes());
      if (!(isAhead ? makeRoomAhead(slot.bytes) : makeRoom(slot.bytes))) {
        return CompletableFuture.failedStage(new Busy());
      }
      load(slot, item);
      freed = null;
    } else if (!slot.value.isDone()) {
      if (isAhead || (nowNs() - slot.usedNs) / 1_000_000 >= maxWaitMs.getAsLong()) {
        return CompletableFuture.failedStage(new Busy());
      }
    } else if (!isAhead) {
      file(slot, 0);
    }
    return (CompletionStage<T>) slot.value;
  }

  /** Pins a loaded item until the returned callback is run, which any thread may do. */
  Runnable hold(String key) {
    Slot slot = slots.get(key);
    if (slot == null) {
      return () -> {};
    }
    file(slot, 1);
    return () -> shard.execute(() -> file(slot, -1));
  }

  /** Called when a block's reader no longer needs it. */
  void onRead(String key) {
    Slot slot = slots.get(key);
    if (slot != null) {
      slot.isUnread = false;
      endLease(slot);
    }
  }

  private void endLease(Slot slot) {
    Timers.Timer lease = slot.lease;
    slot.lease = null;
    if (lease != null) {
      lease.cancel();
    }
    file(slot, lease == null ? 0 : -1);
  }

  boolean contains(String key) {
    return slots.containsKey(key);
  }

  long maxRangeBytes() {
    return maxRangeBytes;
  }

  /**
   * Returns a buffer for loading a range. The buffer is reused after eviction, so readers must
   * {@link #hold} the item.
   */
  byte[] bufferFor(String key) {
    byte[] buffer = freed == null ? new byte[(int) maxRangeBytes()] : freed;
    freed = null;
    Objects.requireNonNull(slots.get(key)).buffer = buffer;
    return buffer;
  }

  int loads() {
    return loads;
  }

  /** Whether a load would still be admitted after this many other single-block loads. */
  boolean hasRoomAfter(int blocks) {
    boolean hasRoom =
        loads + blocks < MAX_LOADS
            && heldBytes + (long) blocks * SegmentUpload.BLOCK_BYTES <= limitBytes();
    if (!hasRoom) {
      onCrowded();
    }
    return hasRoom;
  }

  private void onCrowded() {
    crowdedUntilNs = nowNs() + LEASE_MS * 1_000_000;
  }

  boolean mayReadAhead(long bytes) {
    return loads < MAX_LOADS_AHEAD
        && nowNs() >= crowdedUntilNs
        && memory.usedBytes() - spentBytes + bytes <= limitBytes() / 2;
  }

  private long limitBytes() {
    return Math.min(MAX_BYTES, memory.limitBytes());
  }

  private boolean makeRoomAhead(long bytes) {
    return mayReadAhead(bytes) && makeRoom(bytes);
  }

  private boolean makeRoom(long bytes) {
    if (!hasRoomAfter(0)) {
      return false;
    }
    while (memory.usedBytes() + bytes > limitBytes() && !spent.isEmpty()) {
      evict(spent.getFirst());
    }
    while (memory.usedBytes() + bytes > limitBytes() && !unread.isEmpty()) {
      evict(unread.getFirst());
      onCrowded();
    }
    return true;
  }

  /** Does not reuse a failed load's buffer, because a timed-out request may still write to it. */
  private void evict(Slot slot) {
    remove(slot);
    if (slot.buffer != null && !slot.value.isCompletedExceptionally()) {
      freed = slot.buffer;
    }
  }

  private long nowNs() {
    return shard.clock().monotonicNs();
  }

  private void load(Slot slot, Item<?> item) {
    slots.put(slot.key, slot);
    memory.add(slot.bytes);
    loads++;
    file(slot, 1);
    Stages.whenDone(
        Stages.attempt(item.load()),
        (value, failure) -> {
          loads--;
          slot.isUnread = failure == null && item.isLeased();
          if (slot.isUnread) {
            slot.lease = shard.timers().schedule(LEASE_MS, () -> endLease(slot));
          } else {
            file(slot, -1);
          }
          if (failure == null) {
            slot.value.complete(value);
            return;
          }
          if (failure instanceof ObjectStoreException) {
            shard.timers().schedule(FAILURE_MS, () -> remove(slot));
          } else {
            remove(slot);
          }
          slot.value.completeExceptionally(failure);
        });
  }

  /** Updates a slot's holder count, and moves an unheld slot to the end of its eviction list. */
  private void file(Slot slot, int moreHolders) {
    unlist(slot);
    heldBytes +=
        slot.bytes * (Integer.signum(slot.holders + moreHolders) - Integer.signum(slot.holders));
    slot.holders += moreHolders;
    slot.usedNs = nowNs();
    if (slot.holders == 0) {
      (slot.isUnread ? unread : spent).add(slot);
      spentBytes += slot.isUnread ? 0 : slot.bytes;
    }
  }

  private void unlist(Slot slot) {
    unread.remove(slot);
    spentBytes -= spent.remove(slot) ? slot.bytes : 0;
  }

  private void remove(Slot slot) {
    if (slots.remove(slot.key, slot)) {
      unlist(slot);
      memory.add(-slot.bytes);
    }
  }

  /** Evicts idle slots, to free the memory of readers that have stopped. */
  void dropIdle() {
    long nowNs = nowNs();
    for (SequencedSet<Slot> list : List.of(spent, unread)) {
      while (!list.isEmpty() && nowNs - list.getFirst().usedNs > IDLE_NS) {
        remove(list.getFirst());
      }
    }
  }
}
