package io.barnabas.log.partition;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.AppendResult;
import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.Verification;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.compaction.CleaningPlan;
import io.barnabas.log.integrity.LogScrub;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.producer.ActiveProducer;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.read.ReadRequest;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.retention.LogDeletion;
import io.barnabas.log.retention.LogRetention;
import io.barnabas.log.segment.Segments;
import io.barnabas.log.state.LoadedLog;
import io.barnabas.log.state.LogIntegrity;
import io.barnabas.log.state.LogLanes;
import io.barnabas.log.state.LogState;
import io.barnabas.log.write.LogAppender;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.record.BatchRule;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One partition's log in Kafka's files. To be used on the shard that owns it; stages complete
 * there. Costs no open file until it is appended to or read.
 *
 * <p>Offsets: log start offset ≤ last stable offset ≤ high watermark ≤ written offset ≤ log end
 * offset. An append gives out offsets at once, which moves the log end offset; when its bytes are
 * written the written offset follows and the append completes. What readers may see, the high
 * watermark, is moved from outside.
 *
 * <p>When a write fails, all appends under way fail with {@link LogException.StorageFailure}, and
 * so does everything else until {@link #reopen} has brought the log back to its written offset.
 */
public final class PartitionLog {
  private final LogIdentity identity;
  private final LogListener listener;
  private final LogLife life;
  private long flushedBeforeOpening;

  private PartitionLog(
      Shard shard,
      LogIdentity identity,
      LogConfig config,
      LoadedLog loaded,
      StartPoint start,
      LogListener listener,
      @Nullable ShardJournal journal) {
    this.identity = identity;
    this.listener = listener;
    LifeOwner owner = new LifeOwner();
    LogState state = new LogState(shard, identity, config, loaded, owner::integrityOf);
    this.life = new LogLife(LogLanes.of(shard, identity), state, start, journal, owner);
  }

  /**
   * Opens a log, or makes one where the folder is not there or empty. After an unclean shutdown it
   * is recovered from its recovery point on, and what only the journal has of it is added.
   *
   * <p>Fails with {@link LogException.StorageFailure} if the files can't be read, are of another
   * topic, or lack records that were acknowledged.
   *
   * @param journal of the log's directory, as this shard uses it; null where there is none, and
   *     then appends count as written when the operating system has them
   */
  public static CompletionStage<PartitionLog> open(
      Shard shard,
      LogIdentity identity,
      LogConfig config,
      StartPoint known,
      LogListener listener,
      @Nullable ShardJournal journal) {
    Supplier<RecoveredLog> journaled = ShardJournal.recovering(journal, identity, known);
    RecoveredLog content = journaled.get();
    StartPoint start = known.withRecoveryPoint(content.recoveryPoint());
    // All logs of a shard are opened at a start; on its lane each would wait for those before it.
    return LogOpening.load(
            LogLanes.forOpening(shard, identity), LogOpening.of(identity, start, config, journaled))
        .thenApply(
            loaded -> {
              PartitionLog opened =
                  new PartitionLog(shard, identity, config, loaded, start, listener, journal);
              loaded.corruption().ifPresent(opened.new LifeOwner()::onCorruption);
              opened.life.noteRecovered(content);
              boolean wasSynced = !content.isCut() || config.flush().journaled();
              opened.flushedBeforeOpening = wasSynced ? content.flushedOffset() : 0;
              if (journal != null) {
                journal.settle(identity);
              }
              return opened;
            });
  }

  /**
   * Deletes a log that is not open, as {@link #delete} does.
   *
   * @param journal of the log's directory; null where there is none
   */
  public static CompletionStage<Void> deleteUnopened(
      Shard shard, LogIdentity identity, @Nullable ShardJournal journal) {
    CompletionStage<Void> forgotten =
        journal == null ? CompletableFuture.completedStage(null) : journal.forgetFound(identity);
    return forgotten.thenCompose(
        _ -> LogDeletion.run(shard, LogLanes.of(shard, identity), identity));
  }

  private final class LifeOwner implements LogLife.Owner {
    @Override
    public void onWritten(long endOffset) {
      listener.onWritten(PartitionLog.this, endOffset);
    }

    @Override
    public void onStorageFailure(LogException.StorageFailure failure) {
      listener.onStorageFailure(PartitionLog.this, failure);
    }

    @Override
    public LogIntegrity integrityOf(LogState state) {
      return new IntegrityReports(PartitionLog.this, state, listener);
    }

    @Override
    public void onCorruption(Corruption found) {
      listener.onCorruption(PartitionLog.this, found);
    }
  }

  LogState state() {
    return life.parts().state();
  }

  LogLife life() {
    return life;
  }

  public TopicPartition topicPartition() {
    return identity.topicPartition();
  }

  public LogIdentity identity() {
    return identity;
  }

  public LogConfig config() {
    return state().config();
  }

  /** Changes the settings; they hold from the next append on. */
  public void configure(LogConfig config) {
    state().configure(config);
  }

  /** The first offset that may be read. */
  public long logStartOffset() {
    return state().logStartOffset();
  }

  /** The offset that the next record gets. */
  public long logEndOffset() {
    return state().logEndOffset();
  }

  /** Everything below is in the log's files, or fell to retention. */
  public long writtenOffset() {
    return state().writtenOffset();
  }

  /** Everything below is committed. */
  public long highWatermark() {
    return state().highWatermark();
  }

  /**
   * The end of what read-committed consumers see: all below is committed, and belongs to no
   * transaction that is open.
   */
  public long lastStableOffset() {
    return state().lastStableOffset();
  }

  /** Everything below is durable, so that recovery begins with the segment that holds it. */
  public long recoveryPoint() {
    return life.recoveryPoint();
  }

  /** See {@link RecoveredLog#flushedOffset}: a log that opens shorter has lost records. */
  public long flushedBeforeOpening() {
    return flushedBeforeOpening;
  }

  /** Moves the high watermark up, to the written offset at most; true if it moved. */
  public boolean advanceHighWatermark(long offset) {
    return state().raiseHighWatermark(offset);
  }

  public LeaderEpochs leaderEpochs() {
    return state().epochs();
  }

  public List<ActiveProducer> activeProducers() {
    return producers().activeProducers();
  }

  /** The producer state; a truncation replaces it. */
  public ProducerStates producers() {
    return state().producers();
  }

  /** One of them, if it is there. */
  public Optional<ActiveProducer> activeProducer(long producerId) {
    return state().producers().activeProducer(producerId);
  }

  /**
   * Checks the end of a transaction before it is appended.
   *
   * @throws LogException if it comes too late
   */
  public void check(TransactionMarker marker) {
    state().producers().check(marker);
  }

  /** Forgets producers that have been idle for longer than the settings say. */
  public void expireProducers() {
    long expirationMs = config().producerIdExpirationMs();
    state().producers().expire(state().shard().clock().nowForAge(expirationMs) - expirationMs);
  }

  /** Bytes of the log files. */
  public long sizeBytes() {
    return state().segments().sizeBytes();
  }

  /** For the limit on their memory. */
  public Segments segments() {
    return state().segments();
  }

  public int segmentCount() {
    return state().segments().all().size();
  }

  /** The failure that keeps the log from working, if there is one. */
  public Optional<LogException> unavailable() {
    return Optional.ofNullable(life.unavailable());
  }

  /**
   * Appends batches; completes when they are written. Offsets, leader epoch and, where the topic
   * says so, the time of the append are put into the batches in place: the buffer, from position to
   * limit, is the log's until the stage completes.
   *
   * <p>Fails with {@link InvalidBatchException} or {@link LogException}; nothing is appended then.
   *
   * @param leaderEpoch the epoch in which this broker leads; of no meaning for a follower
   */
  public CompletionStage<AppendResult> append(
      ByteBuffer batches, int leaderEpoch, AppendOrigin origin) {
    return appending(appender -> appender.append(batches.slice(), leaderEpoch, origin));
  }

  /**
   * Appends a client's batch once more that was refused with {@link
   * LogException.UnverifiedTransaction}, when the coordinator has confirmed the transaction.
   */
  public CompletionStage<AppendResult> appendVerified(
      ByteBuffer batch, int leaderEpoch, Verification verification) {
    return appendChecked(batch, leaderEpoch, verification, null);
  }

  /** Appends a client's batches if a rule lets them pass. What the rule throws may be thrown. */
  public CompletionStage<AppendResult> appendChecked(
      ByteBuffer batches, int epoch, @Nullable Verification verified, @Nullable BatchRule rule) {
    return appending(it -> it.appendOfClient(batches.slice(), epoch, verified, rule));
  }

  private CompletionStage<AppendResult> appending(
      Function<LogAppender, CompletionStage<AppendResult>> how) {
    try {
      return life.ask(parts -> how.apply(parts.appender()));
    } catch (LogException | InvalidBatchException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Reads from the batch that holds an offset on; complete at once for what was appended lately.
   *
   * <p>Fails with {@link LogException.OffsetOutOfRange} for an offset below the log start offset or
   * above the log end offset.
   *
   * @param maxBytes how much at most; the last batch may be cut off
   * @param upperBoundOffset nothing of the batch that holds it or beyond; the high watermark for
   *     consumers
   * @param atLeastOneBatch whether the first batch is given whole even if it is larger
   */
  public CompletionStage<ReadResult> read(
      long offset, int maxBytes, long upperBoundOffset, boolean atLeastOneBatch) {
    long bound = Math.min(upperBoundOffset, writtenOffset());
    return read(new ReadRequest(offset, maxBytes, bound, atLeastOneBatch, false));
  }

  private CompletionStage<ReadResult> read(ReadRequest request) {
    long offset = request.offset();
    return life.ask(
        parts ->
            offset < logStartOffset() || offset > logEndOffset()
                ? CompletableFuture.failedFuture(outOfRange(offset, logEndOffset()))
                : parts.reader().read(request));
  }

  private LogException outOfRange(long offset, long endOffset) {
    return new LogException.OffsetOutOfRange(offset, logStartOffset(), endOffset);
  }

  /**
   * As {@link #read}, for a consumer of committed records: up to the last stable offset, with the
   * aborted transactions that are to be passed over.
   */
  public CompletionStage<ReadResult> readStable(long offset, int maxBytes) {
    return read(new ReadRequest(offset, maxBytes, lastStableOffset(), true, true));
  }

  /** As {@link #read}, but gives the bytes themselves. The caller verifies their checksums. */
  public CompletionStage<ByteBuffer> readBytes(
      long offset, int maxBytes, long upperBoundOffset, boolean atLeastOneBatch) {
    return read(offset, maxBytes, upperBoundOffset, atLeastOneBatch).thenCompose(this::bytesOf);
  }

  public CompletionStage<ByteBuffer> bytesOf(ReadResult read) {
    return life.parts().reader().bytes(read);
  }

  /**
   * The first record that is not older than a time, among those that are written; empty if there is
   * none.
   */
  public CompletionStage<Optional<TimestampedOffset>> offsetForTimestamp(long timestampMs) {
    return life.ask(
        parts ->
            parts.reader().lookUp(lookup -> volume -> lookup.firstNotBefore(volume, timestampMs)));
  }

  /** The first of the records with the largest timestamp; empty if none has a timestamp. */
  public CompletionStage<Optional<TimestampedOffset>> offsetOfMaxTimestamp() {
    return life.ask(parts -> parts.reader().lookUp(lookup -> lookup::largest));
  }

  /** The high watermark with the latest epoch. */
  public TimestampedOffset latestOffset() {
    return TimestampedOffset.untimed(highWatermark(), leaderEpochs().latest());
  }

  /**
   * Moves the log start offset up and deletes the segments that lie wholly below it; completes when
   * they are gone. An offset below the log start offset changes nothing.
   *
   * <p>Fails with {@link LogException.OffsetOutOfRange} for an offset above the high watermark.
   */
  public CompletionStage<Void> deleteRecordsBefore(long offset) {
    return life.ask(
        parts -> {
          if (offset > highWatermark()) {
            return CompletableFuture.failedFuture(outOfRange(offset, highWatermark()));
          }
          return offset <= logStartOffset()
              ? parts.trimmer().lastTrim()
              : trimTo(offset, "records were deleted");
        });
  }

  private CompletionStage<Void> trimTo(long offset, String reason) {
    CompletionStage<Void> trimmed = life.parts().trimmer().trimTo(offset, reason);
    listener.onLogStartOffset(this, offset);
    return trimmed;
  }

  /** Deletes what retention lets go, even the active segment; completes when it is gone. */
  public CompletionStage<Void> deleteOldSegments() {
    return life.ask(
        parts ->
            new LogRetention(parts.state(), life.lanes().read())
                .newStartOffset()
                .thenCompose(
                    start ->
                        start.isPresent() && life.unavailable() == null && state() == parts.state()
                            ? deleteOldSegments(start.getAsLong(), LogRetention.reason(config()))
                            : Stages.done()));
  }

  /** Sets whether {@code file.delete.delay.ms} is ignored, also for files that already wait. */
  public void skipDeleteDelay(boolean skips) {
    life.parts().trimmer().skipDeleteDelay(skips);
  }

  CompletionStage<Void> deleteOldSegments(long startOffset, String reason) {
    boolean trims = life.parts().trimmer().prepare(startOffset);
    return trims ? trimTo(startOffset, reason) : Stages.done();
  }

  /** Below it compaction has been; a checkpoint keeps it from one opening to the next. */
  public long cleanedOffset() {
    return life.cleanedOffset();
  }

  /** What compaction would do now, if that is worth the work. */
  public CompletionStage<Optional<CleaningPlan>> planCleaning(Lane lane) {
    return life.planCleaning(lane);
  }

  public boolean isUncleanable() {
    return life.isUncleanable();
  }

  /** Compacts as planned, under limits that may change; true if it finished. Never fails. */
  public CompletionStage<Boolean> clean(
      CleaningPlan plan, Lane lane, Supplier<CleanerLimits> limits) {
    return life.clean(plan, lane, limits);
  }

  /** Makes everything that is written durable; the recovery point follows, near enough. */
  public CompletionStage<Void> flush() {
    return life.flush();
  }

  /**
   * Cuts the log so that it ends at an offset, or at the start of the batch that holds it. What was
   * cut off is gone for the producers' state and the leader epochs too. Until it completes the log
   * takes no other work.
   *
   * <p>The recovery point and the cleaned offset go down before anything is cut. They must be in
   * their checkpoint files before the log is appended to again: what is believed of the part that
   * was cut off would be believed of what takes its place.
   */
  public CompletionStage<Void> truncateTo(long offset) {
    return life.ask(_ -> offset >= logEndOffset() ? Stages.done() : life.cutTo(offset));
  }

  /** Its directory can't be used any more: fails as if a write had failed. */
  public void takeOffline(Throwable cause) {
    life.fail(cause);
  }

  /**
   * Tries to work again after a write or sync failed: recovers the log and cuts it to its written
   * offset, so that nothing of a failed append is left. What no sync has confirmed is written once
   * more, because a system whose sync failed may hold it for written. Fails as {@link #open} does,
   * and may be tried again; asked for twice at a time it is done once.
   */
  public CompletionStage<Void> reopen() {
    return life.reopen();
  }

  /**
   * As {@link #close}, but recovers a log that has failed, and may be repeated until it succeeds.
   * Only then can the folder be opened again in this run: its newest records may be only in memory
   * and in the journal, which is read only at a start.
   */
  public CompletionStage<Void> closeWhole() {
    return life.unavailable() instanceof LogException.StorageFailure
        ? reopen().thenCompose(_ -> closeWhole())
        : close();
  }

  /**
   * Closes the log in order: writes and syncs all that the next {@link #open} needs to believe its
   * files. A log that has failed is let go; one that fails now can be reopened, or let go as well.
   */
  public CompletionStage<Void> close() {
    return life.close();
  }

  /**
   * Deletes the log. Completes when its folder has a name that no partition has; its files go after
   * that. The log takes no work any more.
   */
  public CompletionStage<Void> delete() {
    return life.delete();
  }

  /** Ends the log as {@link #delete} does, but leaves its folder to the caller. */
  public CompletionStage<Void> discard() {
    return life.discard();
  }

  /** A pass over the files that tells the listener of corruption. */
  public LogScrub scrub() {
    return new LogScrub(state(), this::cleanedOffset, life.parts().queue());
  }
}
