package io.barnabas.protocol.mirror;

/**
 * What the leader of a mirror partition knows.
 *
 * @param highWatermark of the copy
 * @param sourceEndOffset the source's high watermark when it last responded; -1 if it has not, or
 *     after a failure
 * @param contactAgeMs since that response, or else since the election
 * @param lagMs since the copy last had all of the source's records, or else since the election
 * @param copiedBytes by this leader
 * @param problem why it does not go on; empty if it does
 */
public record MirrorProgress(
    String topic,
    int partition,
    int leaderEpoch,
    Phase phase,
    long logStartOffset,
    long highWatermark,
    long sourceEndOffset,
    long contactAgeMs,
    long lagMs,
    long copiedBytes,
    int openTransactions,
    String problem,
    Gaps gaps) {

  /**
   * What the source had deleted before it could be copied.
   *
   * @param lastToOffset exclusive
   */
  public record Gaps(long offsets, long lastFromOffset, long lastToOffset) {
    public static final Gaps NONE = new Gaps(0, -1, -1);

    public Gaps and(long fromOffset, long toOffset) {
      return new Gaps(offsets + toOffset - fromOffset, fromOffset, toOffset);
    }

    /** For the operator. */
    public String text() {
      return "the source deleted %d offsets before they were copied, last %d to %d"
          .formatted(offsets, lastFromOffset, lastToOffset - 1);
    }

    public Gaps orLater(Gaps other) {
      return other.lastToOffset > lastToOffset ? other : this;
    }
  }

  public enum Phase {
    /** It is not known yet whether the source's log continues this one. */
    CHECKING,
    COPYING,
    PAUSED,
    /** The source's log does not continue this one. */
    FAILED,
    /** The topic is stopping or sealing, and this partition is not done. */
    FINISHING,
    /** The topic is stopping, and all that was copied is committed. */
    STOPPED,
    /** The topic is sealing, and this partition may take writes. */
    SEALED
  }

  /** In offsets; -1 if unknown. */
  public long lag() {
    return sourceEndOffset < 0 ? -1 : Math.max(0, sourceEndOffset - highWatermark);
  }
}
