package io.barnabas.remotelog.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Prepares (seals) a partition in the bucket for a restore. Acting as a leader with a new epoch, it
 * writes one catalog that includes the saved tail and markers for open transactions. This fences
 * earlier leaders, and all replicas download the same complete log. Confined to one shard.
 *
 * @param idGaps see {@link #idGapsOf}
 */
public record CatalogSeal(RemotePartition objects, long generation, Ending ending, int idGaps) {
  /**
   * Added to the leader epoch. Assumed to exceed the number of elections that the bucket missed.
   */
  public static final int EPOCH_GAP = 1_000;

  /** The upper 32 bits of an attempt id that mark a catalog as sealed. */
  private static final long MARK = 0x5ea1ed00L;

  private static final int MAX_ID_GAPS = 100;

  /** How the sealed log ends after the saved records. */
  public enum Ending {
    /** Appends nothing. Used for a mirror, which gets the transaction markers from its source. */
    NOTHING,
    /**
     * Ends the log where no transaction is open; the rest is mirrored again. Used for a tiered
     * mirror, because a remote segment must not hold an undecided transaction, and an added marker
     * would take one of the source's offsets.
     */
    DECIDED,
    MARKERS,
    /** Also resets the producer state, for a writable log that may hold mirrored producer ids. */
    MARKERS_AND_RESET;

    public static Ending ofMirror(boolean isTiered) {
      return isTiered ? DECIDED : NOTHING;
    }
  }

  /** Observes the batches of the sealed log, and may append more. */
  public interface Observer {
    /** Whether the observer also needs the batches that the seal does not copy. */
    default boolean readsAll() {
      return false;
    }

    default void read(RecordBatch batch) {}

    default void onGap(long fromOffset, long toOffset) {}

    /** Called when a transaction is aborted because some of its records may be lost in a gap. */
    default void onTorn(long producerId, long fromOffset, long toOffset) {}

    /** Called with the offsets that {@link Ending#DECIDED} drops. */
    default void onLeftOut(long fromOffset, long toOffset) {}

    /** The batches to append at the end of the log. */
    default List<ByteBuffer> amendments() {
      return List.of();
    }
  }

  /**
   * The number of gaps that the schema registry must leave in its ids, since records elsewhere may
   * use the ids of lost schemas. Each earlier restore from the same point has assigned ids after
   * its own gap, so each restore needs one more.
   *
   * @param restores the number of cluster restores since the restore point, including this one
   */
  public static int idGapsOf(String topic, long restores) {
    return topic.equals(SchemasTopic.NAME) ? Math.clamp(restores, 1, MAX_ID_GAPS) : 0;
  }

  public static boolean isSealed(Catalog catalog) {
    return catalog.author().attempt().id() >>> 32 == MARK;
  }

  /** The end offset of the original records, excluding batches that a seal appended. */
  public static long recordsEnd(Catalog catalog) {
    return catalog.epochs().stream()
        .filter(it -> isSealed(catalog) && it.epoch() == catalog.author().leaderEpoch())
        .mapToLong(LeaderEpochs.Entry::startOffset)
        .findFirst()
        .orElse(catalog.endOffset());
  }

  /**
   * Completes with the sealed catalog. Safe to repeat, and to run twice concurrently.
   *
   * @param leastEpoch a catalog of this generation with at least this epoch counts as already
   *     sealed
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

  /** Commits an empty catalog that any leader of the generation may extend. Safe to repeat. */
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

  /**
   * Uploads the next catalog's objects, and returns that catalog without committing it. Records
   * that are salvaged or come from another topic are copied.
   */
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
