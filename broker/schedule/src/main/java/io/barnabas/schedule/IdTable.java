package io.barnabas.schedule;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Maps a schedule id to the offset of its latest record, using 88 bits of the id's hash. Entries
 * for records that are no longer pending stay until their hash table is rebuilt. The ids are spread
 * over many tables to keep each rebuild short.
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

    /**
     * The id within a key. The HTTP proxy and JSON serializers quote a key that other clients send
     * plain.
     */
    Id within(@Nullable ByteBuffer key) {
      if (key == null) {
        return this;
      }
      Id ofKey = of(isQuoted(key) ? key.slice(key.position() + 1, key.remaining() - 2) : key);
      return of(
          ByteBuffer.allocate(4 * Long.BYTES)
              .putLong(high)
              .putLong(low)
              .putLong(ofKey.high)
              .putLong(ofKey.low)
              .flip());
    }

    static boolean isQuoted(ByteBuffer key) {
      return key.remaining() > 1
          && key.get(key.position()) == '"'
          && key.get(key.limit() - 1) == '"';
    }

    private int table() {
      return (int) low & (TABLES - 1);
    }

    private long tag() {
      return low & ~OFFSET_MASK;
    }
  }

  private final DueIndex pending;

  /**
   * Each slot is two longs. The first is the high half of the hash. The second packs {@link Id#tag}
   * with the offset plus one, so that zero marks an empty slot.
   */
  private final long[][] tables = new long[TABLES][];

  private final int[] counts = new int[TABLES];
  private long count;
  private long longs;
  private int swept;

  IdTable(DueIndex pending) {
    this.pending = pending;
    Arrays.fill(tables, EMPTY);
  }

  /** Returns the id's latest offset, or -1 if unknown. The record may no longer be pending. */
  long offsetOf(Id id) {
    long[] table = tables[id.table()];
    return table.length == 0 ? -1 : offsetIn(table, slotOf(table, id.high(), id.tag()));
  }

  /** Stores the id's offset, and returns its previous offset or -1. */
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
    // Index look-ups are slow, so a growing table skips them unless ids outnumber pending records.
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
