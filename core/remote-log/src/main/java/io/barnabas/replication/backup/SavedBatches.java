package io.barnabas.replication.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.remote.Attempt;
import io.barnabas.replication.remote.Catalog;
import io.barnabas.replication.remote.CatalogScan;
import io.barnabas.replication.remote.Extent;
import io.barnabas.replication.remote.Manifest;
import io.barnabas.replication.remote.RemotePartition;
import io.barnabas.replication.remote.RemoteSeed;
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
 * Reads a partition as a restore point has it. One shard.
 *
 * @param catalog empty if it has no records of the point, or can't be read whole
 */
public record SavedBatches(
    Shard shard, RemotePartition objects, Catalog catalog, SavedLog saved, Damage damage) {

  /** What may be missing or corrupt. */
  public enum Damage {
    NONE,
    PACKS,
    /** Then the records are found without the catalog. */
    ANY
  }

  /** Takes batches in order. */
  public interface Sink {
    CompletionStage<?> add(List<RecordBatch> batches);

    /** Records are lost before the next batch. */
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
   * Takes the latest catalog where no point has the partition, as with tiering alone and in the
   * buckets of 0.3.0, or where it has grown beyond the point's end.
   *
   * @param toleranceMs a point that is no older than the catalog by this is preferred
   */
  public static CompletionStage<SavedBatches> newest(
      Shard shard, RemotePartition objects, Optional<SavedLog> saved, long toleranceMs) {
    return objects
        .latestUnlessLost()
        .thenCompose(
            latest ->
                saved
                    .filter(
                        it ->
                            latest.endOffset() <= it.endOffset()
                                || latest.author().timeMs() - it.timeMs() <= toleranceMs)
                    .map(it -> of(shard, objects, it))
                    .orElseGet(() -> of(shard, objects, latest)));
  }

  /**
   * A transaction that begins below a catalog's end is decided. Manifests name the aborted ones.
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

  /** What is left of a damaged partition. Without a point and a catalog, all its objects count. */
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

  /** Up to the last offset at which no transaction is open. Manifests decide those below a tail. */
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

    /** The seal aborts what is open at a gap. */
    @Override
    public void gap() {
      producers = new ProducerStates();
    }
  }

  /** As of the catalog's end. */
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

  /** Reads the records behind the catalog's end. */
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
