package io.barnabas.remotelog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.Extent;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the records within the local retention that a replica lacks, because no disk may have
 * them. Use an instance only once, on the partition's shard.
 */
final class SkippedDownload {
  private static final Logger LOG = LoggerFactory.getLogger(SkippedDownload.class);
  private static final long BUSY_RETRY_MS = 1_000;

  /** By then, a write shows in the free space. */
  private static final long MEASURED_MS = 3_000;

  private final TieredLog log;
  private final TieringEnd ending;
  private final Shard shard;
  private final LogIdentity identity;
  private final long localStart;

  /** The rest of the download, and the size of the whole download as room for producers. */
  private long neededBytes;

  SkippedDownload(TieredLog log, TieringEnd ending) {
    this.log = log;
    this.ending = ending;
    shard = log.remote().shard();
    identity = log.local().identity();
    localStart = log.local().logStartOffset();
  }

  /** Completes with whether any records were missing, and are now in the reopened log. */
  CompletionStage<Boolean> run() {
    return log.catalog().thenCompose(this::run);
  }

  private CompletionStage<Boolean> run(Catalog catalog) {
    return Stages.gather(retained(skipped(catalog.extents())), log.objects()::segments)
        .thenApply(pages -> retained(skipped(pages.stream().flatMap(List::stream).toList())))
        .thenCompose(
            segments -> {
              if (segments.isEmpty()) {
                return completedStage(false);
              }
              if (catalog.endOffset() < localStart) {
                throw new ObjectStoreException(
                    ObjectStoreException.Reason.MISSING,
                    "offsets %d to %d are not in %s"
                        .formatted(catalog.endOffset(), localStart - 1, log.objects().prefix()));
              }
              return add(catalog.with(segments)).thenApply(_ -> true);
            });
  }

  private List<Extent> skipped(List<Extent> extents) {
    RemoteTerms.Limits limits = log.retention().localLimits();
    long oldestMs = limits.ms() < 0 ? Long.MIN_VALUE : shard.clock().wallMs() - limits.ms();
    return extents.stream()
        .filter(it -> it.endOffset() > log.startOffset() && it.baseOffset() < localStart)
        .dropWhile(it -> it.maxTimestampMs() < oldestMs)
        .toList();
  }

  /** The newest segments that {@code local.retention.bytes} would have left on the disk. */
  private List<Extent> retained(List<Extent> segments) {
    long limit = log.retention().localLimits().bytes();
    long sizeBytes = log.local().sizeBytes();
    int first = segments.size();
    while (first > 0 && (limit < 0 || sizeBytes < limit)) {
      sizeBytes += segments.get(--first).sizeBytes();
    }
    return segments.subList(first, segments.size());
  }

  private CompletionStage<Void> add(Catalog retained) {
    long start = Math.max(log.startOffset(), retained.extents().getFirst().baseOffset());
    Catalog part = retained.startingAt(start).truncatedTo(localStart);
    var files =
        new DownloadedSegments(
            identity, shard.randomness().nextUuid(), log.local().config().segments(), part);
    // A faulty replica may never take the files, so it waits without a permit.
    CompletionStage<Void> added =
        log.remote()
            .asDownload(() -> download(part, files).thenCompose(_ -> index(files.folder(), start)))
            .thenCompose(_ -> Stages.repeat(shard, () -> tryToPrepend(files, start)));
    return Stages.settled(added)
        .thenCompose(_ -> change(volume -> volume.deleteRecursively(files.folder())))
        .thenCompose(_ -> added);
  }

  private CompletionStage<?> download(Catalog part, DownloadedSegments files) {
    requireWanted(localStart);
    long sizeBytes = Extent.sizeOf(part.extents());
    LongAdder all = log.remote().downloadingBytes();
    neededBytes = 2 * sizeBytes + all.sum();
    requireRoom();
    neededBytes = 2 * sizeBytes;
    all.add(sizeBytes);
    LOG.info(
        "Partition {} downloads offsets {} to {} ({} bytes) before tiering ends",
        identity.topicPartition(),
        part.startOffset(),
        localStart - 1,
        sizeBytes);
    CompletionStage<?> written =
        new CatalogScan(shard, log.objects(), part)
            .batches(batches -> write(files, batches))
            .thenCompose(_ -> change(files::complete));
    Stages.runAfter(
        Stages.settled(written).thenCompose(_ -> Stages.after(shard, MEASURED_MS)),
        () -> all.add(-sizeBytes));
    return written;
  }

  private CompletionStage<?> write(DownloadedSegments files, List<RecordBatch> batches) {
    requireWanted(batches.isEmpty() ? localStart : batches.getLast().nextOffset());
    requireRoom();
    neededBytes -= batches.stream().mapToLong(RecordBatch::sizeBytes).sum();
    return change(volume -> files.append(volume, batches));
  }

  /** Recovery builds the indexes here, so that the partition does not wait for them. */
  private CompletionStage<Void> index(Path folder, long start) {
    return PartitionLog.open(
            shard,
            new LogIdentity(folder, identity.topicPartition(), identity.topicId()),
            log.local().config(),
            new StartPoint(start, 0, false),
            new LogListener() {},
            null)
        .thenCompose(PartitionLog::close);
  }

  /** Completes with whether to try again. */
  private CompletionStage<Boolean> tryToPrepend(DownloadedSegments files, long start) {
    requireWanted(localStart);
    return log.owner()
        .prepend(start, files::prepend)
        .thenCompose(
            isAdded -> {
              if (isAdded) {
                return completedStage(false);
              }
              ending.note("the replica is being moved or repaired");
              return Stages.after(shard, BUSY_RETRY_MS).thenApply(_ -> true);
            });
  }

  /** Fails if the log has changed, or if it no longer needs the records below an offset. */
  private void requireWanted(long endOffset) {
    ending.requireDue();
    if (localStart != log.local().logStartOffset() || endOffset <= log.startOffset()) {
      throw new LogException.Unavailable("the log start offset has changed");
    }
  }

  /** Checked before each write, because other downloads count on the same free space. */
  private void requireRoom() {
    if (neededBytes > Math.max(0, log.owner().roomBytes())) {
      throw new RefusedException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          ("downloading the records within the local retention needs %d free bytes in %s;"
                  + " free some space, or lower local.retention.bytes")
              .formatted(neededBytes, identity.directory()));
    }
  }

  private CompletionStage<?> change(FileChange change) {
    return log.tier().lane(DiskUse.REBUILD).submit(FileChange.work(change));
  }
}
