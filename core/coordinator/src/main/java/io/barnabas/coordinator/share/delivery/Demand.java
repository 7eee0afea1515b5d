package io.barnabas.coordinator.share.delivery;

/**
 * A member's fetch limits for one partition.
 *
 * @param isExact whether {@code maxRecords} may split a batch (KIP-1206)
 * @param needsOneBatch whether the first batch is returned even if it exceeds {@code maxBytes}
 * @param batchSize the preferred number of records per acquired range
 */
public record Demand(
    String memberId,
    int maxRecords,
    boolean isExact,
    int maxBytes,
    boolean needsOneBatch,
    int batchSize) {}
