package io.barnabas.replication.remote;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * What one shard has read from the bucket, on the heap. Loads under way and bytes that fetches hold
 * count against its size, so it bounds all reads. One item may be larger than the whole.
 */
final class RemoteCache {
  /** There is no room for a load now. */
  static final class Busy extends RefusedException {
    Busy() {
      super(ErrorCode.KAFKA_STORAGE_ERROR, "too many reads of remote storage are under way");
    }
  }

  private static final int MAX_LOADS = 64;
  private static final int MAX_LOADS_AHEAD = 48;
  private static final int SLOT_BYTES = 512;
  private static final long IDLE_NS = 30_000_000_000L;

  /** Clients retry at once; a failure is kept so long, to spare the store. */
  private static final long FAILURE_MS = 500;

  private final Shard shard;
  private final long maxBytes;

  /** Neither loading nor held, the longest unused first. */
  private final SequencedSet<Slot> spent = new LinkedHashSet<>();

  /** Read ahead, and not asked for yet. */
  private final SequencedSet<Slot> unread = new LinkedHashSet<>();

  private final Map<String, Slot> slots = new HashMap<>();
  private long allBytes;
  private long spentBytes;
  private int loads;

  private static final class Slot {
    final String key;
    final long bytes;
    final CompletableFuture<Object> value = new CompletableFuture<>();
    int holders;
    boolean isAhead;
    long usedNs;

    Slot(String key, long bytes) {
      this.key = key;
      this.bytes = bytes + SLOT_BYTES;
    }
  }

  /** Something to load. Equal keys have equal types. */
  record Item<T>(String key, long heapBytes, Supplier<CompletionStage<T>> load) {}

  RemoteCache(Shard shard, long maxBytes) {
    this.shard = shard;
    this.maxBytes = maxBytes;
  }

  /**
   * Fails with {@link Busy}, or as the load does.
   *
   * @param isAhead whether nobody waits for it; such loads leave half of the room to others
   */
  @SuppressWarnings("unchecked")
  <T> CompletionStage<T> get(Item<T> item, boolean isAhead) {
    Slot slot = slots.get(item.key());
    if (slot == null) {
      slot = new Slot(item.key(), item.heapBytes());
      slot.isAhead = isAhead;
      if (!makeRoom(slot)) {
        return CompletableFuture.failedStage(new Busy());
      }
      load(slot, item);
    } else if (!isAhead) {
      slot.isAhead = false;
      file(slot, 0);
    }
    return (CompletionStage<T>) slot.value;
  }

  /** Keeps a loaded item counted until the result is run, on any thread. */
  Runnable hold(String key) {
    Slot slot = slots.get(key);
    if (slot == null) {
      return () -> {};
    }
    file(slot, 1);
    return () -> shard.execute(() -> file(slot, -1));
  }

  private boolean makeRoom(Slot wanted) {
    if (loads >= (wanted.isAhead ? MAX_LOADS_AHEAD : MAX_LOADS)
        || (wanted.isAhead && allBytes - spentBytes + wanted.bytes > maxBytes / 2)) {
      return false;
    }
    while (allBytes + wanted.bytes > maxBytes && !(spent.isEmpty() && unread.isEmpty())) {
      remove(spent.isEmpty() ? unread.getFirst() : spent.getFirst());
    }
    return allBytes + wanted.bytes <= maxBytes || allBytes <= maxBytes / 2;
  }

  private void load(Slot slot, Item<?> item) {
    slots.put(slot.key, slot);
    allBytes += slot.bytes;
    loads++;
    file(slot, 1);
    item.load()
        .get()
        .whenComplete(
            (value, failure) -> {
              loads--;
              file(slot, -1);
              if (failure == null) {
                slot.value.complete(value);
                return;
              }
              if (Stages.causeOf(failure) instanceof ObjectStoreException) {
                shard.timers().schedule(FAILURE_MS, () -> remove(slot));
              } else {
                remove(slot);
              }
              slot.value.completeExceptionally(failure);
            });
  }

  /** Puts a slot at the end of the list that it belongs in. */
  private void file(Slot slot, int moreHolders) {
    unlist(slot);
    slot.holders += moreHolders;
    slot.usedNs = shard.clock().monotonicNs();
    if (slot.holders == 0) {
      (slot.isAhead ? unread : spent).add(slot);
      spentBytes += slot.isAhead ? 0 : slot.bytes;
    }
  }

  private void unlist(Slot slot) {
    unread.remove(slot);
    spentBytes -= spent.remove(slot) ? slot.bytes : 0;
  }

  private void remove(Slot slot) {
    if (slots.remove(slot.key, slot)) {
      unlist(slot);
      allBytes -= slot.bytes;
    }
  }

  /** Gives back the memory of readers that have gone. */
  void dropIdle() {
    long nowNs = shard.clock().monotonicNs();
    for (SequencedSet<Slot> list : List.of(spent, unread)) {
      while (!list.isEmpty() && nowNs - list.getFirst().usedNs > IDLE_NS) {
        remove(list.getFirst());
      }
    }
  }
}
