package io.barnabas.protocol.mirror;

/**
 * The stored metadata of a mirror partition. Unknown offsets and epochs are -1.
 *
 * @param hasBegun whether the mirror's first offset is fixed, after which any offsets that it skips
 *     count as a gap
 */
public record MirrorPartition(boolean hasBegun, End end, Cut cut) {
  public static final MirrorPartition NEW = new MirrorPartition(false, End.NONE, Cut.NONE);

  /**
   * Where copying stopped.
   *
   * @param sourceOffset the source's last known end
   */
  public record End(long offset, long sourceOffset, int abortedTransactions) {
    public static final End NONE = new End(-1, -1, 0);
  }

  /**
   * A truncation point: records at or after {@code offset} are discarded if their leader epoch is
   * below {@code leaderEpoch}.
   */
  public record Cut(long offset, int leaderEpoch) {
    public static final Cut NONE = new Cut(-1, -1);
  }
}
