package io.barnabas.console.figures;

/**
 * One share group's offsets in a partition that this broker leads, by what they wait for.
 *
 * @param waiting for their first delivery
 * @param inFlight locked by a member
 * @param retrying for another delivery
 * @param archiving for their dead letter to be written
 * @param isBlocked whether a dead letter has failed repeatedly and is still not written
 * @param activity since this broker loaded the share partition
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
