package io.barnabas.broker.metrics;

/**
 * The time that one request spent in each phase.
 *
 * @param queueNs from receiving the complete frame until the handler starts
 * @param localNs in the handler, until it responds or starts to wait
 * @param remoteNs waiting for other shards, the disk, followers or new records
 */
public record RequestPhases(
    long queueNs, long localNs, long remoteNs, int throttleTimeMs, int requestBytes) {}
