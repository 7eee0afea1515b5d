package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The latest offset of each key of a part of a log, in a bounded amount of memory: of a key only a
 * hash of 16 bytes is kept, in an open table of three longs for each key.
 *
 * <p>It also has a bit for each offset whose record a later one has replaced, so that the keys of
 * the dirty part are hashed and looked up only once.
 */
final class OffsetMap implements Survivors.ByKey, OffsetMapping.Target {
  /** What {@link #find} gives for a key that is not in the map. */
  static final long NONE = -1;

  /** The hash and the offset. */
  static final int ENTRY_BYTES = 3 * Long.BYTES;

  private static final int LONGS = 3;

  private final long[] table;
  private final int slots;
  private final int maxEntries;
  private final KeyHashes hashes;

  @SuppressWarnings("UnusedVariable") // keeps the JIT from dropping the loads
  private long prefetched;

  /** Counted from the first offset that was put, for {@link #trackedOffsets} of them. */
  private final BitSet replaced;

  private int trackedOffsets;
  private long firstOffset;
  private boolean full;
  private int entries;
  private long latestOffset;

  /**
   * A map for one cleaning.
   *
   * @param slots how many keys there is memory for
   * @param loadFactor how much of the memory may be used, below 1
   */
  OffsetMap(int slots, double loadFactor, KeyHashes hashes) {
    this.slots = Math.max(2, slots);
    this.maxEntries = Math.clamp((long) (this.slots * loadFactor), 1, this.slots - 1);
    this.table = new long[this.slots * LONGS];
    this.hashes = hashes;
    this.replaced = new BitSet(trackableOffsets());
    clear();
  }

  private int trackableOffsets() {
    return (int) Math.min(Integer.MAX_VALUE, (long) slots * Byte.SIZE);
  }

  void clear() {
    Arrays.fill(table, NONE);
    replaced.clear();
    trackedOffsets = trackableOffsets();
    firstOffset = NONE;
    latestOffset = NONE;
    entries = 0;
    full = false;
  }

  /** How many slots fit into so many bytes. */
  static int slotsIn(long bytes) {
    return (int) Math.min(bytes / ENTRY_BYTES, Integer.MAX_VALUE / LONGS - 8);
  }

  @Override
  public void put(Volume volume, KeyHashes keys) {
    put(keys);
  }

  /** Puts the keys in order, until the map is full. */
  void put(KeyHashes keys) {
    prefetch(keys);
    for (int i = 0; i < keys.size() && !full; i++) {
      full = !put(keys.high(i), keys.low(i), keys.offset(i));
    }
  }

  /** Loads the slots of all the keys first, so that their cache misses overlap. */
  void prefetch(KeyHashes keys) {
    for (int i = 0; i < keys.size(); i++) {
      int home = homeOf(keys.high(i)) * LONGS;
      prefetched += table[home] + table[home + 2];
    }
  }

  /** Whether a key has found no room. None was put after it. */
  @Override
  public boolean isFull() {
    return full;
  }

  private boolean put(long high, long low, long offset) {
    int slot = slotOf(high, low);
    long previous = table[slot + 2];
    if (entries == 0) {
      firstOffset = offset;
    }
    if (offset <= latestOffset) {
      trackedOffsets = 0; // malformed messages of the old formats can share an offset
    }
    if (previous == NONE) {
      if (entries == maxEntries) {
        return false;
      }
      entries++;
    } else if (isTracked(previous)) {
      replaced.set((int) (previous - firstOffset));
    }
    table[slot] = high;
    table[slot + 1] = low;
    table[slot + 2] = offset;
    latestOffset = offset;
    return true;
  }

  /** The latest offset of a record's key, or {@link #NONE}. */
  long find(RecordScanner record) {
    ByteBuffer hash = hashes.hash(record);
    return find(hash.getLong(0), hash.getLong(Long.BYTES));
  }

  long find(long high, long low) {
    return table[slotOf(high, low) + 2];
  }

  @Override
  public boolean isReplaced(RecordBatch batch, RecordScanner record) {
    long offset = record.offset();
    if (!batch.isLegacy() && isTracked(offset)) {
      return replaced.get((int) (offset - firstOffset));
    }
    return offset < find(record);
  }

  /** Whether the header alone shows that all records of a batch are replaced. */
  @Override
  public boolean isReplaced(RecordBatch batch) {
    for (long offset = batch.baseOffset(); offset <= batch.lastOffset(); offset++) {
      if (!isTracked(offset) || !replaced.get((int) (offset - firstOffset))) {
        return false;
      }
    }
    return !batch.isLegacy();
  }

  private boolean isTracked(long offset) {
    return offset >= firstOffset && offset - firstOffset < trackedOffsets;
  }

  /** What is not above it has been looked at; {@link #NONE} if nothing has. */
  @Override
  public long latestOffset() {
    return latestOffset;
  }

  @Override
  public void passed(RecordBatch batch) {
    latestOffset = Math.max(latestOffset, batch.lastOffset());
  }

  int size() {
    return entries;
  }

  private int homeOf(long high) {
    return (int) Math.unsignedMultiplyHigh(high, slots);
  }

  /** The place of the key, or the free one where it would go; there always is a free one. */
  private int slotOf(long high, long low) {
    int place = homeOf(high) * LONGS;
    while (table[place + 2] != NONE && (table[place] != high || table[place + 1] != low)) {
      place = place + LONGS == table.length ? 0 : place + LONGS;
    }
    return place;
  }
}
