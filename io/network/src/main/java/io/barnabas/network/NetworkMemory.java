package io.barnabas.network;

import io.barnabas.environment.ResourceBudget;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;

/** The pool that frames and answers are in. */
final class NetworkMemory {
  private static final int PAGE_BYTES = 8 * 1024;

  /** Chunks of 4 MiB: one holds a whole request of the usual largest size. */
  private static final int CHUNK_ORDER = 9;

  private static final int CACHED_SMALL_BUFFERS = 128;
  private static final int CACHED_PAGED_BUFFERS = 32;

  /** Below this for each arena, half-used chunks and cached buffers would crowd out the rest. */
  private static final long AMPLE_BYTES = 128 << 20;

  private static final int SMALL_CHUNK_ORDER = 6;

  /** Each arena in use holds a chunk. Its lock is taken only for what no cache of a thread has. */
  private static final int WORKERS_PER_ARENA = 4;

  private NetworkMemory() {}

  /**
   * A pool of direct memory. Its caches belong to threads, so only the workers that the load needs
   * take memory.
   */
  static ByteBufAllocator allocator(ResourceBudget budget) {
    boolean isAmple = budget.directBytes() >= AMPLE_BYTES;
    int arenas =
        Math.clamp(
            budget.directBytes() / AMPLE_BYTES,
            1,
            Math.ceilDiv(budget.shards(), WORKERS_PER_ARENA));
    int cacheDivisor = budget.directBytes() / budget.shards() >= AMPLE_BYTES ? 1 : 16;
    return new PooledByteBufAllocator(
        true,
        0,
        arenas,
        PAGE_BYTES,
        isAmple ? CHUNK_ORDER : SMALL_CHUNK_ORDER,
        CACHED_SMALL_BUFFERS / cacheDivisor,
        CACHED_PAGED_BUFFERS / cacheDivisor,
        false);
  }
}
