package io.barnabas.remotelog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a replica's tiering once that is switched off. A replica that lacks records within its local
 * retention, as after a {@code RemoteSeed}, stays tiered until its {@link SkippedDownload} is done.
 * That download runs beside the rounds, so that uploads and restore points continue. Confined to
 * the partition's shard.
 */
final class TieringEnd {
  private static final Logger LOG = LoggerFactory.getLogger(TieringEnd.class);

  /** Limits the bytes that are downloaded again and again before a lost object. */
  private static final int REST_FACTOR = 10;

  private static final long MAX_REST_NS = TimeUnit.HOURS.toNanos(1);

  private enum Download {
    NOT_STARTED,
    RUNNING,
    NOT_NEEDED,
    LEFT_TO_PEERS
  }

  private final TieredLog log;
  private final RemoteTask task;
  private Download download = Download.NOT_STARTED;
  private @Nullable String trouble;
  private boolean isFlagged;

  /** After a lost object, the next download waits for this time or for a new log start offset. */
  private long restUntilNs;

  private long restingStartOffset = -1;

  TieringEnd(TieredLog log, RemoteTask task) {
    this.log = log;
    this.task = task;
  }

  Optional<String> trouble() {
    boolean isUnconfirmed = log.isTiered() && !log.terms().isTiered() && !isDue();
    return isUnconfirmed && log.local().config().retention().compact()
        ? Optional.of(
            "compaction waits until tiering has ended, which needs remote.log.delete.on.disable=true")
        : Optional.ofNullable(trouble).filter(_ -> isDue());
  }

  /** Drops no remote-only record without {@code remote.log.delete.on.disable}. */
  boolean isDue() {
    return log.isTiered()
        && !log.terms().isTiered()
        && (!log.hasRemoteOnly() || log.terms().deletesOnDisable());
  }

  /** Called in each round. */
  CompletionStage<Void> runIfDue() {
    Download last = download;
    if (last == Download.RUNNING) {
      return Stages.done();
    }
    download = Download.NOT_STARTED;
    if (!isDue()) {
      trouble = null;
      return Stages.done();
    }
    if (last != Download.NOT_STARTED) {
      return last == Download.NOT_NEEDED ? endComplete() : leaveToPeers();
    }
    if (!log.hasRemoteOnly()) {
      return endComplete();
    }
    if (!log.knowsStart()) {
      return Stages.done(); // this round reads the catalog
    }
    // remote.log.copy.disable lifts the local retention, but does not ask for offloaded records.
    return log.terms().isCopyDisabled()
        ? log.tier()
            .inFolder(it -> it.exists(folder().resolve(LocalTier.COMPLETE_FLAG)))
            .thenCompose(isComplete -> isComplete ? deleteCheckpoint() : startDownload())
        : startDownload();
  }

  /** Called when the local log is known to lack nothing within the local retention. */
  CompletionStage<Void> flagComplete() {
    Path flag = folder().resolve(LocalTier.COMPLETE_FLAG);
    return isFlagged
        ? Stages.done()
        : inFolder(
                volume -> {
                  if (!volume.exists(flag)) {
                    volume.replace(flag, ByteBuffer.allocate(0));
                  }
                })
            .thenRun(() -> isFlagged = true);
  }

  /** Called before segments within the local retention are offloaded. */
  CompletionStage<?> flagIncomplete() {
    isFlagged = false;
    return inFolder(volume -> volume.delete(folder().resolve(LocalTier.COMPLETE_FLAG)));
  }

  private CompletionStage<Void> endComplete() {
    return flagComplete().thenCompose(_ -> deleteCheckpoint());
  }

  /** A download that adds records reopens the log, whose next task then finds nothing missing. */
  private CompletionStage<Void> startDownload() {
    long beganNs = log.remote().nowNs();
    if (log.startOffset() == restingStartOffset && beganNs < restUntilNs) {
      return Stages.done();
    }
    download = Download.RUNNING;
    CompletionStage<Download> result =
        Stages.attempt(() -> new SkippedDownload(log, this).run())
            .thenApply(isAdded -> isAdded ? Download.NOT_STARTED : Download.NOT_NEEDED);
    Stages.whenDone(
        ObjectStoreException.ifLost(result, loss -> onLoss(loss, beganNs)),
        (outcome, failure) -> {
          download = failure == null ? outcome : Download.NOT_STARTED;
          if (failure == null) {
            log.wake();
          } else if (!(failure instanceof LogException.Unavailable)) {
            note(RemoteTask.textOf(failure));
          }
        });
    return Stages.done();
  }

  void note(String cause) {
    if (trouble == null) {
      LOG.warn("Partition {} can't end tiering yet: {}", log.local().topicPartition(), cause);
    }
    trouble = "tiering can't end yet: " + cause;
  }

  void requireDue() {
    task.requireCurrent();
    if (!isDue()) {
      throw new LogException.Unavailable("tiering is switched on again");
    }
  }

  /**
   * Gives the bucket's records up only if the leader has them. Otherwise one bad object, or a
   * bucket that is still being copied, would cost all of them.
   */
  private CompletionStage<Download> onLoss(Throwable loss, long beganNs) {
    long nowNs = log.remote().nowNs();
    restUntilNs = nowNs + Math.min(MAX_REST_NS, REST_FACTOR * (nowNs - beganNs));
    restingStartOffset = log.startOffset();
    CompletionStage<Boolean> hasLeaderRecords =
        log.isLeader() ? completedStage(false) : log.havePeersEndedTiering();
    return hasLeaderRecords
        // With a wrong bucket, this fails and names the real cause.
        .thenCompose(
            has -> has ? completedStage(true) : log.remote().generation().thenApply(_ -> false))
        .thenApply(
            mayLeave -> {
              if (!mayLeave) {
                throw new RefusedException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    RemoteTask.textOf(loss)
                        + "; put the object back, elect a replica that has its records, or delete"
                        + " them with kafka-delete-records.sh (the local log starts at offset "
                        + log.local().logStartOffset()
                        + ")");
              }
              return Download.LEFT_TO_PEERS;
            });
  }

  private CompletionStage<Void> deleteCheckpoint() {
    return inFolder(
            volume -> {
              volume.delete(folder().resolve(LocalTier.CHECKPOINT_FILE));
              volume.syncDirectory(folder());
            })
        .thenRun(log::onTieringEnded);
  }

  /**
   * The records count as missing segments, or this replica would have its peers delete them when it
   * leads.
   */
  private CompletionStage<Void> leaveToPeers() {
    long start = log.startOffset();
    String text =
        "tiering was switched off, and the bucket lacks offsets below "
            + log.local().logStartOffset();
    return inFolder(volume -> MissingSegments.note(volume, folder(), start))
        .thenCompose(_ -> deleteCheckpoint())
        .thenRun(() -> log.owner().onStartLeftToPeers(new Corruption.MissingStart(start, text)));
  }

  private Path folder() {
    return log.local().identity().folder();
  }

  private CompletionStage<?> inFolder(FileChange change) {
    return log.tier().inFolder(FileChange.work(change));
  }
}
