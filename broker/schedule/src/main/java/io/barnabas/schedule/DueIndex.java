package io.barnabas.schedule;

import io.barnabas.observability.topics.ScheduleStatus.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.LongStream;

/**
 * Indexes the pending records of a partition, using twelve bytes per record. Entries are stored in
 * offset order, in chunks that cache their earliest due time. A record with a {@link Hold} stays in
 * the index, but is not returned as due.
 */
final class DueIndex {
  static final long NEVER = Long.MAX_VALUE;
  static final long MAX_DUE_MS = Long.MAX_VALUE >> 5;

  /** Why a record is held. */
  enum Hold {
    /** An open transaction schedules, cancels, replaces or delivers the record. */
    TRANSACTION(1),
    /** The target topic has rejected the record. */
    REFUSED(2),
    /** The record's target partition is offline or under min ISR. */
    OUTAGE(4);

    private final int bit;

    Hold(int bit) {
      this.bit = bit;
    }
  }

  /**
   * In a backlog, records due within one window of this length are delivered in offset order, so
   * that the log is read sequentially.
   */
  private static final long WINDOW_MS = 1_000;

  private static final int MAX_WINDOWS = 100;
  private static final int CHUNK_ENTRIES = 1_024;
  private static final int ENTRY_BYTES = 12;
  private static final int CHUNK_BYTES = 96;

  // An entry packs the due time into its high bits, and four flags into its low bits.
  private static final int FLAG_BITS = 4;
  private static final long HOLDS = 7;
  private static final long DELAY = 8;
  private static final long REMOVED = Long.MAX_VALUE;

  private final List<Chunk> chunks = new ArrayList<>();

  /** The number of entries with each combination of holds. */
  private final long[] counts = new long[(int) HOLDS + 1];

  private long size;
  private long capacity;

  private final class Chunk {
    final long baseOffset;
    int[] deltas = new int[0];
    long[] entries = new long[0];
    int length;
    int live;

    /** Invalid while {@link #isStale}. */
    long earliestMs = NEVER;

    boolean isStale;

    Chunk(long baseOffset) {
      this.baseOffset = baseOffset;
    }

    boolean takes(int count, long lastOffset) {
      return length + count <= CHUNK_ENTRIES && lastOffset - baseOffset <= Integer.MAX_VALUE;
    }

    void append(long offset, long entry) {
      if (length == entries.length) {
        resize(Math.clamp(2L * length, 4, CHUNK_ENTRIES));
      }
      deltas[length] = (int) (offset - baseOffset);
      entries[length++] = entry;
      live++;
      earliestMs = Math.min(earliestMs, dueOf(entry));
    }

    void resize(int entryCount) {
      capacity += entryCount - entries.length;
      deltas = Arrays.copyOf(deltas, entryCount);
      entries = Arrays.copyOf(entries, entryCount);
    }

    void compact() {
      int kept = 0;
      for (int at = 0; at < length; at++) {
        if (entries[at] != REMOVED) {
          deltas[kept] = deltas[at];
          entries[kept++] = entries[at];
        }
      }
      length = kept;
      resize(kept);
    }

    void hold(int at, Hold reason, boolean isHeld) {
      counts[(int) (entries[at] & HOLDS)]--;
      entries[at] = (entries[at] & ~reason.bit) | (isHeld ? reason.bit : 0);
      counts[(int) (entries[at] & HOLDS)]++;
      isStale = true;
    }

    long offsetAt(int at) {
      return baseOffset + deltas[at];
    }

    int find(long offset) {
      int at =
          offset - baseOffset > Integer.MAX_VALUE
              ? -1
              : Arrays.binarySearch(deltas, 0, length, (int) (offset - baseOffset));
      return at >= 0 && entries[at] != REMOVED ? at : -1;
    }

    long earliestAfter(long timeMs) {
      long found = NEVER;
      for (int at = 0; at < length; at++) {
        long dueMs = dueOf(entries[at]);
        if (dueMs > timeMs && dueMs < found) {
          found = dueMs;
        }
      }
      return found;
    }

    long earliestMs() {
      if (isStale) {
        isStale = false;
        earliestMs = earliestAfter(Long.MIN_VALUE);
      }
      return earliestMs;
    }
  }

  private static long dueOf(long entry) {
    return (entry & HOLDS) == 0 ? entry >> FLAG_BITS : NEVER;
  }

  /**
   * Adds a record. Offsets must be added in ascending order. If {@code isDelay} is set, the due
   * time is shifted when the clock jumps.
   */
  void add(long offset, long dueMs, boolean isDelay, boolean isHeld) {
    if (chunks.isEmpty() || !chunks.getLast().takes(1, offset)) {
      chunks.add(new Chunk(offset));
    }
    chunks
        .getLast()
        .append(
            offset,
            (dueMs << FLAG_BITS) | (isDelay ? DELAY : 0) | (isHeld ? Hold.TRANSACTION.bit : 0));
    counts[isHeld ? Hold.TRANSACTION.bit : 0]++;
    size++;
  }

  private int chunkOf(long offset) {
    int low = 0;
    int high = chunks.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (chunks.get(middle).baseOffset <= offset) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  /** Returns the due time, even of a held record, or {@link #NEVER} if it is not pending. */
  long dueMs(long offset) {
    int index = chunkOf(offset);
    int at = index < 0 ? -1 : chunks.get(index).find(offset);
    return at < 0 ? NEVER : chunks.get(index).entries[at] >> FLAG_BITS;
  }

  boolean contains(long offset) {
    return dueMs(offset) != NEVER;
  }

  void hold(long offset, Hold reason, boolean isHeld) {
    int index = chunkOf(offset);
    int at = index < 0 ? -1 : chunks.get(index).find(offset);
    if (at >= 0) {
      chunks.get(index).hold(at, reason, isHeld);
    }
  }

  void releaseAll(Hold reason) {
    if (count(reason) > 0) {
      for (Chunk chunk : chunks) {
        for (int at = 0; at < chunk.length; at++) {
          if (chunk.entries[at] != REMOVED) {
            chunk.hold(at, reason, false);
          }
        }
      }
    }
  }

  long count(Hold reason) {
    long count = 0;
    for (int holds = 0; holds < counts.length; holds++) {
      count += (holds & reason.bit) == 0 ? 0 : counts[holds];
    }
    return count;
  }

  /** Returns the records after {@code offset} whose only hold is REFUSED, in offset order. */
  List<Entry> refusedAfter(long offset, int limit) {
    List<Entry> found = new ArrayList<>();
    for (Chunk chunk : chunks.subList(Math.max(0, chunkOf(offset)), chunks.size())) {
      for (int at = 0; at < chunk.length && found.size() < limit; at++) {
        if ((chunk.entries[at] & HOLDS) == Hold.REFUSED.bit && chunk.offsetAt(at) > offset) {
          found.add(new Entry(chunk.entries[at] >> FLAG_BITS, chunk.offsetAt(at)));
        }
      }
    }
    return found;
  }

  /** The number of records that are held only because of the target. */
  private long blocked() {
    return size - counts[0] - count(Hold.TRANSACTION);
  }

  void remove(long offset) {
    int index = chunkOf(offset);
    int at = index < 0 ? -1 : chunks.get(index).find(offset);
    if (at >= 0) {
      Chunk chunk = chunks.get(index);
      counts[(int) (chunk.entries[at] & HOLDS)]--;
      chunk.entries[at] = REMOVED;
      chunk.isStale = true;
      chunk.live--;
      size--;
      if (2 * chunk.live <= chunk.length) {
        shrink(index);
      }
    }
  }

  /**
   * Compacts a chunk, and merges it into the previous chunk if it fits. Otherwise each record with
   * a long delay could keep a nearly empty chunk alive.
   */
  private void shrink(int index) {
    Chunk chunk = chunks.get(index);
    chunk.compact();
    if (chunk.live == 0
        || (index > 0 && chunks.get(index - 1).takes(chunk.live, chunk.offsetAt(chunk.live - 1)))) {
      for (int at = 0; at < chunk.live; at++) {
        chunks.get(index - 1).append(chunk.offsetAt(at), chunk.entries[at]);
      }
      chunks.remove(index).resize(0);
    }
  }

  void shiftDelays(long byMs) {
    for (Chunk chunk : chunks) {
      chunk.isStale = true;
      for (int at = 0; at < chunk.length; at++) {
        if (chunk.entries[at] != REMOVED && (chunk.entries[at] & DELAY) != 0) {
          chunk.entries[at] += byMs << FLAG_BITS;
        }
      }
    }
  }

  long earliestMs() {
    return earliestAfter(Long.MIN_VALUE);
  }

  private long earliestAfter(long timeMs) {
    long found = NEVER;
    for (Chunk chunk : chunks) {
      found =
          Math.min(
              found,
              chunk.earliestMs() > timeMs ? chunk.earliestMs() : chunk.earliestAfter(timeMs));
    }
    return found;
  }

  /**
   * Returns the next records to deliver. A record comes after all records that have both a lower
   * offset and the same or an earlier due time. The caller may therefore deliver any prefix of the
   * list.
   */
  List<Entry> due(long nowMs, int limit) {
    List<Entry> found = new ArrayList<>();
    long fromMs = earliestMs();
    for (int window = 0; window < MAX_WINDOWS && fromMs <= nowMs; window++) {
      long toMs = Math.min(nowMs, fromMs + WINDOW_MS - 1);
      for (Chunk chunk : chunks) {
        for (int at = 0;
            chunk.earliestMs() <= toMs && at < chunk.length && found.size() < limit;
            at++) {
          long dueMs = dueOf(chunk.entries[at]);
          if (dueMs >= fromMs && dueMs <= toMs) {
            found.add(new Entry(dueMs, chunk.offsetAt(at)));
          }
        }
      }
      fromMs = toMs == nowMs || found.size() == limit ? NEVER : earliestAfter(toMs);
    }
    return found;
  }

  /** Returns the earliest {@code count} records due at or after {@code fromMs}, unsorted. */
  Collection<Entry> first(long fromMs, int count) {
    PriorityQueue<Entry> found = new PriorityQueue<>(Entry.ORDER.reversed());
    long beforeMs = count == 0 ? Long.MIN_VALUE : NEVER;
    boolean readsAll = count > 0 && blocked() > 0;
    for (Chunk chunk : chunks) {
      for (int at = 0; (readsAll || chunk.earliestMs() < beforeMs) && at < chunk.length; at++) {
        long dueMs = dueOf(chunk.entries[at] & ~(Hold.REFUSED.bit | Hold.OUTAGE.bit));
        if (dueMs >= fromMs && dueMs < beforeMs) {
          found.add(new Entry(dueMs, chunk.offsetAt(at)));
          if (found.size() > count) {
            beforeMs = found.remove().dueMs();
          }
        }
      }
    }
    return found;
  }

  long countDue(long timeMs) {
    long count = blocked();
    for (Chunk chunk : chunks) {
      for (int at = 0; chunk.earliestMs() <= timeMs && at < chunk.length; at++) {
        count += dueOf(chunk.entries[at]) <= timeMs ? 1 : 0;
      }
    }
    return count;
  }

  /** The first offsets in a range, held ones included. */
  long[] offsetsIn(long start, long end, int limit) {
    LongStream.Builder found = LongStream.builder();
    int count = 0;
    for (Chunk chunk : chunks.subList(Math.max(0, chunkOf(start)), chunks.size())) {
      for (int at = 0; at < chunk.length && count < limit && chunk.offsetAt(at) < end; at++) {
        if (chunk.entries[at] != REMOVED && chunk.offsetAt(at) >= start) {
          found.add(chunk.offsetAt(at));
          count++;
        }
      }
    }
    return found.build().toArray();
  }

  /**
   * Counts the records due before each of the ascending times and not before the previous one, and
   * then the rest.
   */
  long[] histogram(long[] endsMs) {
    long[] found = new long[endsMs.length + 1];
    int bucket = 0;
    for (Chunk chunk : chunks) {
      for (int at = 0; at < chunk.length; at++) {
        if (chunk.entries[at] != REMOVED) {
          long dueMs = chunk.entries[at] >> FLAG_BITS;
          while (bucket > 0 && dueMs < endsMs[bucket - 1]) {
            bucket--;
          }
          while (bucket < endsMs.length && dueMs >= endsMs[bucket]) {
            bucket++;
          }
          found[bucket]++;
        }
      }
    }
    return found;
  }

  /** {@code Long.MAX_VALUE} if there is no record. */
  long lowestOffset() {
    if (chunks.isEmpty()) {
      return Long.MAX_VALUE;
    }
    chunks.getFirst().compact();
    return chunks.getFirst().offsetAt(0);
  }

  long size() {
    return size;
  }

  long heapBytes() {
    return capacity * ENTRY_BYTES + (long) chunks.size() * CHUNK_BYTES;
  }
}
