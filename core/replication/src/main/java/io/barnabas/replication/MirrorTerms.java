package io.barnabas.replication;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;

/**
 * What the metadata say of a mirror partition.
 *
 * @param sourceTopicId zero where the source has none
 * @param sinceMs wall-clock time at which copying began
 * @param hasBegun whether its first offset is settled, so that a later start of the source is a gap
 * @param reset the marker by which the promotion has replicas forget the source's producers
 * @param cutOffset from here on, records of leader epochs below {@code cutEpoch} are void
 * @param cutEpoch -1 if there is no cut
 * @param gaps as far as leaders' reports were stored
 */
@Internal
public record MirrorTerms(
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
    /** It also tells readers that records may be missing before it. */
    FAILOVER
  }

  public boolean isFetching() {
    return state == MirrorState.MIRRORING || state == MirrorState.DRAINING;
  }
}
