package io.barnabas.metadata.placement;

import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cluster layout from which a balancing plan starts.
 *
 * @param brokers all registered brokers
 * @param down the brokers that are not in service
 * @param leaving the brokers to drain
 * @param roomBytes each broker's free space, if known; negative if the broker is cordoned
 */
public record Layout(
    List<Place> brokers,
    Set<Integer> down,
    Set<Integer> leaving,
    List<PartitionLoad> partitions,
    Map<Integer, Long> roomBytes) {}
