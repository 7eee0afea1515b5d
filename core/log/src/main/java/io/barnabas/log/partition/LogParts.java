package io.barnabas.log.partition;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.compaction.CleanerProgress;
import io.barnabas.log.compaction.LogCleaner;
import io.barnabas.log.compaction.SegmentSwap;
import io.barnabas.log.read.LogReader;
import io.barnabas.log.read.ReadRequest;
import io.barnabas.log.retention.DelayedDeletion;
import io.barnabas.log.retention.LogTrimmer;
import io.barnabas.log.state.LogLanes;
import io.barnabas.log.state.LogState;
import io.barnabas.log.write.BypassWriter;
import io.barnabas.log.write.ChosenWriter;
import io.barnabas.log.write.Flusher;
import io.barnabas.log.write.JournalWriter;
import io.barnabas.log.write.JournaledLog;
import io.barnabas.log.write.LogAppender;
import io.barnabas.log.write.LogWriter;
import io.barnabas.log.write.PagecacheWriter;
import io.barnabas.log.write.RecoveryAid;
import io.barnabas.log.write.TailWriter;
import io.barnabas.log.write.WriteQueue;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds the parts of an open log; replaced whole when its files are read anew. */
record LogParts(
    LogState state,
    WriteQueue queue,
    LogAppender appender,
    LogReader reader,
    Flusher flusher,
    LogTrimmer trimmer,
    LogCleaner cleaner) {

  /**
   * @param journaled what the log has in the journal, null where there is none
   */
  static LogParts of(
      LogState state,
      LogLanes lanes,
      long recoveryPoint,
      CleanerProgress progress,
      WriteQueue.Owner owner,
      @Nullable JournaledLog journaled) {
    progress.limitTo(state.logEndOffset());
    LateQueue late = new LateQueue(journaled, new RecoveryAid(state));
    PagecacheWriter pagecache = new PagecacheWriter(lanes.write());
    long durableOffset = Math.min(recoveryPoint, state.logEndOffset());
    Flusher flusher = new Flusher(state, lanes.flush(), durableOffset, late, late::fail);
    LogWriter writer = pagecache;
    if (journaled != null) {
      TailWriter tails = new TailWriter(journaled.memory(), lanes.write(), flusher, late::fail);
      JournalWriter journal =
          new JournalWriter(journaled.memory(), tails, journaled, flusher::sync);
      writer =
          new ChosenWriter(state, pagecache, journal, new BypassWriter(tails, journaled, flusher));
    }
    Lane changes = LogLanes.forChanges(state);
    WriteQueue queue = new WriteQueue(state.shard(), writer, changes, owner);
    late.queue = queue;
    LogAppender appender =
        new LogAppender(
            state, queue, changes, lanes.flush(), () -> Stages.watch(flusher.flushInBackground()));
    DelayedDeletion deletion =
        new DelayedDeletion(
            state, lanes.flush(), journaled == null ? () -> {} : journaled::noteErased);
    LogTrimmer trimmer = new LogTrimmer(state, queue, appender, deletion, flusher::recoveryPoint);
    late.trimmer = trimmer;
    SegmentSwap swap = new SegmentSwap(state, queue, lanes.read(), deletion);
    LogReader reader = new LogReader(state, lanes.read(), queue::drained, progress::cleanedOffset);
    return new LogParts(
        state,
        queue,
        appender,
        reader,
        flusher,
        trimmer,
        new LogCleaner(
            state, swap, progress, flusher::recoveryPoint, new SummarySource(reader, flusher)));
  }

  private record SummarySource(LogReader reader, Flusher flusher) implements LogCleaner.Source {
    private static final int READ_BYTES = 256 << 10;

    @Override
    public CompletionStage<ByteBuffer> read(long offset, long endOffset) {
      return reader
          .read(new ReadRequest(offset, READ_BYTES, endOffset, true, false))
          .thenCompose(reader::bytes);
    }

    @Override
    public CompletionStage<Void> flush() {
      return flusher.flushInBackground();
    }
  }

  /** Stands for the queue where that is still to be made. */
  private static final class LateQueue implements Flusher.Source {
    private final @Nullable JournaledLog journaled;
    private final RecoveryAid aid;
    private @Nullable CompletionStage<Void> aiding;
    private @Nullable WriteQueue queue;
    private @Nullable LogTrimmer trimmer;

    LateQueue(@Nullable JournaledLog journaled, RecoveryAid aid) {
      this.journaled = journaled;
      this.aid = aid;
    }

    void fail(Throwable error) {
      if (queue != null) {
        queue.fail(error);
      }
    }

    /** Appends pass a running aid, but the recovery point must not. */
    @Override
    public CompletionStage<Void> settle() {
      WriteQueue known = queue;
      return known == null ? Stages.done() : known.asideEnded().thenCompose(_ -> known.settle());
    }

    /**
     * Nobody moves the recovery point beyond a snapshot whose index entries are still to be
     * written.
     */
    @Override
    public CompletionStage<Void> prepare() {
      WriteQueue known = queue;
      if (aiding != null || known == null) {
        return aiding == null
            ? CompletableFuture.completedFuture(null)
            : aiding.thenCompose(_ -> settle());
      }
      if (trimmer != null && trimmer.isRemoving()) {
        return known.drained();
      }
      Optional<Supplier<FileChange>> change = aid.next(journaled != null && journaled.isLate());
      if (change.isEmpty()) {
        return settle();
      }
      CompletionStage<Void> changed = known.changingAside(change.get());
      aiding = changed;
      Stages.whenDone(changed, (_, _) -> aiding = null);
      return changed;
    }

    @Override
    public void onFlushed(long offset) {
      if (journaled != null) {
        journaled.onFlushed(offset);
      }
    }
  }

  /**
   * Completes when nothing is queued and no sync is under way. A sync that failed later would be
   * taken for a failure of files that the log no longer has, and one of its present files would go
   * unnoticed.
   */
  CompletionStage<Void> quiet(Lane flushLane) {
    return cleaner
        .stop()
        .thenCompose(_ -> queue.drained())
        .thenCompose(
            _ -> {
              flusher.cancel();
              return flusher.idle();
            })
        .thenCompose(_ -> flushLane.submit(_ -> true))
        .thenAccept(_ -> {});
  }

  /** Closes all files; what is on its way to a reader stays good. */
  void release() {
    flusher.cancel();
    trimmer.cancelDeletions();
    queue.close();
    state.segments().retireAll();
  }
}
