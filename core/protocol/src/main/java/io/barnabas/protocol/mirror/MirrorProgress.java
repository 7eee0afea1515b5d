package io.barnabas.protocol.mirror;

/**
 * A mirror partition's progress, as reported by its leader.
 *
 * @param highWatermark the mirror's high watermark
 * @param sourceEndOffset the high watermark in the source's last response; -1 before the first
 *     response or after a failure
 * @param contactAgeMs the time since the source's last response, or else since the leader's
 *     election
 * @param lagMs the time since the mirror was last caught up, or else since the leader's election
 * @param copiedBytes the bytes copied by this leader
 * @param problem why mirroring is not progressing; empty if it is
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
   * Offsets that the source deleted before they could be copied.
   *
   * @param lastToOffset the exclusive end of the last gap
   */
  public record Gaps(long offsets, long lastFromOffset, long lastToOffset) {
    public static final Gaps NONE = new Gaps(0, -1, -1);

    /** Adds a gap. If it overlaps the last gap, it extends that one. */
    public Gaps and(long fromOffset, long toOffset) {
      return fromOffset < lastToOffset
          ? new Gaps(offsets + toOffset - lastToOffset, lastFromOffset, toOffset)
          : new Gaps(offsets + toOffset - fromOffset, fromOffset, toOffset);
    }

    /** Describes the gaps for the operator. */
    public String text() {
      return "the source deleted %d offsets before they were copied, last %d to %d"
          .formatted(offsets, lastFromOffset, lastToOffset - 1);
    }

    public Gaps orLater(Gaps other) {
      return other.lastToOffset > lastToOffset ? other : this;
    }
  }

  public enum Phase {
    /** The source's log has not yet been verified to continue the mirror's log. */
    CHECKING,
    COPYING,
    PAUSED,
    /** The source's log does not continue the mirror's log. */
    FAILED,
    /** The topic is stopping or sealing, and this partition is not done. */
    FINISHING,
    /** The topic is stopping, and all that was copied is committed. */
    STOPPED,
    /** The topic is sealing, and this partition is ready for writes. */
    SEALED
  }

  /** Returns the lag in offsets, or -1 if unknown. */
  public long lag() {
    return sourceEndOffset < 0 ? -1 : Math.max(0, sourceEndOffset - highWatermark);
  }
}
