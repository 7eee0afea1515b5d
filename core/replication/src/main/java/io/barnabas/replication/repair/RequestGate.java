package io.barnabas.replication.repair;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Passes each request to a replica's role, rejects it, or makes it wait. Confined to one shard. */
final class RequestGate {
  /** The last phase of a move between log directories. */
  private sealed interface Move {}

  private record NotMoving() implements Move {}

  /** Requests wait. */
  private record Moving() implements Move {}

  /** The log opens in neither directory, so requests fail. */
  private record Stuck(RefusedException why) implements Move {}

  private final ReplicaWorld world;
  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final StateReporter reporter;
  private final Restore restore;
  private final SnapshotCheck snapshotCheck;
  private Move move = new NotMoving();

  /** The waiting requests, in arrival order, which idempotent producers depend on. */
  private List<CompletableFuture<Void>> waiting = new ArrayList<>();

  RequestGate(
      ReplicaWorld world,
      ReplicaLifecycle life,
      ReplicaStorage storage,
      StateReporter reporter,
      Restore restore,
      SnapshotCheck snapshotCheck) {
    this.world = world;
    this.life = life;
    this.storage = storage;
    this.reporter = reporter;
    this.restore = restore;
    this.snapshotCheck = snapshotCheck;
  }

  <R> CompletionStage<R> ask(Function<Role, CompletionStage<R>> request) {
    RefusedException refusal =
        reporter.state() instanceof ReplicaState.Closed(String why)
            ? goodbye(why)
            : reporter.steppedBack();
    if (refusal != null) {
      if (life.isElected() && !life.isClosed()) {
        world.inSyncChanges().onPresumedDeposed(life.partition(), life.assignment().leaderEpoch());
      }
      return CompletableFuture.failedStage(refusal);
    }
    if (move instanceof Stuck(RefusedException why)) {
      return CompletableFuture.failedStage(why);
    }
    Replica replica = storage.replica();
    if (replica != null && !holdsRequests()) {
      return request.apply(replica.role());
    }
    RefusedException offline = storage.whyOffline();
    if (offline != null) {
      return CompletableFuture.failedStage(offline);
    }
    if (restore.isUnderWay()) {
      return CompletableFuture.failedStage(goodbye(life.partition() + " is being restored"));
    }
    CompletableFuture<Void> turn = new CompletableFuture<>();
    waiting.add(turn);
    return turn.thenCompose(_ -> ask(request));
  }

  private boolean holdsRequests() {
    return isMoving()
        || ((snapshotCheck.blocksLeader() || restore.holdsRequests())
            && life.verdict().allowsRole());
  }

  /** Retries the waiting requests. A request that still cannot pass waits again. */
  void askWaiting() {
    List<CompletableFuture<Void>> all = waiting;
    waiting = new ArrayList<>();
    all.forEach(turn -> turn.complete(null));
  }

  void askWaitingIfOpen() {
    if (!waiting.isEmpty() && storage.replica() != null && !holdsRequests()) {
      askWaiting();
    }
  }

  boolean isMoving() {
    return !(move instanceof NotMoving);
  }

  void holdBack(boolean isHeldBack) {
    move = isHeldBack ? new Moving() : new NotMoving();
    life.replica().ifPresent(it -> it.holdBack(isHeldBack));
    life.review();
    askWaiting();
  }

  void onMoveFailed(Throwable failure) {
    move = new Stuck(storageError(Fault.textOf(failure)));
    askWaiting();
  }

  /** A move ends with its log. The host does not resume requests if it gave up a stuck move. */
  void onOpened() {
    move = new NotMoving();
    askWaiting();
  }

  static RefusedException storageError(String why) {
    return new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, why);
  }

  static RefusedException goodbye(String why) {
    return new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, why);
  }
}
