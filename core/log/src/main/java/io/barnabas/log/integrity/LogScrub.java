package io.barnabas.log.integrity;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Lane;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.Corruption;
import io.barnabas.log.segment.IndexCheck;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogState;
import io.barnabas.log.write.WriteQueue;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One verification pass over a log, up to its written offset at the start of the pass. Confined to
 * the log's shard.
 */
public final class LogScrub {
  private final LogState state;

  private final LongSupplier cleanedOffset;
  private final @Nullable WriteQueue queue;
  private final long endOffset;
  private Segment segment;
  private long position;
  private long nextOffset;
  private boolean isDone;
  private boolean isCutOff;

  public LogScrub(LogState state, LongSupplier cleanedOffset, @Nullable WriteQueue queue) {
    this.queue = queue;
    this.state = state;
    this.cleanedOffset = cleanedOffset;
    this.endOffset = state.writtenOffset();
    this.segment = state.segments().first();
    this.nextOffset = segment.baseOffset();
  }

  public boolean isDone() {
    return isDone;
  }

  /** Verifies about {@code maxBytes}, and completes with the number of bytes read. Never fails. */
  public CompletionStage<Long> step(Lane lane, int maxBytes) {
    // Finish pending writes first: a partly written batch looks like one with a corrupt length.
    return isCutOff && queue != null && state.integrity().isCurrent()
        ? Stages.settled(queue.settle()).thenCompose(_ -> verifyNext(lane, maxBytes))
        : verifyNext(lane, maxBytes);
  }

  private CompletionStage<Long> verifyNext(Lane lane, int maxBytes) {
    if (!state.segments().holds(segment)) {
      begin(state.segments().floor(nextOffset));
    }
    SegmentCheck check = SegmentCheck.of(state, segment, state.epochs().forChecks());
    boolean isSealed = segment != state.segments().active() && segment.index() == null;
    long start = position;
    long firstOffset = nextOffset;
    long cleaned = cleanedOffset.getAsLong();
    return lane.submit(
            volume -> {
              Step step = verify(volume, check, start, start + maxBytes, firstOffset);
              if (isSealed && step.result().position() == check.fileBytes()) {
                check.requireNoGap(volume, step.result().nextOffset(), cleaned);
              }
              return step;
            })
        .thenCompose(
            step ->
                (isSealed && step.result().position() == check.fileBytes()
                        ? mendIndexes(lane, segment, false)
                        : Stages.done())
                    .thenApply(_ -> step))
        .handle(
            outcome(
                (step, failure) ->
                    failure != null
                        ? onFailed(failure)
                        : Math.max(onVerified(check, step.result()), step.coldBytes())));
  }

  /**
   * Repairs a sealed segment's indexes. The write is serialized with compaction and retention,
   * which may remove the segment. Never fails.
   */
  public CompletionStage<Void> mendIndexes(Lane lane, Segment sealed, boolean isKnownCorrupt) {
    IndexCheck check =
        new IndexCheck(
            sealed.paths(),
            state.config().segments().indexIntervalBytes(),
            state.shard().randomness().nextLong());
    return Stages.settled(
        lane.submit(isKnownCorrupt ? check::rebuild : check::repair)
            .thenCompose(
                repair ->
                    queue == null || repair.isEmpty() || !state.integrity().isCurrent()
                        ? Stages.done()
                        : queue.changingInTurn(
                            () -> state.segments().holds(sealed) ? repair.get() : _ -> {})));
  }

  /**
   * The outcome of one verification step.
   *
   * @param coldBytes the bytes read with direct I/O, including any partial last batch that the next
   *     step reads again
   */
  record Step(SegmentCheck.Result result, long coldBytes) {}

  /** Opens the segment by path, because an open descriptor would hide a deletion or replacement. */
  static Step verify(Volume volume, SegmentCheck check, long start, long end, long firstOffset)
      throws IOException {
    if (check.fileBytes() == 0) {
      return new Step(new SegmentCheck.Result(0, firstOffset, null), 0);
    }
    try (VolumeFile log = volume.open(check.paths().log(), OpenMode.READ);
        MemoryFile held = readCold(log, start, Math.min(end, check.fileBytes()))) {
      SegmentCheck.Result result = check.run(log, held, start, end, firstOffset);
      if (result.corruption() != null) {
        throw result.corruption();
      }
      return new Step(result, held == null ? 0 : held.heldBytes());
    } catch (NoSuchFileException e) {
      throw MissingSegments.explain(volume, check.paths(), e);
    }
  }

  /**
   * Bypasses the page cache, to avoid evicting consumers' data or delaying commits by read-ahead.
   */
  private static @Nullable MemoryFile readCold(VolumeFile log, long start, long end) {
    return start < end ? log.readCold(start, (int) (end - start), end).orElse(null) : null;
  }

  private long onVerified(SegmentCheck check, SegmentCheck.Result result) {
    long bytes = result.position() - position;
    position = result.position();
    nextOffset = result.nextOffset();
    isDone = nextOffset >= endOffset;
    isCutOff = !isCutOff && bytes == 0 && position < check.fileBytes();
    if (state.segments().holds(segment)
        && !isCutOff
        && (bytes == 0 || position == check.fileBytes())) {
      Segment next = state.segments().after(segment);
      if (next == null) {
        isDone = true;
      } else {
        begin(next);
      }
    }
    return bytes;
  }

  /** Reports a failure, unless retention or compaction has removed the segment meanwhile. */
  private long onFailed(Throwable failure) {
    if (state.segments().holds(segment) && state.segments().replacement() == null) {
      // Continue with the next segment, so that unrepairable corruption hides no later corruption.
      Segment next = Corruption.in(failure).isPresent() ? state.segments().after(segment) : null;
      isDone = next == null;
      if (next != null) {
        begin(next);
      }
      state.integrity().report(failure);
    }
    return 0;
  }

  private void begin(Segment next) {
    segment = next;
    position = 0;
    nextOffset = next.baseOffset();
  }
}
