package io.barnabas.protocol.mirror;

/**
 * What the metadata holds of a mirror partition. Unknown offsets and epochs are -1.
 *
 * @param hasBegun its first offset is settled, so that a later start of the source is a gap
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

  /** Records from the offset on are void if their leader epoch is below this one. */
  public record Cut(long offset, int leaderEpoch) {
    public static final Cut NONE = new Cut(-1, -1);
  }
}
