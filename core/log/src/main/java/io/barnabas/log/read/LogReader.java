package io.barnabas.log.read;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogException;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.integrity.SegmentCheck;
import io.barnabas.log.segment.RecentBatches;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentTail;
import io.barnabas.log.segment.Segments;
import io.barnabas.log.state.LogIntegrity;
import io.barnabas.log.state.LogState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches for readers. The end of the log is known to memory; for the rest a lane, which
 * appends do not use, looks into the indexes.
 */
public final class LogReader {
  /** From this size on, asking the page cache costs less than copying the tail into a socket. */
  private static final int MIN_SENDFILE_BYTES = 512 << 10;

  private final LogState state;
  private final Lane lane;
  private final ReadAheadCheck ahead;
  private final LongSupplier cleanedOffset;
  private final Supplier<CompletionStage<Void>> settle;
  private boolean isRebuilding;

  /**
   * @param settle brings all that is written into the segments' files
   */
  public LogReader(
      LogState state,
      Lane lane,
      Supplier<CompletionStage<Void>> settle,
      LongSupplier cleanedOffset) {
    this.cleanedOffset = cleanedOffset;
    this.state = state;
    this.lane = lane;
    this.ahead = new ReadAheadCheck(state);
    this.settle = settle;
  }

  /** The offset must be in the log, the upper bound not above what is written. */
  public CompletionStage<ReadResult> read(ReadRequest request) {
    return read(request, true);
  }

  /**
   * @param mayWait for a verification ahead of a reader, which is likely to be this one
   */
  private CompletionStage<ReadResult> read(ReadRequest request, boolean mayWait) {
    if (request.offset() >= request.upperBoundOffset()) {
      return CompletableFuture.completedFuture(ReadResult.EMPTY);
    }
    Segment segment = state.segments().floor(request.offset());
    SegmentSpan span = findInMemory(segment, request);
    ReadResult known = span == null ? null : fromMemory(segment, span, request);
    if (known != null) {
      return done(segment, known, request);
    }
    CompletionStage<Void> replacement = state.segments().replacement();
    if (replacement != null) {
      return replacement.thenCompose(_ -> readAgain(request));
    }
    SegmentLookup lookup = SegmentLookup.of(segment, withinSegment(segment, request));
    VolumeFile file = segment.file();
    SegmentSpan cached =
        file == null ? null : new CachedLookup(lookup, file).find(segment.indexFile());
    if (file != null && cached != null) {
      return done(segment, slice(segment, file.retain(), cached, request, true), request);
    }
    CompletionStage<?> verification = mayWait ? ahead.of(segment) : null;
    if (verification != null) {
      return verification.thenCompose(_ -> readAgain(request, false));
    }
    VolumeFile lent = file == null ? null : file.retain();
    return lane.submit(volume -> lookup.run(volume, lent))
        .handle(outcome((answer, error) -> onAnswer(segment, lookup, request, answer, error)))
        .thenCompose(stage -> stage);
  }

  private CompletionStage<ReadResult> done(Segment segment, ReadResult found, ReadRequest request) {
    if (!request.wantsAborted() || found.isEmpty()) {
      return CompletableFuture.completedFuture(found);
    }
    Segments segments = state.segments();
    AbortedLookup lookup = new AbortedLookup(segments, segment, request, found.sizeBytes());
    if (!lookup.needsFiles()) {
      return CompletableFuture.completedFuture(found.passingOver(lookup.result()));
    }
    CompletionStage<Void> replacement = segments.replacement();
    if (replacement != null) {
      discard(found);
      return replacement.thenCompose(_ -> readAgain(request));
    }
    return lane.submit(lookup::read)
        .thenApply(found::passingOver)
        .exceptionallyCompose(
            recovery(
                error -> {
                  discard(found);
                  return onError(segment, request, error);
                }));
  }

  private static void discard(ReadResult found) {
    if (found.data() instanceof Outbound.FileBytes(FileSlice slice)) {
      Segment.close(slice.file());
    }
  }

  /** Null when a look at the disk is needed. */
  private @Nullable ReadResult fromMemory(Segment segment, SegmentSpan span, ReadRequest request) {
    SegmentTail tail = segment.tail();
    if (tail != null && span.start() >= tail.start() && span.end() <= tail.end()) {
      int sizeBytes = span.sizeBytes(request);
      if (sizeBytes == 0) {
        return ReadResult.EMPTY;
      }
      // A truncation may rewrite uncommitted bytes of the file while they are being sent.
      boolean isCommitted = request.upperBoundOffset() <= state.highWatermark();
      VolumeFile cached = isCommitted && sizeBytes >= MIN_SENDFILE_BYTES ? segment.file() : null;
      long end = span.start() + sizeBytes;
      if (cached != null
          && end <= segment.fileBytes()
          && cached.cache().isVerified(span.start(), end)) {
        return slice(segment, cached.retain(), span, request, true);
      }
      FileSlice lent = tail.lend(state.shard(), span.start(), sizeBytes);
      if (lent != null) {
        return ReadResult.of(lent, span.firstBatchBytes());
      }
    }
    VolumeFile file = segment.file();
    boolean isInFile = span.start() + span.firstBatchBytes() <= segment.fileBytes();
    if (file == null || !isInFile) {
      return null;
    }
    SegmentSpan inFile = span.endingBy(segment.fileBytes());
    boolean isVerified =
        file.cache().isVerified(span.start(), span.start() + inFile.sizeBytes(request));
    return isVerified || ahead.of(segment) == null
        ? slice(segment, file.retain(), inFile, request, isVerified)
        : null;
  }

  /** Where the segment's end is the bound, the lookup need not look for it. */
  private ReadRequest withinSegment(Segment segment, ReadRequest request) {
    Segment next = state.segments().after(segment);
    long segmentEnd = next == null ? state.writtenOffset() : next.baseOffset();
    return request.upperBoundOffset() < segmentEnd ? request : request.unbounded();
  }

  private @Nullable SegmentSpan findInMemory(Segment segment, ReadRequest request) {
    RecentBatches recent = state.tail().recent();
    boolean isActive = segment == state.segments().active();
    int first = isActive ? recent.find(request.offset()) : RecentBatches.UNKNOWN;
    if (first == RecentBatches.UNKNOWN) {
      SegmentTail tail = segment.tail();
      return tail == null ? null : new TailLookup(segment, tail).find(request);
    }
    long end = segment.writtenBytes();
    if (request.upperBoundOffset() < state.writtenOffset()) {
      end = recent.position(recent.find(request.upperBoundOffset()));
    }
    return new SegmentSpan(recent.position(first), recent.sizeBytes(first), end);
  }

  private CompletionStage<ReadResult> onAnswer(
      Segment segment,
      SegmentLookup lookup,
      ReadRequest request,
      SegmentLookup.@Nullable Answer answer,
      @Nullable Throwable error) {
    if (answer == null) {
      return onError(segment, request, error);
    }
    if (answer.isIndexCorrupt() && segment.index() == null && !isRebuilding) {
      isRebuilding = true;
      Stages.whenDone(state.integrity().rebuildIndexes(segment), (_, _) -> isRebuilding = false);
    }
    segment.adopt(answer.file());
    segment.keepIndex(answer.index());
    state.segments().noteUse(segment);
    if (request.offset() < state.logStartOffset()) {
      Segment.close(answer.file());
      return readAgain(request); // what is known of the records may be gone already
    }
    SegmentSpan span = answer.span();
    if (span != null) {
      return done(
          segment, slice(segment, answer.file(), span, request, answer.isVerified()), request);
    }
    Segment.close(answer.file());
    if (!state.segments().holds(segment)) {
      return readAgain(request);
    }
    if (segment.writtenBytes() > lookup.fileBytes()) {
      return settled().thenCompose(_ -> readAgain(request));
    }
    Segment next = state.segments().after(segment);
    return next == null
        ? CompletableFuture.completedFuture(ReadResult.EMPTY)
        : readBehindGap(segment, request, next.baseOffset());
  }

  /** Going on in the next segment must leave out nothing but what compaction has removed. */
  private CompletionStage<ReadResult> readBehindGap(
      Segment segment, ReadRequest request, long nextBase) {
    SegmentCheck check = SegmentCheck.of(state, segment, new LeaderEpochs());
    // Kafka's followers copy gaps without a checkpoint that says so.
    boolean isLenient = state.config().retention().compact() && !state.integrity().isReplaceable();
    long cleaned = isLenient ? Long.MAX_VALUE : cleanedOffset.getAsLong();
    return lane.submit(
            FileChange.work(volume -> check.requireNoGap(volume, request.offset(), cleaned)))
        .handle(
            outcome(
                (_, error) ->
                    error == null
                        ? readAgain(request.from(nextBase))
                        : onError(segment, request, error)))
        .thenCompose(stage -> stage);
  }

  private CompletionStage<ReadResult> onError(
      Segment segment, ReadRequest request, @Nullable Throwable error) {
    boolean isOutdated = !state.segments().holds(segment) || state.segments().replacement() != null;
    return isOutdated
        ? readAgain(request)
        : CompletableFuture.failedFuture(failure(segment, error));
  }

  private LogException failure(Segment segment, @Nullable Throwable error) {
    if (!state.integrity().isCurrent()) {
      return new LogException.Unavailable(
          state.identity().topicPartition() + " was truncated, closed or deleted during the read");
    }
    LogException refusal =
        LogIntegrity.refusal(error, state.integrity().awaitsRepair() || segment.awaitsSync());
    if (error instanceof IOException) {
      state.integrity().report(error);
    }
    return refusal;
  }

  /** Looks where the offset is now, if it is still in the log. */
  private CompletionStage<ReadResult> readAgain(ReadRequest request) {
    return readAgain(request, true);
  }

  private CompletionStage<ReadResult> readAgain(ReadRequest request, boolean mayWait) {
    return request.offset() >= state.logStartOffset()
        ? read(request, mayWait)
        : CompletableFuture.failedFuture(
            new LogException.OffsetOutOfRange(
                request.offset(), state.logStartOffset(), state.logEndOffset()));
  }

  /** The bytes of what was read. */
  public CompletionStage<ByteBuffer> bytes(ReadResult result) {
    return switch (result.data()) {
      case Outbound.Bytes(ByteBuffer bytes) -> CompletableFuture.completedStage(bytes);
      case Outbound.FileBytes(FileSlice slice) -> load(slice, result.check());
    };
  }

  /** The last copy is given as it is: coordinators and followers verify each batch themselves. */
  private CompletionStage<ByteBuffer> load(FileSlice slice, @Nullable ReadCheck check) {
    CompletionStage<FileSlice> verified =
        check == null || !state.integrity().isReplaceable()
            ? CompletableFuture.completedStage(slice)
            : check.verify(lane, slice);
    return verified.thenCompose(intact -> lane.submit(_ -> intact.load()));
  }

  /** Asks the files of all segments; again when one of them was deleted meanwhile. */
  public <T> CompletionStage<T> lookUp(Function<TimeLookup, DiskWork<T>> question) {
    CompletionStage<Void> replacement = state.segments().replacement();
    if (replacement != null) {
      return replacement.thenCompose(_ -> lookUp(question));
    }
    if (state.segments().all().stream().anyMatch(segment -> segment.pendingBytes() > 0)) {
      return settled().thenCompose(_ -> lookUpInFiles(question));
    }
    return lookUpInFiles(question);
  }

  private CompletionStage<Void> settled() {
    return settle
        .get()
        .exceptionallyCompose(
            recovery(
                error ->
                    CompletableFuture.failedFuture(
                        new LogException.StorageFailure(
                            "The log can't be written: " + error, error))));
  }

  private <T> CompletionStage<T> lookUpInFiles(Function<TimeLookup, DiskWork<T>> question) {
    List<Segment> asked =
        state.segments().all().stream().filter(segment -> segment.fileBytes() > 0).toList();
    TimeLookup lookup =
        new TimeLookup(
            asked.stream().map(TimeLookup.Candidate::of).toList(), state.logStartOffset());
    return lane.submit(question.apply(lookup))
        .exceptionallyCompose(
            recovery(
                error -> {
                  boolean deletedMeanwhile =
                      error instanceof NoSuchFileException
                          && !asked.stream().allMatch(state.segments()::holds);
                  return deletedMeanwhile
                      ? lookUp(question)
                      : CompletableFuture.failedFuture(failure(state.segments().active(), error));
                }));
  }

  /** Takes over a reference to the file. */
  private ReadResult slice(
      Segment segment, VolumeFile file, SegmentSpan span, ReadRequest request, boolean isVerified) {
    int sizeBytes = span.sizeBytes(request);
    if (sizeBytes == 0) {
      Segment.close(file);
      return ReadResult.EMPTY;
    }
    FileSlice slice = new FileSlice(file, span.start(), sizeBytes);
    Runnable readAhead = () -> ahead.follow(segment, slice.position(), sizeBytes);
    if (isVerified) {
      readAhead.run();
      return ReadResult.of(slice, span.firstBatchBytes());
    }
    return new ReadResult(
        new Outbound.FileBytes(slice),
        span.firstBatchBytes(),
        List.of(),
        new ReadCheck(state, segment).then(readAhead));
  }
}
