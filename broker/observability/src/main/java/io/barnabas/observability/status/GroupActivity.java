package io.barnabas.observability.status;

/**
 * What the groups that this broker coordinates have done since it started.
 *
 * @param offsetCommits offsets that were committed, one for each partition
 * @param classicRebalances how often a group of the classic protocol has shared out its work anew
 * @param consumerRebalances the same of the consumer protocol
 * @param failedLoads how often a log of groups could not be read
 * @param longestLoadNs how long reading one took at most
 */
public record GroupActivity(
    long offsetCommits,
    long classicRebalances,
    long consumerRebalances,
    long failedLoads,
    long longestLoadNs,
    long shareRebalances,
    long streamsRebalances) {}
