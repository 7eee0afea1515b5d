package io.barnabas.log.compaction;

import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The latest offset of each key of a part of a log, in a bounded amount of memory: of a key only a
 * hash of 16 bytes is kept, in an open table of three longs for each key. The hash is MD5, as in
 * Kafka, but begins with a salt that is drawn for each cleaning: nobody can make two keys ahead of
 * time of which one would count as the other.
 *
 * <p>It also has a bit for each offset whose record a later one has replaced, so that the keys of
 * the dirty part are hashed and looked up only once.
 */
final class OffsetMap implements Survivors {
  /** What {@link #find} gives for a key that is not in the map. */
  static final long NONE = -1;

  /** The hash and the offset. */
  static final int ENTRY_BYTES = 3 * Long.BYTES;

  /** How many keys can be staged at once. */
  static final int MAX_STAGED = 1024;

  private static final int LONGS = 3;

  private final long[] table;
  private final int slots;
  private final int maxEntries;
  private final MessageDigest digest;
  private final byte[] salt;
  private final ByteBuffer hash = ByteBuffer.allocate(2 * Long.BYTES);
  private final long[] staged = new long[MAX_STAGED * LONGS];
  private int stagedEnd;

  @SuppressWarnings("UnusedVariable") // keeps the JIT from dropping the loads
  private long prefetched;

  /** Counted from the first offset that was put, for {@link #trackedOffsets} of them. */
  private final BitSet replaced;

  private int trackedOffsets;
  private long firstOffset = NONE;
  private boolean full;
  private int entries;
  private long latestOffset = NONE;

  /**
   * A map for one cleaning.
   *
   * @param slots how many keys there is memory for
   * @param loadFactor how much of the memory may be used, below 1
   */
  OffsetMap(int slots, double loadFactor, long saltHigh, long saltLow) {
    this.slots = Math.max(2, slots);
    this.maxEntries = Math.clamp((long) (this.slots * loadFactor), 1, this.slots - 1);
    this.table = new long[this.slots * LONGS];
    this.salt = ByteBuffer.allocate(2 * Long.BYTES).putLong(saltHigh).putLong(saltLow).array();
    this.digest = md5();
    this.trackedOffsets = (int) Math.min(Integer.MAX_VALUE, (long) this.slots * Byte.SIZE);
    this.replaced = new BitSet(trackedOffsets);
    Arrays.fill(table, NONE);
  }

  /** How many slots fit into so many bytes. */
  static int slotsIn(long bytes) {
    return (int) Math.min(bytes / ENTRY_BYTES, Integer.MAX_VALUE / LONGS - 8);
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java has MD5", e);
    }
  }

  /**
   * Hashes a record's key for {@link #putStaged}, which follows at once if it is the last that can
   * be staged. Keys are put together so that their cache misses overlap.
   */
  void stage(RecordScanner record) {
    hashKey(record);
    staged[stagedEnd++] = hash.getLong(0);
    staged[stagedEnd++] = hash.getLong(Long.BYTES);
    staged[stagedEnd++] = record.offset();
    if (stagedEnd == staged.length) {
      putStaged();
    }
  }

  /** Puts the staged keys in order, until the map is full. */
  void putStaged() {
    for (int i = 0; i < stagedEnd; i += LONGS) {
      int home = homeOf(staged[i]) * LONGS;
      prefetched += table[home] + table[home + 2];
    }
    for (int i = 0; i < stagedEnd && !full; i += LONGS) {
      full = !put(staged[i], staged[i + 1], staged[i + 2]);
    }
    discardStaged();
  }

  void discardStaged() {
    stagedEnd = 0;
  }

  /** Whether a staged key has found no room. None was put after it. */
  boolean isFull() {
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
    hashKey(record);
    return table[slotOf(hash.getLong(0), hash.getLong(Long.BYTES)) + 2];
  }

  /** Whether the map has a later offset for the key of a batch's record. */
  boolean isReplaced(RecordBatch batch, RecordScanner record) {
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

  /** Notes that all up to an offset has been looked at. */
  void advanceTo(long offset) {
    latestOffset = Math.max(latestOffset, offset);
  }

  int size() {
    return entries;
  }

  private void hashKey(RecordScanner record) {
    // A malformed batch may have left a part of a key behind.
    digest.reset();
    digest.update(salt);
    record.copyKey(digest::update);
    try {
      digest.digest(hash.array(), 0, hash.capacity());
    } catch (DigestException e) {
      throw new IllegalStateException("MD5 has 16 bytes", e);
    }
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

  /** Without a key, a record is from a time before the topic was compacted: Kafka drops it too. */
  @Override
  public boolean keeps(RecordBatch batch, RecordScanner record) {
    return record.keyBytes() >= 0 && !isReplaced(batch, record);
  }

  @Override
  public boolean isTombstone(RecordScanner record) {
    return record.valueBytes() < 0;
  }
}
