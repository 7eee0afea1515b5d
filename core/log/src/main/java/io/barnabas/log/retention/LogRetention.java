package io.barnabas.log.retention;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Volume;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.LogConfig;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.segment.SegmentInspection;
import io.barnabas.log.state.LogState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds the segments at the log's start that {@code retention.bytes} and {@code retention.ms} let
 * go. A segment's age is that of its youngest record, or of a {@link LateArrivals late arrival};
 * where no record has a time, it is that of the last change to the file, as in Kafka.
 */
public final class LogRetention {
  private final LogState state;
  private final Lane lane;

  public LogRetention(LogState state, Lane lane) {
    this.state = state;
    this.lane = lane;
  }

  /** Names the limits, for the log. */
  public static String reason(LogConfig config) {
    return "retention (retention.ms="
        + config.retention().ms()
        + ", retention.bytes="
        + config.retention().bytes()
        + ")";
  }

  /** Where the log is to begin; empty if nothing is to go. */
  public CompletionStage<OptionalLong> newStartOffset() {
    return newStartOffset(state.config().retention());
  }

  /** Where the log would begin under other limits. */
  public CompletionStage<OptionalLong> newStartOffset(LogConfig.Retention limits) {
    return newStartOffset(limits, false);
  }

  /**
   * The same for the local part of a tiered log, whose records stay readable. A segment with a
   * record from the future ages with its file (KAFKA-20609).
   */
  public CompletionStage<OptionalLong> newLocalStartOffset(LogConfig.Retention limits) {
    return newStartOffset(limits, true);
  }

  private CompletionStage<OptionalLong> newStartOffset(
      LogConfig.Retention limits, boolean isLocal) {
    List<Segment> committed = committed();
    int tooMany = countBySize(committed, limits.bytes());
    if (limits.ms() < 0 || committed.isEmpty()) {
      return CompletableFuture.completedFuture(startAfter(committed, tooMany));
    }
    Segment active = state.segments().active();
    List<SegmentPaths> sealed =
        committed.stream().filter(segment -> segment != active).map(Segment::paths).toList();
    long oldestMs = state.shard().clock().nowForAge(limits.ms()) - limits.ms();
    SegmentIndex index = active.index();
    boolean isAhead =
        isLocal && index != null && index.largestTimestampMs() > state.shard().clock().wallMs();
    if (sealed.isEmpty()
        && !isAhead
        && index != null
        && index.largestTimestampMs() >= Math.max(0, oldestMs)) {
      return CompletableFuture.completedFuture(startAfter(committed, tooMany));
    }
    long endOffset = state.logEndOffset();
    // Old segments may wait for their upload, and this is asked again after each.
    int known = (int) committed.stream().takeWhile(it -> it.isKnownOlderThan(oldestMs)).count();
    return lane.submit(
            volume -> {
              int byRecords = countOlder(volume, sealed, known, oldestMs);
              int old = byRecords;
              while (isLocal && old < sealed.size() && isOld(volume, sealed.get(old), oldestMs)) {
                old = countOlder(volume, sealed, old + 1, oldestMs);
              }
              boolean activeToo = old == sealed.size() && isOld(volume, active.paths(), oldestMs);
              return new Old(byRecords, old, activeToo);
            })
        .thenApply(
            old -> {
              committed.subList(0, old.byRecords()).forEach(it -> it.noteOlderThan(oldestMs));
              boolean activeToo =
                  old.sealed() == sealed.size()
                      && committed.contains(active)
                      && state.logEndOffset() == endOffset
                      && (isAhead ? old.activeFile() : isOld(active, old.activeFile(), oldestMs));
              int count = activeToo ? old.sealed() + 1 : old.sealed();
              while (!isLocal
                  && count > 0
                  && state.lateArrivalBelow(endOf(committed.get(count - 1)))
                      >= Math.max(0, oldestMs)) {
                count--;
              }
              return startAfter(committed, Math.max(tooMany, count));
            });
  }

  /**
   * What is too old.
   *
   * @param byRecords how many of the sealed segments, by their records
   * @param sealed how many of them in all
   * @param activeFile whether the active segment's file was last changed too long ago
   */
  private record Old(int byRecords, int sealed, boolean activeFile) {}

  /**
   * The segments that end at or below the high watermark; the active one if it has anything. Of one
   * that was sealed just now the time index is not all in its file, and does not tell the youngest
   * record: it waits for the next time.
   */
  private List<Segment> committed() {
    List<Segment> committed = new ArrayList<>();
    for (Segment segment : state.segments().all()) {
      boolean isActive = segment == state.segments().active();
      boolean isUnready = isActive ? segment.sizeBytes() == 0 : segment.index() != null;
      if (endOf(segment) > state.highWatermark() || isUnready) {
        break;
      }
      committed.add(segment);
    }
    return committed;
  }

  private long endOf(Segment segment) {
    Segment next = state.segments().after(segment);
    return next == null ? state.logEndOffset() : next.baseOffset();
  }

  private int countBySize(List<Segment> committed, long maxBytes) {
    if (maxBytes < 0) {
      return 0;
    }
    long excess = state.segments().sizeBytes() - maxBytes;
    int count = 0;
    while (count < committed.size() && excess >= committed.get(count).sizeBytes()) {
      excess -= committed.get(count).sizeBytes();
      count++;
    }
    return excess < 0 ? 0 : count;
  }

  private static int countOlder(Volume volume, List<SegmentPaths> sealed, int known, long oldestMs)
      throws IOException {
    int count = known;
    while (count < sealed.size() && isSealedOld(volume, sealed.get(count), oldestMs)) {
      count++;
    }
    return count;
  }

  private static boolean isSealedOld(Volume volume, SegmentPaths sealed, long oldestMs)
      throws IOException {
    SegmentInspection inspection = new SegmentInspection(volume, sealed);
    if (inspection.checkedLargestTimestampMs() >= Math.max(0, oldestMs)) {
      return false;
    }
    long largestMs = inspection.confirmedLargestTimestampMs();
    return largestMs < 0
        ? !inspection.hasRecords() || isOld(volume, sealed, oldestMs)
        : largestMs < oldestMs;
  }

  private static boolean isOld(Volume volume, SegmentPaths file, long oldestMs) throws IOException {
    return volume.exists(file.log()) && volume.lastModifiedMs(file.log()) < oldestMs;
  }

  private static boolean isOld(Segment active, boolean isFileOld, long oldestMs) {
    SegmentIndex index = active.index();
    if (index == null) {
      return false;
    }
    return index.largestTimestampMs() < 0 ? isFileOld : index.largestTimestampMs() < oldestMs;
  }

  /** What was deleted or appended meanwhile changes nothing about those that are still there. */
  private OptionalLong startAfter(List<Segment> committed, int count) {
    if (count == 0) {
      return OptionalLong.empty();
    }
    Segment last = committed.get(count - 1);
    boolean stillEnds = state.segments().holds(last) && endOf(last) <= state.highWatermark();
    return stillEnds ? OptionalLong.of(endOf(last)) : OptionalLong.empty();
  }
}
