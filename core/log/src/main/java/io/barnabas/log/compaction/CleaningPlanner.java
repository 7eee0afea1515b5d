package io.barnabas.log.compaction;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogConfig;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentInspection;
import io.barnabas.log.state.LogState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Finds what of a log may be cleaned. Never the active segment, nor what is above the last stable
 * offset or not synced, nor a segment with a record younger than {@code min.compaction.lag.ms}.
 */
final class CleaningPlanner {
  private final LogState state;
  private final CleanerProgress progress;
  private final LongSupplier recoveryPoint;

  CleaningPlanner(LogState state, CleanerProgress progress, LongSupplier recoveryPoint) {
    this.recoveryPoint = recoveryPoint;
    this.state = state;
    this.progress = progress;
  }

  /** The times in a segment that decide on lags. */
  private record Times(long firstMs, long largestMs) {}

  /** What could be cleaned now below an offset, even if none of it is dirty. */
  CompletionStage<Optional<CleaningPlan>> plan(Lane lane, long endOffset) {
    List<Segment> sealed = sealed(endOffset);
    int cleanCount = cleanCount(sealed);
    if (sealed.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    if (cleanCount == sealed.size()
        || !(state.config().compaction() instanceof LogConfig.Compaction.ByKey settings)
        || (settings.minLagMs() <= 0 && settings.maxLagMs() == Long.MAX_VALUE)) {
      return CompletableFuture.completedFuture(Optional.of(plan(sealed, cleanCount, false)));
    }
    List<SegmentPaths> dirty =
        sealed.subList(cleanCount, sealed.size()).stream().map(Segment::paths).toList();
    long nowMs = state.shard().clock().nowForAge(settings.minLagMs());
    return lane.submit(volume -> times(volume, dirty))
        .thenApply(times -> plan(sealed, cleanCount, times, settings, nowMs));
  }

  /**
   * The segments below the last stable offset that are durable: were a record to go for the sake of
   * one that a crash or an abort takes, its key would be gone.
   */
  private List<Segment> sealed(long endOffset) {
    List<Segment> all = state.segments().all();
    List<Segment> sealed = new ArrayList<>();
    long settled = Math.min(endOffset, Math.min(state.cleanableEnd(), recoveryPoint.getAsLong()));
    for (int i = 0; i + 1 < all.size(); i++) {
      if (all.get(i).index() != null || all.get(i + 1).baseOffset() > settled) {
        break;
      }
      sealed.add(all.get(i));
    }
    return sealed;
  }

  private int cleanCount(List<Segment> sealed) {
    int count = 0;
    while (count < sealed.size() && endOf(sealed.get(count)) <= fromOffset()) {
      count++;
    }
    return count;
  }

  /** Not the log start offset: after a crash it may be an older one, and show what is below. */
  private long fromOffset() {
    return Math.max(progress.cleanedOffset(), state.segments().first().baseOffset());
  }

  private long endOf(Segment segment) {
    Segment next = state.segments().after(segment);
    return next == null ? state.logEndOffset() : next.baseOffset();
  }

  private static List<Times> times(Volume volume, List<SegmentPaths> dirty) throws IOException {
    List<Times> times = new ArrayList<>();
    for (SegmentPaths paths : dirty) {
      SegmentInspection inspection = new SegmentInspection(volume, paths);
      times.add(new Times(inspection.firstTimestampMs(), inspection.largestTimestampMs()));
    }
    return times;
  }

  private Optional<CleaningPlan> plan(
      List<Segment> sealed,
      int cleanCount,
      List<Times> times,
      LogConfig.Compaction.ByKey settings,
      long nowMs) {
    int ripe = 0;
    boolean isOverdue = false;
    while (ripe < times.size() && nowMs - times.get(ripe).largestMs() >= settings.minLagMs()) {
      long firstMs = times.get(ripe).firstMs();
      isOverdue |= firstMs >= 0 && nowMs - firstMs > settings.maxLagMs();
      ripe++;
    }
    boolean stillThere = sealed.stream().allMatch(state.segments()::holds);
    return ripe == 0 || !stillThere
        ? Optional.empty()
        : Optional.of(plan(sealed.subList(0, cleanCount + ripe), cleanCount, isOverdue));
  }

  private CleaningPlan plan(List<Segment> segments, int cleanCount, boolean isOverdue) {
    return new CleaningPlan(
        List.copyOf(segments), cleanCount, fromOffset(), endOf(segments.getLast()), isOverdue);
  }
}
