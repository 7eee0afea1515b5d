package io.barnabas.remotelog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.Stages;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.replication.PartitionLeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Saves a leader's log for restore points. The tail (the records after the catalog's end) goes into
 * packs until it is large or old enough to be merged into a remote segment. A new leader packs the
 * tail again.
 */
final class LogBackup {
  /** With this many unsaved bytes, uploading a remote segment is worth its extra requests. */
  private static final int DIRECT_BYTES = 1 << 20;

  private static final int MAX_TAIL_BYTES = 8 << 20;
  private static final int PIECE_BYTES = 1 << 20;

  /** This many small pieces are combined, which keeps restore points small and restores fast. */
  private static final int FAN_IN = 8;

  /** Only a tail that an open transaction keeps from being merged can reach this limit. */
  private static final int MAX_PIECES = 16_384;

  private static final int SLACK_BYTES = 4 << 20;

  private final TieredLog log;
  private final PartitionLog local;
  private final RemoteTask task;
  private final List<SavedLog.Piece> tail = new ArrayList<>();
  private @Nullable LogCut cut;

  // The tail's start offset and (next field) the cleaned offset when its first piece was read.
  private long tailStart;
  private long tailCleanedOffset;
  private long tailDueNs;

  /**
   * The offset up to which to merge. Survives an abandoned restore point, so a backlog continues.
   */
  private long mergeEnd;

  // When the upload of a compacted log began, by the wall clock and by the monotonic clock.
  private long copyWallMs = Long.MIN_VALUE;
  private long copyMonotonicMs;

  LogBackup(TieredLog log, RemoteTask task) {
    this.log = log;
    this.local = log.local();
    this.task = task;
  }

  LogCut begin(PartitionLeader leader) {
    cut().ifPresent(it -> it.giveUp("another restore point has begun"));
    cut = new LogCut(log, leader, task, this);
    return cut;
  }

  /**
   * Drops the finished cut, which would keep its result on the heap until the next restore point.
   */
  void onCutEnded() {
    cut = null;
  }

  Optional<LogCut> cut() {
    return Optional.ofNullable(cut);
  }

  long mergeEnd() {
    return mergeEnd;
  }

  private Catalog head() {
    return log.summary().head();
  }

  private long savedEnd() {
    return Math.max(head().endOffset(), tail.isEmpty() ? 0 : tail.getLast().endOffset());
  }

  long unsavedBytes(long endOffset) {
    return log.tier().estimateBytes(savedEnd(), endOffset);
  }

  /** Drops obsolete or lost pieces, and decides whether to merge. The catalog must be current. */
  void plan(LogCut at, Packs packs) {
    long from = Math.max(head().endOffset(), at.startOffset);
    while (!tail.isEmpty() && tail.getFirst().endOffset() <= from) {
      tailStart = tail.removeFirst().endOffset();
    }
    dropFrom((int) tail.stream().takeWhile(it -> packs.isIntact(it.pack())).count());
    boolean isOld = !tail.isEmpty() && log.remote().nowNs() >= tailDueNs;
    if (isOld
        || isTailCleaned()
        || tailStart > Math.max(from, local.logStartOffset())
        || savedEnd() < local.logStartOffset()) {
      tail.clear();
    }
    if (isOld || bytesFrom(0) >= MAX_TAIL_BYTES || unsavedBytes(at.stableOffset) >= DIRECT_BYTES) {
      mergeEnd = at.stableOffset;
    }
  }

  private boolean isTailCleaned() {
    return !tail.isEmpty()
        && local.cleanedOffset() != tailCleanedOffset
        && local.cleanedOffset() > tailStart;
  }

  private long bytesFrom(int piece) {
    return tail.stream().skip(piece).mapToLong(SavedLog.Piece::sizeBytes).sum();
  }

  private void dropFrom(int piece) {
    tail.subList(piece, tail.size()).clear();
  }

  /** Whether the catalog's copy of a compacted log is to be replaced. */
  boolean isOutdated() {
    if (!log.terms().isBackedUp() || log.isTiered() || head().extents().isEmpty()) {
      return false;
    }
    Catalog.Copy copy = head().copy();
    boolean hasErased =
        isCleanedSince(copy)
            || (local.config().retention().compact()
                && head().extents().getFirst().baseOffset()
                    < local.segments().first().baseOffset());
    return mayMissTombstone(copy, head().endOffset())
        || (hasErased
            && (ageMs(copy) >= log.remote().host().mergePeriodMs()
                || log.summary().sizeBytes() > 2 * local.sizeBytes() + SLACK_BYTES));
  }

  /**
   * Whether compaction may have removed a tombstone at or after the offset, for a value that is in
   * the bucket's copy. The value still existed when the copy began, and its tombstone outlives it
   * by {@code delete.retention.ms}.
   */
  boolean mayMissTombstone(Catalog.Copy copy, long offset) {
    return !log.isTiered()
        && ageMs(copy) >= local.config().compaction().deleteRetentionMs() / 2
        && isCleanedSince(copy)
        && local.cleanedOffset() > offset;
  }

  private boolean isCleanedSince(Catalog.Copy copy) {
    return local.cleanedOffset() > 0 && local.cleanedOffset() != copy.cleanedOffset();
  }

  /** The copy's age. It never decreases, since setting the clock back restores no tombstone. */
  private long ageMs(Catalog.Copy copy) {
    long nowMs = log.remote().nowNs() / 1_000_000;
    long sinceMs = nowMs - Math.abs(log.remote().shard().clock().wallMs() - copy.beganMs());
    copyMonotonicMs = copy.beganMs() == copyWallMs ? Math.min(copyMonotonicMs, sinceMs) : sinceMs;
    copyWallMs = copy.beganMs();
    return nowMs - copyMonotonicMs;
  }

  /** Packs one more piece, or completes the cut. Completes with whether more is to be done. */
  CompletionStage<Boolean> pack(LogCut at, Packs packs) {
    plan(at, packs);
    long from = Math.max(at.startOffset, savedEnd());
    if (!head().extents().isEmpty() && head().endOffset() > at.stableOffset) {
      at.giveUp("its leader does not know the high watermark yet");
    } else if (local.cleanedOffset() > at.stableOffset) {
      at.giveUp("it was compacted beyond the restore point's offset");
    } else if (tail.size() >= MAX_PIECES) {
      at.giveUp("a transaction is open at offset " + at.stableOffset);
    } else if (isOutdated() || (!head().extents().isEmpty() && from < local.logStartOffset())) {
      return log.remote().throttle().thenApply(_ -> true); // retry after the catalog is updated
    } else if (Math.max(from, local.logStartOffset()) >= at.endOffset) {
      at.complete(result(at));
    } else if (!log.remote().mayUpload()) {
      return log.remote().throttle().thenApply(_ -> true);
    } else {
      if (tail.isEmpty()) {
        scheduleMerge();
      }
      dropSmallRun();
      return log.remote()
          .asUpload(() -> log.remote().mayUpload() ? addPiece(at, packs) : Stages.done())
          .thenApply(_ -> true);
    }
    return completedStage(false);
  }

  private void scheduleMerge() {
    RemoteShard remote = log.remote();
    // Add jitter, so that partitions do not all merge at the same restore point.
    long periodNs = remote.host().mergePeriodMs() * 1_000_000;
    tailDueNs =
        remote.nowNs()
            + periodNs
            - Math.floorMod(remote.shard().randomness().nextLong(), periodNs / 4);
  }

  private SavedLog result(LogCut at) {
    // An empty catalog may reflect a deletion that this leader missed as a follower.
    long first =
        !head().extents().isEmpty()
            ? head().startOffset()
            : tail.isEmpty() ? Math.max(savedEnd(), local.logStartOffset()) : tailStart;
    long start = Math.min(Math.max(first, at.startOffset), at.endOffset);
    return new SavedLog(
        0, start, at.endOffset, SavedLog.Merged.of(head()), List.copyOf(tail), List.of());
  }

  /** Drops a trailing run of small pieces. Their records are read again into the next piece. */
  private void dropSmallRun() {
    int first = tail.size();
    long runBytes = 0;
    for (int i = tail.size() - 1;
        i >= 0 && runBytes + tail.get(i).sizeBytes() < pieceBytes() / 2;
        i--) {
      long sizeBytes = tail.get(i).sizeBytes();
      runBytes += sizeBytes;
      boolean isLocal =
          (i == 0 ? tailStart : tail.get(i - 1).endOffset()) >= local.logStartOffset();
      if (isLocal && tail.size() - i >= FAN_IN - 1 && runBytes >= FAN_IN / 2 * sizeBytes) {
        first = i;
      }
    }
    dropFrom(first);
  }

  private int pieceBytes() {
    return Math.min(PIECE_BYTES, log.remote().objectBytes());
  }

  private CompletionStage<Void> addPiece(LogCut at, Packs packs) {
    RemoteShard remote = log.remote();
    long from = Math.max(savedEnd(), at.startOffset);
    if (tail.isEmpty()) {
      from = head().extents().isEmpty() ? Math.max(from, local.logStartOffset()) : from;
      tailStart = from;
      tailCleanedOffset = local.cleanedOffset();
    }
    return LocalBatches.read(log, from, at.endOffset, pieceBytes())
        .thenCompose(
            read -> {
              int sizeBytes = read.bytes().remaining();
              if (sizeBytes == 0) {
                at.complete(result(at)); // compaction has left nothing here
                return Stages.done();
              }
              remote.host().settings().copies().count(sizeBytes, remote.nowNs());
              log.count(RemoteShard.Event.COPY_BYTES, sizeBytes);
              return packs
                  .add(remote.shard(), read.bytes(), read.endOffset())
                  .thenAccept(tail::add);
            });
  }
}
