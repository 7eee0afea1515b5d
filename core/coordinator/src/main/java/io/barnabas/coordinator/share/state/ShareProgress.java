package io.barnabas.coordinator.share.state;

import java.util.List;

/**
 * What a share partition has consumed, or what one write adds to that.
 *
 * @param startOffset all records below it are finished; -1 if it is not known
 * @param deliveryCompleteCount finished offsets from there on; -1 if it is not known
 */
public record ShareProgress(long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {
  public ShareProgress {
    batches = List.copyOf(batches);
  }

  /** Nothing from this offset on has been delivered. */
  public static ShareProgress from(long startOffset) {
    return new ShareProgress(startOffset, startOffset == -1 ? -1 : 0, List.of());
  }

  /** The update that stands for a write, which may be late: nothing moves backwards. */
  ShareProgress updateFor(ShareProgress written) {
    long start = Math.max(startOffset, written.startOffset);
    int complete =
        Math.max(
            startOffset == start ? deliveryCompleteCount : -1,
            written.startOffset == start ? written.deliveryCompleteCount : -1);
    return new ShareProgress(
        start, complete, StateBatches.merge(List.of(), written.batches, start));
  }

  /** What a stored update makes of it. */
  ShareProgress after(ShareProgress update) {
    long start = update.startOffset == -1 ? startOffset : update.startOffset;
    return new ShareProgress(
        start, update.deliveryCompleteCount, StateBatches.merge(batches, update.batches, start));
  }
}
