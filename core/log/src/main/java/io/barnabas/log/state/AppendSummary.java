package io.barnabas.log.state;

/**
 * Sums up an append.
 *
 * @param firstOffset offset of its first record
 * @param lastOffset offset of its last record
 * @param maxTimestampMs largest timestamp of its records, -1 if they have none
 */
public record AppendSummary(
    int sizeBytes, long firstOffset, long lastOffset, long maxTimestampMs) {}
