package io.barnabas.log.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.log.state.LogState;
import io.barnabas.protocol.schedule.PendingRange;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Follows a schedule partition's log for its latest complete summary. Only segments below the
 * summary's end are cleaned, so the summary itself stays. A replica that misses a removed receipt
 * therefore learns the same from the summary. Confined to the log's shard.
 */
final class SummarySearch {
  private static final byte[][] HEADERS = {
    ScheduleHeaders.DONE.getBytes(UTF_8), ScheduleHeaders.PENDING.getBytes(UTF_8)
  };
  private static final int MAX_PRODUCERS = 1_000;

  private final LogState state;
  private final LogCleaner.Source source;
  private final SequencedMap<Long, Long> lastMarkers = new LinkedHashMap<>();
  private final List<PendingRange> begun = new ArrayList<>();
  private List<PendingRange> found = List.of();
  private List<PendingRange> durable = List.of();
  private long position;

  /** The records that the last cleaning kept; unknown after a restart. */
  private long keptRecords = Long.MAX_VALUE;

  /** The end of the last summary that was compared with {@link #keptRecords}. */
  private long comparedEnd;

  SummarySearch(LogState state, LogCleaner.Source source, long cleanedOffset) {
    this.state = state;
    this.source = source;
    position = cleanedOffset;
  }

  /** Reads what is new, and completes with the offset below which the log can be cleaned. */
  CompletionStage<Long> advance(BooleanSupplier isStopped) {
    long endOffset = state.segments().all().size() > 1 ? state.cleanableEnd() : 0;
    return Stages.repeat(state.shard(), () -> readNext(isStopped.getAsBoolean() ? 0 : endOffset))
        .thenCompose(
            _ -> {
              List<PendingRange> latest = found;
              boolean needsSync =
                  endOf(latest) > endOf(durable) && !state.config().flush().journaled();
              return (needsSync && !isStopped.getAsBoolean() ? source.flush() : Stages.done())
                  .thenRun(() -> durable = latest);
            })
        .thenApply(_ -> endOf(durable));
  }

  private static long endOf(List<PendingRange> summary) {
    return summary.isEmpty() ? 0 : summary.getLast().end();
  }

  private CompletionStage<Boolean> readNext(long endOffset) {
    position = Math.max(position, state.logStartOffset());
    if (position >= endOffset) {
      return CompletableFuture.completedStage(false);
    }
    return source
        .read(position, endOffset)
        .thenApply(
            bytes -> {
              long before = position;
              for (RecordBatch batch : RecordBatches.withPartialTail(bytes)) {
                if (batch.isTransactional()
                    && batch.recordCount() == 1
                    && batch.baseOffset() >= position
                    && batch.isCrcValid()) {
                  take(batch);
                }
                position = Math.max(position, batch.nextOffset());
              }
              return position > before;
            });
  }

  private void take(RecordBatch batch) {
    if (batch.isControl()) {
      lastMarkers.putLast(batch.producerId(), batch.baseOffset());
      if (lastMarkers.size() > MAX_PRODUCERS) {
        lastMarkers.pollFirstEntry();
      }
      return;
    }
    @Nullable ByteBuffer[] values = new ByteBuffer[HEADERS.length];
    StoredRecords.forEach(
        batch,
        (record, _) -> {
          record.lastHeaders(HEADERS, values);
          ByteBuffer range = values[1];
          if (values[0] != null && range != null) {
            take(PendingRange.read(range));
          }
        });
  }

  private void take(PendingRange range) {
    if (!begun.isEmpty()
        && (range.start() != endOf(begun) || range.summaryEnd() != begun.getLast().summaryEnd())) {
      begun.clear();
    }
    if (range.start() == endOf(begun)) {
      begun.add(range);
      if (range.isLast() && range.end() > endOf(found)) {
        found = List.copyOf(begun);
      }
    }
  }

  /** Whether the clean segments could be merged, or half of their records have finished since. */
  CompletionStage<Boolean> canShrink(CleaningPlan plan, Lane lane) {
    int merged = plan.groups(plan.fromOffset(), state.config().segments().bytes()).size();
    boolean canMerge = merged > 0 && 3 * merged <= 2 * plan.cleanCount();
    List<PendingRange> summary = durable;
    if (canMerge || plan.cleanCount() == 0 || comparedEnd == endOf(summary)) {
      return CompletableFuture.completedStage(canMerge);
    }
    return lane.submit(_ -> countBelow(summary, plan.fromOffset()))
        .thenApply(
            count -> {
              boolean hasHalved = 2 * count < keptRecords;
              comparedEnd = hasHalved ? comparedEnd : endOf(summary);
              return hasHalved;
            });
  }

  private static long countBelow(List<PendingRange> summary, long endOffset) {
    return summary.stream()
        .flatMapToLong(it -> Arrays.stream(it.offsets()))
        .takeWhile(it -> it < endOffset)
        .count();
  }

  /** Runs a cleaning by the latest summary. */
  CompletionStage<Void> clean(
      CleaningPlan plan, Lane lane, Function<Survivors, CompletionStage<Void>> rewrite) {
    List<PendingRange> summary = durable;
    if (endOf(summary) < plan.toOffset()) {
      throw new CleaningSlices.AbandonedException(); // planned before the log was reopened
    }
    return rewrite
        .apply(new PendingSurvivors(summary, new HashMap<>(lastMarkers)))
        .thenCompose(_ -> lane.submit(_ -> countBelow(summary, plan.toOffset())))
        .thenAccept(count -> keptRecords = count);
  }
}
