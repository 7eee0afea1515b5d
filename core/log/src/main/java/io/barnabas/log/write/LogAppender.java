package io.barnabas.log.write;

import io.barnabas.environment.Lane;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.AppendResult;
import io.barnabas.log.FileChange;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.Verification;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.producer.ProducerBatch;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.AppendSummary;
import io.barnabas.log.state.LogState;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.BatchRule;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.TimestampType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Decides on appends and gives them to the {@link WriteQueue}. */
public final class LogAppender {
  private static final long NO_APPEND_TIME = -1;

  private final LogState state;
  private final WriteQueue queue;
  private final IndexRelief indexRelief;
  private final Lane lane;
  private final Lane flushLane;
  private final Runnable onSealed;

  /** Kept only while the log is empty. */
  private @Nullable FirstSequenceCheck firstBatches;

  /**
   * The appender of a log.
   *
   * @param lane on which all changes to the log's files are made
   * @param onSealed told when a segment and all that belongs to it is in its files
   */
  public LogAppender(
      LogState state, WriteQueue queue, Lane lane, Lane flushLane, Runnable onSealed) {
    this.state = state;
    this.lane = lane;
    this.flushLane = flushLane;
    this.queue = queue;
    this.indexRelief = new IndexRelief(state, lane);
    this.onSealed = onSealed;
  }

  /** As {@code PartitionLog.append}, but throws what it refuses. */
  public CompletionStage<AppendResult> append(
      ByteBuffer batches, int leaderEpoch, AppendOrigin origin) {
    return switch (origin) {
      case CLIENT -> appendOfClient(batches, leaderEpoch, null);
      case COORDINATOR -> appendOfCoordinator(batches, leaderEpoch);
      case REPLICATION -> appendAsFollower(batches);
    };
  }

  private CompletionStage<AppendResult> appendOfCoordinator(ByteBuffer batches, int leaderEpoch) {
    RecordBatch first = RecordBatch.at(batches, batches.position());
    if (first.hasProducerId()) {
      state.producers().checkEpoch(first);
    }
    return appendAsLeader(batches, leaderEpoch, NO_APPEND_TIME, AppendOrigin.COORDINATOR);
  }

  /**
   * As {@code PartitionLog.appendVerified}, but throws what it refuses.
   *
   * @param verification null if no coordinator was asked
   */
  public CompletionStage<AppendResult> appendOfClient(
      ByteBuffer batches, int leaderEpoch, @Nullable Verification verification) {
    return appendOfClient(batches, leaderEpoch, verification, null);
  }

  public CompletionStage<AppendResult> appendOfClient(
      ByteBuffer batches,
      int leaderEpoch,
      @Nullable Verification verification,
      @Nullable BatchRule rule) {
    long nowMs = state.shard().clock().wallMs();
    long maxGrowthBytes = state.shard().budget().of(Share.DECOMPRESSION);
    ByteBuffer checked =
        new AppendCheck(state.config(), nowMs, maxGrowthBytes).check(batches, rule);
    RecordBatch first = RecordBatch.at(checked, checked.position());
    if (first.hasProducerId()) {
      ProducerBatch duplicate = state.producers().check(first, verification, nowMs);
      if (duplicate != null) {
        return answerDuplicate(duplicate);
      }
    }
    if (rule != null) {
      rule.decide();
    }
    if (first.hasProducerId() && state.logEndOffset() == 0 && !firstBatches().admits(first)) {
      return CompletableFuture.failedFuture(FirstSequenceCheck.refusal(first));
    }
    boolean stamps = state.config().messages().timestampType() == TimestampType.LOG_APPEND_TIME;
    return appendAsLeader(
        checked, leaderEpoch, stamps ? nowMs : NO_APPEND_TIME, AppendOrigin.CLIENT);
  }

  private FirstSequenceCheck firstBatches() {
    if (firstBatches == null) {
      firstBatches = new FirstSequenceCheck();
    }
    return firstBatches;
  }

  /** Answered as the first append was, and not before that is written. */
  private CompletionStage<AppendResult> answerDuplicate(ProducerBatch known) {
    AppendResult result =
        new AppendResult(
            known.firstOffset(), known.lastOffset(), NO_APPEND_TIME, state.logStartOffset(), true);
    if (known.lastOffset() < state.writtenOffset()) {
      return CompletableFuture.completedFuture(result);
    }
    PendingAppend append = PendingAppend.of(result);
    queue.attach(append);
    return append.stage();
  }

  private CompletionStage<AppendResult> appendAsLeader(
      ByteBuffer batches, int leaderEpoch, long appendTimeMs, AppendOrigin origin) {
    long firstOffset = state.logEndOffset();
    long nextOffset = firstOffset;
    long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      batch.assignOffset(nextOffset);
      batch.assignPartitionLeaderEpoch(leaderEpoch);
      if (appendTimeMs != NO_APPEND_TIME) {
        batch.assignAppendTime(appendTimeMs);
      }
      nextOffset = batch.nextOffset();
      maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestamp());
    }
    if (origin == AppendOrigin.CLIENT) {
      state.noteArrival(maxTimestampMs);
    }
    return enqueue(
        batches,
        new AppendSummary(batches.remaining(), firstOffset, nextOffset - 1, maxTimestampMs),
        appendTimeMs,
        origin);
  }

  private CompletionStage<AppendResult> appendAsFollower(ByteBuffer batches) {
    long firstOffset = RecordBatch.at(batches, batches.position()).baseOffset();
    long expectedOffset = state.logEndOffset();
    long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      BatchChecker.checkCrc(batch);
      if (batch.baseOffset() < expectedOffset) {
        throw new LogException.UnexpectedOffset(expectedOffset, batch.baseOffset());
      }
      expectedOffset = batch.nextOffset();
      maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestamp());
    }
    return enqueue(
        batches,
        new AppendSummary(batches.remaining(), firstOffset, expectedOffset - 1, maxTimestampMs),
        NO_APPEND_TIME,
        AppendOrigin.REPLICATION);
  }

  private CompletionStage<AppendResult> enqueue(
      ByteBuffer batches, AppendSummary summary, long appendTimeMs, AppendOrigin origin) {
    firstBatches = null;
    LogConfig.Segments limits = state.config().segments();
    // A copy must take what was written under a larger segment.bytes. It gets a segment of its own.
    if (summary.sizeBytes() > limits.bytes() && origin != AppendOrigin.REPLICATION) {
      throw new LogException.AppendTooLarge(summary.sizeBytes(), limits.bytes());
    }
    Segment active = state.segments().active();
    long nowMs = state.shard().clock().wallMs();
    if (state.tail().mustRoll(state.config(), active.sizeBytes(), summary, nowMs)) {
      if (origin == AppendOrigin.CLIENT && state.segments().isFull()) {
        throw new LogException.TooManySegments(state.segments().all().size());
      }
      roll();
    } else if (state
            .tail()
            .shouldRoll(
                state.config(), active.sizeBytes(), state.segments().diskShareBytes(), nowMs)
        && state.segments().hasHeapToSpare()) {
      roll();
    }
    active = state.segments().active();
    if (active.sizeBytes() == 0) {
      createFiles(active.paths());
    }
    boolean hasNewEpoch = noteBatches(batches, active, limits.indexIntervalBytes());
    long logEndOffset = state.logEndOffset();
    state.noteAppended(summary.lastOffset());
    PendingAppend append =
        PendingAppend.of(
            new AppendResult(
                summary.firstOffset(),
                summary.lastOffset(),
                appendTimeMs,
                state.logStartOffset(),
                false));
    saveArrivals();
    WriteStep.Group group = queue.append(active, logEndOffset, batches, append);
    if (hasNewEpoch || isFirst(group)) {
      writeEpochsBeside(group);
    }
    indexRelief.onAppended(active);
    if (active.aborted().isFull()) {
      queue.change(
          active.aborted().takeWrite(active.paths()), active.aborted().spill(active.paths()));
    }
    return append.stage();
  }

  /** The file is written before the batches that are queued next. */
  public void saveArrivals() {
    if (!state.arrivals().isSaved()) {
      Path file = state.identity().folder().resolve(LateArrivals.FILE_NAME);
      ByteBuffer content = state.arrivals().save();
      queue.change(volume -> volume.replace(file, content), () -> {});
    }
  }

  /** People look for the three files of a segment, which Kafka has from its first append. */
  private void createFiles(SegmentPaths paths) {
    queue.change(
        volume -> {
          for (Path path : List.of(paths.log(), paths.offsetIndex(), paths.timeIndex())) {
            volume.open(path, OpenMode.WRITE).close();
          }
        },
        () -> {});
  }

  /** Returns whether a leader epoch begins in them. */
  private boolean noteBatches(ByteBuffer batches, Segment active, int indexIntervalBytes) {
    boolean hasNewEpoch = false;
    int position = (int) active.sizeBytes();
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      state.tail().onBatch(batch, position, indexIntervalBytes);
      AbortedTransaction aborted = state.producers().update(batch);
      if (aborted != null) {
        active.aborted().add(aborted);
      }
      hasNewEpoch |= state.epochs().onAppend(batch.partitionLeaderEpoch(), batch.baseOffset());
      position += batch.sizeBytes();
    }
    return hasNewEpoch;
  }

  private FileChange epochsWrite() {
    Path file = state.identity().folder().resolve(LeaderEpochs.FILE_NAME);
    ByteBuffer content = state.epochs().encode();
    return volume -> volume.replace(file, content);
  }

  /**
   * The syncs overlap with the group's own. The topic id is durable before the first record is in a
   * segment, or a recreated topic could inherit that; the write of the epochs syncs the folder. The
   * folder's own name is synced too: by that a start finds the journal that has the records.
   */
  private void writeEpochsBeside(WriteStep.Group group) {
    FileChange epochs = epochsWrite();
    LogIdentity log = state.identity();
    FileChange claim =
        volume -> {
          Flusher.sync(volume, log.folder().resolve(PartitionMetadata.FILE_NAME));
          volume.syncDirectory(log.directory());
        };
    boolean isFirst = isFirst(group);
    group.writeBeside(
        () -> {
          CompletionStage<?> claimed =
              isFirst ? flushLane.submit(FileChange.work(claim)) : Stages.done();
          return lane.submit(FileChange.work(epochs)).runAfterBoth(claimed, () -> {});
        });
  }

  private boolean isFirst(WriteStep.Group group) {
    return group.position() == 0 && group.segment() == state.segments().first();
  }

  /** Seals the active segment and begins the next one at the log end offset. */
  public void roll() {
    Segment sealed = state.segments().active();
    RecoveryMark mark = RecoveryMark.atEndOf(state, sealed, state.tail().index()::finish);
    Runnable spill = sealed.aborted().spill(sealed.paths());
    state.startSegment();
    queue.changeInTurn(
        mark,
        () -> {
          spill.run();
          sealed.indexIsInFiles();
          state.segments().noteUse(sealed);
          onSealed.run();
        });
  }

  /** Puts into files what the next start needs to trust the log; nothing is appended after it. */
  public void finish() {
    Segment active = state.segments().active();
    if (active.sizeBytes() > 0) {
      queue.changeInTurn(
          RecoveryMark.atEndOf(state, active, state.tail().index()::finish),
          active::indexIsInFiles);
    }
  }

  /** Forgets the leader epochs that ended below a new log start offset. */
  public void noteLogStart(long logStartOffset) {
    if (state.epochs().truncateFromStart(logStartOffset)) {
      queue.change(epochsWrite(), () -> {});
    }
  }
}
