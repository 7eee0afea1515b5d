package io.barnabas.observability.status;

/**
 * A share group's record counts by state, in one partition that this broker leads.
 *
 * @param waiting records awaiting their first delivery
 * @param inFlight records locked by a member
 * @param retrying records awaiting redelivery
 * @param archiving records whose dead letter is not written yet
 * @param isBlocked whether a dead letter has failed repeatedly and is still not written
 * @param activity the counters since this broker loaded the share partition
 */
public record SharePartitionFigures(
    String group,
    String topic,
    int partition,
    long waiting,
    long inFlight,
    long retrying,
    long archiving,
    boolean isBlocked,
    ShareActivity activity) {}
