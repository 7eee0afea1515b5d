package io.barnabas.broker.schedule;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Finds the latest offset of a record id by 88 bits of its hash. Entries are not removed one by
 * one: a table drops those that are no longer pending when it is rebuilt. There are many tables, so
 * that a rebuild is short.
 */
final class IdTable {
  private static final int TABLES = 256;
  private static final int OFFSET_BITS = 48;
  private static final long OFFSET_MASK = (1L << OFFSET_BITS) - 1;
  private static final long[] EMPTY = {};

  /** An id's hash. */
  record Id(long high, long low) {
    static Id of(ByteBuffer text) {
      byte[] bytes = new byte[text.remaining()];
      text.get(text.position(), bytes);
      HashValue128 hash = Hashing.xxh3_128().hashBytesTo128Bits(bytes);
      return new Id(hash.getMostSignificantBits(), hash.getLeastSignificantBits());
    }

    private int table() {
      return (int) low & (TABLES - 1);
    }

    private long tag() {
      return low & ~OFFSET_MASK;
    }
  }

  private final DueIndex pending;

  /** A slot is two longs: the high bits, and the tag with the offset plus one. */
  private final long[][] tables = new long[TABLES][];

  private final int[] counts = new int[TABLES];
  private long count;
  private long longs;
  private int swept;

  IdTable(DueIndex pending) {
    this.pending = pending;
    Arrays.fill(tables, EMPTY);
  }

  /** -1, or an offset that may no longer be pending. */
  long offsetOf(Id id) {
    long[] table = tables[id.table()];
    return table.length == 0 ? -1 : offsetIn(table, slotOf(table, id.high(), id.tag()));
  }

  /** Returns what {@link #offsetOf} gave before. */
  long put(Id id, long offset) {
    if (counts[id.table()] + 1 > tables[id.table()].length / 2.0 * 0.85) {
      rebuild(id.table(), 2);
    }
    long[] table = tables[id.table()];
    int slot = slotOf(table, id.high(), id.tag());
    long before = offsetIn(table, slot);
    table[slot] = id.high();
    table[slot + 1] = id.tag() | (offset + 1);
    if (before < 0) {
      counts[id.table()]++;
      count++;
    }
    return before;
  }

  /** Gives memory back once most ids are no longer pending. */
  void sweep() {
    for (int i = 0; i < TABLES && count > 2 * pending.size(); i++) {
      swept = (swept + 1) % TABLES;
      rebuild(swept, 0);
    }
  }

  private void rebuild(int index, int spareSlots) {
    long[] old = tables[index];
    int kept = 0;
    // A look-up in the index is slow, and most rebuilds happen while nothing is delivered.
    boolean mayHaveStale = spareSlots == 0 || count > pending.size();
    for (int slot = 0; slot < old.length; slot += 2) {
      if (old[slot + 1] != 0 && (!mayHaveStale || pending.contains(offsetIn(old, slot)))) {
        kept++;
      } else {
        old[slot + 1] = 0;
      }
    }
    long[] table = new long[2 * ((int) Math.ceil(kept * 1.7) + spareSlots)];
    for (int slot = 0; slot < old.length; slot += 2) {
      if (old[slot + 1] != 0) {
        System.arraycopy(
            old, slot, table, slotOf(table, old[slot], old[slot + 1] & ~OFFSET_MASK), 2);
      }
    }
    count += kept - counts[index];
    longs += table.length - old.length;
    counts[index] = kept;
    tables[index] = table;
  }

  private static int slotOf(long[] table, long high, long tag) {
    int slot = 2 * (int) Math.unsignedMultiplyHigh(high, table.length / 2);
    while (table[slot + 1] != 0
        && (table[slot] != high || (table[slot + 1] & ~OFFSET_MASK) != tag)) {
      slot = slot + 2 == table.length ? 0 : slot + 2;
    }
    return slot;
  }

  private static long offsetIn(long[] table, int slot) {
    return (table[slot + 1] & OFFSET_MASK) - 1;
  }

  long heapBytes() {
    return longs * Long.BYTES;
  }
}
