package io.barnabas.observability.group;

import org.jspecify.annotations.Nullable;

/**
 * How far a group has read a partition.
 *
 * @param committed the offset that is read next, -1 if the group has committed none
 * @param end behind the last record, -1 if that is not known
 * @param lag messages left to read, -1 if not known
 * @param lagMs age of the oldest of them, 0 if there is none
 * @param member who reads it now, null if nobody does
 */
public record PartitionLag(
    String topic,
    int partition,
    long committed,
    long end,
    long lag,
    long lagMs,
    @Nullable String member) {}
