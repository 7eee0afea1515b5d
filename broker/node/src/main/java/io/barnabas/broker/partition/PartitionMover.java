package io.barnabas.broker.partition;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Disk;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.state.LogLanes;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.replication.FutureReplica;
import io.barnabas.replication.Replica;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves one partition's log between log directories. To be used on its shard. */
final class PartitionMover implements FutureReplica.Mover {
  private static final Logger log = LoggerFactory.getLogger(PartitionMover.class);

  /** The partition. */
  interface Host {
    /** From now on questions wait. */
    void holdBack();

    /** Those that waited are asked. */
    void resume();

    /** Those that waited are refused, and more that come, until {@link #resume}. */
    void refuse(Throwable why);

    /** The journal of a log directory, null where there is none. */
    @Nullable ShardJournal journalIn(Path directory);

    ShardAllowance roomIn(Path directory);

    /** The log is in another place. */
    void onMoved(PartitionPlace place);
  }

  private record Move(MoveOrder order, FutureReplica future) {
    Path directory() {
      return order.target().directory();
    }
  }

  private final Shard shard;
  private final Replica replica;
  private final MoveQueue queue;
  private final MoveListener listener;
  private final Host host;
  private @Nullable Move move;

  /** An order that came during the last steps of a move. */
  private @Nullable MoveOrder following;

  /** In turn, since the next copy may have the name of the last. */
  private CompletionStage<Void> folderChanges = Stages.done();

  private @Nullable LogSwitch switching;
  private CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

  PartitionMover(Shard shard, Replica replica, MoveQueue queue, MoveListener listener, Host host) {
    this.shard = shard;
    this.replica = replica;
    this.queue = queue;
    this.listener = listener;
    this.host = host;
  }

  /** The copy that is wanted, until the log is in its place. */
  Optional<FutureReplica> future() {
    return Optional.ofNullable(move).map(Move::future);
  }

  /**
   * Begins to move the log, in place of a move to another directory that may be under way; to where
   * it is already means to let it stay there. During the last steps of a move another waits.
   */
  void move(MoveOrder order) {
    following = switching == null ? null : order;
    if (switching != null
        || (move != null && move.directory().equals(order.target().directory()))) {
      return;
    }
    Stages.watch(cancel());
    if (order.target().directory().equals(replica.log().identity().directory())) {
      return;
    }
    Move next = new Move(order, new FutureReplica(replica, order.copy(), this));
    move = next;
    log.info("Partition {} is being moved to {}", replica.log().topicPartition(), next.directory());
    changeFolder(order.copy(), volume -> volume.createDirectoriesDurably(order.copy().folder()));
    Stages.runAfter(folderChanges, () -> addIfWanted(next));
  }

  /** Completes when the next start would know of the last order: by the copy's folder. */
  CompletionStage<Void> recorded() {
    return folderChanges;
  }

  private void changeFolder(LogIdentity copy, FileChange change) {
    Lane lane = LogLanes.of(shard, copy).flush();
    folderChanges =
        folderChanges.thenCompose(_ -> Stages.settled(lane.submit(FileChange.work(change))));
  }

  /** Null without a move. */
  @Nullable MoveOrder order() {
    return move == null ? null : move.order();
  }

  /** Copies from the beginning: what was copied may not be in the log any more. */
  void beginAgain() {
    Move outdated = move;
    if (outdated != null && switching == null) {
      Stages.watch(cancel());
      move(outdated.order());
    }
  }

  private void addIfWanted(Move next) {
    if (next.equals(move)) {
      Disk from = shard.disk().of(replica.log().identity().directory());
      Disk to = shard.disk().of(next.directory());
      queue.add(next.future(), () -> from.isStalled() || to.isStalled());
    }
  }

  /** Gives up a move that is under way. */
  private CompletionStage<Void> cancel() {
    Move cancelled = move;
    if (cancelled != null) {
      move = null;
      host.resume();
      folderChanges =
          folderChanges.thenCombine(Stages.settled(cancelled.future().discard()), (_, _) -> null);
      LogIdentity copy = cancelled.order().copy();
      changeFolder(
          copy,
          volume -> {
            if (volume.deleteRecursively(copy.folder())) {
              volume.syncDirectory(copy.directory());
            }
          });
      queue.remove(cancelled.future());
      listener.onGivenUp(replica.log().topicPartition());
    }
    return folderChanges;
  }

  @Override
  public void holdBack(boolean isHeldBack) {
    if (isHeldBack) {
      host.holdBack();
    } else {
      host.resume();
    }
  }

  @Override
  public boolean takeRoom(Path directory, long bytes) {
    return host.roomIn(directory).take(bytes);
  }

  @Override
  public void onComplete() {
    Move complete = Objects.requireNonNull(move);
    LogSwitch started =
        new LogSwitch(shard, replica, complete.future(), complete.order().target(), host, listener);
    switching = started;
    CompletableFuture<Void> done = new CompletableFuture<>();
    settled = done;
    Stages.whenDone(
        started.run(host::refuse),
        (place, failure) -> {
          switching = null;
          move = null;
          if (place != null) {
            Defects.guard(() -> onSettled(started, complete, place));
          }
          queue.remove(complete.future());
          done.complete(null);
        });
  }

  private void onSettled(LogSwitch settledSwitch, Move complete, PartitionPlace place) {
    if (place.identity().equals(complete.order().target())) {
      log.info(
          "Partition {} is in {} now", place.identity().topicPartition(), complete.directory());
      host.onMoved(place);
    } else {
      log.warn("Partition {} stays where it was", place.identity().topicPartition());
      listener.onGivenUp(place.identity().topicPartition());
    }
    settledSwitch.deleteRest(place);
    if (following != null) {
      move(following);
    }
    host.resume();
  }

  @Override
  public void onFailed(Throwable failure) {
    log.error(
        "Partition {} can't be moved to {}: {}",
        replica.log().topicPartition(),
        Objects.requireNonNull(move).directory(),
        failure.toString());
    Stages.watch(cancel());
  }

  /** Ends a move because the partition is deleted; completes when it may be. */
  CompletionStage<Void> endForDeletion() {
    return switching == null ? cancel() : settle();
  }

  /** Ends a move because the broker stops; the next start begins it anew. */
  CompletionStage<Void> endForShutdown() {
    Move abandoned = move;
    if (switching != null || abandoned == null) {
      return settle();
    }
    move = null;
    return Stages.settled(abandoned.future().abandon());
  }

  private CompletionStage<Void> settle() {
    if (switching != null) {
      following = null;
      switching.giveUp();
    }
    return settled;
  }
}
