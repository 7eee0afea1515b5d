package io.barnabas.coordinator.share.state;

import java.util.List;

/**
 * A share partition's delivery progress, or the increment in one write.
 *
 * @param startOffset the offset below which all records are finished; -1 if unknown
 * @param deliveryCompleteCount the number of finished offsets from the start offset on; -1 if
 *     unknown
 */
public record ShareProgress(long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {
  public ShareProgress {
    batches = List.copyOf(batches);
  }

  /** Returns progress with nothing delivered at or after {@code startOffset}. */
  public static ShareProgress from(long startOffset) {
    return new ShareProgress(startOffset, startOffset == -1 ? -1 : 0, List.of());
  }

  /** Converts a write to an update. The write may be stale, so progress never moves backwards. */
  ShareProgress updateFor(ShareProgress written) {
    long start = Math.max(startOffset, written.startOffset);
    int complete =
        Math.max(
            startOffset == start ? deliveryCompleteCount : -1,
            written.startOffset == start ? written.deliveryCompleteCount : -1);
    return new ShareProgress(
        start, complete, StateBatches.merge(List.of(), written.batches, start));
  }

  /** Returns the progress after applying a stored update. */
  ShareProgress after(ShareProgress update) {
    long start = update.startOffset == -1 ? startOffset : update.startOffset;
    return new ShareProgress(
        start, update.deliveryCompleteCount, StateBatches.merge(batches, update.batches, start));
  }
}
