package io.barnabas.log.segment;

import java.nio.ByteBuffer;

/**
 * The sparse time index of a segment. An entry says that the largest timestamp up to and with a
 * batch is so much: 8 bytes for the timestamp, 4 for the last offset of the batch that has it,
 * relative to the segment's base offset. Timestamps strictly increase.
 */
public final class TimeIndex extends SparseIndex {
  static final int ENTRY_BYTES = 12;

  private final long baseOffset;
  private long lastTimestampMs;

  TimeIndex(long baseOffset, int fileEntries, long lastTimestampMs) {
    super(ENTRY_BYTES, fileEntries);
    this.baseOffset = baseOffset;
    this.lastTimestampMs = lastTimestampMs;
  }

  /** Adds an entry if its timestamp is above all before. */
  void maybeAppend(long timestampMs, long offset) {
    if (timestampMs > lastTimestampMs) {
      add(timestampMs, Math.toIntExact(offset - baseOffset));
      lastTimestampMs = timestampMs;
    }
  }

  /** How many of the entries in memory tell of records up to an offset. */
  int countUpTo(long offset) {
    return countUpToValue((int) (offset - baseOffset));
  }

  @Override
  void writeKey(long key, ByteBuffer out) {
    out.putLong(key);
  }
}
