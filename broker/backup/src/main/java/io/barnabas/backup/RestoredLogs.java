package io.barnabas.backup;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.coordinator.group.offset.OffsetRewind;
import io.barnabas.coordinator.runtime.Rewind;
import io.barnabas.coordinator.share.state.ShareRewind;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.backup.CatalogSeal;
import io.barnabas.remotelog.backup.SavedBatches;
import io.barnabas.remotelog.backup.SavedBatches.Damage;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks and seals the partitions of a restore, and reports and remembers their end offsets. Call
 * {@link #inspect} first. Confined to one shard.
 */
final class RestoredLogs {
  private static final int PARALLEL = 16;
  private static final int MAX_NAMED = 50;

  /**
   * After reading this many bytes, an inspection only checks that objects exist, since the brokers
   * will read them next.
   */
  private static final long READ_BYTES = 1L << 30;

  private final ShardStore store;
  private final Optional<RestorePoint> point;
  private final RestorePoints.Choice choice;
  private final Predicate<SavedTopic> staysMirror;
  private final Map<SavedLog.Key, Damage> damages = new HashMap<>();
  private final Map<String, Uuid> ids = new HashMap<>();
  private final Map<Uuid, long[]> ends = new HashMap<>();
  private final Map<Uuid, Integer> epochs = new HashMap<>();
  private final Map<Uuid, Long> sizes = new HashMap<>();
  private long readBytes;
  private long listedBytes;
  private long records;

  private record Part(SavedTopic topic, int number) {
    SavedLog.Key key() {
      return new SavedLog.Key(topic.name(), topic.id(), number);
    }
  }

  /** The {@code point} is empty for a bucket that has only catalogs. */
  RestoredLogs(
      ShardStore store,
      Optional<RestorePoint> point,
      RestorePoints.Choice choice,
      Predicate<SavedTopic> staysMirror) {
    this.staysMirror = staysMirror;
    this.store = store;
    this.point = point;
    this.choice = choice;
  }

  /**
   * Checks the partitions without writing. Fails on lost or corrupt objects, unless gaps are
   * allowed.
   */
  CompletionStage<Void> inspect(List<SavedTopic> topics, Consumer<String> out) {
    return visit(topics, out, part -> orSalvaged(part, Damage.ANY, inspect(part, out), out));
  }

  private CompletionStage<String> inspect(Part part, Consumer<String> out) {
    var tail = new LogReport("", Optional.empty(), false, out);
    return open(part)
        .thenCompose(
            source ->
                source
                    .producers()
                    .thenCompose(_ -> check(source))
                    .thenCompose(
                        _ ->
                            orSalvaged(
                                part,
                                Damage.PACKS,
                                source
                                    .tail(tail)
                                    .thenApply(
                                        _ ->
                                            note(
                                                part,
                                                source.saved().endOffset(),
                                                tail.behind(source.catalog()))),
                                out)));
  }

  private CompletionStage<Void> check(SavedBatches source) {
    long bytes = source.catalog().summary().sizeBytes();
    if (choice.allowsGaps() || readBytes + bytes <= READ_BYTES) {
      readBytes += bytes;
      return source.merged(_ -> Stages.done());
    }
    listedBytes += bytes;
    return source.scan().requireListed(source.saved().startOffset());
  }

  private CompletionStage<String> orSalvaged(
      Part part, Damage damage, CompletionStage<String> check, Consumer<String> out) {
    return !choice.allowsGaps()
        ? check
        : ObjectStoreException.ifLost(
            check,
            _ -> {
              damages.put(part.key(), damage);
              return rehearse(part, out);
            });
  }

  /** Returns the size of the objects that the inspection listed but did not read. */
  long listedBytes() {
    return listedBytes;
  }

  /** Simulates sealing without writing, and reads every record. Completes with the record count. */
  CompletionStage<Long> rehearse(List<SavedTopic> topics, Consumer<String> out) {
    records = 0;
    return visit(topics, out, part -> rehearse(part, out)).thenApply(_ -> records);
  }

  private CompletionStage<String> rehearse(Part part, Consumer<String> out) {
    LogReport report = report(part, true, out);
    var seal = sealOf(part, new DryRunStore(store), 0);
    return open(part)
        .thenCompose(source -> seal.successor(Catalog.EMPTY, source, Integer.MAX_VALUE, report))
        .thenApply(
            it -> {
              records += report.records();
              return note(part, CatalogSeal.recordsEnd(it), it.summary())
                  + (report.records() == 0 ? "" : ", " + report.records() + " records read");
            });
  }

  CompletionStage<Void> seal(List<SavedTopic> topics, long generation, Consumer<String> out) {
    return visit(topics, out, part -> seal(part, part, generation, out));
  }

  /**
   * Empties the partitions that were added after the restore point. Otherwise their old records
   * would reappear if the partitions were added again.
   */
  CompletionStage<Void> abandonLater(List<SavedTopic> topics, long generation) {
    return new Listing(store)
        .surplus(topics)
        .thenCompose(
            keys ->
                Stages.each(
                    store.shard(),
                    keys,
                    PARALLEL,
                    it -> CatalogSeal.abandon(store.shard(), it.in(store), generation)));
  }

  /** Seals the records of {@code source} as the content of {@code target}. */
  CompletionStage<Void> seal(
      SavedTopic source, SavedTopic target, long generation, Consumer<String> out) {
    return visit(
        List.of(source), out, part -> seal(part, new Part(target, part.number()), generation, out));
  }

  private CompletionStage<String> seal(
      Part source, Part target, long generation, Consumer<String> out) {
    SavedTopic topic = target.topic();
    var seal = sealOf(target, store, generation);
    return open(source)
        .thenCompose(
            it ->
                seal.run(
                    it, topic.epoch() + CatalogSeal.EPOCH_GAP, () -> report(source, false, out)))
        .thenApply(
            it -> {
              epochs.merge(topic.id(), it.author().leaderEpoch(), Math::max);
              return note(source, CatalogSeal.recordsEnd(it), it.summary());
            });
  }

  private CatalogSeal sealOf(Part part, ObjectStore in, long generation) {
    long restores = point.map(it -> generation - it.name().generation()).orElse(0L);
    return new CatalogSeal(
        part.key().in(in),
        generation,
        endingOf(part.topic()),
        CatalogSeal.idGapsOf(part.topic().name(), restores));
  }

  private CatalogSeal.Ending endingOf(SavedTopic topic) {
    if (staysMirror.test(topic)) {
      return CatalogSeal.Ending.ofMirror(Tiering.isEnabled(topic.configs()));
    }
    return topic.mayHaveBeenMirror()
        ? CatalogSeal.Ending.MARKERS_AND_RESET
        : CatalogSeal.Ending.MARKERS;
  }

  private Optional<SavedLog> savedOf(Part part) {
    return point.map(it -> it.logs().get(part.key()));
  }

  private boolean isOfCut(SavedLog saved) {
    return saved.timeMs() == point.orElseThrow().name().timeMs();
  }

  /**
   * Opens the partition's backup. Falls back to the catalog, because a 0.3.0 leader updates its
   * catalog but takes no part in restore points.
   */
  private CompletionStage<SavedBatches> open(Part part) {
    RemotePartition objects = part.key().in(store);
    Optional<SavedLog> saved = savedOf(part);
    Damage damage = damages.getOrDefault(part.key(), Damage.NONE);
    Supplier<CompletionStage<Catalog>> catalog =
        () ->
            choice
                .at()
                .or(() -> choice.id().flatMap(_ -> point).map(it -> it.name().time()))
                .map(it -> objects.asOf(it.toEpochMilli()))
                .orElseGet(objects::latestUnlessLost);
    if (damage == Damage.ANY) {
      return SavedBatches.salvaged(store.shard(), objects, saved, catalog);
    }
    return saved
        .filter(it -> isOfCut(it) || !choice.isNewest())
        .map(it -> SavedBatches.of(store.shard(), objects, it))
        .orElseGet(
            () ->
                !choice.isNewest()
                    ? catalog.get().thenCompose(it -> SavedBatches.of(store.shard(), objects, it))
                    : SavedBatches.newest(store.shard(), objects, saved))
        .thenApply(it -> damage == Damage.PACKS ? it.withoutLostPacks() : it);
  }

  private LogReport report(Part part, boolean countsRecords, Consumer<String> out) {
    if (damages.get(part.key()) == Damage.ANY) {
      out.accept(
          "Unproven: %s was salvaged from damaged objects. If it was ever compacted, a batch may have moved to offsets that compaction had freed, although the order is kept. If its catalog is lost, records that an unclean election truncated may reappear"
              .formatted(part.key()));
    }
    return new LogReport(
        part.key().toString(),
        rewindOf(part.topic())
            .map(it -> new RestoredOffsetRewinder(it, store.shard().clock().wallMs())),
        countsRecords,
        out);
  }

  /** Returns the topic's highest known epoch. */
  int epochOf(SavedTopic topic) {
    return Math.max(topic.epoch(), epochs.getOrDefault(topic.id(), 0));
  }

  /** Returns the size of the topic's largest partition. */
  long sizeOf(SavedTopic topic) {
    return sizes.getOrDefault(topic.id(), 0L);
  }

  /**
   * Visits internal topics last, because group offsets are rewound to the final end offsets of the
   * other topics.
   */
  private CompletionStage<Void> visit(
      List<SavedTopic> topics, Consumer<String> out, Function<Part, CompletionStage<String>> work) {
    List<Part> parts =
        topics.stream()
            .flatMap(
                topic -> IntStream.range(0, topic.partitions()).mapToObj(it -> new Part(topic, it)))
            .toList();
    Predicate<Part> hasProgress = it -> InternalTopics.contains(it.topic().name());
    List<String> losses = new ArrayList<>();
    int[] finished = {0};
    Function<Part, CompletionStage<?>> step =
        part ->
            ObjectStoreException.ifLost(
                work.apply(part)
                    .thenAccept(
                        line ->
                            out.accept("[%d/%d] %s".formatted(++finished[0], parts.size(), line)))
                    .thenCompose(_ -> nameUnlisted(part, out)),
                failure ->
                    Stages.done()
                        .thenRun(() -> losses.add(part.key() + ": " + failure.getMessage())));
    return Stages.each(
            store.shard(), parts.stream().filter(hasProgress.negate()).toList(), PARALLEL, step)
        // Stop on a failed partition, or its groups would be rewound to offset 0.
        .thenRun(() -> requireNone(losses))
        .thenCompose(
            _ ->
                Stages.each(
                    store.shard(), parts.stream().filter(hasProgress).toList(), PARALLEL / 4, step))
        .thenRun(() -> requireNone(losses));
  }

  private static void requireNone(List<String> losses) {
    if (!losses.isEmpty()) {
      throw ClusterRestore.refusal(
          "the bucket is damaged. Put the objects back, choose another point with --at, or save the rest with --allow-gaps. A running cluster uploads a corrupt object again if its disks have the records, and sooner if you delete it. Damaged partitions: %d%n%s"
              .formatted(
                  losses.size(),
                  losses.stream().sorted().limit(MAX_NAMED).collect(Collectors.joining("\n"))));
    }
  }

  /**
   * Reports data that no catalog lists. Without a restore point, an interrupted first upload cannot
   * be distinguished from a lost catalog.
   */
  private CompletionStage<Void> nameUnlisted(Part part, Consumer<String> out) {
    String prefix = part.key().in(store).dataPrefix();
    return savedOf(part).isPresent() || endOf(part.topic().id(), part.number()) > 0
        ? Stages.done()
        : store
            .list(prefix + "0", "", 1)
            .thenAccept(
                found ->
                    found.forEach(
                        _ ->
                            out.accept(
                                "Not restored: %s is in no catalog. Its upload did not finish, or the catalog is lost"
                                    .formatted(prefix))));
  }

  private String note(Part part, long end, Catalog.Summary sums) {
    SavedTopic topic = part.topic();
    ids.put(topic.name(), topic.id());
    ends.computeIfAbsent(topic.id(), _ -> new long[topic.partitions()])[part.number()] = end;
    sizes.merge(topic.id(), sums.sizeBytes(), Math::max);
    return "%s: start offset %d, end offset %d, %s%s"
        .formatted(
            part.key(),
            sums.head().startOffset(),
            end,
            sums.sizeBytes() == 0
                ? "no records"
                : sums.sizeBytes() + " bytes, up to " + Instant.ofEpochMilli(sums.maxTimestampMs()),
            point.isEmpty()
                ? ""
                : savedOf(part)
                    .map(
                        it ->
                            isOfCut(it)
                                ? ""
                                : ", last backed up at " + Instant.ofEpochMilli(it.timeMs()))
                    .orElse(", not in any restore point"));
  }

  private Optional<Rewind> rewindOf(SavedTopic topic) {
    return switch (topic.name()) {
      case InternalTopics.OFFSETS ->
          Optional.of(
              new OffsetRewind(
                  (name, partition) -> endOf(ids.getOrDefault(name, Uuid.ZERO), partition)));
      case InternalTopics.SHARE_STATE -> Optional.of(new ShareRewind(this::endOf));
      default -> Optional.empty();
    };
  }

  long endOf(Uuid topic, int partition) {
    long[] all = ends.get(topic);
    return all == null || partition < 0 || partition >= all.length ? 0 : all[partition];
  }
}
