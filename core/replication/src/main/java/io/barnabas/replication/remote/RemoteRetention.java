package io.barnabas.replication.remote;

import io.barnabas.log.LogConfig;
import io.barnabas.log.segment.Segment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Applies the log start offset, {@code retention.ms} and {@code retention.bytes} to a catalog. */
record RemoteRetention(TieredLog log) {
  /** Whether the catalog's start is to move. It needs no request. */
  boolean isDue() {
    Catalog head = log.summary().head();
    return head.extents().isEmpty()
        ? log.terms().uploads() && head.startOffset() < log.promisedStartOffset()
        : head.startOffset() < log.promisedStartOffset()
            || isExpired(head.extents().getFirst(), log.summary().sizeBytes() + bytesBeyond(head));
  }

  CompletionStage<Catalog> apply(Catalog catalog) {
    long start = Math.max(catalog.startOffset(), log.promisedStartOffset());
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

  /** A backup only follows the local log's start. */
  private boolean isExpired(Extent oldest, long logBytes) {
    LogConfig.Retention limits = log.local().config().retention();
    long ageMs = log.remote().shard().clock().wallMs() - oldest.maxTimestampMs();
    return log.isTiered()
        && oldest.endOffset() <= log.local().highWatermark()
        && ((limits.ms() >= 0 && ageMs > limits.ms())
            || (limits.bytes() >= 0 && logBytes - oldest.sizeBytes() >= limits.bytes()));
  }

  /** A segment that is uploaded in part is left out, so that no byte counts twice. */
  private long bytesBeyond(Catalog catalog) {
    return log.local().segments().all().stream()
        .filter(it -> it.baseOffset() >= catalog.endOffset())
        .mapToLong(Segment::sizeBytes)
        .sum();
  }
}
