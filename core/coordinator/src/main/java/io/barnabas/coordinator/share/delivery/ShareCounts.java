package io.barnabas.coordinator.share.delivery;

/**
 * The offsets of a share partition at one moment, by what they wait for.
 *
 * @param waiting for their first delivery; offsets without a record count until they are read
 * @param inFlight locked by a member
 * @param retrying for another delivery
 * @param archiving for their dead letter
 * @param isBlocked whether a dead letter has failed repeatedly and is still not written
 */
public record ShareCounts(
    long waiting, long inFlight, long retrying, long archiving, boolean isBlocked) {}
