package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.FutureReplica;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition on its shard, from its first opening to its removal. While it is being opened,
 * questions wait. While its disk fails they are refused, and it is tried again from time to time,
 * so that a disk which has room again needs no restart.
 */
final class HostedPartition implements PartitionMover.Host, Replica.Owner {
  private static final Logger log = LoggerFactory.getLogger(HostedPartition.class);
  private static final long FIRST_RETRY_MS = 1_000;
  private static final long MAX_RETRY_MS = 30_000;

  private final Shard shard;
  private final ReplicaWorld world;
  private PartitionPlace place;
  private ShardAllowance room;
  private final Owner owner;
  private final WaitingQuestions questions = new WaitingQuestions();
  private ReplicaTerms terms;
  private CompletableFuture<Replica> opening = new CompletableFuture<>();
  private @Nullable Replica replica;
  private @Nullable PartitionMover mover;
  private @Nullable MoveOrder wantedMove;
  private boolean heldBack;
  private @Nullable RefusedException refusal;
  private long retryMs = FIRST_RETRY_MS;
  private boolean begun;
  private boolean ended;

  /** Is told what happens to the partition, on its shard. */
  interface Owner {
    /** This broker is to lead the partition; its log may not be open yet. */
    void onElected(TopicPartition partition);

    /** This broker leads the partition from now on. */
    void onLed(PartitionLeader leader);

    /** This broker leads the partition no more. */
    void onDeposed(TopicPartition partition);

    /** A log was cut: completes when the checkpoints in its directory know that. */
    CompletionStage<Void> onCut(Path directory);

    /** The log start offset has moved, which is to be remembered. */
    void onLogStartOffset();

    /** Something in a log directory has failed. */
    void onStorageFailure(Path directory);

    /** The log is in another directory than it was. */
    void onMoved(LogIdentity from, LogIdentity to);

    ShardAllowance roomIn(Path directory);

    /** The journal of a log directory, null where there is none. */
    @Nullable ShardJournal journalIn(Path directory);

    /** What moves the log between directories. */
    PartitionMover mover(Replica replica, PartitionMover.Host host);
  }

  HostedPartition(ReplicaWorld world, PartitionPlace place, ReplicaTerms terms, Owner owner) {
    this.shard = world.shard();
    this.world = world;
    this.place = place;
    this.terms = terms;
    this.owner = owner;
    this.room = owner.roomIn(place.identity().directory());
  }

  TopicPartition topicPartition() {
    return place.identity().topicPartition();
  }

  CheckpointedOffsets offsets() {
    return replica != null
        ? CheckpointedOffsets.of(replica.log())
        : CheckpointedOffsets.before(place);
  }

  /** Whether the log is open, or can't be opened for now. */
  boolean isSettled() {
    return replica != null || opening.isDone();
  }

  /** The log, once it is open. */
  Optional<PartitionLog> log() {
    return Optional.ofNullable(replica).map(Replica::log);
  }

  /** The replica's part, once the log is open. */
  Optional<Role> role() {
    return Optional.ofNullable(replica).map(Replica::role);
  }

  /** The leader, if that is this broker, once the log is open. */
  Optional<PartitionLeader> leader() {
    return Optional.ofNullable(replica).map(Replica::leader);
  }

  /** Whether this broker is to lead. */
  boolean isElected() {
    return terms.assignment().leader() == world.brokers().self();
  }

  <R> CompletionStage<R> ask(PartitionQuestion<R> question) {
    if (heldBack) {
      return refusal == null ? questions.add(question) : CompletableFuture.failedStage(refusal);
    }
    if (replica != null) {
      return question.attempt(replica.role());
    }
    // One that is done without a replica has failed.
    return opening.isDone() ? opening.thenCompose(_ -> ask(question)) : questions.add(question);
  }

  /** Asks for what a producer wants to append, if there is room for it. */
  <R> CompletionStage<R> askToAppend(long bytes, PartitionQuestion<R> question) {
    return room.take(bytes)
        ? ask(question)
        : CompletableFuture.failedStage(
            new RefusedException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                identity().directory()
                    + " has no room beyond log.disk.reserve.bytes: make room, or wait for retention"));
  }

  LogIdentity identity() {
    return place.identity();
  }

  /** Begins to open the log, unless that has begun or the partition has ended. */
  void open() {
    if (!begun) {
      load();
    }
  }

  private void load() {
    if (ended) {
      return;
    }
    begun = true;
    if (room.hasFailed()) {
      onOpened(null, new IOException(identity().directory() + " can't be used"));
      return;
    }
    Replica.open(world, place.identity(), place.start(), place.highWatermark(), terms, this)
        .whenComplete(this::onOpened);
  }

  private void onOpened(@Nullable Replica opened, @Nullable Throwable failure) {
    if (opened != null) {
      replica = opened;
      mover = owner.mover(opened, this);
      retryMs = FIRST_RETRY_MS;
      opened.apply(terms);
      questions.ask(opened.role());
      opening.complete(opened);
      if (!ended) {
        PartitionLeader leader = opened.leader();
        if (leader != null) {
          owner.onLed(leader);
        }
        beginWantedMove();
      }
      return;
    }
    log.error(
        "Partition {} can't be opened; trying again in {} ms", topicPartition(), retryMs, failure);
    RefusedException cantBeOpened = storageError(failure);
    questions.refuse(cantBeOpened);
    opening.completeExceptionally(cantBeOpened);
    owner.onStorageFailure(identity().directory());
    retryLater(this::openAgain);
  }

  /** Moves the log to another directory, when it is open. */
  void move(MoveOrder order) {
    wantedMove = order;
    beginWantedMove();
  }

  private void beginWantedMove() {
    if (mover != null && wantedMove != null) {
      MoveOrder order = wantedMove;
      wantedMove = null;
      mover.move(order);
    }
  }

  /** The copy of the log in the directory that it is being moved to. */
  Optional<FutureReplica> future() {
    return mover == null ? Optional.empty() : mover.future();
  }

  @Override
  public boolean takeRoom(long bytes) {
    return room.take(bytes);
  }

  @Override
  public ShardAllowance roomIn(Path directory) {
    return owner.roomIn(directory);
  }

  @Override
  public void holdBack() {
    heldBack = true;
    if (replica != null) {
      replica.holdBack(true);
    }
  }

  @Override
  public void resume() {
    heldBack = false;
    refusal = null;
    if (replica != null && !ended) {
      replica.holdBack(false);
      questions.ask(replica.role());
    }
  }

  @Override
  public void refuse(Throwable why) {
    log.error("Partition {} can't be moved, nor opened: {}", topicPartition(), why.toString());
    refusal = storageError(why);
    questions.refuse(refusal);
  }

  @Override
  public @Nullable ShardJournal journalIn(Path directory) {
    return owner.journalIn(directory);
  }

  @Override
  public void onMoved(PartitionPlace newPlace) {
    LogIdentity from = place.identity();
    place = newPlace;
    room = owner.roomIn(newPlace.identity().directory());
    owner.onMoved(from, newPlace.identity());
  }

  @Override
  public @Nullable ShardJournal journal() {
    return journalIn(identity().directory());
  }

  /** A copy of what was cut off would outlive it. */
  @Override
  public CompletionStage<Void> onCut() {
    if (mover != null) {
      mover.beginAgain();
    }
    return owner.onCut(identity().directory());
  }

  @Override
  public void onRole(Replica changed) {
    if (replica == null || ended) {
      return;
    }
    owner.onDeposed(topicPartition());
    PartitionLeader leader = changed.leader();
    if (leader != null) {
      owner.onElected(topicPartition());
      owner.onLed(leader);
    }
  }

  private static RefusedException storageError(@Nullable Throwable failure) {
    return new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, String.valueOf(failure));
  }

  private void openAgain() {
    opening = new CompletableFuture<>();
    load();
  }

  private void retryLater(Runnable attempt) {
    shard
        .timers()
        .schedule(
            retryMs,
            () -> {
              if (!ended) {
                attempt.run();
              }
            });
    retryMs = Math.min(MAX_RETRY_MS, retryMs * 2);
  }

  @Override
  public void onLogStartOffset(PartitionLog moved, long logStartOffset) {
    owner.onLogStartOffset();
  }

  @Override
  public void onStorageFailure(PartitionLog failed, LogException.StorageFailure failure) {
    log.error(
        "Partition {} is offline: its disk failed ({}); trying again in {} ms",
        topicPartition(),
        failure.getMessage(),
        retryMs);
    role().ifPresent(role -> role.release(failure));
    owner.onStorageFailure(identity().directory());
    retryLater(() -> reopen(failed));
  }

  /** The directory of the log can't be used any more. */
  void takeOffline(IOException cause) {
    if (replica != null && replica.log().unavailable().isEmpty()) {
      replica.log().takeOffline(cause);
    }
  }

  /**
   * A directory that fails may be an empty one, of a disk that is not mounted: it is left alone.
   */
  private void reopen(PartitionLog failed) {
    if (room.hasFailed()) {
      retryMs = FIRST_RETRY_MS;
      retryLater(() -> reopen(failed));
      return;
    }
    failed
        .reopen()
        .whenComplete(
            (_, failure) -> {
              if (failure == null) {
                log.info("Partition {} is online again", topicPartition());
                retryMs = FIRST_RETRY_MS;
              } else {
                retryLater(() -> reopen(failed));
              }
            });
  }

  /** Takes changed terms over, which may be another role. */
  void apply(ReplicaTerms newTerms) {
    boolean wasElected = isElected();
    terms = newTerms;
    if (replica != null) {
      replica.apply(newTerms);
    } else if (isElected() != wasElected) {
      if (wasElected) {
        owner.onDeposed(topicPartition());
      } else {
        owner.onElected(topicPartition());
      }
    }
  }

  /** Closes the log, in order if its state allows that. */
  CompletionStage<ClosedPartition> close() {
    ended = true;
    return afterMove(PartitionMover::endForShutdown)
        .thenCompose(_ -> closeLog())
        .thenApply(inOrder -> new ClosedPartition(offsets(), inOrder));
  }

  private CompletionStage<Void> afterMove(Function<PartitionMover, CompletionStage<Void>> ending) {
    return mover == null ? CompletableFuture.completedStage(null) : ending.apply(mover);
  }

  private CompletionStage<Boolean> closeLog() {
    return end(
        "the broker is shutting down", HostedPartition::close, CompletableFuture::failedStage);
  }

  /** A log that has failed is let go, but what it leaves is not to be believed. */
  private static CompletionStage<Void> close(PartitionLog closed) {
    Optional<LogException> failure = closed.unavailable();
    return failure.isEmpty()
        ? closed.close().exceptionallyCompose(error -> letGo(closed, error))
        : letGo(closed, failure.get());
  }

  private static CompletionStage<Void> letGo(PartitionLog failed, Throwable why) {
    return failed.close().thenCompose(_ -> CompletableFuture.failedStage(why));
  }

  /** Deletes the log and its files; completes with whether that went well. */
  CompletionStage<Boolean> delete() {
    ended = true;
    return afterMove(PartitionMover::endForDeletion)
        .thenCompose(
            _ -> end("the partition is deleted", PartitionLog::delete, this::deleteFolder));
  }

  /** A log that could not be opened is not to be in the way of the next one. */
  private CompletionStage<Void> deleteFolder(Throwable why) {
    return PartitionLog.deleteUnopened(shard, identity(), journal());
  }

  /**
   * @param unopened what to do where the log could not be opened
   */
  private CompletionStage<Boolean> end(
      String why, LogEnding ending, Function<Throwable, CompletionStage<Void>> unopened) {
    RefusedException goodbye = new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, why);
    if (!begun || replica != null) {
      questions.refuse(goodbye);
    }
    if (!begun) {
      return CompletableFuture.completedStage(true);
    }
    return opening
        .handle(
            (opened, failure) ->
                opened == null
                    ? unopened.apply(failure)
                    : opened.end(goodbye).thenCompose(_ -> ending.end(opened.log())))
        .thenCompose(ended -> ended)
        .handle((_, failure) -> endedInOrder(failure));
  }

  private boolean endedInOrder(@Nullable Throwable failure) {
    if (failure != null) {
      log.warn("Partition {} did not end in order: {}", topicPartition(), String.valueOf(failure));
    }
    return failure == null;
  }

  private interface LogEnding {
    CompletionStage<Void> end(PartitionLog ended);
  }
}
