package io.barnabas.broker.coordinator;

import java.util.List;

/**
 * A snapshot of one shard's coordinators. Confined to that shard.
 *
 * @param loading the number of partitions that are being opened or loaded
 * @param failed the number of partitions that failed to load
 */
public record CoordinatorCensus<S>(List<S> active, int loading, int failed) {}
