package io.barnabas.log.producer;

import java.util.ArrayDeque;
import java.util.TreeSet;

/**
 * Knows up to where the fate of a log's transactions is settled. A transaction is open from its
 * first record to its marker; it stays unstable until the marker is committed, for a marker that is
 * not may still be lost.
 */
final class OpenTransactions {
  private final TreeSet<Long> open = new TreeSet<>();
  private final TreeSet<Long> unstable = new TreeSet<>();
  private final ArrayDeque<Ended> ended = new ArrayDeque<>(1);

  /** A transaction whose marker is at the last offset. */
  private record Ended(long firstOffset, long lastOffset) {}

  void begin(long firstOffset) {
    open.add(firstOffset);
    unstable.add(firstOffset);
  }

  /**
   * Notes the end of a transaction that is open.
   *
   * @param lastOffset of the marker
   * @return the last stable offset, were the marker committed
   */
  long end(long firstOffset, long lastOffset) {
    open.remove(firstOffset);
    ended.add(new Ended(firstOffset, lastOffset));
    return open.isEmpty() ? lastOffset + 1 : open.first();
  }

  /** All below an offset is committed, markers too. */
  void settle(long highWatermark) {
    Ended oldest = ended.peek();
    while (oldest != null && oldest.lastOffset() < highWatermark) {
      unstable.remove(oldest.firstOffset());
      ended.remove();
      oldest = ended.peek();
    }
  }

  /** The first offset of the oldest unstable transaction, {@link Long#MAX_VALUE} if none is. */
  long firstUnstableOffset() {
    return unstable.isEmpty() ? Long.MAX_VALUE : unstable.first();
  }

  int openCount() {
    return open.size();
  }
}
