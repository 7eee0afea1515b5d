package io.barnabas.console.figures;

/**
 * A partition that this broker keeps.
 *
 * @param endOffset the log end offset
 * @param replicas how many there are in the cluster
 * @param inSync how many of them are in sync
 */
public record PartitionFigures(
    String topic,
    int partition,
    long startOffset,
    long endOffset,
    long sizeBytes,
    int replicas,
    int inSync) {}
