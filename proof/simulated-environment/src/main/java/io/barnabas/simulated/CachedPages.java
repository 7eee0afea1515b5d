package io.barnabas.simulated;

import io.barnabas.environment.Volume;
import java.util.BitSet;

/**
 * Tracks which pages of a file still cost a transfer on a capped volume. This affects only time;
 * {@link FileContent} decides what survives a crash.
 */
final class CachedPages {
  private final BitSet dirty = new BitSet();
  private final BitSet cold = new BitSet();
  private int allocatedPages;
  private long writtenBackNs;

  void write(long position, long sizeBytes) {
    dirty.set(pageAt(position), pagesIn(position + sizeBytes));
    take(cold, position, sizeBytes);
  }

  /** Returns the bytes that have to come from the device. */
  long load(long position, long sizeBytes) {
    return take(cold, position, sizeBytes);
  }

  boolean isCached(long position, long sizeBytes) {
    return cold.get(pageAt(position), pagesIn(position + sizeBytes)).isEmpty();
  }

  /** Hands the dirty pages of a range to the device. Returns when all write-back so far ends. */
  long writeBack(SimulatedDevice device, long position, long sizeBytes) {
    int endPage = sizeBytes == 0 ? 0 : dirty.previousSetBit(pagesIn(position + sizeBytes) - 1) + 1;
    // As on XFS, an append that starts within a block takes a request for that block alone.
    boolean isSplit =
        pageAt(position) < allocatedPages
            && allocatedPages < endPage
            && dirty.get(allocatedPages - 1);
    allocatedPages = Math.max(allocatedPages, endPage);
    long endNs = device.startTransfer(take(dirty, position, sizeBytes), isSplit ? 1 : 0);
    writtenBackNs = Math.max(writtenBackNs, endNs);
    return writtenBackNs;
  }

  void evict(long fileBytes) {
    cold.set(0, pagesIn(fileBytes));
    cold.andNot(dirty);
  }

  void crash(long fileBytes) {
    dirty.clear();
    evict(fileBytes);
  }

  private static long take(BitSet pages, long position, long sizeBytes) {
    if (sizeBytes == 0) {
      return 0;
    }
    int from = pageAt(position);
    int to = pagesIn(position + sizeBytes);
    long count = pages.get(from, to).cardinality();
    pages.clear(from, to);
    return count * Volume.BLOCK_BYTES;
  }

  private static int pageAt(long position) {
    return (int) (position / Volume.BLOCK_BYTES);
  }

  private static int pagesIn(long bytes) {
    return (int) Math.ceilDiv(bytes, Volume.BLOCK_BYTES);
  }
}
