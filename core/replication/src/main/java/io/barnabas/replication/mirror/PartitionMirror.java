package io.barnabas.replication.mirror;

import io.barnabas.environment.Clock;
import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.FetchedBatches;
import io.barnabas.replication.MirrorLog;
import io.barnabas.replication.MirrorTerms;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one partition for its leader: says what is to be fetched, and appends what continues the
 * log.
 *
 * <p>The source's log can change only by an election or a restart, and each shows as an error.
 * After any error the last batch is fetched again and compared. To be used on the partition's
 * shard.
 */
final class PartitionMirror {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionMirror.class);

  /** How far the source's log is known to continue this one. Any error leads back to the first. */
  private enum Check {
    /** Asks for the last batch again. */
    COMPARING,
    /** Asks at the copy's end, which is out of range only if the source's log is shorter. */
    MEASURING,
    VERIFIED,
    /** Verified, and batches were appended since. */
    EXTENDED
  }

  private final MirrorLog target;
  private final SourceContact contact;
  private final Setbacks setbacks;
  private MirrorTerms terms;
  private Check check = Check.COMPARING;

  /**
   * Null where the log has none on this disk. It holds while the log ends at {@link
   * #knownEndOffset}.
   */
  private @Nullable LastBatch last;

  private long knownEndOffset = -1;
  private boolean isLoading;

  /** The source's epoch of the last batch; -1 if unknown. */
  private int sourceEpoch = -1;

  /** Beyond the log's end only while the copy may still choose its first offset. */
  private long sourceStartOffset;

  /** The source's start when its log last continued this one. It holds after fetching ends. */
  private long verifiedStartOffset;

  /** The log's end at the first response. A failed write can take that choice back. */
  private long begunAtOffset = Long.MAX_VALUE;

  /** Of the source's leader that is asked, and of the latest whose log continued this one. */
  private int askedEpoch = -1;

  private int verifiedEpoch = -1;

  private boolean needsResponse = true;
  private long copiedBytes;
  private @Nullable CompletableFuture<Void> sealing;

  PartitionMirror(MirrorLog target, MirrorTerms terms, Clock clock) {
    this.target = target;
    this.terms = terms;
    this.contact = new SourceContact(clock);
    this.setbacks = new Setbacks(contact::nowMs);
  }

  TopicPartition name() {
    return log().topicPartition();
  }

  MirrorTerms terms() {
    return terms;
  }

  private PartitionLog log() {
    return target.log();
  }

  private boolean isCompacted() {
    return log().config().retention().compact();
  }

  private boolean isVerified() {
    return check == Check.VERIFIED || check == Check.EXTENDED;
  }

  void update(MirrorTerms next) {
    if (next.isFetching() != terms.isFetching()) {
      setbacks.clearProblem();
    }
    terms = next;
  }

  /** Whether it is to have a fetcher now. */
  boolean isDue() {
    return terms.isFetching() && setbacks.isDue();
  }

  /** Whether a session must not leave it out of a response as unchanged. */
  boolean needsResponse() {
    return needsResponse;
  }

  /** What is to be fetched; null while there is a reason to wait. */
  @Nullable FetchPartition next(FetchKey key, int sourceLeaderEpoch, int maxBytes) {
    if (!isDue() || !canAppend()) {
      return null;
    }
    if (knownEndOffset != log().logEndOffset()) {
      loadLast();
    }
    if (knownEndOffset != log().logEndOffset()) {
      return null;
    }
    boolean hasId = !key.topicId().equals(Uuid.ZERO);
    if ((!hasId || sourceLeaderEpoch < 0)
        && check == Check.EXTENDED
        && contact.ageMs() > Setbacks.GRACE_MS) {
      doubt(); // no error would tell what has happened meanwhile
    }
    // Compaction may have removed the last batch; then only its epoch tells.
    int lastEpoch = !isVerified() && hasId && isCompacted() ? sourceEpoch : -1;
    askedEpoch = sourceLeaderEpoch;
    return new FetchPartition(key, sourceLeaderEpoch, position(), lastEpoch, -1, maxBytes);
  }

  private long position() {
    return Math.max(
        sourceStartOffset,
        check == Check.COMPARING && last != null ? knownEndOffset - 1 : knownEndOffset);
  }

  private boolean canAppend() {
    String obstacle = target.obstacle();
    if (!obstacle.isEmpty()) {
      setbacks.retry(obstacle);
    }
    return obstacle.isEmpty() && !target.isBusy();
  }

  private void loadLast() {
    long endOffset = log().logEndOffset();
    if (isLoading || log().writtenOffset() < endOffset) {
      return;
    }
    CompletionStage<ByteBuffer> read =
        endOffset == log().logStartOffset()
            ? CompletableFuture.completedStage(ByteBuffer.allocate(0))
            : log().readBytes(endOffset - 1, 1, endOffset, true);
    isLoading = true;
    Stages.whenDone(
        read.thenAccept(
            bytes -> {
              doubt();
              remember(
                  bytes.hasRemaining()
                      ? SourceBatches.asV2(RecordBatch.at(bytes, bytes.position()))
                      : null,
                  endOffset);
              sourceEpoch = -1;
              if (last != null || terms.hasBegun()) {
                contact.inherit(
                    target.arrivals(), last == null ? -1 : last.maxTimestampMs(), terms);
              }
            }),
        (_, cause) -> {
          isLoading = false;
          retryIf(cause);
        });
  }

  private void remember(@Nullable RecordBatch batch, long endOffset) {
    last = batch == null || SourceBatches.isBridge(batch) ? null : LastBatch.of(batch);
    knownEndOffset = endOffset;
  }

  /** The source's log may be another one than before. */
  void doubt() {
    check = Check.COMPARING;
    needsResponse = true;
    sourceStartOffset = 0;
  }

  /** A session has left it out of a response. */
  void onUnchanged() {
    if (isVerified()) {
      contact.onResponse(contact.endOffset(), log());
      onSuccess();
    }
  }

  /** Works a response in; completes when its memory is free. Never fails. */
  CompletionStage<?> take(FetchPartition asked, PartitionData answer, LongConsumer onCopied) {
    if (!canAppend()
        || knownEndOffset != log().logEndOffset()
        || asked.fetchOffset() != position()) {
      needsResponse = true;
      return Stages.done();
    }
    needsResponse = false;
    try {
      List<RecordBatch> batches = new ArrayList<>();
      RecordBatches.whole(FetchedBatches.whole(answer)).forEach(batches::add);
      contact.onResponse(answer.highWatermark(), log());
      return continues(batches, answer)
          ? copy(batches, answer.logStartOffset(), onCopied)
          : Stages.done();
    } catch (RuntimeException e) {
      retryIf(e);
      return Stages.done();
    }
  }

  /** Whether the batches continue the log. Leaves those that are new, in the format v2. */
  private boolean continues(List<RecordBatch> batches, PartitionData answer) {
    if (answer.divergingEpoch().epoch() >= 0) {
      if (answer.divergingEpoch().endOffset() < knownEndOffset) {
        return diverged();
      }
      // A replica that copied a compacted log lacks the epochs of which no batch was left.
      sourceEpoch = -1;
      doubt();
      return false;
    }
    if (check == Check.MEASURING) {
      doubt();
      return false;
    }
    if (batches.isEmpty()
        && (!isVerified() || hasFailed())
        && (position() < knownEndOffset || answer.highWatermark() != position())) {
      // A new leader's high watermark may be behind for a moment, or the response was full.
      if (answer.highWatermark() < knownEndOffset) {
        check = Check.MEASURING;
        needsResponse = true;
        setbacks.retry(
            "the source's high watermark %d is below the copy's end %d"
                .formatted(answer.highWatermark(), knownEndOffset));
      }
      return false;
    }
    if (last != null && !isVerified() && isCompacted()) {
      last.align(batches);
    }
    boolean isMatch = isVerified();
    if (last != null && !batches.isEmpty() && batches.getFirst().nextOffset() <= knownEndOffset) {
      RecordBatch repeated = batches.removeFirst();
      BatchChecker.checkCrc(repeated);
      isMatch = last.matches(repeated, isCompacted());
      if (!isMatch) {
        return diverged();
      }
      sourceEpoch = repeated.partitionLeaderEpoch();
    }
    batches.replaceAll(SourceBatches::asV2);
    if (!batches.isEmpty() && batches.getFirst().baseOffset() < knownEndOffset) {
      return diverged();
    }
    if (contact.mayLackTombstones(batches, knownEndOffset)) {
      return fail(
          "the source has compacted records behind offset %d while the copy was behind for longer than delete.retention.ms, so tombstones may be missing"
              .formatted(knownEndOffset));
    }
    if (hasFailed() && isMatch && batches.isEmpty() && answer.highWatermark() > knownEndOffset) {
      // A response ends with its segment, and the failure may lie in the next batch.
      check = Check.VERIFIED;
      return false;
    }
    return !hasFailed() || isMatch || isFailureVoid(answer) || fail(setbacks.failure());
  }

  /** Without a batch to compare, a log that lost records and grew again looks like a sound one. */
  private boolean isFailureVoid(PartitionData answer) {
    boolean isEmpty = Math.max(target.startOffset(), verifiedStartOffset) >= knownEndOffset;
    return (isEmpty && answer.logStartOffset() >= knownEndOffset)
        || (!setbacks.isConfirmed() && !asksDeposedLeader());
  }

  /** A recreated topic has lower epochs too, and only its id tells it apart. */
  private boolean asksDeposedLeader() {
    return !terms.sourceTopicId().equals(Uuid.ZERO)
        && askedEpoch >= 0
        && askedEpoch < verifiedEpoch;
  }

  private CompletionStage<?> copy(
      List<RecordBatch> batches, long logStartOffset, LongConsumer onCopied) {
    ByteBuffer bytes = SourceBatches.bridged(batches, knownEndOffset, sourceStartOffset);
    CompletableFuture<?> written = CompletableFuture.completedFuture(null);
    if (bytes.hasRemaining()) {
      int epoch = batches.isEmpty() ? -1 : batches.getLast().partitionLeaderEpoch();
      written = target.append(bytes).toCompletableFuture();
      if (written.isCompletedExceptionally()) {
        retryIf(written.exceptionNow());
        return Stages.done();
      }
      RecordBatch newest = batches.isEmpty() ? null : batches.getLast();
      remember(newest, newest == null ? sourceStartOffset : newest.nextOffset());
      sourceEpoch = epoch;
      check = Check.EXTENDED;
      copiedBytes += bytes.remaining();
      onCopied.accept(bytes.remaining());
    }
    sourceStartOffset = Math.min(logStartOffset, knownEndOffset);
    verifiedStartOffset = sourceStartOffset;
    check = isVerified() ? check : Check.VERIFIED;
    verifiedEpoch = askedEpoch;
    begunAtOffset = Math.min(begunAtOffset, knownEndOffset);
    if (hasFailed()) {
      LOG.info("Mirror partition {} goes on: the source continues it again", name());
      setbacks.clearFailure();
    }
    onSuccess();
    Stages.onFailure(written, this::retryIf);
    return Stages.settled(written);
  }

  private void onSuccess() {
    contact.onCopied(knownEndOffset);
    setbacks.clearProblem();
  }

  /**
   * The source lacks the offset that was asked for; returns whether there is another to ask for.
   */
  boolean onOutOfRange(long askedOffset, long logStartOffset) {
    boolean mayBegin =
        last == null
            && knownEndOffset < begunAtOffset
            && !terms.hasBegun()
            && terms.cutOffset() <= 0;
    if (logStartOffset <= askedOffset) {
      return diverged();
    }
    if (logStartOffset > knownEndOffset && !mayBegin) {
      return fail(
          "the source has deleted the offsets %d to %d before they were copied"
              .formatted(knownEndOffset, logStartOffset - 1));
    }
    sourceStartOffset = logStartOffset;
    needsResponse = true;
    return true;
  }

  private boolean diverged() {
    return fail(
        "the source has diverged below offset %d: it has lost records, or the topic was recreated"
            .formatted(knownEndOffset));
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

  Setbacks setbacks() {
    return setbacks;
  }

  /** Does what needs no response. */
  void maintain() {
    if (!hasFailed()) {
      target.deleteRecordsBefore(verifiedStartOffset);
    }
    if (terms.state() == MirrorState.SEALING
        && (sealing == null || sealing.isCompletedExceptionally())
        && target.obstacle().isEmpty()
        && !target.isBusy()) {
      sealing = target.seal(terms.resetsProducers()).toCompletableFuture();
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
        why);
  }

  private Phase phase() {
    boolean isCommitted =
        log().highWatermark() == log().logEndOffset() && log().unavailable().isEmpty();
    return switch (terms.state()) {
      case MIRRORING, DRAINING ->
          hasFailed()
              ? Phase.FAILED
              : isVerified() && log().highWatermark() >= sourceStartOffset
                  ? Phase.COPYING
                  : Phase.CHECKING;
      case PAUSED -> hasFailed() ? Phase.FAILED : Phase.PAUSED;
      case STOPPING -> isCommitted ? Phase.STOPPED : Phase.FINISHING;
      case SEALING, PROMOTED ->
          isCommitted && sealing != null && sealing.isDone() && !sealing.isCompletedExceptionally()
              ? Phase.SEALED
              : Phase.FINISHING;
    };
  }
}
