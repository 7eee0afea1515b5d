package io.barnabas.replication.mirror;

import io.barnabas.record.RecordBatch;

/** What tells a log's last batch from any other at its offset. */
record LastBatch(
    long baseOffset,
    long nextOffset,
    int crc,
    long producerId,
    int baseSequence,
    long maxTimestampMs,
    boolean isCleaned) {
  /**
   * @param batch in the format v2
   */
  static LastBatch of(RecordBatch batch) {
    return new LastBatch(
        batch.baseOffset(),
        batch.nextOffset(),
        batch.crc(),
        batch.producerId(),
        batch.baseSequence(),
        batch.maxTimestamp(),
        SourceBatches.lacksRecords(batch) || batch.hasDeleteHorizon());
  }

  /** Compaction on either side changes the checksum, but neither offsets nor producer. */
  boolean matches(RecordBatch fetched) {
    LastBatch other = of(SourceBatches.asV2(fetched));
    if (nextOffset != other.nextOffset) {
      return false;
    }
    if (baseOffset != other.baseOffset) {
      // An old wrapper begins at its first record that is left.
      return other.baseOffset > baseOffset
          && fetched.isLegacy()
          && maxTimestampMs >= other.maxTimestampMs;
    }
    return crc == other.crc
        || (producerId == other.producerId
            && baseSequence == other.baseSequence
            && (mayComeFrom(other) || other.mayComeFrom(this)));
  }

  private boolean mayComeFrom(LastBatch original) {
    return isCleaned && maxTimestampMs <= original.maxTimestampMs;
  }
}
