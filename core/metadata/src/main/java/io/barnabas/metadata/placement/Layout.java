package io.barnabas.metadata.placement;

import io.barnabas.environment.Internal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a plan begins with.
 *
 * @param brokers all that are registered
 * @param down those of them that are not in service
 * @param leaving those that are to have nothing in the end
 * @param roomBytes what more each broker can take, where that is known; negative if it is cordoned
 */
@Internal
public record Layout(
    List<Place> brokers,
    Set<Integer> down,
    Set<Integer> leaving,
    List<PartitionLoad> partitions,
    Map<Integer, Long> roomBytes) {}
