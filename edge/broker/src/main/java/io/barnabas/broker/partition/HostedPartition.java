package io.barnabas.broker.partition;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Shard;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.integrity.LogIntegrity;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.Role;
import io.barnabas.replication.repair.LogEnd;
import io.barnabas.replication.repair.ReplicaRepair;
import java.io.IOException;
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
final class HostedPartition implements Replica.Owner, ReplicaRepair.Host {
  private static final Logger log = LoggerFactory.getLogger(HostedPartition.class);

  private final Shard shard;
  private final ReplicaWorld world;
  private PartitionPlace place;
  private ShardAllowance room;
  private final PartitionOwner owner;
  private final WaitingQuestions questions = new WaitingQuestions();
  private ReplicaTerms terms;
  private CompletableFuture<Replica> opening = new CompletableFuture<>();
  private @Nullable Replica replica;
  private final HostedMove move;
  private final Retries retries;
  private final PartitionHealth health;
  private @Nullable Quarantine quarantine;
  private LeaderEpochs unopenedEpochs = new LeaderEpochs();
  private boolean begun;
  private boolean ended;

  HostedPartition(
      ReplicaWorld world, PartitionPlace place, ReplicaTerms terms, PartitionOwner owner) {
    this.shard = world.shard();
    this.world = world;
    this.place = place;
    this.terms = terms;
    this.owner = owner;
    this.room = owner.roomIn(place.identity().directory());
    this.move = new HostedMove(owner, questions, this::onMoved);
    this.retries = new Retries(shard.timers());
    this.health = new PartitionHealth(this, world, terms.assignment(), owner.faults());
    health.suspect(place.loss());
  }

  PartitionHealth health() {
    return health;
  }

  TopicPartition topicPartition() {
    return place.identity().topicPartition();
  }

  CheckpointedOffsets offsets() {
    return replica != null && !health.repair().isInDoubt()
        ? CheckpointedOffsets.of(replica.log())
        : CheckpointedOffsets.before(place);
  }

  @Override
  public boolean isSettled() {
    return replica != null || opening.isDone();
  }

  @Override
  public Optional<PartitionLog> log() {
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
    question.introduceTo(health.repair());
    Optional<RefusedException> offline = health.refusal();
    if (offline.isPresent()) {
      return CompletableFuture.failedStage(offline.get());
    }
    if (move.holdsBack()) {
      return move.hold(question);
    }
    if (replica != null) {
      return question.attempt(replica.role());
    }
    // One that is done without a replica has failed.
    return opening.isDone() ? opening.thenCompose(_ -> ask(question)) : questions.add(question);
  }

  /** Asks for what a producer wants to append, if there is room for it. */
  <R> CompletionStage<R> askToAppend(long bytes, PartitionQuestion<R> question) {
    return takeAllowance(bytes)
        ? ask(question)
        : CompletableFuture.failedStage(
            new RefusedException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                identity().directory()
                    + " has no room beyond log.disk.reserve.bytes: make room, or wait for retention"));
  }

  @Override
  public LogIdentity identity() {
    return place.identity();
  }

  /** Begins to open the log, unless that has begun or the partition has ended. */
  void open() {
    if (!begun && !ended) {
      load();
    }
  }

  private void load() {
    begun = true;
    if (room.hasFailed()) {
      onOpened(null, new IOException(identity().directory() + " can't be used"));
      return;
    }
    prepare()
        .thenCompose(
            start ->
                Replica.open(
                    world, identity(), start, place.highWatermark(), health.allowed(terms), this))
        .exceptionallyCompose(
            failure ->
                onLoadFailed(failure).thenCompose(_ -> CompletableFuture.failedStage(failure)))
        .whenComplete(this::onOpened);
  }

  /**
   * A corrupt log is compared with the other replicas. An only replica waits for the operator, for
   * any length of time.
   */
  private CompletionStage<Void> onLoadFailed(Throwable failure) {
    if (LogIntegrity.corruptionIn(failure).isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    ShardJournal journal = journal();
    return journal != null && terms.assignment().replicas().size() == 1
        ? journal.spill(identity(), place.start())
        : place.readEpochs(shard).thenAccept(epochs -> unopenedEpochs = epochs);
  }

  /** The checkpoints forget a quarantined log only when it is out of the way. */
  private CompletionStage<StartPoint> prepare() {
    if (quarantine == null) {
      return place.confirmedStart(shard);
    }
    return shard
        .disk()
        .lane(shard.index())
        .submit(FileChange.work(quarantine))
        .thenRun(
            () -> {
              quarantine = null;
              place = PartitionPlace.fresh(identity());
            })
        .thenCompose(_ -> onCut())
        .thenApply(_ -> place.start());
  }

  @Override
  public void replaceLog(Quarantine wanted) {
    PartitionEnding old = ending("the replica is being repaired");
    CompletionStage<Void> unmoved = move.end(PartitionMover::endForDeletion);
    retries.reset();
    replica = null;

    opening = new CompletableFuture<>();
    unmoved
        .thenCompose(_ -> old.discard(journal()))
        .thenRun(
            () -> {
              quarantine = new Quarantine(identity(), wanted.reason(), wanted.timeMs());
              load();
            });
  }

  @Override
  public LogEnd knownEnd() {
    return LogEnd.of(unopenedEpochs, place.knownEndOffset(journal()));
  }

  private void onOpened(@Nullable Replica opened, @Nullable Throwable failure) {
    if (opened != null) {
      health.onOpened(opened.log(), place);
      opened.apply(health.allowed(terms));
      replica = opened;

      retries.reset();
      questions.ask(opened.role());
      opening.complete(opened);
      if (!ended) {
        PartitionLeader leader = opened.leader();
        if (leader != null) {
          owner.onLed(leader);
        }
        move.onOpened(opened);
        onHealthChanged();
      }
      return;
    }
    log.error(
        "Partition {} can't be opened; trying again in {} ms: {}",
        topicPartition(),
        retries.pauseMs(),
        String.valueOf(failure));
    RefusedException cantBeOpened = storageError(failure);
    questions.refuse(cantBeOpened);
    opening.completeExceptionally(cantBeOpened);
    owner.onStorageFailure(identity().directory());
    retries.later(this::openAgain);
    health.onNotOpened(failure);
    onHealthChanged();
  }

  HostedMove move() {
    return move;
  }

  @Override
  public boolean takeRoom(long bytes) {
    return mayUseReserve() || takeAllowance(bytes);
  }

  private boolean mayUseReserve() {
    return InternalTopics.contains(topicPartition().topic()) && !terms.isArriving();
  }

  private boolean takeAllowance(long bytes) {
    boolean isTaken = room.take(bytes);
    if (!isTaken && !mayUseReserve()) {
      health.disk().onNoRoom(bytes);
      health.publish();
    }
    return isTaken;
  }

  /** Takes note of the room on the disk, and goes on with a repair. */
  void check() {
    health.disk().noteRoom(mayUseReserve() ? Long.MAX_VALUE : room.leftBytes());
    health.publish();
    health.repair().review();
  }

  private void onMoved(PartitionPlace newPlace) {
    LogIdentity from = place.identity();
    place = newPlace;
    room = owner.roomIn(newPlace.identity().directory());
    owner.onMoved(from, newPlace.identity());
  }

  @Override
  public @Nullable ShardJournal journal() {
    return owner.journalIn(identity().directory());
  }

  @Override
  public CompletionStage<Void> onCut() {
    move.onTruncated();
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

  @Override
  public void onCorruption(PartitionLog corrupt, String finding) {
    health.onCorruption(finding);
    onHealthChanged();
  }

  @Override
  public void onReadFailure(PartitionLog unreadable, Throwable failure) {
    health.onReadFailure(failure);
    owner.onStorageFailure(identity().directory());
    onHealthChanged();
  }

  @Override
  public boolean isReplaceable() {
    return health.repair().isReplaceable();
  }

  @Override
  public boolean mayTruncateCommitted(long offset) {
    boolean may = health.mayTruncateCommitted(offset, offsets().highWatermark());
    onHealthChanged();
    return may;
  }

  @Override
  public boolean mayHaveLostStart() {
    return health.repair().mayHaveLostStart();
  }

  @Override
  public void onReplicated(int bytes) {
    owner.replicated().add(bytes, terms.isArriving());
  }

  Optional<ReplicaStatus> status() {
    return role().map(role -> new ReplicaStatus(role, terms));
  }

  @Override
  public void onCaughtUp() {
    health.repair().onCaughtUp();
  }

  @Override
  public void onHealthChanged() {
    if (ended) {
      return;
    }
    if (replica != null) {
      replica.apply(health.allowed(terms));
    }
    health.publish();
    health.repair().review();
  }

  @Override
  public void onLogStartOffset(PartitionLog moved, long logStartOffset) {
    owner.onLogStartOffset();
  }

  @Override
  public void onStorageFailure(PartitionLog failed, LogException.StorageFailure failure) {
    if (replica == null || ended) {
      return;
    }
    log.error(
        "Partition {} is offline: its disk failed ({}); trying again in {} ms",
        topicPartition(),
        failure.getMessage(),
        retries.pauseMs());
    role().ifPresent(role -> role.release(failure));
    owner.onStorageFailure(identity().directory());
    retries.later(() -> reopen(failed));
    health.disk().onFailed("its disk has failed");
    onHealthChanged();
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
      retries.reset();
      retries.later(() -> reopen(failed));
      return;
    }
    failed
        .reopen()
        .whenComplete(
            (_, failure) -> {
              if (!log().equals(Optional.of(failed))) {
                return;
              }
              if (failure == null) {
                log.info("Partition {} is online again", topicPartition());
                retries.reset();
                health.onReopened();
              } else {
                retries.later(() -> reopen(failed));
                health.onNotOpened(failure);
              }
              onHealthChanged();
            });
  }

  /** Takes changed terms over, which may be another role. */
  void apply(ReplicaTerms newTerms) {
    boolean wasElected = isElected();
    terms = newTerms;
    health.apply(newTerms.assignment());
    if (replica == null && isElected() != wasElected) {
      if (wasElected) {
        owner.onDeposed(topicPartition());
      } else {
        owner.onElected(topicPartition());
      }
    }
    onHealthChanged();
  }

  /** Closes the log, in order if its state allows that. */
  CompletionStage<ClosedPartition> close() {
    return end(
            PartitionMover::endForShutdown, "the broker is shutting down", PartitionEnding::close)
        .thenApply(inOrder -> new ClosedPartition(offsets(), inOrder));
  }

  /** Deletes the log and its files; completes with whether that went well. */
  CompletionStage<Boolean> delete() {
    health.forget();
    return end(
        PartitionMover::endForDeletion,
        "the partition is deleted",
        ending -> ending.delete(shard, journal()));
  }

  private CompletionStage<Boolean> end(
      Function<PartitionMover, CompletionStage<Void>> endMove,
      String why,
      Function<PartitionEnding, CompletionStage<Boolean>> endLog) {
    ended = true;
    retries.end();
    return move.end(endMove)
        .thenApply(_ -> ending(why))
        .thenCompose(
            ending -> begun ? endLog.apply(ending) : CompletableFuture.completedStage(true));
  }

  private PartitionEnding ending(String why) {
    RefusedException goodbye = new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, why);
    if (!begun || replica != null) {
      questions.refuse(goodbye);
    }
    return new PartitionEnding(identity(), opening, goodbye);
  }
}
