package io.barnabas.broker.partition;

import io.barnabas.environment.Stages;
import io.barnabas.log.LogConfig.Retention;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.Inventory;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.FutureReplica;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.RemoteLog;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.Role;
import io.barnabas.replication.WholeLog;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.ReplicaLifecycle;
import io.barnabas.replication.repair.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a replica's life cycle with its shard, its log directory and moves between those. */
final class HostedPartition implements ReplicaLifecycle.Host, PartitionMover.Host {
  private static final Logger LOG = LoggerFactory.getLogger(HostedPartition.class);

  private final PartitionOwner owner;
  private final ReplicaLifecycle life;
  private final ActivePartitions.Entry activity;
  private final PartitionSpace space;
  private PendingWrites writes;
  private @Nullable PartitionMover mover;

  /** A move that waits for the log to open. */
  private @Nullable MoveOrder wanted;

  private long checkedOffset;
  private int stalledChecks;
  private boolean hasFault;
  private boolean hasSteppedBack;
  private boolean isHung;

  // Copies from the terms, so that a walk over all partitions reads no other object.
  private boolean isCompacted;
  private boolean hasPeers;

  HostedPartition(
      ReplicaWorld world, PartitionPlace place, ReplicaTerms terms, PartitionOwner owner) {
    this.owner = owner;
    this.activity = owner.active().new Entry(this);
    this.writes = owner.writesIn(place.identity().directory());
    this.life = new ReplicaLifecycle(world, place.stored(), place.loss(), terms, this);
    this.space = new PartitionSpace(owner, life);
    note(terms);
  }

  private void note(ReplicaTerms terms) {
    isCompacted = terms.logConfig().retention().compact();
    hasPeers = terms.assignment().replicas().size() > 1;
    activity.onUse();
  }

  ActivePartitions.Entry activity() {
    return activity;
  }

  boolean isCompacted() {
    return isCompacted;
  }

  boolean hasPeers() {
    return hasPeers;
  }

  boolean hasFault() {
    return hasFault;
  }

  /** Whether a check would find nothing to do. Coordinators append without asking here. */
  boolean isIdle() {
    PartitionLog log = log().orElse(null);
    return log != null
        && !hasFault
        && log.highWatermark() == log.logEndOffset()
        && !CoordinatorTopics.contains(topicPartition().topic());
  }

  <R> CompletionStage<R> ask(PartitionQuestion<R> question) {
    activity.onUse();
    return question.putTo(life);
  }

  PartitionSpace space() {
    return space;
  }

  ReplicaLifecycle life() {
    return life;
  }

  LogIdentity identity() {
    return life.identity();
  }

  TopicPartition topicPartition() {
    return identity().topicPartition();
  }

  CheckpointedOffsets offsets() {
    return CheckpointedOffsets.of(life.stored());
  }

  Optional<PartitionLog> log() {
    return life.replica().map(Replica::log);
  }

  Optional<Role> role() {
    return life.replica().map(Replica::role);
  }

  Optional<PartitionLeader> leader() {
    return life.replica().map(Replica::leader);
  }

  Optional<ReplicaStatus> status() {
    return role().map(role -> new ReplicaStatus(role, life.terms()));
  }

  /** Asks for what a producer wants to append, if there is room for it. */
  <R> CompletionStage<R> askToAppend(long bytes, PartitionQuestion<R> question) {
    return life.takeRoom(bytes)
        ? writes.append(this, bytes, question)
        : CompletableFuture.failedStage(
            new RefusedException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                identity().directory()
                    + (space.isFlooding(bytes)
                        ? " is almost full, and the rest above log.disk.reserve.bytes is kept for other topics: lower this topic's retention, or make room"
                        : " has no room beyond log.disk.reserve.bytes: make room, or wait for retention")));
  }

  /** Takes changed terms over. Listeners hear of an election before the log is open, too. */
  void apply(ReplicaTerms terms) {
    boolean wasElected = life.isElected();
    boolean wasOpen = life.replica().isPresent();
    Retention before = life.terms().logConfig().retention();
    note(terms);
    life.apply(terms);
    space.onTerms(before, terms.logConfig().retention());
    if (!wasOpen && life.isElected() != wasElected) {
      if (wasElected) {
        owner.onDeposed(topicPartition());
      } else {
        owner.onElected(topicPartition());
      }
    }
  }

  /**
   * Counts a check; returns for how many in a row an opening or a write has not completed. Checks
   * are counted, and not time: a process that was paused has no hung disk.
   */
  int countCheck() {
    PartitionLog log = log().orElse(null);
    boolean isStalled =
        log == null
            ? !life.isSettled()
            : !(log.unavailable().orElse(null) instanceof LogException.StorageFailure)
                && log.writtenOffset() == checkedOffset
                && log.logEndOffset() > checkedOffset;
    checkedOffset = log == null ? -1 : log.writtenOffset();
    stalledChecks = isStalled ? stalledChecks + 1 : 0;
    return stalledChecks;
  }

  void check(boolean hangs) {
    isHung = hangs;
    space.check();
    life.check(hangs);
    if (hasPeers) {
      leader().ifPresent(PartitionLeader::checkFollowers);
    }
  }

  boolean isHung() {
    return isHung;
  }

  /** Sends the clients away at once, those too whose writes wait for the disk. */
  void onDeposed(int leaderEpoch) {
    leader()
        .filter(it -> it.leaderEpoch() == leaderEpoch)
        .ifPresent(
            it -> {
              it.onDeposed();
              writes.abandon(this, 0);
            });
  }

  /**
   * A batch that waits for the disk and that all successors have is acknowledged, because a retry
   * could duplicate it.
   */
  void handOver(IsrChangeReason reason, boolean drains) {
    leader()
        .ifPresent(
            it ->
                Stages.onSuccess(
                    it.handOver().begin(reason, drains),
                    safeEnd -> safeEnd.ifPresent(offset -> writes.abandon(this, offset))));
  }

  /** Whether producers are to look for another leader. */
  boolean isHandedOver() {
    return hasSteppedBack || !life.isElected() || activity.isRemoved();
  }

  /** The directory of the log can't be used any more. */
  void takeOffline(IOException cause) {
    log().filter(log -> log.unavailable().isEmpty()).ifPresent(log -> log.takeOffline(cause));
  }

  /** That of the log, and that to which it is being moved. */
  List<Path> directories() {
    MoveOrder order = mover == null ? wanted : mover.order();
    Path own = identity().directory();
    return order == null ? List.of(own) : List.of(own, order.target().directory());
  }

  CompletionStage<ClosedPartition> close() {
    WholeLog intact =
        hasFault || future().isPresent() ? null : life.replica().map(Replica::whole).orElse(null);
    return life.close()
        .thenApply(
            isClean -> {
              owner.active().onClosed(folderOf(intact));
              return new ClosedPartition(offsets(), isClean);
            });
  }

  /** A broker without a bucket does not look for the remote log's checkpoint. */
  private Inventory.Folder folderOf(@Nullable WholeLog intact) {
    return intact == null || hasFault
        ? new Inventory.Folder(identity().folder(), null)
        : Inventory.Folder.of(
            intact.local(), !(intact instanceof RemoteLog remote) || remote.mayHaveCheckpoint());
  }

  /** Moves the log to another directory, when it is open. */
  void move(MoveOrder order) {
    wanted = mover == null ? order : null;
    if (mover != null) {
      mover.move(order);
    }
  }

  CompletionStage<Void> moveRecorded() {
    return mover == null ? Stages.done() : mover.recorded();
  }

  /** The copy of the log in the directory that it is being moved to. */
  Optional<FutureReplica> future() {
    return mover == null ? Optional.empty() : mover.future();
  }

  @Override
  public @Nullable ShardJournal journal() {
    return journalIn(identity().directory());
  }

  @Override
  public CompletionStage<Void> checkpoint() {
    if (mover != null) {
      mover.beginAgain(); // a copy of what was truncated would outlive it
    }
    return checkpointStart();
  }

  @Override
  public CompletionStage<Void> checkpointStart() {
    activity.onUse(); // the checkpoints ask no idle partition
    return owner.onCut(identity().directory());
  }

  @Override
  public boolean takeRoom(long bytes) {
    activity.onUse();
    return space.take(bytes);
  }

  @Override
  public long roomBytes() {
    return space.roomBytes();
  }

  @Override
  public boolean mayUseReserve() {
    return CoordinatorTopics.contains(topicPartition().topic()) && !life.terms().isArriving();
  }

  @Override
  public CompletionStage<Void> release(boolean isShutdown) {
    PartitionMover ending = mover;
    mover = null;
    if (ending == null) {
      return CompletableFuture.completedStage(null);
    }
    wanted = ending.order(); // for a log that opens again
    return isShutdown ? ending.endForShutdown() : ending.endForDeletion();
  }

  @Override
  public void onOpened(Replica replica) {
    space.onOpened(replica.whole());
    leader().ifPresent(owner::onLed);
    mover = owner.mover(replica, this);
    if (wanted != null) {
      move(wanted);
    }
  }

  @Override
  public void onRole(Replica replica) {
    owner.onDeposed(topicPartition());
    PartitionLeader leader = replica.leader();
    if (leader != null) {
      owner.onElected(topicPartition());
      owner.onLed(leader);
    }
  }

  @Override
  public void onFault(Optional<ReplicaFault> fault) {
    hasFault = fault.isPresent();
    hasSteppedBack = fault.filter(it -> it.standing() != Standing.ONLINE).isPresent();
    activity.onUse();
    owner.faults().set(topicPartition(), fault);
  }

  @Override
  public void onIncident() {
    owner.faults().countIncident();
  }

  @Override
  public void onStorageFailure() {
    owner.onStorageFailure(identity().directory());
  }

  @Override
  public void onLogStartOffset() {
    activity.onUse();
    owner.onLogStartOffset();
  }

  @Override
  public void onReplicated(int bytes) {
    owner.replicated().add(bytes, life.terms().isArriving());
  }

  @Override
  public void holdBack() {
    life.holdBack(true);
  }

  @Override
  public void resume() {
    life.holdBack(false);
  }

  @Override
  public void refuse(Throwable why) {
    LOG.error("A log can't be moved, nor opened: {}", why.toString());
    life.onMoveFailed(why);
  }

  @Override
  public @Nullable ShardJournal journalIn(Path directory) {
    return owner.journalIn(directory);
  }

  @Override
  public ShardAllowance roomIn(Path directory) {
    return owner.roomIn(directory);
  }

  @Override
  public void onMoved(PartitionPlace place) {
    LogIdentity from = identity();
    life.onMoved(place.stored());
    activity.onMoved(from);
    space.onMoved();
    writes = owner.writesIn(place.identity().directory());
    owner.onMoved(from, place.identity());
  }

  @Override
  public CompletionStage<Void> rewind(int leaderEpoch, long endOffset) {
    return owner.rewind(identity(), leaderEpoch, endOffset);
  }

  @Override
  public @Nullable RemoteLogs remote() {
    return owner.remote();
  }
}
