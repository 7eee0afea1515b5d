package io.barnabas.remotelog.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.RemoteSeed;
import io.barnabas.remotelog.catalog.SavedLog;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Reads a partition's batches as of a restore point. Confined to one shard.
 *
 * @param catalog empty if the catalog has none of the restore point's records, or is not fully
 *     readable
 */
public record SavedBatches(
    Shard shard, RemotePartition objects, Catalog catalog, SavedLog saved, Damage damage) {

  /** Which objects may be missing or corrupt. */
  public enum Damage {
    NONE,
    PACKS,
    /** Any object may be lost, so the records are found by listing the bucket. */
    ANY
  }

  /** Receives batches in offset order. */
  public interface Sink {
    CompletionStage<?> add(List<RecordBatch> batches);

    /** Called when records are missing before the next batch. */
    default void gap() {}
  }

  public static CompletionStage<SavedBatches> of(
      Shard shard, RemotePartition objects, SavedLog saved) {
    long start = saved.startOffset();
    return (saved.merged().endOffset() <= start
            ? completedStage(Catalog.EMPTY)
            : objects.catalog(saved.merged().catalog()))
        .thenApply(
            it -> new SavedBatches(shard, objects, it.startingAt(start), saved, Damage.NONE));
  }

  /**
   * Reads from the restore point or the latest catalog. The catalog is used if it extends beyond
   * the restore point, or if no restore point has the partition (with tiering only, or in a bucket
   * of 0.3.0).
   */
  public static CompletionStage<SavedBatches> newest(
      Shard shard, RemotePartition objects, Optional<SavedLog> saved) {
    return objects
        .latestUnlessLost()
        .thenCompose(
            latest ->
                saved
                    .filter(
                        it ->
                            latest.endOffset() <= it.endOffset()
                                || latest.author().timeMs() <= it.timeMs())
                    .map(it -> of(shard, objects, it))
                    .orElseGet(() -> of(shard, objects, latest)));
  }

  /**
   * Reads a whole catalog. Every transaction that starts below the catalog's end is decided, so it
   * counts as committed unless a manifest lists it as aborted.
   */
  public static CompletionStage<SavedBatches> of(
      Shard shard, RemotePartition objects, Catalog catalog) {
    long end = catalog.endOffset();
    Set<Long> committed = new TreeSet<>();
    BiFunction<Extent, Manifest, CompletionStage<?>> dropAborted =
        (_, manifest) -> {
          manifest.aborted().stream()
              .filter(it -> it.lastOffset() >= end && it.firstOffset() < end)
              .forEach(it -> committed.remove(it.producerId()));
          return Stages.done();
        };
    return producers(objects, catalog)
        .thenCompose(
            producers -> {
              producers.activeProducers().forEach(it -> committed.add(it.producerId()));
              return new CatalogScan(shard, objects, catalog)
                  .manifests(producers.firstUnstableOffset(), dropAborted);
            })
        .thenApply(
            _ -> new SavedBatches(shard, objects, catalog, whole(catalog, committed), Damage.NONE));
  }

  private static SavedLog whole(Catalog catalog, Set<Long> committed) {
    return new SavedLog(
        catalog.author().timeMs(),
        catalog.startOffset(),
        catalog.endOffset(),
        SavedLog.Merged.of(catalog),
        List.of(),
        List.copyOf(committed));
  }

  /**
   * Reads what remains of a corrupt partition. With neither a restore point nor a catalog, all of
   * the partition's objects are used.
   */
  public static CompletionStage<SavedBatches> salvaged(
      Shard shard,
      RemotePartition objects,
      Optional<SavedLog> saved,
      Supplier<CompletionStage<Catalog>> otherwise) {
    var all = new SavedLog.Merged(new Attempt(Long.MAX_VALUE, 0), Long.MAX_VALUE, 0);
    return saved
        .map(CompletableFuture::completedStage)
        .orElseGet(
            () ->
                ObjectStoreException.ifLost(
                    otherwise.get().thenApply(it -> whole(it, Set.of())),
                    _ -> completedStage(new SavedLog(0, 0, 0, all, List.of(), List.of()))))
        .thenApply(it -> new SavedBatches(shard, objects, Catalog.EMPTY, it, Damage.ANY));
  }

  public SavedBatches withoutLostPacks() {
    return new SavedBatches(shard, objects, catalog, saved, Damage.PACKS);
  }

  /**
   * Shortens the log to the last offset at which no transaction is open. Transactions below the
   * tail are already decided by the manifests.
   */
  CompletionStage<SavedBatches> decided() {
    boolean hasManifests = damage != Damage.ANY;
    long start = Math.max(saved.startOffset(), hasManifests ? saved.merged().endOffset() : 0);
    return producers()
        .thenApply(it -> new QuietOffset(it, start))
        .thenCompose(
            found ->
                (hasManifests ? Stages.done() : merged(found))
                    .thenCompose(_ -> tail(found))
                    .thenApply(_ -> saved.endingAt(found.offset)))
        .thenApply(it -> new SavedBatches(shard, objects, catalog, it, damage));
  }

  private static final class QuietOffset implements Sink {
    private ProducerStates producers;
    private long offset;

    QuietOffset(ProducerStates producers, long offset) {
      this.producers = producers;
      this.offset = offset;
    }

    @Override
    public CompletionStage<?> add(List<RecordBatch> batches) {
      for (RecordBatch batch : batches) {
        producers.update(batch);
        offset = producers.openTransactionCount() == 0 ? batch.nextOffset() : offset;
      }
      return Stages.done();
    }

    /** The seal aborts all transactions that are open at a gap. */
    @Override
    public void gap() {
      producers = new ProducerStates();
    }
  }

  /** The producer state at the catalog's end offset. */
  public CompletionStage<ProducerStates> producers() {
    return producers(objects, catalog);
  }

  private static CompletionStage<ProducerStates> producers(
      RemotePartition objects, Catalog catalog) {
    return RemoteSeed.find(objects, catalog, catalog.endOffset())
        .thenApply(
            seed -> {
              try {
                return seed.isEmpty()
                    ? new ProducerStates()
                    : ProducerSnapshot.decode(Path.of(objects.prefix()), seed.get().producers());
              } catch (MalformedFileException e) {
                throw new UncheckedIOException(e);
              }
            });
  }

  /** Reads the catalog's records. */
  public CompletionStage<Void> merged(Sink sink) {
    return damage == Damage.ANY ? new Salvage(this, sink).run() : scan().batches(sink::add);
  }

  /** Reads the records after the catalog's end offset. */
  public CompletionStage<Void> tail(Sink sink) {
    long from = Math.max(saved.startOffset(), saved.merged().endOffset());
    return scan()
        .inOrder(
            saved.tail(),
            this::load,
            (piece, bytes) -> {
              if (!bytes.hasRemaining() && piece.endOffset() <= saved.endOffset()) {
                sink.gap();
              }
              List<RecordBatch> batches = new ArrayList<>();
              RecordBatches.whole(bytes).forEach(batches::add);
              batches.removeIf(
                  it -> it.nextOffset() <= from || it.baseOffset() >= saved.endOffset());
              return sink.add(batches);
            });
  }

  private CompletionStage<ByteBuffer> load(SavedLog.Piece piece) {
    CompletionStage<ByteBuffer> read = piece.load(objects.store());
    return damage == Damage.NONE
        ? read
        : ObjectStoreException.ifLost(read, _ -> completedStage(ByteBuffer.allocate(0)));
  }

  public CatalogScan scan() {
    return new CatalogScan(shard, objects, catalog);
  }
}
