package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.backup.CatalogSeal;
import io.barnabas.remotelog.backup.SavedBatches;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.RemoteSeed;
import io.barnabas.replication.RemoteLogs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a restored replica's folder from its sealed catalog, before the log opens. Confined to one
 * shard.
 */
final class LogDownload implements RemoteLogs.Download {
  private static final Logger LOG = LoggerFactory.getLogger(LogDownload.class);
  private static final long REPORT_NS = 10_000_000_000L;

  private final RemoteShard remote;
  private final LogIdentity log;
  private final LogConfig config;
  private final LongSupplier roomBytes;
  private final RemotePartition objects;
  private final CompletableFuture<Optional<StartPoint>> result = new CompletableFuture<>();
  private boolean isFinishing;
  private long reportedNs;

  LogDownload(RemoteShard remote, LogIdentity log, LogConfig config, LongSupplier roomBytes) {
    this.remote = remote;
    this.log = log;
    this.config = config;
    this.roomBytes = roomBytes;
    objects = RemotePartition.of(remote.store(), log);
  }

  /** Implements {@link RemoteLogs#seal}. */
  static CompletionStage<Long> seal(
      RemoteShard remote, RemoteLogs.LeaderLog leader, boolean isMirror) {
    LogIdentity log = leader.identity();
    var ending =
        isMirror
            ? CatalogSeal.Ending.ofMirror(remote.host().termsOf(log.topicId()).isTiered())
            : remote.host().sharesDisksWithTransactions(log)
                ? CatalogSeal.Ending.MARKERS_AND_RESET
                : CatalogSeal.Ending.MARKERS;
    int idGaps = CatalogSeal.idGapsOf(log.topicPartition().topic(), 0);
    Function<SavedBatches, CompletionStage<Long>> seal =
        saved ->
            remote
                .generation()
                .thenCompose(
                    it ->
                        new CatalogSeal(saved.objects(), it, ending, idGaps)
                            .runAsLeader(saved, leader.leaderEpoch()))
                .thenApply(_ -> saved.saved().endOffset());
    return new NewerRecords(remote, leader)
        .find()
        .thenCompose(
            saved ->
                saved.isEmpty()
                    ? completedStage(leader.endOffset())
                    : remote.asDownload(() -> seal.apply(saved.get())));
  }

  /** Implements {@link RemoteLogs#readRest}. */
  static CompletionStage<Boolean> readRest(
      RemoteShard remote, PartitionLog local, Function<ByteBuffer, CompletionStage<?>> append) {
    RemotePartition objects = RemotePartition.of(remote.store(), local.identity());
    Function<List<RecordBatch>, CompletionStage<?>> sink =
        batches -> append.apply(Frame.join(batches.stream().map(RecordBatch::bytes).toList()));
    return objects
        .latest()
        .thenCompose(
            catalog -> {
              if (!CatalogSeal.isSealed(catalog)) {
                throw new LogException.Unavailable("the catalog has changed");
              }
              var all = new CatalogScan(remote.shard(), objects, catalog);
              if (remote.host().termsOf(local.identity().topicId()).isTiered()) {
                return all.requireListed(local.logStartOffset()).thenApply(_ -> false);
              }
              if (!continues(catalog, local)) {
                return all.batches(_ -> Stages.done()).thenApply(_ -> false);
              }
              local.advanceHighWatermark(catalog.startOffset());
              var rest =
                  new CatalogScan(
                      remote.shard(), objects, catalog.startingAt(local.logEndOffset()));
              return local
                  .deleteRecordsBefore(catalog.startOffset())
                  .thenCompose(_ -> rest.batches(sink))
                  .thenApply(_ -> local.logEndOffset() == catalog.endOffset());
            });
  }

  /** A compacted copy continues no log, because it may lack the tombstones for the log's values. */
  private static boolean continues(Catalog catalog, PartitionLog local) {
    long end = local.logEndOffset();
    return !local.config().retention().compact()
        && catalog.copy().equals(Catalog.Copy.UNKNOWN)
        && catalog.startOffset() <= end
        && catalog.commonEnd(local.leaderEpochs(), end) == end;
  }

  @Override
  public CompletionStage<Optional<StartPoint>> run() {
    CompletionStage<Void> done =
        lane()
            .submit(this::hasSegments)
            .thenCompose(exists -> exists ? Stages.done() : remote.asDownload(this::fetch));
    Stages.forward(done.thenApply(_ -> Optional.empty()), result);
    return result;
  }

  private boolean hasSegments(Volume volume) throws IOException {
    new FolderOwner(volume, log).require();
    return volume.exists(log.folder())
        && volume.list(log.folder()).stream().anyMatch(it -> it.name().endsWith(SegmentPaths.LOG));
  }

  @Override
  public void cancel() {
    if (!isFinishing) {
      result.completeExceptionally(new LogException.Unavailable("the restore was interrupted"));
    }
  }

  private CompletionStage<Void> fetch() {
    return remote.generation().thenCompose(_ -> objects.latest()).thenCompose(this::fetch);
  }

  private CompletionStage<Void> fetch(Catalog catalog) {
    if (!CatalogSeal.isSealed(catalog)) {
      return Stages.done();
    }
    if (!remote.host().termsOf(log.topicId()).isTiered() || catalog.extents().isEmpty()) {
      return download(catalog);
    }
    return RemoteSeed.find(objects, catalog, catalog.endOffset())
        .thenApply(Optional::orElseThrow)
        .thenCompose(seed -> finish(volume -> seed.write(volume, log), seed.offset()));
  }

  private CompletionStage<Void> download(Catalog catalog) {
    long sizeBytes = catalog.summary().sizeBytes();
    if (sizeBytes > roomBytes.getAsLong()) {
      return CompletableFuture.failedStage(
          new IOException(
              "its restore needs %d bytes in %s".formatted(sizeBytes, log.directory())));
    }
    var files =
        new DownloadedSegments(
            log, remote.shard().randomness().nextUuid(), config.segments(), catalog);
    reportedNs = remote.nowNs();
    return new CatalogScan(remote.shard(), objects, catalog)
        .batches(
            batches -> {
              report(catalog, batches);
              return change(volume -> files.append(volume, batches));
            })
        .thenCompose(_ -> finish(files::finish, catalog.startOffset()))
        .exceptionallyCompose(
            recovery(
                failure ->
                    lane()
                        .submit(volume -> volume.deleteRecursively(files.folder()))
                        .thenCompose(_ -> CompletableFuture.failedStage(failure))));
  }

  private void report(Catalog catalog, List<RecordBatch> batches) {
    if (!batches.isEmpty() && remote.nowNs() - reportedNs >= REPORT_NS) {
      reportedNs = remote.nowNs();
      LOG.info(
          "Restoring {}: at offset {} of {}",
          log.topicPartition(),
          batches.getFirst().baseOffset(),
          catalog.endOffset());
    }
  }

  private CompletionStage<Void> finish(FileChange last, long startOffset) {
    isFinishing = true;
    return change(last)
        .thenRun(
            () -> {
              LOG.info("Restored {} from remote storage", log.topicPartition());
              result.complete(Optional.of(new StartPoint(startOffset, 0, false)));
            });
  }

  private CompletionStage<?> change(FileChange change) {
    remote.host().onDownload();
    return result.isDone() ? result : lane().submit(FileChange.work(change));
  }

  private Lane lane() {
    return remote
        .shard()
        .disk()
        .of(log.directory())
        .lane(DiskUse.REBUILD, log.topicPartition().hashCode());
  }
}
