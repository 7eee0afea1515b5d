package io.barnabas.log.compaction;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.log.state.LogState;
import io.barnabas.record.InvalidBatchException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts one log: of each key only the latest record stays. One pass reads the dirty part for the
 * latest offset of each key, then writes all segments up to there anew, a group of them at a time,
 * and swaps each group in. If the keys do not fit into memory, they go through a {@link KeySpill}.
 * Nothing of it waits on the shard, and appends and reads go on meanwhile.
 */
public final class LogCleaner {
  private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);

  private final LogState state;
  private final SegmentSwap swap;
  private final CleanerProgress progress;
  private final CleaningPlanner planner;
  private @Nullable CompletableFuture<Boolean> running;
  private boolean stopped;
  private final @Nullable Source source;
  private @Nullable SummarySearch summaries;

  /** Given a source, it cleans schedule partitions too: by their summaries, and not by key. */
  public LogCleaner(
      LogState state,
      SegmentSwap swap,
      CleanerProgress progress,
      LongSupplier recoveryPoint,
      @Nullable Source source) {
    this.source = source;
    this.state = state;
    this.swap = swap;
    this.progress = progress;
    this.planner = new CleaningPlanner(state, progress, recoveryPoint);
  }

  /** The reads and syncs that the search for a summary needs. */
  public interface Source {
    /** Reads at least one batch, if the range has any. */
    CompletionStage<ByteBuffer> read(long offset, long endOffset);

    CompletionStage<Void> flush();
  }

  /** What could be cleaned now, if it is worth the work. */
  public CompletionStage<Optional<CleaningPlan>> plan(Lane lane) {
    LogConfig config = state.config();
    if (!config.retention().compact() || progress.isUncleanable() || stopped || running != null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Predicate<CleaningPlan> isDirty = plan -> plan.isWorthIt(config.compaction().minDirtyRatio());
    if (config.compaction() instanceof LogConfig.Compaction.ByKey) {
      return planner.plan(lane, Long.MAX_VALUE).thenApply(found -> found.filter(isDirty));
    }
    return summaries()
        .advance(() -> stopped)
        .thenCompose(end -> planner.plan(lane, stopped ? 0 : end))
        .thenCompose(
            found ->
                found.isEmpty() || isDirty.test(found.get())
                    ? CompletableFuture.completedStage(found)
                    : summaries()
                        .canShrink(found.get(), lane)
                        .thenApply(can -> found.filter(_ -> can)));
  }

  private SummarySearch summaries() {
    if (summaries == null) {
      summaries =
          new SummarySearch(state, Objects.requireNonNull(source), progress.cleanedOffset());
    }
    return summaries;
  }

  /** Cleans as planned; completes with whether the pass came to its end, and never fails. */
  public CompletionStage<Boolean> clean(
      CleaningPlan plan, Lane lane, Supplier<CleanerLimits> limits) {
    if (stopped || running != null) {
      return CompletableFuture.completedFuture(false);
    }
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    running = done;
    CleaningSlices slices = new CleaningSlices(state.shard(), lane, limits, () -> stopped);
    // What is thrown fails the stage too: else the log would count as being cleaned for ever.
    Stages.whenDone(
        Stages.attempt(
            () ->
                state.config().compaction() instanceof LogConfig.Compaction.BySummary
                    ? passBySummary(plan, lane, slices)
                    : new PassByKey(plan, lane, slices, limits.get()).run()),
        (end, error) -> {
          running = null;
          Defects.guard(error == null ? () -> onCleaned(plan, slices, end) : () -> onFailed(error));
          done.complete(error == null);
        });
    return done;
  }

  /** Ends what is under way, and keeps anything from beginning; completes when all is quiet. */
  public CompletionStage<Void> stop() {
    stopped = true;
    return running == null ? CompletableFuture.completedFuture(null) : running.thenAccept(_ -> {});
  }

  private CompletionStage<Long> passBySummary(CleaningPlan plan, Lane lane, CleaningSlices slices) {
    var transactions = new FinishedTransactions(state.segments(), plan.toOffset());
    return summaries()
        .clean(
            plan,
            lane,
            pending -> rewrite(plan, plan.toOffset(), retention(pending, transactions), slices))
        .thenApply(_ -> plan.toOffset());
  }

  /** Each stage completes with the offset below which the log is clean. */
  private final class PassByKey {
    /** Linear probing takes 50 steps to miss a key in a map that is 90% full, and 3 at 50%. */
    private static final double PREFERRED_LOAD = 0.5;

    private final CleaningPlan plan;
    private final Lane lane;
    private final CleaningSlices slices;
    private final CleanerLimits limits;
    private final KeyHashes keys;
    private final FinishedTransactions transactions;

    PassByKey(CleaningPlan plan, Lane lane, CleaningSlices slices, CleanerLimits limits) {
      this.plan = plan;
      this.lane = lane;
      this.slices = slices;
      this.limits = limits;
      var randomness = state.shard().randomness();
      this.keys = new KeyHashes(randomness.nextLong(), randomness.nextLong());
      this.transactions = new FinishedTransactions(state.segments(), plan.toOffset());
    }

    CompletionStage<Long> run() {
      return mapDirtyKeys().thenCompose(map -> map.isFull() ? spill() : rewriteBy(map));
    }

    /**
     * The map may be many megabytes, which take their time to fill, so it is made off the shard.
     */
    private CompletionStage<OffsetMap> mapDirtyKeys() {
      double load = Math.min(PREFERRED_LOAD, limits.loadFactor());
      double most = (plan.toOffset() - plan.fromOffset()) / load + 2;
      int slots = (int) Math.min(most, OffsetMap.slotsIn(limits.dedupeBufferBytes()));
      return lane.submit(_ -> new OffsetMap(slots, limits.loadFactor(), keys))
          .thenCompose(
              map -> slices.run(mapping(plan.dirty(), plan.fromOffset(), map)).thenApply(_ -> map));
    }

    private OffsetMapping mapping(
        List<Segment> segments, long fromOffset, OffsetMapping.Target target) {
      return new OffsetMapping(
          CleaningSource.of(segments, state, progress.cleanedOffset()),
          fromOffset,
          keys,
          target,
          new FinishedTransactions(state.segments(), plan.toOffset()));
    }

    /** The full map is not kept for a refusal, because the spill needs its memory. */
    private CompletionStage<Long> spill() {
      KeySpill spill = new KeySpill(plan, limits, keys, into -> mapping(plan.segments(), 0, into));
      return slices
          .run(spill)
          .thenCompose(
              _ -> spill.isFull() ? inPart(spill) : rewriteBy(spill.survivors(), spill.endOffset()))
          .thenCompose(end -> slices.once(spill::discard).thenApply(_ -> end))
          .exceptionallyCompose(recovery(error -> discard(spill::discard, slices, error)));
    }

    private CompletionStage<Long> inPart(KeySpill refused) {
      LOG.info(
          "{} needs several cleanings: its keys exceed log.cleaner.dedupe.buffer.size, and {}",
          state.identity().topicPartition(),
          refused.refusal());
      return slices
          .once(refused::discard)
          .thenCompose(_ -> mapDirtyKeys())
          .thenCompose(this::rewriteBy);
    }

    private CompletionStage<Long> rewriteBy(OffsetMap map) {
      return rewriteBy(map, map.isFull() ? map.latestOffset() + 1 : plan.toOffset());
    }

    private CompletionStage<Long> rewriteBy(Survivors survivors, long endOffset) {
      return rewrite(plan, endOffset, retention(survivors, transactions), slices)
          .thenApply(_ -> endOffset);
    }
  }

  private BatchRetention retention(Survivors survivors, FinishedTransactions transactions) {
    return new BatchRetention(
        survivors,
        transactions,
        LastBatches.of(state.producers()),
        state.shard().clock(),
        state.config().compaction().deleteRetentionMs());
  }

  private CompletionStage<Void> rewrite(
      CleaningPlan plan, long endOffset, BatchRetention retention, CleaningSlices slices) {
    List<List<Segment>> groups = plan.groups(endOffset, state.config().segments().bytes());
    CompletionStage<Optional<Segment>> done = CompletableFuture.completedFuture(Optional.empty());
    for (int i = 0; i < groups.size(); i++) {
      List<Segment> group = groups.get(i);
      boolean isLast = i == groups.size() - 1;
      done =
          done.thenCompose(
              placeholder -> rewrite(plan.joined(placeholder, group), isLast, retention, slices));
    }
    return done.thenRun(() -> retention.firstSkipped().ifPresent(this::warnOfSkipped));
  }

  private void warnOfSkipped(String batch) {
    LOG.warn(
        "{}: the batch at {} cannot be compacted. It is kept, and so are all later tombstones",
        state.identity().topicPartition(),
        batch);
  }

  /** Completes with the placeholder that the next group is to start with. */
  private CompletionStage<Optional<Segment>> rewrite(
      List<Segment> group, boolean isLast, BatchRetention retention, CleaningSlices slices) {
    SwapFiles files = new SwapFiles(group.getFirst().paths());
    CleaningSource source = CleaningSource.of(group, state, progress.cleanedOffset());
    SegmentRewrite rewrite =
        new SegmentRewrite(
            source, retention, files, state.config().segments().indexIntervalBytes(), isLast);
    return slices
        .run(rewrite)
        .thenCompose(
            _ -> {
              List<Segment> cleaned = rewrite.segments();
              return swap.swap(group, cleaned)
                  .thenApply(
                      _ -> Optional.of(cleaned.getLast()).filter(_ -> rewrite.endsInPlaceholder()));
            })
        .exceptionallyCompose(recovery(error -> discard(rewrite::discard, slices, error)));
  }

  /** What is left over is of no harm, and goes at the next start if it does not now. */
  private static <T> CompletionStage<T> discard(
      FileChange deletion, CleaningSlices slices, Throwable error) {
    return Stages.settled(slices.once(deletion))
        .thenCompose(_ -> CompletableFuture.failedFuture(error));
  }

  private void onCleaned(CleaningPlan plan, CleaningSlices slices, long endOffset) {
    progress.cleanedTo(endOffset);
    LOG.info(
        "{}: compacted from {} to {}, {} bytes read and written",
        state.identity().topicPartition(),
        plan.fromOffset(),
        endOffset,
        slices.movedBytes());
  }

  private void onFailed(Throwable cause) {
    switch (cause) {
      case CleaningSlices.AbandonedException e -> LOG.debug("{}", e.getMessage());
      case LogException e -> LOG.debug("The log has failed meanwhile", e);
      case NoSuchFileException e -> LOG.debug("A segment was deleted meanwhile", e);
      case MalformedFileException e -> {
        markUncleanable(e);
        state.integrity().report(e);
      }
      case InvalidBatchException e -> markUncleanable(e);
      case IOException e -> warn(e);
      case OutOfMemoryError e -> warn(e);
      default -> markUncleanable(cause);
    }
  }

  private void warn(Throwable cause) {
    LOG.warn("{} can't be compacted now", state.identity().topicPartition(), cause);
  }

  private void markUncleanable(Throwable cause) {
    progress.markUncleanable();
    LOG.error(
        "{} is not compacted any more until the broker starts again: {}",
        state.identity().topicPartition(),
        cause.toString());
  }
}
