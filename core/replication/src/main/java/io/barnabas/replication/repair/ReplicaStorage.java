package io.barnabas.replication.repair;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;
import static io.barnabas.replication.repair.RequestGate.goodbye;
import static io.barnabas.replication.repair.RequestGate.storageError;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.repair.ReplicaLifecycle.Host;
import io.barnabas.replication.repair.ReplicaLifecycle.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes a replica's log, and keeps the offsets to checkpoint for it. Confined to one
 * shard.
 *
 * <pre>
 * Unopened, InRepair -> Opening         load()
 * Opening            -> Open, Failed    the attempt ends
 * Failed             -> Opening         the retry task runs
 * Open, Failed       -> Closing         discard() or closeForPatch()
 * Closing            -> InRepair        the log is closed
 * </pre>
 *
 * A shutdown or deletion is not a state here, because an attempt to open the log still runs to its
 * end. No further attempt starts.
 */
final class ReplicaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaStorage.class);
  private static final Backoff RETRY = new Backoff(1_000, 30_000);
  private static final CompletionStage<Long> IDLE = CompletableFuture.completedStage(Task.IDLE);

  private sealed interface State {}

  private record Unopened() implements State {}

  /** A shutdown or deletion waits for the attempt. */
  private record Opening(CompletableFuture<Replica> attempt) implements State {}

  /** After a storage failure, the log is reopened without leaving this state. */
  private record Open(Replica replica) implements State {}

  /** The next attempt starts with the preparation. */
  private record Failed(RefusedException why, Supplier<CompletionStage<?>> preparation)
      implements State {}

  /** A shutdown or deletion waits for the stage, which fails once the repair has closed the log. */
  private record Closing(CompletableFuture<Replica> gone) implements State {}

  /** The files are being patched, replaced or truncated. */
  private record InRepair(RefusedException why) implements State {}

  private final ReplicaWorld world;
  private final ReplicaLifecycle life;
  private final Evidence evidence;
  private final Host host;
  private State state = new Unopened();

  /** The offsets to checkpoint while the log is closed or may be incomplete. */
  private Stored stored;

  /** Exists from a failure until the log works or a repair begins, so that its back-off grows. */
  private @Nullable Task retry;

  ReplicaStorage(
      ReplicaWorld world, ReplicaLifecycle life, Evidence evidence, Host host, Stored stored) {
    this.world = world;
    this.life = life;
    this.evidence = evidence;
    this.host = host;
    this.stored = stored;
  }

  /** Null unless the log is open. */
  @Nullable Replica replica() {
    return state instanceof Open(Replica replica) ? replica : null;
  }

  boolean isUnopened() {
    return state instanceof Unopened;
  }

  boolean isSettled() {
    return state instanceof Open || whyOffline() != null;
  }

  /** The error for requests, or null if the log is open or they should wait for it. */
  @Nullable RefusedException whyOffline() {
    return switch (state) {
      case Failed failed -> failed.why();
      case InRepair repair -> repair.why();
      case Unopened _, Opening _, Open _, Closing _ -> null;
    };
  }

  /**
   * Whether a write failed after followers had fetched it. Stays true until the leader epoch ends.
   */
  boolean lacksSent() {
    return state instanceof Open(Replica it) && it.lacksSent(life.assignment().leaderEpoch());
  }

  // Offsets and files

  LogIdentity identity() {
    return stored.identity();
  }

  /** The offsets to checkpoint. They do not follow a log that may be incomplete. */
  Stored stored() {
    return life.isInDoubt() ? stored : current();
  }

  /** The open log's offsets, or else the saved ones. */
  Stored current() {
    return state instanceof Open(Replica replica) ? Stored.of(replica.log(), false) : stored;
  }

  /** Saves the offsets to checkpoint, before the log is closed or comes into doubt. */
  void freezeOffsets() {
    stored = stored();
  }

  void store(Stored next) {
    stored = next;
  }

  /** Sets the offsets to checkpoint, after the closed log's files have changed. */
  void store(StartPoint start, long highWatermark) {
    stored = new Stored(identity(), start, highWatermark);
  }

  LogEnd ownEnd() {
    if (state instanceof Open(Replica replica)) {
      return LogEnd.of(replica.whole().epochs(), replica.log().writtenOffset());
    }
    long journaled = ShardJournal.recovered(host.journal(), identity(), stored.start()).endOffset();
    return LogEnd.of(
        ownEpochs(),
        Math.max(journaled, Math.max(stored.start().recoveryPoint(), stored.highWatermark())));
  }

  LeaderEpochs ownEpochs() {
    Damage damage = evidence.damage();
    LeaderEpochs read = damage == null ? null : damage.epochs();
    return state instanceof Open(Replica replica)
        ? replica.log().leaderEpochs().forChecks()
        : Objects.requireNonNullElseGet(read, LeaderEpochs::new);
  }

  CompletionStage<Boolean> change(FileChange change) {
    return onLane(FileChange.work(change));
  }

  <T> CompletionStage<T> onLane(DiskWork<T> work) {
    return world
        .shard()
        .disk()
        .of(identity().directory())
        .lane(life.partition().hashCode())
        .submit(work);
  }

  CompletionStage<Void> forgetJournal(boolean isDue) {
    ShardJournal journal = host.journal();
    return isDue && journal != null ? journal.forgetFound(identity()) : Stages.done();
  }

  // Opening

  /**
   * Opens the log, retrying after failures.
   *
   * @param preparation runs before each attempt, until it has succeeded once
   */
  void load(Supplier<CompletionStage<?>> preparation) {
    if (!life.isClosed()) {
      Stages.watch(tryToLoad(preparation));
    }
  }

  private CompletionStage<Long> tryToLoad(Supplier<CompletionStage<?>> preparation) {
    CompletableFuture<Replica> attempt = new CompletableFuture<>();
    state = new Opening(attempt);
    CompletionStage<?> prepared =
        host.roomBytes() < 0
            ? CompletableFuture.failedStage(
                new IOException(identity().directory() + " can't be used"))
            : Stages.done()
                .thenCompose(_ -> life.beforeOpening())
                .thenCompose(_ -> preparation.get());
    Stages.whenDone(
        prepared.thenCompose(_ -> confirmedStart()).thenCompose(this::openReplica),
        (opened, failure) -> {
          if (failure == null) {
            onOpened(opened, attempt);
            return;
          }
          boolean isPrepared = !prepared.toCompletableFuture().isCompletedExceptionally();
          Stages.onSuccess(
              Stages.attempt(() -> inspect(failure))
                  .exceptionally(recovery(_ -> new LeaderEpochs())),
              epochs ->
                  onNotOpened(failure, epochs, attempt, isPrepared ? Stages::done : preparation));
        });
    return attempt.thenApply(_ -> Task.IDLE);
  }

  private CompletionStage<Replica> openReplica(StartPoint start) {
    return Replica.open(
        world, identity(), start, stored.highWatermark(), life.allowedTerms(), life.events());
  }

  private CompletionStage<StartPoint> confirmedStart() {
    Stored known = stored;
    return known.start().logStartOffset() == 0
        ? CompletableFuture.completedStage(known.start())
        : onLane(it -> new EpochCheckpoint(it, known.identity().folder()).confirm(known.start()));
  }

  /**
   * Reads the leader epochs with which a corrupt log is compared with its peers. A partition's only
   * replica spills its journal entries instead, because it may wait indefinitely for the operator
   * and must not block the journal.
   */
  private CompletionStage<LeaderEpochs> inspect(Throwable failure) {
    if (FolderOwner.ForeignFolderException.isCauseOf(failure)) {
      LogIdentity log = identity();
      UUID unique = world.shard().randomness().nextUuid();
      return change(it -> new FolderOwner(it, log).setAsideEarlierTopic(unique))
          .thenApply(_ -> new LeaderEpochs());
    }
    ShardJournal journal = host.journal();
    if (Corruption.in(failure).isEmpty()) {
      return CompletableFuture.completedStage(new LeaderEpochs());
    }
    if (journal != null && life.assignment().replicas().size() == 1) {
      return journal.spill(identity(), stored.start()).thenApply(_ -> new LeaderEpochs());
    }
    Path folder = identity().folder();
    return onLane(volume -> new EpochCheckpoint(volume, folder).read());
  }

  private void onOpened(Replica opened, CompletableFuture<Replica> attempt) {
    stopRetrying();
    // must not throw: requests and shutdown wait for the attempt
    Defects.guard(() -> life.events().examine(opened));
    state = new Open(opened);
    attempt.complete(opened);
    if (!life.isClosed()) {
      life.onOpened(opened);
    }
  }

  private void onNotOpened(
      Throwable failure,
      LeaderEpochs epochs,
      CompletableFuture<Replica> attempt,
      Supplier<CompletionStage<?>> preparation) {
    String text = Fault.textOf(failure);
    LOG.error("Partition {} can't be opened; trying again: {}", life.partition(), text);
    RefusedException why = storageError(text);
    state = new Failed(why, preparation);
    retryLater();
    attempt.completeExceptionally(why);
    life.requests().askWaiting();
    host.onStorageFailure();
    life.events().onUnopenable(failure, epochs);
  }

  // Retries

  /** Schedules an attempt to open the log, and repeats it until the log works. */
  void retryLater() {
    if (retry == null) {
      // No time limit, because recovery and restore times grow with the log's size.
      retry = life.tasks().loop("log opening", RETRY, this::tryAgain).mayTake(Long.MAX_VALUE);
    }
    retry.runWithin(RETRY.firstMs());
  }

  private CompletionStage<Long> tryAgain() {
    return switch (state) {
      case Failed failed -> tryToLoad(failed.preparation());
      case Open(Replica replica) -> reopen(replica.log());
      case Unopened _, Opening _, Closing _, InRepair _ -> IDLE;
    };
  }

  private void stopRetrying() {
    if (retry != null) {
      retry.cancel();
      retry = null;
    }
  }

  /** Reopens a failed log, but not in a failed directory, which may be an empty mount point. */
  private CompletionStage<Long> reopen(PartitionLog failed) {
    // A move or a full truncation may be replacing the log that failed, or have done so.
    boolean hasEnded =
        failed.unavailable().filter(it -> !(it instanceof LogException.StorageFailure)).isPresent();
    if (host.roomBytes() < 0 || life.requests().isMoving() || hasEnded) {
      return CompletableFuture.completedStage(RETRY.firstMs());
    }
    CompletionStage<Void> reopened =
        failed.unavailable().isEmpty() ? Stages.done() : failed.reopen();
    Stages.whenDone(
        reopened,
        (_, failure) -> {
          if (hasLog(failed) && failure == null) {
            LOG.info("Partition {} is online again", life.partition());
            stopRetrying();
            life.events().onReopened(failed);
          } else if (hasLog(failed) && failure != null) {
            life.events().onUnopenable(failure, failed.leaderEpochs().forChecks());
          }
        });
    return reopened.thenApply(_ -> hasLog(failed) ? Task.IDLE : 0);
  }

  private boolean hasLog(PartitionLog log) {
    return state instanceof Open(Replica replica) && replica.log().equals(log);
  }

  // Closing

  /** Closes the log and drops its journal entries. The callback must {@link #load} it again. */
  void discard(Runnable then) {
    life.step(
        () -> endForRepair(PartitionLog::discard, () -> forgetJournal(true)), (_, _) -> then.run());
  }

  /**
   * Closes the log cleanly, and keeps its journal entries. The caller must {@link #load} it. A log
   * that fails to close is not recovered: the repair has flushed it, and it has had no role since.
   */
  CompletionStage<Void> closeForPatch() {
    Replica old = replica();
    return endForRepair(ReplicaStorage::closeLog, Stages::done)
        .thenRun(() -> stored = old == null ? stored : Stored.of(old.log(), true));
  }

  /** Enters Closing, and then InRepair even if the log fails to close. */
  private CompletionStage<Void> endForRepair(
      Function<PartitionLog, CompletionStage<Void>> how, Supplier<CompletionStage<Void>> unopened) {
    String why = life.partition() + " is being repaired";
    stopRetrying();
    freezeOffsets();
    CompletionStage<Replica> old = opened();
    CompletableFuture<Replica> gone = new CompletableFuture<>();
    state = new Closing(gone);
    evidence.onLogEnded();
    return end(old, false, why, how, _ -> unopened.get())
        .whenComplete(
            (_, _) -> {
              RefusedException refusal = storageError(why);
              state = new InRepair(refusal);
              gone.completeExceptionally(refusal);
            });
  }

  /** Closes the log for a shutdown. The other work runs only if the log has opened. */
  CompletionStage<Boolean> close(String why, Supplier<CompletionStage<?>> otherWork) {
    return endForGood(
        true,
        why,
        log -> otherWork.get().thenCombine(closeLog(log), (_, _) -> null),
        CompletableFuture::failedStage);
  }

  /** Closes even a failed log, but then fails, so that its files do not count as cleanly closed. */
  private static CompletionStage<Void> closeLog(PartitionLog log) {
    return log.unavailable()
        .map(CompletableFuture::<Void>failedStage)
        .orElseGet(log::close)
        .exceptionallyCompose(
            recovery(why -> log.close().thenCompose(_ -> CompletableFuture.failedStage(why))));
  }

  CompletionStage<Boolean> delete(String why) {
    return endForGood(
        false,
        why,
        PartitionLog::delete,
        _ -> PartitionLog.deleteUnopened(world.shard(), identity(), host.journal()));
  }

  private CompletionStage<Boolean> endForGood(
      boolean isShutdown,
      String why,
      Function<PartitionLog, CompletionStage<Void>> how,
      Function<Throwable, CompletionStage<Void>> unopened) {
    return isUnopened()
        ? CompletableFuture.completedStage(true)
        : end(opened(), isShutdown, why, how, unopened).handle(outcome(this::isClean));
  }

  private boolean isClean(Void ended, @Nullable Throwable failure) {
    if (failure != null) {
      LOG.warn("Partition {} was not closed cleanly: {}", life.partition(), Fault.textOf(failure));
    }
    return failure == null;
  }

  /** Completes with the open replica, or fails once it is certain that there is none. */
  private CompletionStage<Replica> opened() {
    return switch (state) {
      case Unopened _ -> throw new IllegalStateException("Invariant violated: never opened");
      case Opening opening -> opening.attempt();
      case Open open -> CompletableFuture.completedStage(open.replica());
      case Failed failed -> CompletableFuture.failedStage(failed.why());
      case Closing closing -> closing.gone();
      case InRepair repair -> CompletableFuture.failedStage(repair.why());
    };
  }

  private CompletionStage<Void> end(
      CompletionStage<Replica> attempt,
      boolean isShutdown,
      String why,
      Function<PartitionLog, CompletionStage<Void>> how,
      Function<Throwable, CompletionStage<Void>> unopened) {
    Stages.Outcome<Replica, CompletionStage<Void>> ending =
        (opened, failure) ->
            opened == null
                ? unopened.apply(failure)
                : opened.end(goodbye(why)).thenCompose(_ -> how.apply(opened.log()));
    return host.release(isShutdown)
        .thenCompose(_ -> attempt.handle(outcome(ending)))
        .thenCompose(ended -> ended);
  }
}
