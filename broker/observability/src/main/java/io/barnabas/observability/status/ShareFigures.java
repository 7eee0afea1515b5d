package io.barnabas.observability.status;

import java.util.List;
import java.util.function.Predicate;

/**
 * A snapshot of one broker's share group metrics.
 *
 * @param sessionPartitions the number of partitions in all share sessions
 * @param lockBytes the heap reserved for share partitions and their unfinished records
 * @param activity the counters since the broker started
 * @param partitions the share partitions led by this broker that are in use or have pending work
 */
public record ShareFigures(
    long sessions,
    long sessionPartitions,
    long lockBytes,
    ShareActivity activity,
    List<SharePartitionFigures> partitions) {
  public static final ShareFigures NONE = new ShareFigures(0, 0, 0, ShareActivity.NONE, List.of());

  /** Returns a copy with only the share partitions that match the filter. */
  public ShareFigures only(Predicate<SharePartitionFigures> isShown) {
    return new ShareFigures(
        sessions,
        sessionPartitions,
        lockBytes,
        activity,
        partitions.stream().filter(isShown).toList());
  }

  public static ShareFigures sum(List<ShareFigures> parts) {
    return new ShareFigures(
        parts.stream().mapToLong(ShareFigures::sessions).sum(),
        parts.stream().mapToLong(ShareFigures::sessionPartitions).sum(),
        parts.stream().mapToLong(ShareFigures::lockBytes).sum(),
        parts.stream().map(ShareFigures::activity).reduce(ShareActivity.NONE, ShareActivity::plus),
        parts.stream().flatMap(part -> part.partitions().stream()).toList());
  }
}
