package io.barnabas.log.compaction;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.retention.DelayedDeletion;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.Segments;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.log.state.LogState;
import io.barnabas.log.write.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Puts cleaned segments in the place of those they were made from, on the disk and for readers. It
 * is one step of the log's write queue, so that no segment is deleted or cut at the same time; and
 * look-ups that come meanwhile wait, because they must not see the log of one with the index of the
 * other.
 */
public final class SegmentSwap {
  private final LogState state;
  private final WriteQueue queue;
  private final Lane readLane;
  private final DelayedDeletion deletion;

  public SegmentSwap(LogState state, WriteQueue queue, Lane readLane, DelayedDeletion deletion) {
    this.state = state;
    this.queue = queue;
    this.readLane = readLane;
    this.deletion = deletion;
  }

  /** Swaps; fails, with nothing done, if one of the segments is not in the log any more. */
  CompletionStage<Void> swap(List<Segment> old, List<Segment> cleaned) {
    Segments segments = state.segments();
    if (!old.stream().allMatch(segments::holds)) {
      return CompletableFuture.failedFuture(new CleaningSlices.AbandonedException());
    }
    CompletableFuture<Void> replacement = segments.beginReplacement();
    List<SegmentPaths> replaced = old.stream().map(Segment::paths).toList();
    List<Path> doomed = new ArrayList<>();
    CompletionStage<Void> swapped =
        readLane
            .submit(_ -> true) // the look-ups under way are done then
            .thenCompose(
                _ ->
                    queue.changingInTurn(
                        () ->
                            old.stream().allMatch(segments::holds)
                                ? volume -> doomed.addAll(swapFiles(volume, replaced, cleaned))
                                : _ -> {}))
            .thenRun(
                () -> {
                  if (doomed.isEmpty()) {
                    throw new CleaningSlices.AbandonedException();
                  }
                  segments.replace(old, cleaned);
                  deletion.deleteLater(doomed);
                });
    Stages.whenDone(swapped, (_, error) -> segments.endReplacement(replacement, error));
    return swapped;
  }

  private static List<Path> swapFiles(
      Volume volume, List<SegmentPaths> replaced, List<Segment> cleaned) throws IOException {
    SwapFiles files = new SwapFiles(cleaned.getFirst().paths());
    return cleaned.size() == 1
        ? files.swap(volume, replaced)
        : files.swap(volume, replaced, cleaned.getLast().baseOffset());
  }
}
