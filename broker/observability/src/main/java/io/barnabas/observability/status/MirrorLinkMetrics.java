package io.barnabas.observability.status;

/**
 * A link's metrics on one broker, covering the partitions that the broker leads and its work as
 * link coordinator.
 *
 * @param lagOffsets the total lag behind the source's last known end offsets, excluding paused
 *     partitions
 * @param maxLagMs the longest time since an unpaused partition was caught up
 * @param failure the error of one failed partition; empty if there is none
 * @param problem a problem of the link, or else of one partition; empty if there is none
 */
public record MirrorLinkMetrics(
    String link,
    Partitions partitions,
    long lagOffsets,
    long maxLagMs,
    int notCopied,
    String failure,
    String problem) {
  public record Partitions(int all, int paused, int failed) {}
}
