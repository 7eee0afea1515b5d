package io.barnabas.replication.repair;

import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.ReplicaWorld;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a log with the bucket before it first leads after a crash. A disk that was reverted to a
 * snapshot from the last run looks like a crashed one, and only the bucket shows the loss. Since
 * most crashes lose nothing, clients wait only briefly for the result. Uploads wait until there is
 * one. Confined to one shard.
 */
final class SnapshotCheck {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotCheck.class);
  private static final long PATIENCE_MS = 2_000;

  private enum State {
    /** The replica must not lead yet. */
    DUE,
    /** The bucket has failed or is slow, so the replica leads without the result. */
    OVERDUE,
    DONE
  }

  private final ReplicaWorld world;
  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final ReplicaLifecycle.Host host;

  /** Set while the check is overdue, because a clean shutdown erases the trace of the crash. */
  private final FolderFlag overdue;

  private State state;

  private @Nullable CompletableFuture<Void> attempt;

  /** Where the log ended when the replica was elected; null while it follows. */
  private @Nullable LogEnd elected;

  SnapshotCheck(
      ReplicaWorld world,
      ReplicaLifecycle life,
      ReplicaStorage storage,
      ReplicaLifecycle.Host host) {
    this.world = world;
    this.life = life;
    this.storage = storage;
    this.host = host;
    this.overdue = new FolderFlag(storage, "awaits-bucket-check");
    boolean isDue =
        hasBucket() && !remote().isStarted() && !storage.stored().start().cleanShutdown();
    state = isDue ? State.DUE : State.DONE;
  }

  private boolean hasBucket() {
    RemoteLogs remote = host.remote();
    return remote != null && remote.mayHaveRecords(life.identity());
  }

  /** Resumes a check that the last run has left overdue. Called before the log is opened. */
  CompletionStage<Void> load() {
    return (hasBucket() ? overdue.load() : Stages.done())
        .thenRun(
            () -> {
              if (overdue.isSet()) {
                state = State.DUE;
                onTerms();
              }
            });
  }

  /** Leaves an unfinished check to the next run. Called before the log is closed cleanly. */
  CompletionStage<?> postpone() {
    if (state == State.DUE) {
      overdue.set(true);
      return overdue.saved();
    }
    return Stages.done();
  }

  boolean blocksLeader() {
    return state == State.DUE && life.isElected();
  }

  /** Called when the log is known to be complete, or a loss is known already. */
  void cancel() {
    overdue.set(false);
    state = State.DONE;
  }

  /** An unclean election asks for the log as it is, and a mirror fetches lost records again. */
  void onTerms() {
    if (state == State.DONE || !life.isElected()) {
      elected = null;
    } else if (Restore.isMirror(world, life.identity())
        || (life.assignment().eligibility().allowsUnclean()
            && life.assignment().replicas().size() > 1)) {
      cancel();
    }
  }

  /** Called when the log is open, and nothing else keeps it from its role. */
  void startIfDue() {
    if (state != State.DONE && life.isElected() && elected == null) {

      elected = storage.ownEnd();
      attempt = null;
      Task limit =
          life.tasks().timer("comparison with the bucket", this::unblock).runIn(PATIENCE_MS);
      Stages.whenDone(result(), (_, _) -> limit.runIn(0));
    }
  }

  private void unblock() {
    if (state == State.DUE && elected != null) {
      state = State.OVERDUE;
      overdue.set(true);
    }
    life.review();
  }

  /** Completes when the log has been compared. Tries again if the last attempt has failed. */
  CompletionStage<Void> result() {
    LogEnd end = elected;
    if (state == State.DONE || end == null) {
      return Stages.done();
    }
    if (attempt == null || attempt.isDone()) {
      attempt =
          remote()
              .isAheadOf(life.asLeader(end))
              .thenCompose(isAhead -> end.equals(elected) ? onResult(end, isAhead) : Stages.done())
              .toCompletableFuture();
    }
    return attempt;
  }

  private CompletionStage<Void> onResult(LogEnd end, boolean isAhead) {
    if (life.tasks().isClosed()) {
      return Stages.done();
    }
    if (isAhead && state != State.DONE) {
      if (life.replica().filter(it -> it.log().logEndOffset() > end.offset()).isPresent()) {
        return host.rewind(life.assignment().leaderEpoch(), end.offset())
            .thenRun(() -> onDiverged(end));
      }
      life.noteLoss(
          "the bucket has records beyond offset %d, where %s ends"
              .formatted(end.offset(), life.identity().folder()));
    }
    cancel();
    life.review();
    return Stages.done();
  }

  private void onDiverged(LogEnd end) {
    cancel();
    host.onIncident();
    LOG.error(
        "Partition {} had lost its records from offset {} on, and reused those offsets before the bucket responded. Groups were reset to that offset. With backup, recover the lost records before their restore points expire: use barnabas restore with --topic, --as and --at",
        life.partition(),
        end.offset());
  }

  private RemoteLogs remote() {
    return Objects.requireNonNull(host.remote());
  }
}
