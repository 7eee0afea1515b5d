package io.barnabas.coordinator.share.delivery;

/**
 * A snapshot of a share partition's offset counts by state.
 *
 * @param waiting not yet delivered; offsets without a record count until they are read
 * @param inFlight acquired by a member
 * @param retrying awaiting redelivery
 * @param archiving awaiting the write of their dead letter
 * @param isBlocked whether a dead letter has failed repeatedly and is still not written
 */
public record ShareCounts(
    long waiting, long inFlight, long retrying, long archiving, boolean isBlocked) {}
