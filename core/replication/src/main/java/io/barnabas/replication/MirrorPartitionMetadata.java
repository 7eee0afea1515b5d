package io.barnabas.replication;

import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;

/**
 * The metadata of a mirror partition.
 *
 * @param sourceTopicId zero if the source has no topic id
 * @param sinceMs the wall-clock time at which mirroring began
 * @param hasBegun whether the mirror's first offset is fixed, after which a higher start offset at
 *     the source is a gap
 * @param reset the marker that a promotion writes to clear the source's producer state
 * @param cutOffset the offset from which records of leader epochs below {@code cutEpoch} must be
 *     truncated
 * @param cutEpoch -1 if no truncation is required
 * @param gaps the gaps that leaders have reported, as stored in the metadata
 */
public record MirrorPartitionMetadata(
    String link,
    MirrorState state,
    Uuid sourceTopicId,
    long sinceMs,
    boolean hasBegun,
    Reset reset,
    long cutOffset,
    int cutEpoch,
    Gaps gaps) {
  public enum Reset {
    NONE,
    PRODUCERS,
    /** Resets the producer state, and signals to readers that earlier records may be missing. */
    FAILOVER
  }

  public boolean isFetching() {
    return state == MirrorState.MIRRORING || state == MirrorState.DRAINING;
  }
}
