package io.barnabas.replication.repair;

import static io.barnabas.replication.repair.RequestGate.goodbye;
import static io.barnabas.replication.repair.RequestGate.storageError;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.Reader;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.Role;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a replica from opening to closing. An event changes the {@link Evidence}, the {@link
 * DiskHealth} or the state of the {@link ReplicaStorage}, and calls {@link #review}. The review
 * derives the state below from those, and takes the step that the {@link Verdict} calls for.
 * Confined to the partition's shard.
 *
 * <pre>
 * Opening -> Online <-> Suspended      the disk is full, hangs or fails
 *            Online <-> Moving         to another log directory
 *    |         |
 *    v         v                       corrupt, diverged, or maybe incomplete
 * AwaitingComparison -> Online         incomplete: another leads, or none has more
 *                    -> Repairing -> Online
 *                         ^  |         a peer has the damaged range, or none has
 *                         |  v
 *                    -> LastCopy
 * any -> Closed
 * </pre>
 */
public final class ReplicaLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);

  private final ReplicaWorld world;
  private final Host host;
  private final Evidence evidence;
  private final DiskHealth disk = new DiskHealth();
  private final ReplicaStorage storage;
  private final Restore restore;
  private final Failback failback;
  private final SnapshotCheck snapshotCheck;
  private final LogRepair repair;
  private final StateReporter reporter;
  private final RequestGate requests;
  private final ReplicaEvents events;
  private ReplicaTerms terms;

  /** Whether a step is running. Only one step runs at a time. */
  private boolean isBusy;

  /** Created lazily, because most replicas never need a task. */
  private @Nullable Tasks tasks;

  /** The services and callbacks that the broker provides to a replica. */
  public interface Host {
    /** The journal of the log's directory, or null if there is none. */
    @Nullable ShardJournal journal();

    /** Completes when the directory's checkpoints match {@link #stored}. */
    CompletionStage<Void> checkpoint();

    /** Like {@link #checkpoint}, for a new log start offset only. Does not interrupt a move. */
    default CompletionStage<Void> checkpointStart() {
      return checkpoint();
    }

    /** Claims disk space. Returns false if that would use the reserve. */
    boolean takeRoom(long bytes);

    /** The writable bytes outside the reserve; -1 while the directory is unusable. */
    long roomBytes();

    /** Whether followers of this log may write into the reserve. */
    boolean mayUseReserve();

    /** Called before the log is closed or deleted. Completes when nothing else uses the log. */
    CompletionStage<Void> release(boolean isShutdown);

    void onOpened(Replica replica);

    void onRole(Replica replica);

    void onFault(Optional<ReplicaFault> fault);

    /** Called when corruption or a likely data loss is found. */
    void onIncident();

    void onStorageFailure();

    void onLogStartOffset();

    void onReplicated(int bytes);

    /**
     * Resets groups and share groups to the end offset, and aborts open transactions that have lost
     * records, before a leader reuses later offsets. Fails if a coordinator can't comply yet.
     */
    CompletionStage<Void> rewind(int leaderEpoch, long endOffset);

    /** The remote storage, or null if the broker has no bucket. */
    default @Nullable RemoteLogs remote() {
      return null;
    }
  }

  /** A log's location and its checkpointed offsets. */
  public record Stored(LogIdentity identity, StartPoint start, long highWatermark) {
    static Stored of(PartitionLog log, boolean isClosed) {
      return new Stored(
          log.identity(),
          new StartPoint(log.logStartOffset(), log.recoveryPoint(), log.cleanedOffset(), isClosed),
          log.highWatermark());
    }
  }

  /**
   * @param loss any evidence, found at broker startup, that the end of the log was lost
   */
  public ReplicaLifecycle(
      ReplicaWorld world, Stored stored, DataLoss loss, ReplicaTerms terms, Host host) {
    this.world = world;
    this.host = host;
    this.terms = terms;
    this.evidence = new Evidence(world, this::identity, terms.assignment());
    this.storage = new ReplicaStorage(world, this, evidence, host, stored);
    this.restore = new Restore(world, this, storage, evidence, host);
    this.failback = new Failback(world, this, storage, evidence, host);
    this.snapshotCheck = new SnapshotCheck(world, this, storage, host);
    this.repair = new LogRepair(world, this, storage, evidence, disk, host);
    this.reporter = new StateReporter(this, storage, evidence, disk, restore, host);
    this.requests = new RequestGate(world, this, storage, reporter, restore, snapshotCheck);
    this.events = new ReplicaEvents(this, storage, evidence, disk, repair, snapshotCheck, host);
    snapshotCheck.onTerms();
    suspect(loss);
  }

  // Accessors

  public LogIdentity identity() {
    return storage.identity();
  }

  TopicPartition partition() {
    return identity().topicPartition();
  }

  public ReplicaTerms terms() {
    return terms;
  }

  Assignment assignment() {
    return terms.assignment();
  }

  /** Whether the metadata names this broker as the leader. */
  public boolean isElected() {
    return assignment().leader() == world.brokers().self();
  }

  /** Empty unless the log is open. */
  public Optional<Replica> replica() {
    return Optional.ofNullable(storage.replica());
  }

  /** Whether the log is open, or the latest attempt to open it has failed. */
  public boolean isSettled() {
    return storage.isSettled();
  }

  /** Whether the log must still be compared with other replicas. This must survive a restart. */
  public boolean isInDoubt() {
    return !evidence.doubt().isNone();
  }

  /** The offsets to checkpoint. */
  public Stored stored() {
    return storage.stored();
  }

  RemoteLogs.LeaderLog asLeader(LogEnd end) {
    return new RemoteLogs.LeaderLog(
        identity(), assignment().leaderEpoch(), end.epoch(), end.offset());
  }

  Shard shard() {
    return world.shard();
  }

  RequestGate requests() {
    return requests;
  }

  ReplicaEvents events() {
    return events;
  }

  Tasks tasks() {
    tasks = tasks == null ? new Tasks(world.shard()) : tasks;
    return tasks;
  }

  /** Whether the log is available, with no write, move or repair step in progress. */
  boolean isAtRest(PartitionLog log) {
    return !isClosed()
        && !requests.isMoving()
        && !isBusy
        && log.unavailable().isEmpty()
        && log.writtenOffset() == log.logEndOffset();
  }

  /** Runs a step. No other step starts until this one succeeds or fails. */
  <T> void step(Supplier<CompletionStage<T>> work, Stages.Callback<T> then) {
    isBusy = true;
    Stages.whenDone(
        Stages.attempt(work),
        (result, failure) -> {
          isBusy = false;
          then.done(result, failure);
        });
  }

  boolean isClosed() {
    return reporter.state() instanceof ReplicaState.Closed;
  }

  /** Whether the replica is online, and no step is running. */
  boolean isIdle() {
    return reporter.state() instanceof ReplicaState.Online && !isBusy;
  }

  // Evidence, verdict, state

  Verdict verdict() {
    return evidence.verdict(storage.replica() != null);
  }

  /**
   * Withholds any role from a log with a failback cut, until it is open and needs no truncation.
   */
  ReplicaTerms allowedTerms() {
    return !failback.awaitsCut(storage.replica()) && allowsRole() ? terms : terms.withoutLeader();
  }

  private boolean allowsRole() {
    return verdict().allowsRole() && !restore.blocksLeader() && !snapshotCheck.blocksLeader();
  }

  /** Reads the state again after each action, which may close the log or start another review. */
  void review() {
    if (isClosed()) {
      return;
    }
    replica().map(Replica::log).ifPresent(this::revise);
    Verdict verdict = verdict();
    reporter.update(verdict);
    if (storage.replica() != null) {
      if (restore.blocksLeader()) {
        snapshotCheck.cancel();
      } else if (verdict.allowsRole()) {
        snapshotCheck.startIfDue();
      }
    }
    replica().ifPresent(it -> it.apply(allowedTerms()));
    reporter.publish();
    replica().ifPresent(failback::cutIfDue);
    if (!isBusy && isSettled()) {
      if (storage.replica() != null && verdict().allowsRole() && restore.blocksLeader()) {
        restore.start();
      }
      repair.carryOut(verdict());
    }
    requests.askWaitingIfOpen();
  }

  private void revise(PartitionLog log) {
    evidence.revise(log);
    restore.revise(log);
  }

  // Requests

  /**
   * Passes a request to the leader or follower role. Waits while the log is opening, moving or
   * being checked.
   */
  public <R> CompletionStage<R> ask(Function<Role, CompletionStage<R>> request) {
    return requests.ask(request);
  }

  /**
   * Records a follower's log end from its fetch, whether or not the fetch is served.
   *
   * @param highWatermark the follower's high watermark, or -1 if the fetch has none
   */
  public void onFetch(Reader follower, FetchPartition wanted, long highWatermark) {
    if (wanted.currentLeaderEpoch() != assignment().leaderEpoch()) {
      return;
    }
    if (lacksCommitted(wanted, highWatermark)) {
      noteLoss(
          "broker %d has committed records up to offset %d, beyond the end of %s"
              .formatted(follower.brokerId(), highWatermark, identity().folder()));
      review();
    }
    if (evidence.onFetch(follower, wanted)) {
      review();
    }
  }

  /**
   * Detects a disk that was reverted to a snapshot from the last run. Locally that looks like a
   * crash; only a follower's higher high watermark reveals the loss.
   */
  private boolean lacksCommitted(FetchPartition wanted, long highWatermark) {
    Replica replica = storage.replica();
    return replica != null
        && highWatermark > replica.log().logEndOffset()
        && replica.leader() != null
        && assignment().isr().size() == 1
        && !evidence.isLossAccepted()
        && wanted.lastFetchedEpoch() >= storage.ownEnd().epoch();
  }

  /** Serves intact batches to another replica's repair, as leader or follower. */
  public CompletionStage<ReplicaRead> readForRepair(FetchPartition wanted) {
    int epoch = wanted.currentLeaderEpoch();
    if (epoch >= 0 && (epoch != assignment().leaderEpoch() || !isElected())) {
      return CompletableFuture.failedStage(goodbye("this broker does not lead in epoch " + epoch));
    }
    Replica replica = storage.replica();
    if (replica == null
        || requests.isMoving()
        || failback.awaitsCut(replica)
        || (epoch >= 0 && replica.leader() == null)) {
      return CompletableFuture.failedStage(storageError(partition() + " is offline here"));
    }
    if (evidence.hasLostStart() && wanted.fetchOffset() < replica.log().logStartOffset()) {
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.CORRUPT_MESSAGE, "the first segment is missing here too"));
    }
    return replica.readStored(wanted);
  }

  // Events

  /** Applies a changed assignment or config, which may change the replica's role. */
  public void apply(ReplicaTerms next) {
    terms = next;
    evidence.apply(next.assignment());
    restore.onTerms();
    snapshotCheck.onTerms();
    review();
  }

  /** Called periodically, with whether the disk is hung. */
  public void check(boolean hangs) {
    disk.onCheck(hangs);
    checkRoom();
  }

  /** Called when the free disk space may have changed. */
  public void checkRoom() {
    disk.onRoom(host.mayUseReserve() ? Long.MAX_VALUE : host.roomBytes());
    if (!(reporter.state() instanceof ReplicaState.Online)
        || disk.fault(storage.lacksSent()) != null) {
      review();
    }
  }

  /** Claims disk space for an append. If there is none, the replica is suspended. */
  public boolean takeRoom(long bytes) {
    boolean isTaken = host.takeRoom(bytes);
    if (!isTaken && !host.mayUseReserve() && disk.onRefused(bytes)) {
      world.shard().execute(this::review);
    }
    return isTaken;
  }

  /** Pauses or resumes requests and follower fetches, for a move between log directories. */
  public void holdBack(boolean isHeldBack) {
    requests.holdBack(isHeldBack);
  }

  /** Called when a moving log cannot be opened in either directory. */
  public void onMoveFailed(Throwable failure) {
    requests.onMoveFailed(failure);
  }

  public void onMoved(Stored place) {
    storage.store(place);
  }

  void noteLoss(String reason) {
    LOG.error("Replica of {} has lost records: {}", partition(), reason);
    suspect(DataLoss.likely(reason));
  }

  private void suspect(DataLoss found) {
    if (found.isLikely()) {
      host.onIncident();
    }
    storage.freezeOffsets();
    evidence.suspect(found);
    restore.suspect(found);
  }

  void onCaughtUp() {
    restore.onCaughtUp();
    snapshotCheck.cancel();
    repair.endIf(true);
  }

  // Opening and closing

  /** Starts opening the log, unless it was already started or the replica is closed. */
  public void open() {
    if (storage.isUnopened() && !isClosed()) {
      storage.load(() -> snapshotCheck.load().thenCompose(_ -> restore.downloadIfDue()));
    }
  }

  /** Runs before every attempt to open the log. */
  CompletionStage<?> beforeOpening() {
    return failback.finishCut();
  }

  /** Gives a newly opened log its first role, before requests can reach it. */
  void assignRole(Replica opened) {
    boolean isAsBefore = restore.onOpened(opened.log());
    // After a failback truncation, review() assigns the role, so that the host is notified.
    boolean takesRole = failback.onOpened(opened) && isAsBefore && allowsRole();
    opened.apply(takesRole ? terms : terms.withoutLeader());
  }

  void onOpened(Replica opened) {
    restore.end();
    requests.onOpened();
    host.onOpened(opened);
    events.reviewOpened(opened.log());
  }

  /** Closes the log; completes with whether that was clean. */
  public CompletionStage<Boolean> close() {
    String why = "the broker is shutting down";
    enterClosed(why);
    return storage.close(why, snapshotCheck::postpone);
  }

  /** Deletes the log and its files; completes with whether that succeeded. */
  public CompletionStage<Boolean> delete() {
    String why = "the partition is deleted";
    reporter.withdraw();
    enterClosed(why);
    return storage.delete(why);
  }

  private void enterClosed(String why) {
    reporter.close(why);
    tasks().close();
    restore.end();
    requests.askWaiting();
  }
}
