package io.barnabas.replication.mirror;

import io.barnabas.record.RecordBatch;
import java.util.List;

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

  /**
   * An old wrapper spans only the records that compaction has left, which differ among the source's
   * replicas. Cuts the first of the batches to this one's bounds.
   */
  void align(List<RecordBatch> fetched) {
    if (!fetched.isEmpty() && fetched.getFirst().isLegacy()) {
      RecordBatch wrapper = fetched.removeFirst();
      SourceBatches.part(wrapper, nextOffset, Long.MAX_VALUE).ifPresent(fetched::addFirst);
      SourceBatches.part(wrapper, baseOffset, nextOffset).ifPresent(fetched::addFirst);
    }
  }

  /** Compaction on either side changes the checksum, but neither offsets nor producer. */
  boolean matches(RecordBatch fetched, boolean isCompacted) {
    LastBatch other = of(SourceBatches.asV2(fetched));
    if (nextOffset != other.nextOffset) {
      return false;
    }
    if (baseOffset != other.baseOffset) {
      // An old wrapper begins at its first record that is left, also where compaction made it v2.
      return other.baseOffset > baseOffset
          && (fetched.isLegacy() || (isCompacted && producerId < 0 && !fetched.hasProducerId()))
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
