package io.barnabas.console.figures;

import java.util.List;
import java.util.function.Predicate;

/**
 * Share groups on one broker at one moment.
 *
 * @param sessionPartitions of all sessions together
 * @param lockBytes the heap that is reserved for share partitions and their unfinished records
 * @param activity since the broker's start
 * @param partitions those that are led here, and in use or with work left
 */
public record ShareFigures(
    long sessions,
    long sessionPartitions,
    long lockBytes,
    ShareActivity activity,
    List<SharePartitionFigures> partitions) {
  public static final ShareFigures NONE = new ShareFigures(0, 0, 0, ShareActivity.NONE, List.of());

  /** The same without the share partitions that are not to be shown. */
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
