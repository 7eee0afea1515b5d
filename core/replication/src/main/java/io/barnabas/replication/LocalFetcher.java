package io.barnabas.replication;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.partition.BackgroundCopy;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.partition.LogArrivals;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Fetches for a follower from another replica on the same shard, as if that were its leader. */
final class LocalFetcher implements LeaderFetches {
  private static final int MAX_BYTES = 512 * 1024;

  private final Replica source;
  private final LongPredicate room;
  private @Nullable PartitionFollower follower;

  /** The log start offset of the source when the copy got its producers. */
  private long seededStart;

  /** Tells what has come of one fetch. */
  enum Progress {
    /** There is more. */
    BEHIND,
    /** The follower has what was written when the fetch began. */
    CLOSE,
    /** There was nothing to fetch. */
    LEVEL,
    /** The follower has had its share for now, or the source can't be read. */
    WAITING
  }

  /**
   * @param room takes bytes on the follower's disk, and says whether they were free
   */
  LocalFetcher(Replica source, LongPredicate room) {
    this.source = source;
    this.room = room;
  }

  @Override
  public void begin(PartitionFollower begun) {
    follower = begun;
  }

  @Override
  public void end(PartitionFollower ended) {
    follower = null;
  }

  /** Fetches once; fails if the copy can't go on. The source's troubles are not the copy's. */
  CompletionStage<Progress> fetchFor(Replica copy) {
    PartitionLog log = source.log();
    Optional<LogException> failure = copy.log().unavailable();
    if (failure.isPresent()) {
      return CompletableFuture.failedStage(failure.get());
    }
    PartitionFollower asker = follower;
    FetchPartition wanted = asker == null ? null : asker.next(MAX_BYTES);
    if (asker == null || wanted == null || source.isBeingCut() || log.unavailable().isPresent()) {
      return CompletableFuture.completedStage(Progress.WAITING);
    }
    long offset = Math.max(wanted.fetchOffset(), log.logStartOffset());
    boolean begins =
        offset != seededStart && (wanted.fetchOffset() < offset || copy.log().sizeBytes() == 0);
    boolean seeds = begins && source.whole().isTiered();
    if (begins && !seeds && wanted.fetchOffset() < offset) {
      return asker.beginAt(offset).thenApply(_ -> Progress.BEHIND);
    }
    long bound = log.writtenOffset();
    return new BackgroundCopy(log)
        .readToMove(offset, wanted.maxBytes(), bound)
        .thenCompose(
            batches -> seeds ? seed(copy, offset, batches) : give(asker, batches, copy, bound))
        .exceptionallyCompose(
            recovery(
                error ->
                    log.unavailable().isPresent() || offset < log.logStartOffset()
                        ? CompletableFuture.completedStage(Progress.WAITING)
                        : CompletableFuture.failedStage(error)));
  }

  /**
   * Begins the copy with the producers of the remote part. Uploads take them from its snapshots.
   * The log may start within its first batch, which is copied whole.
   */
  private CompletionStage<Progress> seed(Replica copy, long start, ByteBuffer batches) {
    long base =
        batches.hasRemaining()
            ? Math.min(start, RecordBatch.at(batches, batches.position()).baseOffset())
            : start;
    LocalTier target = new LocalTier(copy.log());
    return new LocalTier(source.log())
        .producersAt(base)
        .thenCompose(
            producers ->
                follower == null
                    ? Stages.done()
                    : copy.beginAt(base, () -> target.prepareFolder(base, producers)))
        .thenApply(
            _ -> {
              seededStart = start;
              return Progress.BEHIND;
            });
  }

  private CompletionStage<Progress> give(
      PartitionFollower asker, ByteBuffer batches, Replica copy, long bound) {
    if (!batches.hasRemaining()) {
      return CompletableFuture.completedStage(
          bound == source.log().writtenOffset() ? Progress.LEVEL : Progress.CLOSE);
    }
    if (!room.test(batches.remaining())) {
      throw new RefusedException(
          ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full up to log.disk.reserve.bytes");
    }
    long before = copy.log().writtenOffset();
    PartitionData answer =
        new PartitionData()
            .records(Outbound.of(batches))
            .highWatermark(source.log().highWatermark())
            .logStartOffset(source.log().logStartOffset());
    int sizeBytes = batches.remaining();
    return asker
        .take(ArrivalMarks.addTo(answer, new LogArrivals(source.log()).marks()))
        // Producers may be waiting for the last piece.
        .thenCompose(
            _ ->
                copy.log().writtenOffset() < bound && asker.isGaining()
                    ? new BackgroundCopy(copy.log()).writeBackMoved(sizeBytes)
                    : Stages.done())
        .thenApply(_ -> progress(before, copy.log().writtenOffset(), bound));
  }

  private static Progress progress(long before, long after, long bound) {
    if (after <= before) {
      throw new RefusedException(
          ErrorCode.KAFKA_STORAGE_ERROR, "the copy does not take offset " + before);
    }
    return after < bound ? Progress.BEHIND : Progress.CLOSE;
  }
}
