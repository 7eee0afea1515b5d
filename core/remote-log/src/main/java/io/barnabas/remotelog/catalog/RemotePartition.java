package io.barnabas.remotelog.catalog;

import static io.barnabas.environment.Stages.outcome;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stateless access to one partition's objects in the bucket. Every read is verified.
 *
 * <pre>
 * topics/TOPIC-ID/PARTITION/catalog/INVERTED_NUMBER
 * topics/TOPIC-ID/PARTITION/data/NUMBER-ATTEMPT-OFFSET.{log,manifest,page,diverged}
 * tiered/TOPIC-ID/PARTITION[.new]
 * </pre>
 */
public record RemotePartition(ObjectStore store, String prefix) {
  public static final String TOPICS = "topics/";

  /**
   * The inventory of tiered partitions. It is outside their folders, so that it shows their loss.
   */
  public static final String TIERED = "tiered/";

  /** The suffix of an inventory entry that does not promise a catalog. */
  public static final String NEW = ".new";

  private static final int MAX_METADATA_BYTES = 1 << 30;
  private static final int LISTED_CATALOGS = 32;
  private static final int PARALLEL_DELETIONS = 8;

  /** Leaves room for the topic id within the maximum length of a folder name. */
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

  /** Inverts the number, so that the latest catalog is listed first. */
  public String catalogKey(long number) {
    return prefix + "catalog/" + Attempt.digits(Long.MAX_VALUE - number);
  }

  /** Adds the partition to the inventory. A partition keeps a catalog until its topic is purged. */
  public CompletionStage<Void> register(boolean hasCatalog) {
    String name = prefix.substring(TOPICS.length(), prefix.length() - 1);
    return store.put(TIERED + name + (hasCatalog ? "" : NEW), ByteBuffer.allocate(1));
  }

  public String dataPrefix() {
    return prefix + "data/";
  }

  public String key(Attempt attempt, long offset, String suffix) {
    return dataPrefix() + attempt.prefix() + Attempt.digits(offset) + suffix;
  }

  /** The key of an extent's manifest or page. */
  public String key(Extent extent) {
    return key(extent.attempt(), extent.baseOffset(), extent.isPage() ? ".page" : ".manifest");
  }

  public String key(Extent segment, Manifest.Block block) {
    return key(segment.attempt(), block.objectOffset(), SegmentPaths.LOG);
  }

  /** Lists catalog numbers in descending order, skipping foreign keys such as folder markers. */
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

  /** The latest catalog, or {@link Catalog#EMPTY} if there is none. */
  public CompletionStage<Catalog> latest() {
    return latestNumber().thenCompose(this::latest);
  }

  /**
   * Like {@link #latest}, but fails if there is no catalog although data objects beyond the first
   * upload exist. A leader that started empty would delete those objects.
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

  /** Like {@link #latest}, but treats a corrupt catalog as empty, for a caller that replaces it. */
  public CompletionStage<Catalog> latestOrBlank() {
    return ObjectStoreException.ifLost(
        latest(),
        _ ->
            latestNumber()
                .thenApply(
                    it -> Catalog.EMPTY.by(new Catalog.Author(new Attempt(it, 0), 0, -1, 0))));
  }

  /** The last catalog written by the given time or, if all those are deleted, the oldest left. */
  public CompletionStage<Catalog> asOf(long timeMs) {
    return latestUnlessLost()
        .thenCompose(
            it ->
                it.author().timeMs() <= timeMs
                    ? completedStage(it)
                    : search(timeMs, 0, Catalog.EMPTY, it));
  }

  /** Binary search over the numbers above {@code low}. A lost catalog is treated as too old. */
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

  /** Reads the catalog that a restore point or replica refers to. Fails if it was replaced. */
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

  public Catalog required(Catalog catalog) {
    if (catalog.number() == 0) {
      throw new ObjectStoreException(
          ObjectStoreException.Reason.MISSING, prefix + " has records, but its catalog is missing");
    }
    return catalog;
  }

  /** The number of the latest catalog, or 0 if there is none. */
  public CompletionStage<Long> latestNumber() {
    return catalogNumbers().thenApply(numbers -> numbers.isEmpty() ? 0 : numbers.getFirst());
  }

  /**
   * Reads a catalog, and then checks that its number is still the highest. Otherwise the catalog
   * may have been deleted, and its number reused by a late write that was never committed.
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

  /**
   * Use only for a catalog that cannot have been deleted: a late write may reuse a freed number.
   */
  public CompletionStage<Catalog> catalog(long number) {
    return catalog(catalogKey(number));
  }

  CompletionStage<Catalog> catalog(String key) {
    return store.get(key, MAX_METADATA_BYTES).thenApply(bytes -> Catalog.decode(key, bytes));
  }

  /**
   * Writes the successor of the latest catalog. After false or a failure, use {@link #latest} to
   * learn whether the write took effect. Deleted numbers can be written again, so the commit also
   * checks that no higher number exists.
   */
  public CompletionStage<Boolean> commit(Catalog next) {
    return write(next, 1);
  }

  /** Like {@link #commit}, but keeps the earlier catalogs for restore points. */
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

  /** The segments of a page, or the extent itself if it is a segment. */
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

  public CompletionStage<ByteBuffer> blocks(
      Extent segment, BlockRange range, byte @Nullable [] into) {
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

  /** Returns the catalog with one page replaced by its segments. */
  public CompletionStage<Catalog> unfold(Catalog catalog, Extent page) {
    return segments(page)
        .thenApply(
            segments ->
                catalog.with(
                    catalog.extents().stream()
                        .flatMap(it -> it.equals(page) ? segments.stream() : Stream.of(it))
                        .toList()));
  }

  /**
   * Moves full runs of segments into pages. The first segment stays inline, for retention checks.
   */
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
   * Deletes one listing's worth of objects that neither the latest catalog nor those from {@code
   * firstKept} on need. Completes with true if no such object is left. Catalogs are deleted before
   * data, so an existing catalog always has its objects.
   *
   * @param aboveNumber objects with this number or a lower one are kept too
   * @param expiredNumber the lowest expired number of the kept catalogs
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

  /** Deletes one listing's worth of expired objects, including orphans; true if none is left. */
  public CompletionStage<Boolean> deleteExpired(Catalog catalog) {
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

  /** Deletes the objects of the losing attempts at a committed catalog's number. */
  public CompletionStage<Void> deleteRivals(Attempt winner, String after) {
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
