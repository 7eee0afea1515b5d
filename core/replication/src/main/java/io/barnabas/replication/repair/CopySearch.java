package io.barnabas.replication.repair;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.integrity.Corruption;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.integrity.SegmentPatch.Place;
import io.barnabas.log.integrity.SegmentPatch.Range;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Asks the other replicas, the leader first, for what is damaged in this one. It reads all of that
 * before anything here is changed. To be used once, on the partition's shard.
 */
final class CopySearch {
  private final ReplicaWorld world;
  private final Assignment assignment;
  private final Own own;
  private final BooleanSupplier isWanted;
  private final Lane lane;
  private boolean hasLeaderAnswered;
  private int lacking;

  /** Of the latest response in a pass. Passes do not overlap. */
  private ErrorCode passError = ErrorCode.NONE;

  /**
   * This replica's log.
   *
   * @param isSound whether it has opened, and is intact but for a segment
   * @param mayPatch false for a compacted one: segments that replicas have compacted at different
   *     times don't fit together, and deleted keys could come back
   */
  record Own(
      LogIdentity identity,
      Corruption corruption,
      boolean isSound,
      LeaderEpochs epochs,
      long startOffset,
      long endOffset,
      long highWatermark,
      long segmentBytes,
      boolean mayPatch) {}

  sealed interface Result {
    /** A peer has exactly the batches that belong into the range. */
    record Patchable(int peer, Range range, long addedBytes) implements Result {}

    /** A complete replica serves the range, but only its whole log can replace this one. */
    record Replaceable() implements Result {}

    /** The leader has deleted the missing start too, or every peer lacks it. */
    record StartIsGone() implements Result {}

    /** Nobody who answered has a better copy. */
    record NotFound(boolean hasLeaderAnswered) implements Result {}
  }

  CopySearch(ReplicaWorld world, Assignment assignment, Own own, BooleanSupplier isWanted) {
    this.world = world;
    this.assignment = assignment;
    this.own = own;
    this.isWanted = isWanted;
    this.lane =
        world
            .shard()
            .disk()
            .of(own.identity().directory())
            .lane(own.identity().topicPartition().hashCode());
  }

  /** Never fails. */
  CompletionStage<Result> run() {
    List<Integer> peers =
        assignment.replicas().stream()
            .filter(id -> id != world.brokers().self())
            .sorted(Comparator.comparing(id -> id != assignment.leader()))
            .toList();
    Path folder = own.identity().folder();
    return lane.submit(
            volume -> SegmentPatch.rangeOf(volume, folder, own.corruption(), own.endOffset()))
        .thenCompose(
            range ->
                range.map(it -> askEach(peers, it)).orElseGet(() -> askForAll(assignment.leader())))
        .exceptionally(recovery(_ -> new Result.NotFound(hasLeaderAnswered)));
  }

  /** A whole log is given up only for one that was read to its end. */
  private CompletionStage<Result> askForAll(int peer) {
    CompletionStage<ErrorCode> read =
        own.isSound()
            ? pass(peer, patchOf(allFrom(own.startOffset()), false))
            : CompletableFuture.completedStage(ErrorCode.OFFSET_OUT_OF_RANGE);
    return read.thenCompose(
            error ->
                error == ErrorCode.OFFSET_OUT_OF_RANGE
                    ? readFromItsStart(peer)
                    : CompletableFuture.completedStage(error))
        .thenApply(
            error ->
                serves(error) ? new Result.Replaceable() : new Result.NotFound(hasLeaderAnswered));
  }

  private CompletionStage<ErrorCode> readFromItsStart(int peer) {
    return fetch(peer, own.highWatermark(), CompletableFuture::completedStage)
        .thenCompose(
            answer ->
                errorOf(peer, answer) == ErrorCode.NONE
                    ? pass(peer, patchOf(allFrom(answer.logStartOffset()), false))
                    : CompletableFuture.completedStage(errorOf(peer, answer)));
  }

  private Range allFrom(long offset) {
    return new Range(offset, own.endOffset(), 0, Place.LAST);
  }

  /** Kafka wants the right to read the topic for such a fetch, which a follower may lack. */
  private static boolean serves(ErrorCode error) {
    return error == ErrorCode.NONE
        || error == ErrorCode.OFFSET_OUT_OF_RANGE
        || error == ErrorCode.TOPIC_AUTHORIZATION_FAILED;
  }

  private CompletionStage<Result> askEach(List<Integer> peers, Range range) {
    if (peers.isEmpty()) {
      boolean isGone =
          range.place() == Place.BEFORE_START && lacking == assignment.replicas().size() - 1;
      return CompletableFuture.completedStage(
          isGone ? new Result.StartIsGone() : new Result.NotFound(hasLeaderAnswered));
    }
    return ask(peers.getFirst(), range)
        .exceptionally(recovery(_ -> Optional.empty()))
        .thenCompose(
            found ->
                found
                    .map(
                        it ->
                            it instanceof Result.Replaceable
                                ? askForAll(peers.getFirst())
                                : CompletableFuture.completedStage(it))
                    .orElseGet(() -> askEach(peers.subList(1, peers.size()), range)));
  }

  private CompletionStage<Optional<Result>> ask(int peer, Range range) {
    SegmentPatch trial = patchOf(range, false);
    return pass(peer, trial)
        .thenCompose(
            error ->
                error == ErrorCode.OFFSET_OUT_OF_RANGE && range.place() == Place.BEFORE_START
                    ? askFromItsStart(peer, range)
                    : CompletableFuture.completedStage(judge(peer, range, trial, error)));
  }

  /** Retention may have gone on there. Only a peer of this release tells if it ends earlier. */
  private CompletionStage<Optional<Result>> askFromItsStart(int peer, Range range) {
    return fetch(peer, range.end(), CompletableFuture::completedStage)
        .thenCompose(
            answer ->
                answer.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()
                    ? fetch(peer, Long.MAX_VALUE, CompletableFuture::completedStage)
                    : CompletableFuture.completedStage(answer))
        .thenCompose(
            answer -> {
              long start = answer.logStartOffset();
              if (answer.errorCode() == 0 && start > range.start() && start < range.end()) {
                return ask(peer, range.from(start));
              }
              lacking++;
              return CompletableFuture.completedStage(
                  Optional.<Result>of(new Result.StartIsGone())
                      .filter(_ -> peer == assignment.leader()));
            });
  }

  private Optional<Result> judge(int peer, Range range, SegmentPatch trial, ErrorCode error) {
    boolean isLeader = peer == assignment.leader();
    long exact = trial.exactOffset();
    // The end that was never committed may differ from the leader's, and would be truncated anyway.
    boolean hasCommitted =
        isLeader
            && range.place() == Place.LAST
            && exact > range.start()
            && exact >= own.highWatermark();
    if (error == ErrorCode.NONE && own.mayPatch() && (exact >= range.end() || hasCommitted)) {
      return Optional.of(new Result.Patchable(peer, range.upTo(exact), trial.addedBytes()));
    }
    boolean wouldLead =
        assignment.leader() == world.brokers().self() && assignment.isr().contains(peer);
    // It has all that is committed, and can never catch up with a log that begins behind its end.
    boolean isStranded =
        assignment.leader() == world.brokers().self()
            && assignment.eligibility().eligible().contains(peer)
            && range.place() == Place.BEFORE_START
            && error == ErrorCode.NONE
            && trial.nextOffset() > range.start()
            && trial.nextOffset() < range.end();
    if (serves(error) && (isLeader || wouldLead || isStranded)) {
      return Optional.of(new Result.Replaceable());
    }
    if (error == ErrorCode.CORRUPT_MESSAGE
        || (error == ErrorCode.NONE && trial.nextOffset() < range.end())) {
      lacking++;
    }
    return Optional.empty();
  }

  /** Writes what a peer was found to have into the closed log. Fails if that has changed. */
  CompletionStage<Boolean> patch(Result.Patchable found) {
    SegmentPatch patch = patchOf(found.range(), true);
    return pass(found.peer(), patch).thenCompose(_ -> onLane(FileChange.work(patch::finish)));
  }

  private SegmentPatch patchOf(Range range, boolean writes) {
    return new SegmentPatch(
        own.identity().folder(), range, own.epochs(), own.segmentBytes(), writes);
  }

  /** Completes with the error that has ended it. */
  private CompletionStage<ErrorCode> pass(int peer, SegmentPatch patch) {
    return Stages.repeat(
            world.shard(), () -> fetch(peer, patch.nextOffset(), it -> take(peer, patch, it)))
        .thenApply(_ -> passError)
        .exceptionallyCompose(recovery(CopySearch::unlessCorrupt));
  }

  /** Kafka sends what it has. */
  private static CompletionStage<ErrorCode> unlessCorrupt(Throwable failure) {
    return Corruption.in(failure).isPresent()
        ? CompletableFuture.completedStage(ErrorCode.CORRUPT_MESSAGE)
        : CompletableFuture.failedStage(failure);
  }

  private CompletionStage<Boolean> take(int peer, SegmentPatch patch, PartitionData answer) {
    passError = errorOf(peer, answer);
    if (passError != ErrorCode.NONE || answer.records() == null) {
      return CompletableFuture.completedStage(false);
    }
    ByteBuffer batches = answer.records().bytes().slice();
    return onLane(volume -> patch.take(volume, batches));
  }

  private <T> CompletionStage<T> onLane(DiskWork<T> work) {
    return isWanted.getAsBoolean()
        ? lane.submit(work)
        : CompletableFuture.failedStage(new IOException("the repair was given up"));
  }

  private ErrorCode errorOf(int peer, PartitionData answer) {
    ErrorCode error =
        Objects.requireNonNullElse(
            ErrorCode.forCode(answer.errorCode()), ErrorCode.UNKNOWN_SERVER_ERROR);
    hasLeaderAnswered |=
        peer == assignment.leader()
            && (error == ErrorCode.NONE
                || error == ErrorCode.CORRUPT_MESSAGE
                || error == ErrorCode.KAFKA_STORAGE_ERROR);
    return error;
  }

  /** Only the leader is told its epoch, and confirms it: more is believed of it than of others. */
  private <T> CompletionStage<T> fetch(
      int peer, long offset, Function<PartitionData, CompletionStage<T>> use) {
    int epoch = peer == assignment.leader() ? assignment.leaderEpoch() : -1;
    return world.fetches().read(peer, Reader.REPAIR, wanted(epoch, offset), use);
  }

  /** Tells a leader that compares logs not to wait for this one, which can't fetch. */
  void reportEmpty() {
    int self = world.brokers().self();
    Stages.watch(
        world
            .fetches()
            .read(
                assignment.leader(),
                Reader.follower(self, world.brokers().epochOf(self)),
                wanted(assignment.leaderEpoch(), 0).upTo(1),
                CompletableFuture::completedStage));
  }

  private FetchPartition wanted(int leaderEpoch, long offset) {
    LogIdentity log = own.identity();
    FetchKey key = new FetchKey(log.topicId(), "", log.topicPartition().partition());
    return new FetchPartition(key, leaderEpoch, offset, -1, -1, Integer.MAX_VALUE);
  }
}
