package io.barnabas.protocol.mirror;

import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/**
 * A topic that is or was a mirror.
 *
 * @param link may be gone once the topic is promoted
 * @param revision rises with each change of state and each cut
 * @param sourceTopicId zero if the source has none
 * @param sinceMs when copying began, or began anew
 * @param partitions all, by number
 */
public record MirrorTopicDescription(
    String name,
    Uuid id,
    String link,
    MirrorState state,
    long revision,
    String sourceClusterId,
    Uuid sourceTopicId,
    long sinceMs,
    boolean isFailover,
    List<MirrorPartition> partitions) {}
