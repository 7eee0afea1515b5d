package io.barnabas.replication.remote;

import static io.barnabas.environment.task.Stages.outcome;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.backup.SavedLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one partition. All that is read is verified. It keeps no state.
 *
 * <pre>
 * topics/TOPIC-ID/PARTITION/catalog/INVERTED_NUMBER
 * topics/TOPIC-ID/PARTITION/data/NUMBER-ATTEMPT-OFFSET.{log,manifest,page,diverged}
 * </pre>
 */
public record RemotePartition(ObjectStore store, String prefix) {
  public static final String TOPICS = "topics/";

  private static final int MAX_METADATA_BYTES = 1 << 30;
  private static final int LISTED_CATALOGS = 32;
  private static final int PARALLEL_DELETIONS = 8;

  /** Leaves room for the id within the longest name of a folder. */
  private static final int MAX_TOPIC_CHARS = 200;

  public static RemotePartition of(ObjectStore store, LogIdentity log) {
    return SavedLog.Key.of(log).in(store);
  }

  public static String prefixOf(String topic, Uuid topicId) {
    return TOPICS
        + topic.substring(0, Math.min(topic.length(), MAX_TOPIC_CHARS))
        + "-"
        + topicId
        + "/";
  }

  /** The highest number sorts first. */
  public String catalogKey(long number) {
    return prefix + "catalog/" + Attempt.digits(Long.MAX_VALUE - number);
  }

  public String dataPrefix() {
    return prefix + "data/";
  }

  public String key(Attempt attempt, long offset, String suffix) {
    return dataPrefix() + attempt.prefix() + Attempt.digits(offset) + suffix;
  }

  /** Of a manifest or page. */
  public String key(Extent extent) {
    return key(extent.attempt(), extent.baseOffset(), extent.isPage() ? ".page" : ".manifest");
  }

  public String key(Extent segment, Manifest.Block block) {
    return key(segment.attempt(), block.objectOffset(), SegmentPaths.LOG);
  }

  /** Descending. Names that are not ours, such as a console's folder markers, are passed over. */
  private CompletionStage<List<Long>> catalogNumbers() {
    String folder = prefix + "catalog/";
    return store
        .list(folder, "", LISTED_CATALOGS)
        .thenApply(
            listed ->
                listed.stream()
                    .flatMapToLong(
                        it ->
                            SegmentPaths.baseOffsetOf(it.key().substring(folder.length()), "")
                                .stream())
                    .mapToObj(inverted -> Long.MAX_VALUE - inverted)
                    .toList());
  }

  /** {@link Catalog#EMPTY} if there is none. */
  public CompletionStage<Catalog> latest() {
    return latestNumber().thenCompose(this::latest);
  }

  /**
   * As {@link #latest}, but fails where objects show that there was one: only a first upload
   * precedes all catalogs. A leader that began empty would delete them.
   */
  public CompletionStage<Catalog> latestUnlessLost() {
    return latest()
        .thenCompose(
            found ->
                found.number() > 0
                    ? CompletableFuture.completedStage(found)
                    : store
                        .list(dataPrefix() + "0", dataPrefix() + Attempt.digits(2), 1)
                        .thenCompose(
                            later ->
                                later.isEmpty()
                                    ? CompletableFuture.completedStage(found)
                                    : latest().thenApply(this::required)));
  }

  /** For a successor that takes nothing over: a corrupt catalog counts as an empty one. */
  public CompletionStage<Catalog> latestOrBlank() {
    return ObjectStoreException.ifLost(
        latest(),
        _ ->
            latestNumber()
                .thenApply(
                    it -> Catalog.EMPTY.by(new Catalog.Author(new Attempt(it, 0), 0, -1, 0))));
  }

  /** The last that was written up to a time. If all those are deleted, the oldest that is left. */
  public CompletionStage<Catalog> asOf(long timeMs) {
    return latestUnlessLost()
        .thenCompose(
            it ->
                it.author().timeMs() <= timeMs
                    ? completedStage(it)
                    : search(timeMs, 0, Catalog.EMPTY, it));
  }

  /** A binary search above a number, in which a lost catalog counts as too old. */
  private CompletionStage<Catalog> search(long timeMs, long low, Catalog before, Catalog after) {
    if (after.number() <= low + 1) {
      return completedStage(before.number() > 0 || low == 0 ? before : after);
    }
    long middle = (low + after.number()) / 2;
    return ObjectStoreException.ifLost(catalog(middle), _ -> completedStage(before))
        .thenCompose(
            it ->
                it.author().timeMs() <= timeMs
                    ? search(timeMs, middle, it, after)
                    : search(timeMs, low, before, it));
  }

  /** One that a restore point or a replica knows. */
  public CompletionStage<Catalog> catalog(Attempt attempt) {
    return catalog(attempt.number())
        .thenApply(
            found -> {
              if (!found.author().attempt().equals(attempt)) {
                throw new ObjectStoreException(
                    ObjectStoreException.Reason.MISSING,
                    catalogKey(attempt.number()) + " was replaced");
              }
              return found;
            });
  }

  private Catalog required(Catalog catalog) {
    if (catalog.number() == 0) {
      throw new ObjectStoreException(
          ObjectStoreException.Reason.MISSING, prefix + " has records, but its catalog is missing");
    }
    return catalog;
  }

  private CompletionStage<Long> latestNumber() {
    return catalogNumbers().thenApply(numbers -> numbers.isEmpty() ? 0 : numbers.getFirst());
  }

  /**
   * Only a number that is still the highest after the read can't have been deleted meanwhile, and
   * then taken by a late write that was never committed.
   */
  private CompletionStage<Catalog> latest(long number) {
    if (number == 0) {
      return CompletableFuture.completedStage(Catalog.EMPTY);
    }
    CompletionStage<Catalog> read = catalog(number);
    return ObjectStoreException.ifLost(read, _ -> completedStage(Catalog.EMPTY))
        .thenCompose(_ -> latestNumber())
        .thenCompose(highest -> highest > number ? latest(highest) : read);
  }

  /** One that nobody may have deleted, or a late write could have taken its number. */
  public CompletionStage<Catalog> catalog(long number) {
    return catalog(catalogKey(number));
  }

  CompletionStage<Catalog> catalog(String key) {
    return store.get(key, MAX_METADATA_BYTES).thenApply(bytes -> Catalog.decode(key, bytes));
  }

  /**
   * Writes the successor of the latest catalog. After false or a failure, only {@link #latest}
   * tells whether it counts. Old numbers become free again, so a write also needs no higher one to
   * exist.
   */
  public CompletionStage<Boolean> commit(Catalog next) {
    return write(next, 1);
  }

  /** As {@link #commit}, but the earlier catalogs stay, for restore points. */
  public CompletionStage<Boolean> commitBeside(Catalog next) {
    return write(next, LISTED_CATALOGS);
  }

  private CompletionStage<Boolean> write(Catalog next, int kept) {
    return store
        .putIfAbsent(catalogKey(next.number()), next.encode())
        .thenCompose(
            isWritten ->
                isWritten ? catalogNumbers() : CompletableFuture.completedStage(List.<Long>of()))
        .thenCompose(
            numbers ->
                numbers.indexOf(next.number()) != 0
                    ? CompletableFuture.completedStage(false)
                    : delete(numbers.stream().skip(kept).map(this::catalogKey).toList())
                        .handle(outcome((_, _) -> true)));
  }

  /** The segments of a page; a segment stands for itself. */
  public CompletionStage<List<Extent>> segments(Extent extent) {
    return !extent.isPage()
        ? CompletableFuture.completedStage(List.of(extent))
        : index(extent).thenApply(bytes -> Extent.decodePage(key(extent), bytes));
  }

  public CompletionStage<Manifest> manifest(Extent segment) {
    return index(segment).thenApply(bytes -> Manifest.decode(key(segment), bytes));
  }

  private CompletionStage<ByteBuffer> index(Extent extent) {
    return store.getRange(key(extent), 0, extent.indexBytes());
  }

  /** The producer snapshot at the end of a segment, in Kafka's format. */
  public CompletionStage<ByteBuffer> producers(Extent segment) {
    return store
        .get(key(segment), MAX_METADATA_BYTES)
        .thenApply(
            bytes -> {
              Frame.read(key(segment), bytes);
              return Frame.read(key(segment), bytes);
            });
  }

  public CompletionStage<ByteBuffer> block(Extent segment, Manifest.Block block) {
    return blocks(segment, new BlockRange(block), null);
  }

  CompletionStage<ByteBuffer> blocks(Extent segment, BlockRange range, byte @Nullable [] into) {
    Manifest.Block first = range.blocks().getFirst();
    return store
        .getRange(key(segment, first), first.position(), range.sizeBytes(), into)
        .thenApply(
            bytes -> {
              if (!range.matches(bytes)) {
                throw Frame.corrupt(key(segment, first));
              }
              return bytes.slice();
            });
  }

  /** The catalog with the segments of one page in that page's place. */
  CompletionStage<Catalog> unfold(Catalog catalog, Extent page) {
    return segments(page)
        .thenApply(
            segments ->
                catalog.with(
                    catalog.extents().stream()
                        .flatMap(it -> it.equals(page) ? segments.stream() : Stream.of(it))
                        .toList()));
  }

  /** Moves full runs of segments into pages. The first stays, for retention looks at it. */
  public CompletionStage<Catalog> fold(Catalog catalog) {
    List<Extent> extents = new ArrayList<>(catalog.extents());
    int from = extents.size();
    while (from > 1 && !extents.get(from - 1).isPage()) {
      from--;
    }
    if (extents.size() - from < Extent.PAGE_SEGMENTS) {
      return CompletableFuture.completedStage(catalog);
    }
    List<Extent> run = extents.subList(from, from + Extent.PAGE_SEGMENTS);
    ByteBuffer content =
        Frame.write(Integer.BYTES + run.size() * Extent.BYTES, out -> Extent.write(out, run));
    Extent page =
        new Extent(
            Extent.Kind.PAGE,
            catalog.author().attempt(),
            run.getFirst().baseOffset(),
            run.getLast().endOffset(),
            Extent.sizeOf(run),
            Extent.maxTimestampOf(run),
            content.remaining());
    run.clear();
    run.add(page);
    return store.put(key(page), content).thenCompose(_ -> fold(catalog.with(extents)));
  }

  /**
   * Deletes one listing of what neither the latest catalog nor one from a number on needs; true if
   * nothing is left. Catalogs go first, so one that exists has its objects.
   *
   * @param aboveNumber what has this number or a lower one stays too
   * @param expiredNumber the lowest of those catalogs'
   */
  public CompletionStage<Boolean> deleteHistory(
      long aboveNumber, long firstKept, long expiredNumber) {
    return latest()
        .thenCompose(
            latest -> {
              long expired = Math.min(expiredNumber, latest.expiredNumber());
              return deleteBetween(
                      prefix + "catalog/0",
                      catalogKey(Math.min(firstKept, latest.number())),
                      catalogKey(aboveNumber))
                  .thenCompose(
                      isDone ->
                          !isDone || expired <= aboveNumber
                              ? completedStage(isDone)
                              : deleteData(aboveNumber, expired));
            });
  }

  /** Deletes one listing of expired objects, orphans too; true if none is left. */
  CompletionStage<Boolean> deleteExpired(Catalog catalog) {
    return deleteData(0, catalog.expiredNumber());
  }

  private CompletionStage<Boolean> deleteData(long aboveNumber, long lastNumber) {
    return deleteBetween(
        dataPrefix() + "0",
        dataPrefix() + Attempt.digits(aboveNumber + 1),
        dataPrefix() + Attempt.digits(lastNumber + 1));
  }

  private CompletionStage<Boolean> deleteBetween(String below, String after, String end) {
    return deleteIf(below, after, key -> key.compareTo(end) < 0)
        .thenApply(
            listed ->
                listed.size() < ObjectStore.MAX_LISTED || listed.getLast().compareTo(end) >= 0);
  }

  /** Deletes what the other attempts at a committed catalog have uploaded. */
  CompletionStage<Void> deleteRivals(Attempt winner, String after) {
    return deleteIf(
            dataPrefix() + Attempt.digits(winner.number()),
            after,
            key -> !key.startsWith(dataPrefix() + winner.prefix()))
        .thenCompose(
            listed ->
                listed.size() < ObjectStore.MAX_LISTED
                    ? Stages.done()
                    : deleteRivals(winner, listed.getLast()));
  }

  private CompletionStage<List<String>> deleteIf(
      String below, String after, Predicate<String> isGarbage) {
    return store
        .list(below, after, ObjectStore.MAX_LISTED)
        .thenApply(listed -> listed.stream().map(ObjectStore.Entry::key).toList())
        .thenCompose(keys -> delete(keys.stream().filter(isGarbage).toList()).thenApply(_ -> keys));
  }

  /** Deletes a few objects at a time. */
  public CompletionStage<Void> delete(List<String> keys) {
    int count = Math.min(keys.size(), PARALLEL_DELETIONS);
    return count == 0
        ? Stages.done()
        : Stages.all(keys.subList(0, count), store::delete)
            .thenCompose(_ -> delete(keys.subList(count, keys.size())));
  }
}
