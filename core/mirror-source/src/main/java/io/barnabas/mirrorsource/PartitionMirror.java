package io.barnabas.mirrorsource;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.LogArrivals;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.mirrorsource.CopyState.Comparing;
import io.barnabas.mirrorsource.CopyState.Copying;
import io.barnabas.mirrorsource.CopyState.Fetching;
import io.barnabas.mirrorsource.CopyState.Loading;
import io.barnabas.mirrorsource.CopyState.Measuring;
import io.barnabas.mirrorsource.CopyState.Sealing;
import io.barnabas.mirrorsource.CopyState.Tail;
import io.barnabas.mirrorsource.CopyState.Unread;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.FetchedBatches;
import io.barnabas.replication.MirrorLog;
import io.barnabas.replication.MirrorPartitionMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mirrors one partition on its leader: chooses the fetch offset, and appends the batches that
 * continue the local log.
 *
 * <p>The source's log can diverge only after an election or restart, and both cause an error. After
 * any error, the last batch is refetched and compared. Confined to the partition's shard.
 */
final class PartitionMirror {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionMirror.class);

  private final MirrorLog target;
  private final SourceContact contact;
  private final MirrorBackoff setbacks;
  private final PartitionGaps gaps;
  private MirrorPartitionMetadata terms;
  private CopyState state = new Unread();

  /** The source's log start offset when the logs last matched. Still valid after fetching stops. */
  private long verifiedStartOffset;

  /** The source leader epoch being fetched from, and the latest whose log matched the mirror. */
  private int askedEpoch = -1;

  private int verifiedEpoch = -1;

  /** The state after the last fetch response; see {@link #needsResponse}. */
  private @Nullable CopyState answered;

  private long copiedBytes;

  PartitionMirror(MirrorLog target, MirrorPartitionMetadata terms, Shard shard, GapStore store) {
    this.target = target;
    this.terms = terms;
    this.contact = new SourceContact(shard.clock());
    this.setbacks = new MirrorBackoff(contact::nowMs);
    this.gaps = new PartitionGaps(shard, store, target, setbacks);
  }

  TopicPartition name() {
    return log().topicPartition();
  }

  MirrorPartitionMetadata terms() {
    return terms;
  }

  private PartitionLog log() {
    return target.log();
  }

  private boolean isCompacted() {
    return log().config().retention().compact();
  }

  void update(MirrorPartitionMetadata next) {
    if (next.isFetching() != terms.isFetching()) {
      setbacks.clearProblem();
      contact.onProgress();
    }
    terms = next;
    gaps.update(next);
  }

  /** Whether the partition should be fetching now. */
  boolean isDue() {
    return terms.isFetching() && setbacks.isDue();
  }

  /** Whether the next fetch response must include this partition, even if it is unchanged. */
  @SuppressWarnings("ReferenceEquality") // an equal state after an error needs a response too
  boolean needsResponse() {
    return state != answered;
  }

  /** Returns the next fetch for this partition, or null if it must wait. */
  @Nullable FetchPartition next(FetchKey key, int sourceLeaderEpoch, int maxBytes) {
    if (!isDue() || !canAppend()) {
      return null;
    }
    boolean hasId = !key.topicId().equals(Uuid.ZERO);
    if (fetching() == null) {
      loadLast();
    } else if ((!hasId || sourceLeaderEpoch < 0)
        && state instanceof Copying copying
        && copying.isExtended()
        && contact.ageMs() > MirrorBackoff.GRACE_MS) {
      doubt(); // Without a topic id and leader epoch, no error would reveal a change at the source.
    }
    Fetching now = fetching();
    if (now == null) {
      return null;
    }
    // If compaction removed the last batch, only its epoch can reveal divergence.
    boolean asksEpoch = !(now instanceof Copying) && hasId && isCompacted();
    askedEpoch = sourceLeaderEpoch;
    int lastEpoch = asksEpoch ? now.tail().sourceEpoch() : -1;
    return new FetchPartition(key, sourceLeaderEpoch, now.fetchOffset(), lastEpoch, -1, maxBytes);
  }

  /** Returns the fetching state, or null if the log's current tail is not loaded. */
  private @Nullable Fetching fetching() {
    return state instanceof Fetching it && it.tail().endOffset() == log().logEndOffset()
        ? it
        : null;
  }

  private boolean canAppend() {
    String obstacle = target.obstacle();
    if (!obstacle.isEmpty()) {
      setbacks.retry(obstacle);
    }
    return obstacle.isEmpty() && !target.isBusy() && !gaps.isStoring();
  }

  private void loadLast() {
    long endOffset = log().logEndOffset();
    if (state instanceof Loading || log().writtenOffset() < endOffset) {
      return;
    }
    CompletionStage<ByteBuffer> read =
        endOffset == log().logStartOffset()
            ? CompletableFuture.completedStage(ByteBuffer.allocate(0))
            : log().readBytes(endOffset - 1, 1, endOffset, true);
    state = new Loading();
    Stages.whenDone(
        read.thenApply(
            it ->
                Tail.of(
                    it.hasRemaining()
                        ? SourceBatches.asV2(RecordBatch.at(it, it.position()))
                        : null,
                    endOffset,
                    -1)),
        (tail, cause) -> {
          retryIf(cause);
          if (state instanceof Loading) {
            state = cause == null ? onLoaded(tail) : new Unread();
          }
        });
  }

  private CopyState onLoaded(Tail tail) {
    LastBatch last = tail.last();
    if (last != null || terms.hasBegun()) {
      contact.inherit(target, last == null ? -1 : last.maxTimestampMs(), terms);
    }
    return new Comparing(tail, 0);
  }

  /** Forces a new comparison, because the source's log may have changed. */
  void doubt() {
    if (state instanceof Fetching it) {
      state = new Comparing(it.tail(), 0);
    }
  }

  /** Called when an incremental fetch response omits this partition. */
  void onUnchanged() {
    if (state instanceof Copying it) {
      contact.onResponse(contact.endOffset(), verifiedStartOffset, log());
      onSuccess(it.tail());
    }
  }

  /** Processes a fetch response, and completes when its buffer can be released. Never fails. */
  CompletionStage<?> take(FetchPartition asked, PartitionData answer, LongConsumer onCopied) {
    Fetching now = fetching();
    if (!canAppend() || now == null || asked.fetchOffset() != now.fetchOffset()) {
      answered = null;
      return Stages.done();
    }
    answered = now;
    try {
      List<RecordBatch> batches = new ArrayList<>();
      RecordBatches.whole(FetchedBatches.whole(answer)).forEach(batches::add);
      contact.onResponse(
          answer.highWatermark(), Math.max(answer.logStartOffset(), startOf(now)), log());
      return continues(now, batches, answer)
          ? copy(batches, answer.logStartOffset(), onCopied)
          : Stages.done();
    } catch (RuntimeException e) {
      retryIf(e);
      return Stages.done();
    }
  }

  private static long startOf(CopyState state) {
    return state instanceof Comparing it ? it.sourceStartOffset() : 0;
  }

  /** Whether the batches continue the log. Keeps only the new batches, converted to v2. */
  private boolean continues(Fetching now, List<RecordBatch> batches, PartitionData answer) {
    Tail tail = now.tail();
    if (answer.divergingEpoch().epoch() >= 0) {
      if (answer.divergingEpoch().endOffset() < tail.endOffset()) {
        return diverged();
      }
      // No divergence: a replica of a compacted log lacks epochs that have no batches left.
      state = new Comparing(new Tail(tail.endOffset(), tail.last(), -1), 0);
      return false;
    }
    if (now instanceof Measuring) {
      doubt();
      return false;
    }
    if (batches.isEmpty()
        && (now instanceof Comparing || hasFailed())
        && (now.fetchOffset() < tail.endOffset() || answer.highWatermark() != now.fetchOffset())) {
      // A new leader's high watermark may be behind for a moment, or the response was full.
      if (answer.highWatermark() < tail.endOffset()) {
        state = new Measuring(tail);
        setbacks.retry(
            "the source's high watermark %d is below the copy's end %d"
                .formatted(answer.highWatermark(), tail.endOffset()));
      }
      return false;
    }
    LastBatch last = tail.last();
    if (last != null && now instanceof Comparing && isCompacted()) {
      last.align(batches);
    }
    if (last == null || batches.isEmpty() || batches.getFirst().nextOffset() > tail.endOffset()) {
      return areSound(tail, batches, answer, now instanceof Copying);
    }
    RecordBatch repeated = batches.removeFirst();
    BatchChecker.checkCrc(repeated);
    if (!last.matches(repeated, isCompacted())) {
      return diverged();
    }
    Tail matched = new Tail(tail.endOffset(), last, repeated.partitionLeaderEpoch());
    state = answered = new Comparing(matched, startOf(now));
    return areSound(matched, batches, answer, true);
  }

  /** Whether the batches after the tail may be appended. */
  private boolean areSound(
      Tail tail, List<RecordBatch> batches, PartitionData answer, boolean isMatch) {
    long endOffset = tail.endOffset();
    batches.replaceAll(SourceBatches::asV2);
    if (!batches.isEmpty() && batches.getFirst().baseOffset() < endOffset) {
      return diverged();
    }
    if (contact.mayLackTombstones(batches, endOffset)) {
      return fail(
          "the source has compacted records after offset %d while the mirror lagged for longer than delete.retention.ms, so tombstones may be missing"
              .formatted(endOffset));
    }
    if (hasFailed() && isMatch && batches.isEmpty() && answer.highWatermark() > endOffset) {
      // Stay failed: a response stops at a segment's end, and the cause may be in the next batch.
      state = answered = new Copying(tail, false);
      return false;
    }
    return !hasFailed() || isMatch || isFailureVoid(answer, endOffset) || fail(setbacks.failure());
  }

  /**
   * Whether a failure can be cleared with no batch to compare. This is restricted, because a source
   * log that lost records and grew again looks healthy.
   */
  private boolean isFailureVoid(PartitionData answer, long endOffset) {
    boolean isEmpty = Math.max(target.startOffset(), verifiedStartOffset) >= endOffset;
    return (isEmpty && answer.logStartOffset() >= endOffset)
        || (!setbacks.isConfirmed() && !asksDeposedLeader());
  }

  private boolean hasLowerEpoch() {
    return askedEpoch >= 0 && askedEpoch < verifiedEpoch;
  }

  /** Requires a topic id, because a recreated topic also has lower epochs. */
  private boolean asksDeposedLeader() {
    return !terms.sourceTopicId().equals(Uuid.ZERO) && hasLowerEpoch();
  }

  private CompletionStage<?> copy(
      List<RecordBatch> batches, long logStartOffset, LongConsumer onCopied) {
    Tail tail = ((Fetching) state).tail();
    long startOffset = startOf(state);
    long endOffset = tail.endOffset();
    long resumeOffset =
        batches.isEmpty() ? startOffset : Math.min(startOffset, batches.getFirst().baseOffset());
    // Abort open transactions at a gap, or a deleted marker would leave them open forever.
    List<RecordBatch> aborts = resumeOffset > endOffset ? target.aborts() : List.of();
    if (aborts.size() > Math.max(0, resumeOffset - endOffset)) {
      stop(
          "the source has deleted the offsets %d to %d before they were copied, and it is unknown which of %d open transactions ended there"
              .formatted(endOffset, resumeOffset - 1, aborts.size()),
          false);
      return Stages.done();
    }
    ByteBuffer bytes = SourceBatches.bridged(aborts, batches, endOffset, resumeOffset);
    if (!gaps.maySkip(endOffset, resumeOffset)) {
      return after(
          gaps.store(endOffset, resumeOffset), () -> copy(batches, logStartOffset, onCopied));
    }
    CompletableFuture<?> written = CompletableFuture.completedFuture(null);
    boolean isExtended = state instanceof Copying it && it.isExtended();
    if (bytes.hasRemaining()) {
      RecordBatch newest = batches.isEmpty() ? null : batches.getLast();
      int epoch = newest == null ? -1 : newest.partitionLeaderEpoch();
      new LogArrivals(log()).noteIfNewest(newest, contact.endOffset());
      written = target.append(bytes).toCompletableFuture();
      if (written.isCompletedExceptionally()) {
        retryIf(written.exceptionNow());
        return Stages.done();
      }
      tail = Tail.of(newest, newest == null ? startOffset : newest.nextOffset(), epoch);
      isExtended = true;
      copiedBytes += bytes.remaining();
      onCopied.accept(bytes.remaining());
      contact.onProgress();
    }
    state = answered = new Copying(tail, isExtended);
    verifiedStartOffset = Math.min(Math.max(logStartOffset, startOffset), tail.endOffset());
    verifiedEpoch = askedEpoch;
    if (hasFailed()) {
      LOG.info("Mirror partition {} resumes: its log matches the source again", name());
      setbacks.clearFailure();
    }
    onSuccess(tail);
    Stages.onFailure(written, this::retryIf);
    return Stages.settled(written);
  }

  /** Keeps the fetched batches meanwhile, because a second fetch could find yet another gap. */
  @SuppressWarnings("ReferenceEquality") // an error, a pause or a resignation replaces the state
  private CompletionStage<?> after(
      CompletionStage<Boolean> stored, Supplier<CompletionStage<?>> copy) {
    CopyState before = state;
    answered = null;
    return stored.thenCompose(
        isStored ->
            isStored && fetching() == before && canAppend()
                ? Stages.settled(copy.get())
                : Stages.done());
  }

  private void onSuccess(Tail tail) {
    contact.onCopied(tail.endOffset());
    gaps.onCopied(tail.endOffset());
    setbacks.clearProblem();
  }

  /** Handles OFFSET_OUT_OF_RANGE, and returns whether another offset can be fetched. */
  boolean onOutOfRange(long askedOffset, long logStartOffset) {
    if (!(state instanceof Fetching now)) {
      return true;
    }
    // Following a recreated topic's start offset would delete the only copy of the old topic.
    if (logStartOffset <= askedOffset
        || (logStartOffset > now.tail().endOffset() && hasLowerEpoch())) {
      return diverged();
    }
    state = new Comparing(now.tail(), logStartOffset);
    return true;
  }

  private boolean diverged() {
    return fail(
        "the source has diverged below offset %d: it has lost records, or the topic was recreated"
            .formatted(log().logEndOffset()));
  }

  /** Stops copying; returns false. */
  private boolean fail(String why) {
    stop(why, !asksDeposedLeader());
    return false;
  }

  void stop(String why, boolean isByCurrentLeader) {
    if (!hasFailed()) {
      LOG.error("Mirror partition {} of link {} stops: {}", name(), terms.link(), why);
    }
    setbacks.fail(why, isByCurrentLeader);
    doubt();
  }

  boolean hasFailed() {
    return !setbacks.failure().isEmpty();
  }

  private void retryIf(@Nullable Throwable cause) {
    if (cause != null) {
      setbacks.retry(SourceLink.messageOf(Defects.check(cause)));
    }
  }

  MirrorBackoff setbacks() {
    return setbacks;
  }

  long copiedBytes() {
    return copiedBytes;
  }

  /**
   * Does the periodic work that needs no fetch response.
   *
   * @param patienceMs the time without a batch after which a lagging partition is stalled
   */
  void maintain(long patienceMs) {
    if (!hasFailed()) {
      target.deleteRecordsBefore(verifiedStartOffset);
    }
    setbacks.noteStall(
        terms.isFetching() && contact.stalledMs() > patienceMs
            ? "nothing was copied for over %d s. Check the source's quota for the link's user, and that a consumer there can read the partition"
                .formatted(patienceMs / 1000)
            : "");
    if (terms.state() == MirrorState.SEALING
        && (!(state instanceof Sealing it) || it.markers().isCompletedExceptionally())
        && target.obstacle().isEmpty()
        && !target.isBusy()) {
      state = new Sealing(target.seal(terms.reset()).toCompletableFuture());
    }
  }

  MirrorProgress progress() {
    Phase phase = phase();
    String why =
        phase == Phase.FAILED
            ? setbacks.failure()
            : phase == Phase.FINISHING ? target.obstacle() : setbacks.problem();
    return new MirrorProgress(
        name().topic(),
        name().partition(),
        target.leaderEpoch(),
        phase,
        Math.max(target.startOffset(), Math.min(verifiedStartOffset, log().highWatermark())),
        log().highWatermark(),
        hasFailed() ? -1 : contact.endOffset(),
        contact.ageMs(),
        contact.lagMs(),
        copiedBytes,
        log().producers().openTransactionCount(),
        why,
        gaps.stored());
  }

  private Phase phase() {
    boolean isCommitted =
        log().highWatermark() == log().logEndOffset() && log().unavailable().isEmpty();
    return switch (terms.state()) {
      case MIRRORING, DRAINING ->
          hasFailed()
              ? Phase.FAILED
              : state instanceof Copying && log().highWatermark() >= verifiedStartOffset
                  ? Phase.COPYING
                  : Phase.CHECKING;
      case PAUSED -> hasFailed() ? Phase.FAILED : Phase.PAUSED;
      case STOPPING -> isCommitted ? Phase.STOPPED : Phase.FINISHING;
      case SEALING, PROMOTED ->
          isCommitted && state instanceof Sealing it && it.markers().state() == Future.State.SUCCESS
              ? Phase.SEALED
              : Phase.FINISHING;
    };
  }
}
