package io.barnabas.record;

/**
 * Tells each partition of a producer's transaction how that ended.
 *
 * @param committed false if it was aborted
 * @param coordinatorEpoch of the coordinator that decided it
 * @param raisesEpoch whether the epoch is above that of the transaction's records (KIP-890)
 */
public record TransactionMarker(
    long producerId,
    short producerEpoch,
    boolean committed,
    int coordinatorEpoch,
    boolean raisesEpoch) {}
