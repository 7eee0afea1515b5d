package io.barnabas.mirrorsource;

import io.barnabas.record.RecordBatch;
import java.util.List;

/**
 * A fingerprint of a log's last batch, to distinguish it from any other batch at the same offset.
 */
record LastBatch(
    long baseOffset,
    long nextOffset,
    int crc,
    long producerId,
    int baseSequence,
    long maxTimestampMs,
    boolean isCleaned) {
  /**
   * @param batch a batch in format v2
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
   * Splits the first fetched batch at this batch's bounds if it is a v0 or v1 wrapper. Such a
   * wrapper spans only the records left by compaction, which differ between the source's replicas.
   */
  void align(List<RecordBatch> fetched) {
    if (!fetched.isEmpty() && fetched.getFirst().isLegacy()) {
      RecordBatch wrapper = fetched.removeFirst();
      SourceBatches.part(wrapper, nextOffset, Long.MAX_VALUE).ifPresent(fetched::addFirst);
      SourceBatches.part(wrapper, baseOffset, nextOffset).ifPresent(fetched::addFirst);
    }
  }

  /**
   * Whether a fetched batch is this batch. Compaction in either cluster can change the checksum,
   * but not the offsets or the producer.
   */
  boolean matches(RecordBatch fetched, boolean isCompacted) {
    LastBatch other = of(SourceBatches.asV2(fetched));
    if (nextOffset != other.nextOffset) {
      return false;
    }
    if (baseOffset != other.baseOffset) {
      // A v0 or v1 wrapper starts at its first remaining record, even if compaction converted it to
      // v2.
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
