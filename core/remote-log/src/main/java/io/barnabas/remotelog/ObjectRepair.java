package io.barnabas.remotelog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.catalog.BlockRange;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads a leader's missing and corrupt objects again. Each run checks a large range of objects by
 * listing, and a small range by reading it back.
 */
final class ObjectRepair {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectRepair.class);

  /** Roughly the amount of data that one listing covers. */
  private static final long STRETCH_BYTES = 4L << 30;

  // The number of bytes that one run reads back.
  private static final int READ_BYTES = 1 << 20;
  private static final int READ_SEGMENTS = 4;

  private final TieredLog log;
  private final CatalogWriter writer;
  private long nextOffset;
  private long readOffset;
  private int unreadBytes;

  private Loss missing = Loss.NONE;
  private Loss corrupt = Loss.NONE;

  /** The read that found {@link #corrupt}. It is repeated until the object is put back. */
  private Supplier<CompletionStage<?>> failedRead = Stages::done;

  /** A loss of records that have no local copy, and so cannot be uploaded again. */
  private record Loss(long endOffset, String cause) {
    static final Loss NONE = new Loss(-1, "");
  }

  ObjectRepair(TieredLog log, CatalogWriter writer) {
    this.log = log;
    this.writer = writer;
  }

  Optional<String> trouble() {
    return Stream.of(missing, corrupt)
        .filter(it -> it.endOffset > log.startOffset())
        .findFirst()
        .map(
            it ->
                it.cause
                    + ", which exist only in the bucket: restore the object, or delete those records. If this leader was moved or rebuilt, first elect an older replica, which may have them");
  }

  CompletionStage<Void> run() {
    nextOffset = nextOffset >= log.summary().head().endOffset() ? 0 : nextOffset;
    return check(this::readBack);
  }

  /** Lists the next range of a cut's unlisted objects, and reads no records back. */
  CompletionStage<Void> listFor(LogCut cut) {
    nextOffset = cut.unlistedOffset;
    return check(
        scan -> {
          boolean hasMore =
              nextOffset > cut.unlistedOffset && nextOffset < scan.catalog().endOffset();
          cut.unlistedOffset = hasMore ? nextOffset : Long.MAX_VALUE;
          trouble().filter(_ -> !hasMore).ifPresent(cut::giveUp);
          return Stages.done();
        });
  }

  private CompletionStage<Void> check(Function<CatalogScan, CompletionStage<Void>> afterListing) {
    Catalog head = log.summary().head();
    CompletionStage<Catalog> catalog = log.objects().catalog(head.author().attempt());
    return ObjectStoreException.ifLost(
        catalog.thenCompose(this::list).thenCompose(afterListing), _ -> replace(head));
  }

  /**
   * Replaces a lost catalog. If the leader still has a copy, it reuses the key, which also repairs
   * earlier restore points.
   */
  private CompletionStage<Void> replace(Catalog head) {
    String key = log.objects().catalogKey(head.number());
    LOG.warn("The bucket has lost {}; uploading it again", key);
    return !log.isTiered() && log.summary().segments() > 1
        ? writer.beginAnew()
        : log.catalog().thenCompose(it -> log.remote().store().put(key, it.encode()));
  }

  private CompletionStage<CatalogScan> list(Catalog catalog) {
    CatalogScan scan = new CatalogScan(log.remote().shard(), log.objects(), catalog);
    long from = Math.max(nextOffset, catalog.startOffset());
    CompletionStage<List<Extent>> incomplete =
        scan.segmentsFrom(from)
            .thenApply(ObjectRepair::stretch)
            .thenCompose(
                segments -> {
                  nextOffset = segments.isEmpty() ? 0 : segments.getLast().endOffset();
                  boolean isListed = missing.endOffset > from && missing.endOffset <= nextOffset;
                  missing = isListed ? Loss.NONE : missing;
                  return scan.incomplete(segments);
                });
    Supplier<List<Extent>> page =
        () -> catalog.extents().stream().filter(it -> it.endOffset() > from).limit(1).toList();
    return ObjectStoreException.ifLost(incomplete, _ -> completedStage(page.get()))
        .thenCompose(found -> Stages.each(scan.shard(), found, 1, it -> onMissing(scan, it)))
        .thenCompose(_ -> recheck())
        .thenApply(_ -> scan);
  }

  private CompletionStage<Void> onMissing(CatalogScan scan, Extent extent) {
    nextOffset = Math.max(nextOffset, extent.endOffset());
    return repair(scan, extent, scan.lackOf(extent), it -> missing = it);
  }

  private CompletionStage<Void> recheck() {
    return ObjectStoreException.ifLost(
        (corrupt.endOffset > log.startOffset() ? failedRead.get() : Stages.done())
            .thenRun(() -> corrupt = Loss.NONE),
        _ -> Stages.done());
  }

  private CompletionStage<Void> readBack(CatalogScan scan) {
    long start = Math.max(scan.catalog().startOffset(), log.startOffset());
    readOffset = Math.max(readOffset >= scan.catalog().endOffset() ? 0 : readOffset, start);
    unreadBytes = READ_BYTES;
    // Ignore a lost page here, because the listing check handles it.
    return ObjectStoreException.ifLost(
            scan.segmentsFrom(readOffset), _ -> completedStage(List.<Extent>of()))
        .thenApply(all -> all.stream().limit(READ_SEGMENTS).toList())
        .thenCompose(
            segments ->
                Stages.each(
                    scan.shard(),
                    segments,
                    1,
                    it -> unreadBytes > 0 ? readBack(scan, it) : Stages.done()));
  }

  private CompletionStage<Void> readBack(CatalogScan scan, Extent segment) {
    readOffset = Math.max(readOffset, segment.baseOffset());
    CompletionStage<Void> read =
        wholeManifest(segment)
            .thenCompose(
                all -> Stages.each(scan.shard(), all.blocks(), 1, it -> readBack(segment, it)))
            .thenRun(() -> readOffset = unreadBytes > 0 ? segment.endOffset() : readOffset);
    return ObjectStoreException.ifLost(
        read,
        failure -> {
          unreadBytes = 0;
          String cause =
              "%s. The object holds offsets %d to %d"
                  .formatted(failure.getMessage(), readOffset, segment.endOffset() - 1);
          return repair(scan, segment, cause, it -> passOver(segment, it));
        });
  }

  /**
   * Skips an unrepairable segment, so that later ones are still checked. Reports only the first.
   */
  private void passOver(Extent segment, Loss loss) {
    long offset = readOffset;
    readOffset = segment.endOffset();
    if (corrupt.endOffset < 0) {
      corrupt = loss;
      failedRead =
          () -> wholeManifest(segment).thenCompose(it -> readAt(segment, it.blocks(), offset));
    }
  }

  /** Reads the block that contains the offset, if there is one. */
  private CompletionStage<?> readAt(Extent segment, List<Manifest.Block> blocks, long offset) {
    return Stages.all(
        blocks.stream()
            .filter(it -> it.objectOffset() <= offset && offset < it.endOffset())
            .limit(1)
            .toList(),
        it -> log.objects().block(segment, it));
  }

  private CompletionStage<Void> readBack(Extent segment, Manifest.Block block) {
    long end = Math.min(block.endOffset(), segment.endOffset());
    if (end <= readOffset || unreadBytes <= 0) {
      return Stages.done();
    }
    unreadBytes -= block.sizeBytes();
    return log.objects().block(segment, block).thenRun(() -> readOffset = end);
  }

  /** Reads a manifest, and also verifies the producer snapshot in the same object. */
  private CompletionStage<Manifest> wholeManifest(Extent segment) {
    return log.objects().producers(segment).thenCompose(_ -> log.objects().manifest(segment));
  }

  private static List<Extent> stretch(List<Extent> segments) {
    int count = 0;
    for (long bytes = 0; count < segments.size() && bytes < STRETCH_BYTES; count++) {
      bytes += segments.get(count).sizeBytes();
    }
    return segments.subList(0, count);
  }

  private CompletionStage<Void> repair(
      CatalogScan scan, Extent extent, String cause, Consumer<Loss> remoteOnly) {
    if (log.summary().head().number() != scan.catalog().number()) {
      return Stages.done(); // an earlier loss has already truncated the catalog
    }
    if (log.isRemote(Math.max(extent.baseOffset(), log.startOffset()))) {
      remoteOnly.accept(new Loss(extent.endOffset(), cause));
      return Stages.done();
    }
    LOG.warn("{}; uploading them again", cause);
    CompletionStage<Void> exact =
        wholeManifest(extent)
            .thenApply(it -> BlockRange.from(it, -1, Integer.MAX_VALUE, Integer.MAX_VALUE))
            .thenCompose(all -> Stages.each(scan.shard(), all, 1, it -> putIfLost(extent, it)));
    return ObjectStoreException.ifLost(
        exact, _ -> writer.truncate(scan.catalog(), log.startOffset(), extent.baseOffset()));
  }

  /** Uploads a lost object again. Fails with the read's error if the local bytes now differ. */
  private CompletionStage<Void> putIfLost(Extent segment, BlockRange object) {
    Manifest.Block last = object.blocks().getLast();
    String key = log.objects().key(segment, last);
    ShardStore store = log.remote().store();
    CompletionStage<Void> probe =
        readAt(segment, object.blocks(), readOffset)
            .thenCompose(_ -> store.getRange(key, object.sizeBytes() - 1, 1))
            .thenAccept(_ -> {});
    Supplier<CompletionStage<Void>> upload =
        () ->
            LocalBatches.read(log, last.objectOffset(), last.endOffset(), object.sizeBytes())
                .thenCompose(
                    read -> object.matches(read.bytes()) ? store.put(key, read.bytes()) : probe);
    return ObjectStoreException.ifLost(
        probe,
        _ ->
            last.objectOffset() < log.local().logStartOffset()
                ? probe
                : log.remote().asUpload(upload));
  }
}
