package io.barnabas.replication.repair;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.integrity.SegmentPatch.Place;
import io.barnabas.log.integrity.SegmentPatch.Range;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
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
 * Searches the other replicas, leader first, for an intact copy of this replica's corrupt range.
 * The whole range is read before any local file is changed. Use an instance only once, on the
 * partition's shard.
 */
final class CopySearch {
  private final ReplicaWorld world;
  private final Assignment assignment;
  private final Own own;
  private final BooleanSupplier isWanted;
  private final Lane lane;
  private boolean hasLeaderAnswered;
  private int lacking;

  /** The error code of the latest response in the current pass. Passes do not overlap. */
  private ErrorCode passError = ErrorCode.NONE;

  /**
   * This replica's log.
   *
   * @param isSound whether the log has opened, and is intact except for a segment
   * @param mayPatch false for a compacted log, because mixing segments that replicas compacted at
   *     different times could bring deleted keys back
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
    /** A peer has exactly the batches that belong in the range. */
    record Patchable(int peer, Range range, long addedBytes) implements Result {}

    /** A complete replica has the range, but this log can only be replaced as a whole. */
    record Replaceable() implements Result {}

    /** The leader has deleted the missing start too, or every peer lacks it. */
    record StartIsGone() implements Result {}

    /** No replica that responded has a better copy. */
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

  /** Runs the search. The stage never fails. */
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

  /** Reads the peer's whole log first, so that this log is replaced only by a readable copy. */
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

  /**
   * Tolerates an authorization error: a Kafka peer requires topic Read permission for this fetch,
   * which a follower may lack.
   */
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

  /**
   * Retries from the peer's log start offset, which retention may have advanced. If the peer's log
   * ends within the range, a fetch at {@code Long.MAX_VALUE} queries that offset; Kafka does not
   * support this.
   */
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
    // The uncommitted tail need not match the leader's, because it would be truncated anyway.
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
    // Such a peer has all committed records, but can never catch up with this log, which starts
    // after the peer's log ends.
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

  /** Writes a peer's batches into the closed log. Fails if they have changed since the search. */
  CompletionStage<Boolean> patch(Result.Patchable found) {
    SegmentPatch patch = patchOf(found.range(), true);
    return pass(found.peer(), patch).thenCompose(_ -> onLane(FileChange.work(patch::finish)));
  }

  private SegmentPatch patchOf(Range range, boolean writes) {
    return new SegmentPatch(
        own.identity().folder(), range, own.epochs(), own.segmentBytes(), writes);
  }

  /** Fetches the patch's range, and completes with the error code that ended the pass. */
  private CompletionStage<ErrorCode> pass(int peer, SegmentPatch patch) {
    return Stages.repeat(
            world.shard(), () -> fetch(peer, patch.nextOffset(), it -> take(peer, patch, it)))
        .thenApply(_ -> passError)
        .exceptionallyCompose(recovery(CopySearch::unlessCorrupt));
  }

  /** Maps locally detected corruption to CORRUPT_MESSAGE, as a Kafka peer sends unverified data. */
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
        : CompletableFuture.failedStage(new IOException("the repair was cancelled"));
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

  /**
   * Sends the leader epoch only to the leader, which must confirm it because the leader's response
   * is trusted more than those of other peers.
   */
  private <T> CompletionStage<T> fetch(
      int peer, long offset, Function<PartitionData, CompletionStage<T>> use) {
    int epoch = peer == assignment.leader() ? assignment.leaderEpoch() : -1;
    return world.fetches().read(peer, Reader.REPAIR, wanted(epoch, offset), use);
  }

  /**
   * Reports an empty log, so that a leader comparing logs does not wait for this replica's fetch.
   */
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
