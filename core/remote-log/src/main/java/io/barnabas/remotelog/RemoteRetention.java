package io.barnabas.remotelog;

import io.barnabas.log.LogConfig;
import io.barnabas.log.partition.LogArrivals;
import io.barnabas.log.segment.Segment;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Applies the log start offset, {@code retention.ms} and {@code retention.bytes} to a catalog.
 *
 * @param cut a pending restore point, whose records must stay in the catalog
 * @param isMerging whether a backup is about to add a segment
 */
record RemoteRetention(TieredLog log, Optional<LogCut> cut, boolean isMerging) {
  /** Whether the catalog's start offset should advance. Sends no request to the store. */
  boolean isDue() {
    Catalog head = log.summary().head();
    return head.extents().isEmpty()
        ? (log.terms().offloads() || isMerging) && head.startOffset() < leastStart(head)
        : head.startOffset() < leastStart(head)
            || isExpired(head.extents().getFirst(), log.summary().sizeBytes() + bytesBeyond(head));
  }

  /** Whether age and size limits apply. A backup-only catalog just follows the local log start. */
  boolean expires() {
    return log.isTiered() && cut.isEmpty();
  }

  /**
   * The new start offset of a tiered log whose local part alone exceeds the topic's retention, as
   * when uploads fail or lag. Does not use the object store.
   */
  static CompletionStage<Long> startByLocalPart(TieredLog log) {
    LogConfig.Retention limits = log.retention().limits();
    long ageMs =
        log.remote().shard().clock().nowForAge(limits.ms()) - log.summary().maxTimestampMs();
    boolean isRemoteOlder =
        !log.isRemote(log.startOffset()) || (!log.hasUnlistedRange() && ageMs > limits.ms());
    return log.tier().endOfExpired(isRemoteOlder ? limits.ms() : -1, limits.bytes());
  }

  private long leastStart(Catalog catalog) {
    long start = log.promisedStartOffset();
    return catalog.endOffset() < start ? start : cut.map(it -> it.startOffset).orElse(start);
  }

  CompletionStage<Catalog> apply(Catalog catalog) {
    long start = Math.max(catalog.startOffset(), leastStart(catalog));
    long sizeBytes = Extent.sizeOf(catalog.extents()) + bytesBeyond(catalog);
    for (Extent extent : catalog.extents()) {
      if (extent.endOffset() <= start || isExpired(extent, sizeBytes)) {
        start = Math.max(start, extent.endOffset());
        sizeBytes -= extent.sizeBytes();
      } else if (extent.isPage()) {
        return log.objects().unfold(catalog, extent).thenCompose(this::apply);
      } else {
        break;
      }
    }
    return CompletableFuture.completedStage(catalog.startingAt(start));
  }

  private boolean isExpired(Extent oldest, long logBytes) {
    LogConfig.Retention limits = log.retention().limits();
    long arrivedMs = new LogArrivals(log.local()).latestBelow(oldest.endOffset());
    long ageMs =
        log.remote().shard().clock().nowForAge(limits.ms())
            - Math.max(oldest.maxTimestampMs(), arrivedMs);
    return expires()
        && oldest.endOffset() <= log.local().highWatermark()
        && ((limits.ms() >= 0 && ageMs > limits.ms())
            || (limits.bytes() >= 0 && logBytes - oldest.sizeBytes() >= limits.bytes()));
  }

  /**
   * The local bytes after the catalog's end. Skips a partly uploaded segment, to count none twice.
   */
  private long bytesBeyond(Catalog catalog) {
    return log.local().segments().all().stream()
        .filter(it -> it.baseOffset() >= catalog.endOffset())
        .mapToLong(Segment::sizeBytes)
        .sum();
  }
}
