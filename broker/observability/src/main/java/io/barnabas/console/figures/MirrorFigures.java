package io.barnabas.console.figures;

import io.barnabas.environment.Internal;

/**
 * One broker's share of a link: the partitions that it leads, and its work as coordinator.
 *
 * @param lagOffsets behind the source's last known ends; paused partitions do not count
 * @param maxLagMs since a partition that is not paused last had everything
 * @param failure of one failed partition; empty if there is none
 * @param problem of the link or else of one partition; empty if there is none
 */
@Internal
public record MirrorFigures(
    String link,
    Partitions partitions,
    long lagOffsets,
    long maxLagMs,
    int notCopied,
    String failure,
    String problem) {
  public record Partitions(int all, int paused, int failed) {}
}
