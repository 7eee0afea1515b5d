package io.barnabas.coordinator.share.delivery;

/**
 * What a member asks of one partition.
 *
 * @param isExact whether {@code maxRecords} holds inside a batch too (KIP-1206)
 * @param needsOneBatch whether the first batch is given even if it exceeds {@code maxBytes}
 * @param batchSize how many records an acquired range had best have
 */
public record Demand(
    String memberId,
    int maxRecords,
    boolean isExact,
    int maxBytes,
    boolean needsOneBatch,
    int batchSize) {}
