package io.barnabas.remotelog.catalog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.SegmentPaths;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads all batches of a catalog in order, prefetching a few blocks. Confined to one shard. */
public record CatalogScan(Shard shard, RemotePartition objects, Catalog catalog) {
  /** The key suffix of a catalog copy that was saved before the catalog was truncated. */
  public static final String DIVERGED = ".diverged";

  private static final int AHEAD = 8;
  private static final Backoff RETRY = new Backoff(200, 15_000);
  private static final int ATTEMPTS = 8;

  private record Piece(Extent segment, Manifest.Block block) {}

  /** Passes the batches to the sink one block at a time, waiting for each call to complete. */
  public CompletionStage<Void> batches(Function<List<RecordBatch>, CompletionStage<?>> sink) {
    List<Piece> pieces = new ArrayList<>();
    Supplier<CompletionStage<Void>> drain =
        () ->
            inOrder(
                    pieces,
                    it -> objects.block(it.segment(), it.block()),
                    (piece, bytes) -> sink.apply(batchesOf(piece, bytes)))
                .thenRun(pieces::clear);
    return manifests(
            catalog.startOffset(),
            (segment, manifest) -> {
              manifest.blocks().stream()
                  .filter(it -> it.endOffset() > catalog.startOffset())
                  .forEach(it -> pieces.add(new Piece(segment, it)));
              return pieces.size() < AHEAD ? Stages.done() : drain.get();
            })
        .thenCompose(_ -> drain.get());
  }

  private List<RecordBatch> batchesOf(Piece piece, ByteBuffer bytes) {
    List<RecordBatch> batches = new ArrayList<>();
    for (RecordBatch batch : RecordBatches.whole(bytes)) {
      if (batch.nextOffset() > catalog.startOffset()
          && batch.nextOffset() <= piece.segment().endOffset()) {
        batches.add(batch);
      }
    }
    return batches;
  }

  /** Visits the manifests of the segments that end above the offset. */
  public CompletionStage<Void> manifests(
      long offset, BiFunction<Extent, Manifest, CompletionStage<?>> visit) {
    List<Extent> segments = new ArrayList<>();
    Supplier<CompletionStage<Void>> drain =
        () -> inOrder(beyond(offset, segments), objects::manifest, visit).thenRun(segments::clear);
    return inOrder(
            beyond(offset, catalog.extents()),
            objects::segments,
            (_, found) -> {
              segments.addAll(found);
              return segments.size() < Extent.PAGE_SEGMENTS ? Stages.done() : drain.get();
            })
        .thenCompose(_ -> drain.get());
  }

  private static List<Extent> beyond(long offset, List<Extent> extents) {
    return extents.stream().filter(it -> it.endOffset() > offset).toList();
  }

  public ShardStore store() {
    return new ShardStore(objects.store(), shard);
  }

  /** Finds the segments with a missing or short object, using only a listing. */
  public CompletionStage<List<Extent>> incomplete(List<Extent> segments) {
    if (segments.isEmpty()) {
      return completedStage(segments);
    }
    NavigableMap<String, Long> sizes = new TreeMap<>();
    String last = objects.key(segments.getLast().attempt(), segments.getLast().endOffset(), "~");
    return store()
        .visit(
            objects.dataPrefix(),
            objects.key(segments.getFirst().attempt(), segments.getFirst().baseOffset(), ""),
            it -> sizes.put(it.key(), it.sizeBytes()) == null && it.key().compareTo(last) < 0)
        .thenApply(_ -> segments.stream().filter(it -> !isWhole(it, sizes)).toList());
  }

  private boolean isWhole(Extent segment, NavigableMap<String, Long> sizes) {
    long sizeBytes =
        sizes
            .subMap(
                objects.key(segment.attempt(), segment.baseOffset(), ""),
                objects.key(segment.attempt(), segment.endOffset(), ""))
            .entrySet()
            .stream()
            .filter(it -> it.getKey().endsWith(SegmentPaths.LOG))
            .mapToLong(Map.Entry::getValue)
            .sum();
    return sizeBytes >= segment.sizeBytes()
        && sizes.getOrDefault(objects.key(segment), 0L) > segment.indexBytes();
  }

  /** The next segments that end above the offset: one page's, or all up to the next page. */
  public CompletionStage<List<Extent>> segmentsFrom(long offset) {
    List<Extent> extents = beyond(offset, catalog.extents());
    return !extents.isEmpty() && extents.getFirst().isPage()
        ? objects.segments(extents.getFirst()).thenApply(it -> beyond(offset, it))
        : completedStage(extents.stream().takeWhile(it -> !it.isPage()).toList());
  }

  /** Fails unless the bucket lists all objects from an offset on, with their sizes. */
  public CompletionStage<Void> requireListed(long offset) {
    return segmentsFrom(offset)
        .thenCompose(
            segments ->
                incomplete(segments)
                    .thenCompose(
                        found -> {
                          if (!found.isEmpty()) {
                            throw new ObjectStoreException(
                                ObjectStoreException.Reason.MISSING, lackOf(found.getFirst()));
                          }
                          return segments.isEmpty()
                              ? Stages.done()
                              : requireListed(segments.getLast().endOffset());
                        }));
  }

  /**
   * Deletes segments that a point-in-time restore dropped, within this catalog's number range. Call
   * only when no earlier catalog is needed. Segments truncated by an unclean election are kept.
   */
  public CompletionStage<Void> deleteDropped() {
    Set<String> named = new HashSet<>();
    List<String> keys = new ArrayList<>();
    String folder = objects.dataPrefix();
    String after = folder + Attempt.digits(catalog.expiredNumber() + 1);
    String end = folder + Attempt.digits(catalog.number() + 1);
    int attemptEnd = folder.length() + catalog.author().attempt().prefix().length();
    Predicate<String> isUnnamed =
        key ->
            key.length() > attemptEnd
                && !named.contains(key.substring(folder.length(), attemptEnd));
    Function<CompletionStage<Catalog>, CompletionStage<?>> keep =
        read -> read.thenCompose(this::endsByAttempt).thenAccept(it -> named.addAll(it.keySet()));
    return keep.apply(objects.latest())
        .thenCompose(_ -> keep.apply(completedStage(catalog)))
        .thenCompose(
            _ ->
                store()
                    .visit(
                        folder + "0",
                        after,
                        it -> {
                          if (it.key().endsWith(DIVERGED)
                              || (it.key().compareTo(end) < 0 && isUnnamed.test(it.key()))) {
                            keys.add(it.key());
                          }
                          return it.key().compareTo(end) < 0;
                        }))
        .thenCompose(
            _ -> {
              List<String> diverged = keys.stream().filter(it -> it.endsWith(DIVERGED)).toList();
              keys.removeAll(diverged);
              return Stages.each(shard, diverged, 1, it -> keep.apply(objects.catalog(it)));
            })
        .thenCompose(_ -> objects.delete(keys.stream().filter(isUnnamed).toList()));
  }

  /**
   * Maps the prefix of each attempt that the given catalog refers to, to the end offset of that
   * attempt's segments.
   */
  public CompletionStage<Map<String, Long>> endsByAttempt(Catalog other) {
    Map<String, Long> ends = new HashMap<>();
    return inOrder(
            other.extents(),
            objects::segments,
            (extent, segments) -> {
              // an attempt may have written only a page
              ends.putIfAbsent(extent.attempt().prefix(), -1L);
              segments.forEach(it -> ends.merge(it.attempt().prefix(), it.endOffset(), Math::max));
              return Stages.done();
            })
        .thenApply(_ -> ends);
  }

  public String lackOf(Extent segment) {
    return "%s is missing an object for offsets %d to %d"
        .formatted(objects.prefix(), segment.baseOffset(), segment.endOffset() - 1);
  }

  /** Loads a few items ahead, with retries, and visits one at a time. */
  public <T, R> CompletionStage<Void> inOrder(
      List<T> items,
      Function<T, CompletionStage<R>> load,
      BiFunction<T, R, CompletionStage<?>> visit) {
    Iterator<T> unasked = items.iterator();
    Queue<CompletionStage<R>> asked = new ArrayDeque<>();
    return Stages.each(
        shard,
        items,
        1,
        item -> {
          while (asked.size() < AHEAD && unasked.hasNext()) {
            T next = unasked.next();
            asked.add(retrying(() -> load.apply(next)));
          }
          return asked.remove().thenCompose(loaded -> visit.apply(item, loaded));
        });
  }

  /** Retries each request, because a throttled store would otherwise never serve a large log. */
  private <R> CompletionStage<R> retrying(Supplier<CompletionStage<R>> request) {
    int[] failures = {0};
    Predicate<Throwable> isRetriable =
        it -> ++failures[0] < ATTEMPTS && !ObjectStoreException.isLoss(it);
    return new Tasks(shard).retry("bucket read", RETRY, Long.MAX_VALUE, isRetriable, request);
  }
}
