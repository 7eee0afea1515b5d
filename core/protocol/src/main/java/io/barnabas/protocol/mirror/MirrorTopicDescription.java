package io.barnabas.protocol.mirror;

import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/**
 * A current or former mirror topic.
 *
 * @param link the link's name; the link may be deleted after promotion
 * @param revision increases with each state change and each truncation
 * @param sourceTopicId zero if the source has no topic ids
 * @param sinceMs when mirroring last started
 * @param partitions all partitions, indexed by number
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
