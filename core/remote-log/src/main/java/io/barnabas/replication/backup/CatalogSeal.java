package io.barnabas.replication.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.remote.Attempt;
import io.barnabas.replication.remote.Catalog;
import io.barnabas.replication.remote.RemotePartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Makes a partition in the bucket ready to be restored. It writes one catalog, as a leader of its
 * own epoch would, with the saved tail and the markers of open transactions. That fences earlier
 * leaders, and all replicas download the same complete log. One shard.
 *
 * @param idGaps see {@link #idGapsOf}
 */
@Internal
public record CatalogSeal(RemotePartition objects, long generation, Ending ending, int idGaps) {
  /** More elections than the bucket is taken to have missed. */
  public static final int EPOCH_GAP = 1_000;

  /** The upper half of a seal's attempt id. */
  private static final long MARK = 0x5ea1ed00L;

  private static final int MAX_ID_GAPS = 100;

  /** What follows the saved records. */
  public enum Ending {
    /** For a mirror, which gets the markers from its source. */
    NOTHING,
    /**
     * For a tiered mirror. A remote segment has no undecided transaction, and a marker would take
     * an offset of the source. So the log ends earlier, and the rest is copied again.
     */
    DECIDED,
    MARKERS,
    /** For a log that may hold producers of a mirror's source, and takes writes. */
    MARKERS_AND_RESET;

    public static Ending ofMirror(boolean isTiered) {
      return isTiered ? DECIDED : NOTHING;
    }
  }

  /** Sees what is sealed, and may add to it. */
  public interface Observer {
    /** Whether it needs the batches too that stay in their objects. */
    default boolean readsAll() {
      return false;
    }

    default void read(RecordBatch batch) {}

    default void onGap(long fromOffset, long toOffset) {}

    /** A producer's records in a range are aborted, as their transaction may reach into a gap. */
    default void onTorn(long producerId, long fromOffset, long toOffset) {}

    /** See {@link Ending#DECIDED}. */
    default void onLeftOut(long fromOffset, long toOffset) {}

    /** What to append at the end. */
    default List<ByteBuffer> amendments() {
      return List.of();
    }
  }

  /**
   * How often the schema registry is to skip ahead, since records elsewhere may use the ids of lost
   * schemas. Each earlier restore from the same point has given ids behind a gap of its own.
   *
   * @param restores of the whole cluster since the point, with this one
   */
  public static int idGapsOf(String topic, long restores) {
    return topic.equals("_schemas") ? Math.clamp(restores, 1, MAX_ID_GAPS) : 0;
  }

  public static boolean isSealed(Catalog catalog) {
    return catalog.author().attempt().id() >>> 32 == MARK;
  }

  /** The end of what the old leaders wrote. */
  public static long recordsEnd(Catalog catalog) {
    return catalog.epochs().stream()
        .filter(it -> isSealed(catalog) && it.epoch() == catalog.author().leaderEpoch())
        .mapToLong(LeaderEpochs.Entry::startOffset)
        .findFirst()
        .orElse(catalog.endOffset());
  }

  /**
   * Completes with the sealed catalog. It may be repeated, and run twice at once.
   *
   * @param leastEpoch a catalog of this generation and epoch is sealed already
   */
  public CompletionStage<Catalog> run(
      SavedBatches source, int leastEpoch, Supplier<Observer> observer) {
    return objects
        .latestOrBlank()
        .thenCompose(
            old -> {
              if (!old.author().isAfter(generation, leastEpoch - 1)) {
                int epoch = Math.max(leastEpoch, old.author().leaderEpoch() + EPOCH_GAP);
                return successor(old, source, epoch, observer.get())
                    .thenCompose(objects::commitBeside)
                    .thenCompose(_ -> run(source, leastEpoch, observer));
              }
              if (old.author().generation() > generation || !isSealed(old)) {
                throw fenced();
              }
              return completedStage(old);
            });
  }

  /** Seals for a leader that has lost its log. */
  public CompletionStage<Void> runAsLeader(SavedBatches source, int leaderEpoch) {
    return objects
        .latestOrBlank()
        .thenCompose(
            old ->
                old.author().isAfter(generation, leaderEpoch)
                    ? completedStage(false)
                    : successor(old, source, leaderEpoch, new Observer() {})
                        .thenCompose(objects::commitBeside))
        .thenAccept(
            isCommitted -> {
              if (!isCommitted) {
                throw fenced();
              }
            });
  }

  /** Leaves an empty catalog that any leader of the generation may follow. It may be repeated. */
  public static CompletionStage<Void> abandon(
      Shard shard, RemotePartition objects, long generation) {
    return objects
        .latestOrBlank()
        .thenCompose(
            old -> {
              if (old.author().generation() >= generation) {
                return Stages.done();
              }
              var attempt = new Attempt(old.number() + 1, shard.randomness().nextLong());
              var author = new Catalog.Author(attempt, generation, -1, shard.clock().wallMs());
              return objects
                  .commitBeside(old.emptyAt(0, attempt.number()).by(author))
                  .thenCompose(_ -> abandon(shard, objects, generation));
            });
  }

  private RefusedException fenced() {
    return new RefusedException(
        ErrorCode.FENCED_LEADER_EPOCH, "another restore has taken over " + objects.prefix());
  }

  /** Writes all but the catalog. Another topic's records, and salvaged ones, are copied. */
  public CompletionStage<Catalog> successor(
      Catalog old, SavedBatches source, int leaderEpoch, Observer observer) {
    return (ending == Ending.DECIDED ? source.decided() : completedStage(source))
        .thenCompose(
            it -> {
              if (it.saved().endOffset() < source.saved().endOffset()) {
                observer.onLeftOut(it.saved().endOffset(), source.saved().endOffset());
              }
              return write(old, it, leaderEpoch, observer);
            });
  }

  private CompletionStage<Catalog> write(
      Catalog old, SavedBatches source, int leaderEpoch, Observer observer) {
    Shard shard = source.shard();
    boolean copies =
        source.catalog().extents().isEmpty() || !source.objects().prefix().equals(objects.prefix());
    var attempt =
        new Attempt(
            Math.max(old.number(), copies ? 0 : source.catalog().number()) + 1,
            (MARK << 32) | (shard.randomness().nextLong() >>> 32));
    var author = new Catalog.Author(attempt, generation, leaderEpoch, shard.clock().wallMs());
    Catalog kept =
        copies ? old.emptyAt(source.saved().startOffset(), old.number()) : source.catalog();
    SavedBatches.Sink shown =
        batches -> Stages.done().thenRun(() -> batches.forEach(observer::read));
    return (copies ? completedStage(new ProducerStates()) : source.producers())
        .thenApply(producers -> new SegmentWriter(objects, kept.by(author), producers, observer))
        .thenCompose(
            writer ->
                (copies || observer.readsAll()
                        ? source.merged(copies ? writer : shown)
                        : Stages.done())
                    .thenCompose(_ -> source.tail(writer))
                    .thenCompose(_ -> end(writer, source.saved(), observer)));
  }

  private CompletionStage<Catalog> end(SegmentWriter writer, SavedLog saved, Observer observer) {
    writer.endAt(saved.endOffset());
    if (ending != Ending.NOTHING && ending != Ending.DECIDED) {
      writer.amend(writer.markers(saved.committed()));
      writer.amend(writer.failovers(idGaps));
    }
    writer.amend(ending == Ending.MARKERS_AND_RESET ? writer.reset() : List.of());
    writer.amend(observer.amendments());
    return writer.finish();
  }
}
