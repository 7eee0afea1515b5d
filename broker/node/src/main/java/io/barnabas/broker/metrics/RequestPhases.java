package io.barnabas.broker.metrics;

/**
 * Where the time of one request went.
 *
 * @param queueNs from the whole frame to the handler
 * @param localNs in the handler, until it had responded or begun to wait
 * @param remoteNs waiting for other shards, the disk, followers or new records
 */
public record RequestPhases(
    long queueNs, long localNs, long remoteNs, int throttleTimeMs, int requestBytes) {}
