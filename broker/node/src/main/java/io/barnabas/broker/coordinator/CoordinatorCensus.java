package io.barnabas.broker.coordinator;

import java.util.List;

/**
 * The coordinators of one shard at one moment, to be looked at on it.
 *
 * @param loading how many partitions are being opened or read
 * @param failed how many could not be read
 */
public record CoordinatorCensus<S>(List<S> active, int loading, int failed) {}
