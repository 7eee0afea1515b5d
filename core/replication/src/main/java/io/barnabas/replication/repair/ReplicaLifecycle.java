package io.barnabas.replication.repair;

import static io.barnabas.environment.task.Stages.outcome;
import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.DataLoss;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.integrity.Corruption;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.integrity.TailCut;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.MirrorTerms;
import io.barnabas.replication.Reader;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.Role;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.remote.LogDownload;
import io.barnabas.replication.remote.RemoteShard;
import io.barnabas.replication.repair.CopySearch.Result;
import io.barnabas.replication.repair.Verdict.Finding;
import io.barnabas.replication.repair.Verdict.Peers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Owns a replica from its first opening to its end. Events only change the evidence and call {@link
 * #review}, which asks {@link Verdict} and takes the next step. To be used on the partition's
 * shard.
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
@Internal
public final class ReplicaLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);
  private static final long FIRST_RETRY_MS = 1_000;
  private static final long MAX_RETRY_MS = 30_000;
  private static final long CUT_RETRY_MS = 100;
  private static final long NS_PER_MS = 1_000_000;

  /** Longer than a follower's fetch waits by default. */
  private static final long LAST_FETCH_MS = 550;

  /** How long readers below a missing start wait for a replica that has it. */
  private static final long LOST_START_PATIENCE_MS = 30_000;

  /** A fruitless search is followed by a rest of so many times its duration, as a scrub is. */
  private static final int SEARCH_REST_FACTOR = 20;

  /**
   * After a failed read others serve for so many checks; so many such failures are a bad sector.
   */
  private static final int READ_FAILURE_CHECKS = 3;

  private final ReplicaWorld world;
  private final Shard shard;
  private final int self;
  private final Host host;
  private ReplicaTerms terms;
  private ReplicaState state = new ReplicaState.Opening();
  private Optional<ReplicaFault> published = Optional.empty();

  /** What the checkpoints are to say of the log while it is not open, or in doubt. */
  private Stored stored;

  /** Null before the first attempt. Done without a {@link #replica}, the last one has failed. */
  private @Nullable CompletableFuture<Replica> opening;

  private @Nullable Replica replica;

  /** Requests, in the order in which they came: an idempotent producer needs that. */
  private List<CompletableFuture<Void>> waiting = new ArrayList<>();

  /** Until a restored log is open, which takes too long for requests to wait. */
  private @Nullable LogDownload download;

  private final VoidTail voidTail;

  /** From a cut until the log is open again. */
  private boolean isCutting;

  private @Nullable Timer cutRetry;

  private boolean isMoving;
  private @Nullable RefusedException moveFailure;

  private DataLoss doubt = DataLoss.NONE;
  private @Nullable Damage damage;
  private @Nullable Succession comparison;

  /** When the open log was found to lack its first segments; other damage may come after that. */
  private OptionalLong lostStartNs = OptionalLong.empty();

  /** The leader epoch in which this log may lack what others have: by request, or as compared. */
  private int lossAcceptedEpoch = -1;

  /** One step of a verdict is under way at a time. */
  private boolean isBusy;

  private long nextSearchNs;

  /** Damaged ones that no peer had. Reads report them again and again, and must not hide others. */
  private Set<Long> soughtSegments = Set.of();

  /**
   * A segment that is corrupt again after its repair has a fault that fetching it does not cure.
   */
  private long patchedSegment = -1;

  private Fault.@Nullable OfDisk diskFailure;
  private boolean isHung;

  /** The append that found the disk full; -1 while there is room. */
  private long refusedBytes = -1;

  private int unreadableChecks;
  private int readFailures;
  private long retryMs = FIRST_RETRY_MS;
  private @Nullable Timer retry;
  private @Nullable Timer lastFetch;

  /** The broker around the replica. */
  public interface Host {
    /** Of the log's directory; null where there is none. */
    @Nullable ShardJournal journal();

    /** Completes when the directory's checkpoints say what {@link #stored} does. */
    CompletionStage<Void> checkpoint();

    /** Takes room on the disk; false where that would eat into the reserve. */
    boolean takeRoom(long bytes);

    /** What may still be written outside the reserve; -1 while the directory can't be used. */
    long roomBytes();

    /** Whether followers of this log may write into the reserve. */
    boolean mayUseReserve();

    /** The log is about to be closed or deleted; completes when nothing else uses it. */
    CompletionStage<Void> release(boolean isShutdown);

    void onOpened(Replica replica);

    void onRole(Replica replica);

    void onFault(Optional<ReplicaFault> fault);

    /** Corruption or a likely loss was found. */
    void onIncident();

    void onStorageFailure();

    void onLogStartOffset();

    void onReplicated(int bytes);

    /** Null where the broker has no bucket. */
    default @Nullable RemoteShard remote() {
      return null;
    }
  }

  /** Where a log is, and what its directory's checkpoints say of it. */
  public record Stored(LogIdentity identity, StartPoint start, long highWatermark) {
    static Stored of(PartitionLog log, boolean isClosed) {
      return new Stored(
          log.identity(),
          new StartPoint(log.logStartOffset(), log.recoveryPoint(), log.cleanedOffset(), isClosed),
          log.highWatermark());
    }
  }

  /**
   * A corrupt or diverged log, and how far its repair is.
   *
   * @param finding DAMAGED, KEPT or REPAIRED. A KEPT log has opened since it was found damaged
   * @param epochs of a log that the damage keeps from opening; null for one that opens
   * @param oldEndOffset until a REPAIRED log is that long, a late fetch could get it into the ISR
   */
  private record Damage(
      Fault fault,
      Finding finding,
      long foundMs,
      @Nullable LeaderEpochs epochs,
      long oldEndOffset) {
    Damage {
      if (finding == Finding.NONE
          || finding == Finding.INCOMPLETE
          || (epochs != null && finding != Finding.DAMAGED)) {
        throw new IllegalStateException("Invariant violated: " + fault + " is " + finding);
      }
    }

    Damage as(Finding next) {
      return new Damage(fault, next, foundMs, null, oldEndOffset);
    }

    Corruption corruption() {
      return fault instanceof Fault.Corrupt(Corruption found)
          ? found
          : new Corruption.WholeLog(fault.text());
    }

    /** From here on the leader lacks this log's records. */
    long ownFromOffset() {
      return fault instanceof Fault.Diverged(long offset, String _) ? offset : Long.MAX_VALUE;
    }

    /** Whether the log's end and epochs are sound, so that it can follow a leader as it is. */
    boolean isLocal() {
      return epochs == null && (isAtStart() || corruption() instanceof Corruption.InSegment);
    }

    boolean liesFrom(long offset) {
      return (fault instanceof Fault.Diverged && ownFromOffset() >= offset)
          || (corruption() instanceof Corruption.InSegment found && found.baseOffset() >= offset);
    }

    boolean isAtStart() {
      return finding != Finding.REPAIRED && corruption() instanceof Corruption.MissingStart;
    }
  }

  /**
   * @param loss what the broker's start has found that may have cost the log its end
   */
  public ReplicaLifecycle(
      ReplicaWorld world, Stored stored, DataLoss loss, ReplicaTerms terms, Host host) {
    this.world = world;
    this.shard = world.shard();
    this.self = world.brokers().self();
    this.stored = stored;
    this.host = host;
    this.terms = terms;
    this.voidTail = new VoidTail(terms.assignment().leaderEpoch());
    this.nextSearchNs = shard.clock().monotonicNs();
    noteUnclean();
    suspect(loss);
  }

  // What others may know

  public LogIdentity identity() {
    return stored.identity();
  }

  private TopicPartition partition() {
    return identity().topicPartition();
  }

  public ReplicaTerms terms() {
    return terms;
  }

  private Assignment assignment() {
    return terms.assignment();
  }

  /** Whether this broker is to lead. */
  public boolean isElected() {
    return assignment().leader() == self;
  }

  /** Empty unless the log is open. */
  public Optional<Replica> replica() {
    return Optional.ofNullable(replica);
  }

  /** Whether the log is open, or can't be opened for now. */
  public boolean isSettled() {
    return replica != null || (opening != null && opening.isDone());
  }

  /** Whether the log has yet to be compared with other replicas; a restart must not forget that. */
  public boolean isInDoubt() {
    return !doubt.isNone();
  }

  /** What the checkpoints are to say. */
  public Stored stored() {
    return replica == null || isInDoubt() ? stored : Stored.of(replica.log(), false);
  }

  private boolean isClosed() {
    return state instanceof ReplicaState.Closed;
  }

  private boolean isReplaceable() {
    return assignment().hasCompleteReplicaBesides(self);
  }

  private boolean hasInSyncPeer() {
    return assignment().isr().stream()
        .anyMatch(id -> id != self && !assignment().eligibility().isOffline(id));
  }

  // Evidence, verdict, state

  private Finding finding() {
    Finding found = damage == null ? Finding.NONE : damage.finding();
    return found != Finding.DAMAGED && isInDoubt() ? Finding.INCOMPLETE : found;
  }

  private Verdict verdict() {
    return Verdict.of(finding(), Peers.of(assignment(), self, staysEligible()), replica != null);
  }

  private @Nullable Fault logFault() {
    if (finding() == Finding.INCOMPLETE) {
      return new Fault.Incomplete(doubt);
    }
    return damage == null ? null : damage.fault();
  }

  /** A write that fails after followers got its records counts until the leader epoch ends. */
  private boolean hasFailed() {
    return diskFailure != null
        || (replica != null && replica.lacksSent(assignment().leaderEpoch()));
  }

  private Fault.@Nullable OfDisk diskFault() {
    if (hasFailed()) {
      return Objects.requireNonNullElse(diskFailure, Fault.OfDisk.FAILED);
    }
    if (isHung) {
      return Fault.OfDisk.HUNG;
    }
    if (refusedBytes >= 0) {
      return Fault.OfDisk.FULL;
    }
    return unreadableChecks > 0 ? Fault.OfDisk.READ_FAILED : null;
  }

  /** A log that has a cut takes no role before it is open, and known to have no void records. */
  private ReplicaTerms allowedTerms() {
    boolean awaitsCut = replica == null ? cut() != null : hasVoidTail(replica);
    return verdict().allowsRole() && !awaitsCut ? terms : terms.withoutLeader();
  }

  private void review() {
    if (isClosed()) {
      return;
    }
    reviseDamage();
    Verdict verdict = verdict();
    enter(stateOf(verdict), verdict);
    if (replica != null) {
      replica.apply(allowedTerms());
    }
    publish(false);
    cutIfDue();
    if (!isBusy && isSettled()) {
      switch (verdict()) {
        case SERVE, WAIT -> {}
        case ACCEPT -> accept();
        case COMPARE -> compare();
        case KEEP, REPAIR -> search();
        case CATCH_UP -> catchUp();
      }
    }
  }

  /** Damage can pass, or change its meaning, with the metadata and the log's start. */
  private void reviseDamage() {
    if (damage == null || replica == null || damage.finding() == Finding.REPAIRED) {
      return;
    }
    Peers peers = Peers.of(assignment(), self);
    if (damage.isAtStart() && !hasInSyncPeer()) {
      damage = damage.as(Finding.KEPT); // it has all recent records, so it waits for nobody
    } else if (damage.finding() == Finding.KEPT) {
      if (damage.corruption() instanceof Corruption.InSegment(long base, String _)
          && base < replica.log().segments().first().baseOffset()) {
        damage = null; // retention has deleted it
      } else if (!damage.isLocal() && peers != Peers.NONE && peers != Peers.BEHIND) {
        damage = damage.as(Finding.DAMAGED);
      }
    }
  }

  private ReplicaState stateOf(Verdict verdict) {
    Fault ofLog = logFault();
    Fault ofDisk = diskFault();
    if (ofLog != null && !verdict.allowsRole() && verdict != Verdict.REPAIR) {
      return new ReplicaState.AwaitingComparison(ofLog);
    }
    if (ofLog != null && verdict != Verdict.KEEP) {
      return new ReplicaState.Repairing(ofLog);
    }
    if (ofDisk != null) {
      return new ReplicaState.Suspended(ofDisk);
    }
    if (isMoving) {
      return new ReplicaState.Moving();
    }
    if (replica == null) {
      return new ReplicaState.Opening();
    }
    return ofLog != null ? new ReplicaState.LastCopy(ofLog) : new ReplicaState.Online();
  }

  /** The only place where the state changes. */
  private void enter(ReplicaState next, Object why) {
    ReplicaState before = state;
    state = next;
    if (next.getClass() != before.getClass()) {
      boolean isRoutine =
          next instanceof ReplicaState.Closed
              || (before instanceof ReplicaState.Opening && next instanceof ReplicaState.Online);
      LOG.atLevel(isRoutine ? Level.DEBUG : Level.INFO)
          .log(
              "Replica of {}: {} -> {} ({})",
              partition(),
              before.getClass().getSimpleName(),
              next.getClass().getSimpleName(),
              faultOf(next).map(Fault::text).orElseGet(why::toString));
    }
  }

  private static Optional<Fault> faultOf(ReplicaState state) {
    return switch (state) {
      case ReplicaState.Suspended(Fault fault) -> Optional.of(fault);
      case ReplicaState.AwaitingComparison(Fault fault) -> Optional.of(fault);
      case ReplicaState.LastCopy(Fault fault) -> Optional.of(fault);
      case ReplicaState.Repairing(Fault fault) -> Optional.of(fault);
      case ReplicaState.Opening _,
          ReplicaState.Online _,
          ReplicaState.Moving _,
          ReplicaState.Closed _ ->
          Optional.empty();
    };
  }

  /** The last replica in sync goes on leading as long as it can be read. */
  private Standing standing() {
    return switch (state) {
      case ReplicaState.Suspended _ ->
          (hasFailed() ? assignment().replicas().size() > 1 : hasInSyncPeer())
              ? Standing.SUSPENDED
              : Standing.ONLINE;
      case ReplicaState.AwaitingComparison _, ReplicaState.Repairing _ ->
          !isReplaceable() ? Standing.ONLINE : staysEligible() ? Standing.SUSPENDED : Standing.LOST;
      case ReplicaState.Opening _,
          ReplicaState.Online _,
          ReplicaState.LastCopy _,
          ReplicaState.Moving _,
          ReplicaState.Closed _ ->
          Standing.ONLINE;
    };
  }

  /** A log that lacks only its start has all recent records, and may lead if its peers fail. */
  private boolean staysEligible() {
    return damage != null && isLostStart(damage.fault()) && !isInDoubt();
  }

  private void publish(boolean isOverdue) {
    Optional<ReplicaFault> fault =
        faultOf(state).map(it -> new ReplicaFault(standing(), it.kind(), it.text()));
    boolean isFullLeader =
        isElected() && state.equals(new ReplicaState.Suspended(Fault.OfDisk.FULL));
    if (isFullLeader && !isOverdue && published.isEmpty()) {
      // Followers learn the high watermark first: with their disks full too, none could advance it.
      if (lastFetch == null) {
        lastFetch = shard.timers().schedule(LAST_FETCH_MS, () -> publish(true));
      }
      return;
    }
    lastFetch = cancel(lastFetch);
    if (!fault.equals(published)) {
      published = fault;
      host.onFault(fault);
      RefusedException why = steppedBack();
      if (why != null && isElected()) {
        LOG.warn("Handing over leadership: {}", why.getMessage());
        replica().ifPresent(it -> it.role().release(why));
      }
    }
  }

  private static @Nullable Timer cancel(@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
    return null;
  }

  // Requests

  /** What clients are told meanwhile. With a hung disk the broker may never hear who leads now. */
  private @Nullable RefusedException steppedBack() {
    return published.isEmpty() || published.get().standing() == Standing.ONLINE
        ? null
        : storageError(partition() + " is offline here: " + published.get().cause());
  }

  private static RefusedException storageError(String why) {
    return new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, why);
  }

  /** Asks the replica in its role. While the log is being opened or moved, the request waits. */
  public <R> CompletionStage<R> ask(Function<Role, CompletionStage<R>> request) {
    RefusedException refusal =
        state instanceof ReplicaState.Closed(String why) ? goodbye(why) : steppedBack();
    if (refusal != null) {
      return CompletableFuture.failedStage(refusal);
    }
    if (moveFailure != null) {
      return CompletableFuture.failedStage(moveFailure);
    }
    if (replica != null && !isMoving) {
      return request.apply(replica.role());
    }
    if (opening != null && opening.isCompletedExceptionally()) {
      return CompletableFuture.failedStage(opening.exceptionNow());
    }
    if (download != null) {
      return CompletableFuture.failedStage(goodbye(partition() + " is being restored"));
    }
    CompletableFuture<Void> turn = new CompletableFuture<>();
    waiting.add(turn);
    return turn.thenCompose(_ -> ask(request));
  }

  private void askWaiting() {
    List<CompletableFuture<Void>> all = waiting;
    waiting = new ArrayList<>();
    all.forEach(turn -> turn.complete(null));
  }

  /**
   * Learns from a follower's fetch how far its log is, whether or not the fetch is served.
   *
   * @param highWatermark the follower's; -1 if it tells none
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
    if (comparison != null && comparison.onFetch(follower, wanted)) {
      review();
    }
  }

  /** A snapshot of the last run looks like a crash. Only a peer's high watermark gives it away. */
  private boolean lacksCommitted(FetchPartition wanted, long highWatermark) {
    return replica != null
        && highWatermark > replica.log().logEndOffset()
        && replica.leader() != null
        && assignment().isr().size() == 1
        && lossAcceptedEpoch != assignment().leaderEpoch()
        && wanted.lastFetchedEpoch() >= ownEnd().epoch();
  }

  /** Serves another replica's repair with what is intact here, in any role. */
  public CompletionStage<ReplicaRead> readForRepair(FetchPartition wanted) {
    int epoch = wanted.currentLeaderEpoch();
    if (epoch >= 0 && (epoch != assignment().leaderEpoch() || !isElected())) {
      return CompletableFuture.failedStage(goodbye("this broker does not lead in epoch " + epoch));
    }
    if (replica == null
        || isMoving
        || hasVoidTail(replica)
        || (epoch >= 0 && replica.leader() == null)) {
      return CompletableFuture.failedStage(storageError(partition() + " is offline here"));
    }
    if (hasLostStart() && wanted.fetchOffset() < replica.log().logStartOffset()) {
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.CORRUPT_MESSAGE, "the first segment is missing here too"));
    }
    return replica.readStored(wanted);
  }

  private boolean hasLostStart() {
    return lostStartNs.isPresent();
  }

  // Events

  /** Takes changed terms over, which may be another role. */
  public void apply(ReplicaTerms next) {
    if (next.assignment().leaderEpoch() != assignment().leaderEpoch()) {
      comparison = null;
    }
    if (next.assignment().partitionEpoch() != assignment().partitionEpoch()) {
      // Another replica may have come. Those that lack their start fetch it one after the other.
      int turn =
          staysEligible() && finding() == Finding.KEPT
              ? next.assignment().replicas().indexOf(self)
              : 0;
      nextSearchNs = shard.clock().monotonicNs() + turn * FIRST_RETRY_MS * NS_PER_MS;
    }
    terms = next;
    noteUnclean();
    review();
  }

  private void noteUnclean() {
    if (assignment().eligibility().allowsUnclean()) {
      lossAcceptedEpoch = assignment().leaderEpoch();
    }
  }

  /** The periodic check, with whether the disk hangs. */
  public void check(boolean hangs) {
    unreadableChecks = Math.max(0, unreadableChecks - 1);
    isHung = hangs && diskFailure == null;
    checkRoom();
  }

  /** The room on the disk may have changed. */
  public void checkRoom() {
    long needed = Math.max(0, refusedBytes);
    refusedBytes = !host.mayUseReserve() && host.roomBytes() <= needed ? needed : -1;
    if (!(state instanceof ReplicaState.Online) || diskFault() != null) {
      review();
    }
  }

  /** Takes room for an append; without any, the replica steps back. */
  public boolean takeRoom(long bytes) {
    boolean isTaken = host.takeRoom(bytes);
    if (!isTaken && !host.mayUseReserve() && refusedBytes != bytes) {
      refusedBytes = bytes;
      shard.execute(this::review);
    }
    return isTaken;
  }

  /** Whether requests wait, and followers fetch nothing, because the log changes its directory. */
  public void holdBack(boolean isHeldBack) {
    isMoving = isHeldBack;
    moveFailure = null;
    replica().ifPresent(it -> it.holdBack(isHeldBack));
    review();
    askWaiting();
  }

  /** A log that is held back opens in neither directory. */
  public void onMoveFailed(Throwable failure) {
    moveFailure = storageError(Fault.textOf(failure));
    askWaiting();
  }

  public void onMoved(Stored place) {
    stored = place;
  }

  private void noteLoss(String reason) {
    LOG.error("Replica of {} has lost records: {}", partition(), reason);
    suspect(DataLoss.likely(reason));
  }

  /** A partition's only replica goes on with what it has. */
  private void suspect(DataLoss found) {
    if (found.isLikely()) {
      host.onIncident();
    }
    if (assignment().replicas().size() > 1) {
      stored = stored();
      doubt = doubt.or(found);
    }
  }

  /**
   * @param epochs of a log that does not open; else null
   */
  private void noteDamage(Fault fault, @Nullable LeaderEpochs epochs) {
    if (isLostStart(fault) && !hasLostStart()) {
      lostStartNs = OptionalLong.of(shard.clock().monotonicNs());
    }
    Damage known = damage;
    boolean isNews = known == null || known.finding() == Finding.REPAIRED;
    if (isNews) {
      host.onIncident();
      LOG.error(
          "Replica of {} is {}: {}. {}",
          partition(),
          fault instanceof Fault.Diverged ? "diverged" : "corrupt",
          fault.text(),
          isReplaceable()
              ? "Its files stay as they are until a replica is found that has these records"
              : "No other replica is known to be complete, so its files stay as they are; see bin/barnabas verify");
    }
    Finding finding = Finding.DAMAGED;
    if (known != null && !isNews && epochs == null && !(fault instanceof Fault.Diverged)) {
      // A peer may have the segment that is found later, though none has the earlier one.
      if (known.epochs() == null
          && (known.finding() != Finding.KEPT
              || (wasSought(fault) && !wasSought(known.fault()) && !known.isAtStart()))) {
        return;
      }
      if (known.isAtStart()) {
        nextSearchNs = shard.clock().monotonicNs();
      }
      finding = known.finding();
    } else if (epochs == null && replica != null && replica.leader() != null && !isReplaceable()) {
      finding = Finding.KEPT;
    }
    long foundMs = known == null || isNews ? shard.clock().wallMs() : known.foundMs();
    damage = new Damage(fault, finding, foundMs, epochs, 0);
  }

  private boolean wasSought(Fault fault) {
    return fault instanceof Fault.Corrupt(Corruption.InSegment found)
        && soughtSegments.contains(found.baseOffset());
  }

  private static boolean isLostStart(Fault fault) {
    return fault instanceof Fault.Corrupt(Corruption.MissingStart _);
  }

  /** Hears of the open log and its role. */
  private final class Events implements Replica.Owner {
    @Override
    public @Nullable RemoteShard remote() {
      return host.remote();
    }

    @Override
    public @Nullable ShardJournal journal() {
      return host.journal();
    }

    @Override
    public CompletionStage<Void> onCut() {
      return host.checkpoint();
    }

    @Override
    public void onRole(Replica changed) {
      if (replica != null && !isClosed()) {
        host.onRole(changed);
      }
    }

    @Override
    public boolean takeRoom(long bytes) {
      return host.mayUseReserve() || ReplicaLifecycle.this.takeRoom(bytes);
    }

    @Override
    public void onReplicated(int bytes) {
      host.onReplicated(bytes);
    }

    @Override
    public void onLogStartOffset(PartitionLog log, long logStartOffset) {
      if (hasLostStart()) {
        acceptStart("the records before it were deleted");
      }
      host.onLogStartOffset();
    }

    @Override
    public void onCaughtUp() {
      endRepairIf(true);
    }

    @Override
    public boolean isReplaceable() {
      return ReplicaLifecycle.this.isReplaceable() && finding() != Finding.KEPT;
    }

    @Override
    public boolean mayHaveLostStart() {
      return hasLostStart();
    }

    @Override
    public boolean awaitsLostStart() {
      return hasLostStart()
          && shard.clock().monotonicNs() - lostStartNs.getAsLong()
              < LOST_START_PATIENCE_MS * NS_PER_MS;
    }

    @Override
    public boolean mayTruncateCommitted(long offset) {
      if (lossAcceptedEpoch == assignment().leaderEpoch()) {
        return true;
      }
      String text =
          "leader %d lacks the committed offsets %d to %d, though no unclean election was asked for"
              .formatted(assignment().leader(), offset, stored().highWatermark() - 1);
      noteDamage(new Fault.Diverged(offset, text), null);
      review();
      return false;
    }

    @Override
    public void onCorruption(PartitionLog log, Corruption found) {
      noteDamage(new Fault.Corrupt(found), null);
      review();
    }

    @Override
    public void onReadFailure(PartitionLog log, Throwable failure) {
      if (unreadableChecks == 0) {
        unreadableChecks = READ_FAILURE_CHECKS;
        if (++readFailures % READ_FAILURE_CHECKS == 0) {
          String text = "reads keep failing: " + Fault.textOf(failure);
          noteDamage(new Fault.Corrupt(new Corruption.WholeLog(text)), null);
        }
      }
      host.onStorageFailure();
      review();
    }

    @Override
    public void onStorageFailure(PartitionLog log, LogException.StorageFailure failure) {
      if (replica == null || isClosed()) {
        return;
      }
      LOG.error(
          "Partition {} is offline: its disk failed ({}); trying again in {} ms",
          partition(),
          failure.getMessage(),
          retryMs);
      replica.role().release(failure);
      host.onStorageFailure();
      retryLater(() -> reopen(log));
      diskFailure = Fault.OfDisk.FAILED;
      readFailures = 0;
      review();
    }
  }

  // Opening

  /** Begins to open the log, unless that has begun or the replica is closed. */
  public void open() {
    if (opening == null && !isClosed()) {
      load(this::downloadIfRestored);
    }
  }

  private CompletionStage<?> downloadIfRestored() {
    RemoteShard remote = host.remote();
    if (remote == null || !LogDownload.isDue(remote, identity())) {
      return CompletableFuture.completedStage(null);
    }
    download = new LogDownload(remote, identity(), terms.logConfig(), host::roomBytes);
    CompletionStage<Optional<StartPoint>> downloaded = download.run();
    askWaiting();
    return downloaded.thenAccept(start -> start.ifPresent(this::onDownloaded));
  }

  /** That its folder was missing is explained now. */
  private void onDownloaded(StartPoint start) {
    stored = new Stored(identity(), start, 0);
    doubt = doubt.isLikely() ? doubt : DataLoss.NONE;
    host.onLogStartOffset();
  }

  /**
   * @param preparation comes first, also in each further attempt, until it has worked
   */
  private void load(Supplier<CompletionStage<?>> preparation) {
    CompletableFuture<Replica> attempt = new CompletableFuture<>();
    opening = attempt;
    CompletionStage<?> prepared =
        host.roomBytes() < 0
            ? CompletableFuture.failedStage(
                new IOException(identity().directory() + " can't be used"))
            : finishCut().thenCompose(_ -> preparation.get());
    Stages.whenDone(
        prepared
            .thenCompose(_ -> confirmedStart())
            .thenCompose(
                start ->
                    Replica.open(
                        world,
                        identity(),
                        start,
                        stored.highWatermark(),
                        allowedTerms(),
                        new Events())),
        (opened, failure) -> {
          if (failure == null) {
            onOpened(opened, attempt);
          } else {
            Supplier<CompletionStage<?>> rest =
                prepared.toCompletableFuture().isCompletedExceptionally()
                    ? preparation
                    : () -> prepared;
            Stages.onSuccess(
                inspect(failure), epochs -> onNotOpened(failure, epochs, attempt, rest));
          }
        });
  }

  private <T> CompletionStage<T> onLane(DiskWork<T> work) {
    return shard.disk().lane(partition().hashCode()).submit(work);
  }

  private CompletionStage<StartPoint> confirmedStart() {
    Stored known = stored;
    return known.start().logStartOffset() == 0
        ? CompletableFuture.completedStage(known.start())
        : onLane(it -> new EpochCheckpoint(it, known.identity().folder()).confirm(known.start()));
  }

  /**
   * The epochs by which a corrupt log is compared. An only replica waits for the operator instead,
   * for any length of time, and must not hold the journal.
   */
  private CompletionStage<LeaderEpochs> inspect(Throwable failure) {
    ShardJournal journal = host.journal();
    if (Corruption.in(failure).isEmpty()) {
      return CompletableFuture.completedStage(new LeaderEpochs());
    }
    if (journal != null && assignment().replicas().size() == 1) {
      return journal.spill(identity(), stored.start()).thenApply(_ -> new LeaderEpochs());
    }
    Path folder = identity().folder();
    return onLane(volume -> new EpochCheckpoint(volume, folder).read())
        .exceptionally(recovery(_ -> new LeaderEpochs()));
  }

  private void onOpened(Replica opened, CompletableFuture<Replica> attempt) {
    PartitionLog log = opened.log();
    onWorking();
    long durableOffset =
        Math.max(
            Math.max(stored.start().recoveryPoint(), log.flushedBeforeOpening()),
            log.config().flush().journaled() ? stored.highWatermark() : 0);
    if (log.logEndOffset() < durableOffset) {
      noteLoss(
          "%s ends at offset %d, and was durable up to %d"
              .formatted(identity().folder(), log.logEndOffset(), durableOffset));
    }
    int epoch = log.leaderEpochs().latest().orElse(-1);
    if (epoch > assignment().leaderEpoch() && assignment().replicas().size() > 1) {
      String text = "%s has epoch %d, which never began".formatted(LeaderEpochs.FILE_NAME, epoch);
      noteDamage(new Fault.Corrupt(new Corruption.EpochMismatch(log.logEndOffset(), text)), null);
    }
    voidTail.onOpened(log);
    // After a cut the role comes with the review, so that the host hears of the election.
    boolean takesRole = verdict().allowsRole() && !isCutting && !hasVoidTail(opened);
    opened.apply(takesRole ? terms : terms.withoutLeader());
    isCutting = false;
    replica = opened;
    download = null;
    attempt.complete(opened);
    if (!isClosed()) {
      askWaiting();
      host.onOpened(opened);
      review();
    }
  }

  /** Damage that kept the log from opening is gone: the operator has put the files right. */
  private void onWorking() {
    diskFailure = null;
    stopRetrying();
    if (damage != null && damage.epochs() != null) {
      damage = null;
    }
  }

  private void onNotOpened(
      Throwable failure,
      LeaderEpochs epochs,
      CompletableFuture<Replica> attempt,
      Supplier<CompletionStage<?>> preparation) {
    String text = Fault.textOf(failure);
    LOG.error(
        "Partition {} can't be opened; trying again in {} ms: {}", partition(), retryMs, text);
    attempt.completeExceptionally(storageError(text));
    askWaiting();
    host.onStorageFailure();
    retryLater(() -> load(preparation));
    noteUnopenable(failure, epochs);
  }

  private void noteUnopenable(Throwable failure, LeaderEpochs epochs) {
    Optional<Corruption> corruption = Corruption.in(failure);
    corruption.ifPresent(found -> noteDamage(new Fault.Corrupt(found), epochs));
    diskFailure = corruption.isPresent() ? null : Fault.OfDisk.NOT_OPENED;
    readFailures = 0;
    review();
  }

  /** A directory that fails may be the mount point of a disk that is gone: it is left alone. */
  private void reopen(PartitionLog failed) {
    if (host.roomBytes() < 0) {
      stopRetrying();
      retryLater(() -> reopen(failed));
      return;
    }
    Stages.whenDone(
        failed.reopen(),
        (_, failure) -> {
          if (replica == null || !replica.log().equals(failed)) {
            return;
          }
          if (failure == null) {
            LOG.info("Partition {} is online again", partition());
            onWorking();
            review();
          } else {
            retryLater(() -> reopen(failed));
            noteUnopenable(failure, failed.leaderEpochs().forChecks());
          }
        });
  }

  private void retryLater(Runnable attempt) {
    retry = cancel(retry);
    if (!isClosed()) {
      retry = shard.timers().schedule(retryMs, attempt);
    }
    retryMs = Math.min(MAX_RETRY_MS, retryMs * 2);
  }

  private void stopRetrying() {
    retry = cancel(retry);
    retryMs = FIRST_RETRY_MS;
  }

  // A mirror's failback or recovery

  /** Null unless the partition has a cut whose leader epoch has begun. */
  private @Nullable MirrorTerms cut() {
    MirrorTerms mirror = world.fetches().mirrors().termsOf(identity());
    return mirror != null
            && mirror.cutEpoch() >= 0
            && mirror.cutEpoch() <= assignment().leaderEpoch()
        ? mirror
        : null;
  }

  private boolean hasVoidTail(Replica open) {
    MirrorTerms cut = cut();
    return cut != null
        && voidTail.isIn(
            open.whole(),
            cut,
            assignment(),
            self,
            damage == null || !(damage.corruption() instanceof Corruption.EpochMismatch));
  }

  /** The journal is to forget the log, so the segments must have all of it first. */
  private void cutIfDue() {
    Replica open = replica;
    if (open == null || !hasVoidTail(open)) {
      return;
    }
    reviewSoon();
    PartitionLog log = open.log();
    if (isBusy || !isAtRest(log)) {
      return;
    }
    isBusy = true;
    long endOffset = log.logEndOffset();
    Stages.whenDone(
        log.flush(),
        (_, failure) -> {
          isBusy = false;
          if (failure == null
              && isAtRest(log)
              && log.logEndOffset() == endOffset
              && hasVoidTail(open)) {
            beginCut(open, Objects.requireNonNull(cut()));
          } else if (!isClosed()) {
            reviewSoon();
          }
        });
  }

  private void reviewSoon() {
    cutRetry = cancel(cutRetry);
    cutRetry = shard.timers().schedule(CUT_RETRY_MS, this::review);
  }

  private boolean isAtRest(PartitionLog log) {
    return !isClosed()
        && !isMoving
        && log.unavailable().isEmpty()
        && log.writtenOffset() == log.logEndOffset();
  }

  private void beginCut(Replica open, MirrorTerms cut) {
    isCutting = true;
    Stages.whenDone(
        endForRepair(PartitionLog::discard, () -> forgetJournal(true)),
        (_, _) -> {
          TailCut tail =
              new TailCut(
                  identity(),
                  shard.clock().wallMs(),
                  cut.cutOffset(),
                  VoidTail.restOf(open.whole(), cut.cutOffset()));
          loadRepaired(() -> onLane(FileChange.work(tail::begin)).thenCompose(_ -> finishCut()));
        });
  }

  /** Comes before each opening: a crash or a failure may have interrupted a cut. */
  private CompletionStage<?> finishCut() {
    LogIdentity log = identity();
    MirrorTerms mirror = world.fetches().mirrors().termsOf(log);
    CompletionStage<Void> done = CompletableFuture.completedStage(null);
    return mirror == null || mirror.cutEpoch() < 0
        ? done
        : onLane(volume -> TailCut.pending(volume, log))
            .thenCompose(found -> found.map(this::finish).orElse(done));
  }

  private CompletionStage<Void> finish(TailCut tail) {
    StartPoint before = stored.start();
    return forgetJournal(true)
        .thenCompose(
            _ ->
                shard
                    .disk()
                    .coldLane(partition().hashCode())
                    .submit(volume -> tail.run(volume, before)))
        .thenAccept(result -> onTailCut(tail, result))
        .thenCompose(_ -> host.checkpoint())
        .thenCompose(_ -> onLane(FileChange.work(tail::finish)))
        .thenAccept(_ -> {});
  }

  private void onTailCut(TailCut tail, TailCut.Result result) {
    LOG.warn(
        "Truncated mirror partition {} to offset {} for a failback or recovery; {}",
        partition(),
        result.endOffset(),
        result.hasTail()
            ? "the later records stay in " + tail.folder() + " until you delete them"
            : "it had no later records");
    stored =
        new Stored(
            identity(), result.start(), Math.min(stored.highWatermark(), result.endOffset()));
    if (damage != null
        && damage.finding() != Finding.REPAIRED
        && (tail.rest() != TailCut.Rest.PREFIX || damage.liesFrom(tail.offset()))) {
      damage = null;
    }
  }

  // Comparison

  private LogEnd ownEnd() {
    if (replica != null) {
      return LogEnd.of(replica.whole().epochs(), replica.log().writtenOffset());
    }
    long journaled = ShardJournal.recovered(host.journal(), identity(), stored.start()).endOffset();
    return LogEnd.of(
        ownEpochs(),
        Math.max(journaled, Math.max(stored.start().recoveryPoint(), stored.highWatermark())));
  }

  private LeaderEpochs ownEpochs() {
    LeaderEpochs read = damage == null ? null : damage.epochs();
    return replica != null
        ? replica.log().leaderEpochs().forChecks()
        : Objects.requireNonNullElseGet(read, LeaderEpochs::new);
  }

  private void compare() {
    if (comparison == null) {
      comparison = new Succession(world, identity());
      LOG.warn(
          "Partition {} waits to compare the logs of replicas {}: the last in-sync replica may be incomplete ({}). unclean.leader.election.enable=true on the topic ends the wait",
          partition(),
          assignment().replicas(),
          Objects.requireNonNull(logFault()).text());
    }
    Corruption corruption =
        damage != null && damage.finding() == Finding.DAMAGED ? damage.corruption() : null;
    var own = new Succession.Own(ownEnd(), replica != null, doubt, corruption);
    if (comparison.findsNoneBetter(own, assignment()) && replica != null) {
      if (doubt.isLikely()) {
        LOG.error(
            "Partition {} goes on at offset {}, as no replica has more; later records may be lost: {}",
            partition(),
            own.end().offset(),
            doubt.reason());
      }
      lossAcceptedEpoch = assignment().leaderEpoch();
      accept();
    }
  }

  /** The doubt ends only when the checkpoints claim no more than the log has. */
  private void accept() {
    Damage compared = damage;
    stored = Stored.of(Objects.requireNonNull(replica).log(), false);
    isBusy = true;
    Stages.runAfter(
        (isInDoubt() ? host.checkpoint() : CompletableFuture.<Void>completedStage(null)),
        () -> {
          isBusy = false;
          doubt = DataLoss.NONE;
          if (compared != null && compared.finding() == Finding.DAMAGED && damage != null) {
            damage = damage.as(Finding.KEPT);
          }
          review();
        });
  }

  // Repair

  private void search() {
    Damage sought = Objects.requireNonNull(damage);
    long beganNs = shard.clock().monotonicNs();
    boolean isKept = sought.finding() == Finding.KEPT;
    if (beganNs < nextSearchNs || (isKept && !sought.isAtStart() && !hasInSyncPeer())) {
      return;
    }
    Assignment asked = assignment();
    CopySearch search = new CopySearch(world, asked, ownLog(sought), () -> !isClosed());
    isBusy = true;
    Stages.onSuccess(
        search.run(),
        result -> {
          isBusy = false;
          long nowNs = shard.clock().monotonicNs();
          long restNs =
              Math.max(FIRST_RETRY_MS * NS_PER_MS, SEARCH_REST_FACTOR * (nowNs - beganNs));
          boolean isUnanswered = result.equals(new Result.NotFound(false));
          if (asked.partitionEpoch() == assignment().partitionEpoch()) {
            nextSearchNs = nowNs + (isUnanswered && !isKept ? 0 : restNs) + NS_PER_MS;
          }
          if (!isClosed()
              && isSettled()
              && asked.leaderEpoch() == assignment().leaderEpoch()
              && damage != null
              && damage.corruption().equals(sought.corruption())
              && verdict() == (isKept ? Verdict.KEEP : Verdict.REPAIR)) {
            onSearched(search, damage, result);
          }
          if (!isUnanswered) {
            review();
          }
        });
  }

  private CopySearch.Own ownLog(Damage sought) {
    Stored known = replica == null ? stored : Stored.of(replica.log(), false);
    LogConfig config = terms.logConfig();
    boolean isRepeated =
        sought.corruption() instanceof Corruption.InSegment(long base, String _)
            && base == patchedSegment;
    return new CopySearch.Own(
        identity(),
        sought.corruption(),
        sought.isLocal(),
        ownEpochs(),
        known.start().logStartOffset(),
        ownEnd().offset(),
        known.highWatermark(),
        config.segments().bytes(),
        !config.retention().compact() && known.start().cleanedOffset() == 0 && !isRepeated);
  }

  private void onSearched(CopySearch search, Damage sought, Result result) {
    // Old segments are deleted to make room, so fetching them must not take most of it back.
    long neededBytes =
        result instanceof Result.Patchable found
            ? found.addedBytes() * (sought.isAtStart() ? 2 : 1)
            : 0;
    boolean hasRoom = neededBytes <= Math.max(0, host.roomBytes());
    if (result instanceof Result.StartIsGone || (!hasRoom && sought.isAtStart())) {
      acceptStart(hasRoom ? "no replica has its first segment" : "its disk lacks room for more");
    } else if (!hasRoom || result instanceof Result.NotFound) {
      boolean isDecided = !result.equals(new Result.NotFound(false));
      if (sought.corruption() instanceof Corruption.InSegment found) {
        soughtSegments = new HashSet<>(soughtSegments);
        soughtSegments.add(found.baseOffset());
      }
      if (!hasRoom) {
        LOG.warn("The repair of {} waits for {} bytes of disk space", partition(), neededBytes);
      }
      if (isDecided && sought.isLocal() && replica != null) {
        damage = sought.as(Finding.KEPT);
      } else if (isDecided) {
        search.reportEmpty();
      }
    } else if (sought.finding() == Finding.KEPT) {
      if (hasInSyncPeer() && (!sought.isAtStart() || isSpare())) {
        damage = sought.as(Finding.DAMAGED);
        nextSearchNs = shard.clock().monotonicNs();
      }
    } else if (result instanceof Result.Patchable found && isWorking()) {
      patch(search, sought, found);
    } else {
      replace(sought);
    }
  }

  /** Whether writes go on without this replica, or never could. */
  private boolean isSpare() {
    return assignment().isr().size() > terms.minInsyncReplicas()
        || assignment().isr().size() == assignment().replicas().size();
  }

  private boolean isWorking() {
    return replica == null || replica.log().unavailable().isEmpty();
  }

  /**
   * As Kafka does from the beginning. If the marker can't be deleted, the next start asks again.
   */
  private void acceptStart(String why) {
    Path folder = identity().folder();
    long offset = Objects.requireNonNull(replica).log().logStartOffset();
    LOG.warn("Partition {} now starts at offset {}: {}", partition(), offset, why);
    lostStartNs = OptionalLong.empty();
    if (damage != null && damage.isAtStart()) {
      damage = null;
    }
    Stages.whenDone(
        onLane(FileChange.work(volume -> MissingSegments.forget(volume, folder))),
        (_, _) -> review());
  }

  private void patch(CopySearch search, Damage sought, Result.Patchable found) {
    SegmentPatch.Range range = found.range();
    LOG.warn(
        "Fetching offsets {} to {} of {} again from broker {}",
        range.start(),
        range.end() - 1,
        partition(),
        found.peer());
    Damage repaired = repaired(sought);
    Quarantine aside = quarantine(repaired);
    long roomBytes = host.roomBytes() - found.addedBytes();
    Replica old = replica;
    Stages.whenDone(
        endForRepair(PartitionLog::close, () -> CompletableFuture.completedStage(null))
            .thenRun(() -> stored = old == null ? stored : Stored.of(old.log(), true))
            .thenCompose(
                _ -> onLane(FileChange.work(it -> aside.copy(it, range.start(), roomBytes))))
            .thenCompose(_ -> search.patch(found)),
        (_, failure) -> {
          if (failure != null) {
            LOG.warn("The repair of {} failed: {}", partition(), Fault.textOf(failure));
          } else {
            patchedSegment = range.start();
            damage = repaired;
            stored = afterPatch(range);
            nextSearchNs = shard.clock().monotonicNs();
          }
          boolean isEndReplaced = failure == null && range.place() == SegmentPatch.Place.LAST;
          loadRepaired(() -> forgetJournal(isEndReplaced).thenCompose(_ -> host.checkpoint()));
        });
  }

  private Stored afterPatch(SegmentPatch.Range range) {
    StartPoint start = stored.start();
    return switch (range.place()) {
      case BEFORE_START ->
          new Stored(
              identity(),
              new StartPoint(range.start(), start.recoveryPoint(), false),
              stored.highWatermark());
      case SEALED -> new Stored(identity(), start.afterCrash(), stored.highWatermark());
      case LAST ->
          new Stored(
              identity(),
              new StartPoint(start.logStartOffset(), range.start(), false),
              Math.min(stored.highWatermark(), range.end()));
    };
  }

  private CompletionStage<Void> forgetJournal(boolean isDue) {
    ShardJournal journal = host.journal();
    return isDue && journal != null
        ? journal.forgetFound(identity())
        : CompletableFuture.completedStage(null);
  }

  /** The checkpoints forget a quarantined log only when it is out of the way. */
  private void replace(Damage sought) {
    Damage repaired = repaired(sought);
    Quarantine aside = quarantine(repaired);
    LOG.warn(
        "Moving {} to {}, to fetch it again from broker {}",
        identity().folder(),
        aside.folder(),
        assignment().leader());

    Stages.whenDone(
        endForRepair(PartitionLog::discard, () -> forgetJournal(true)),
        (_, _) -> {
          damage = repaired;
          doubt = DataLoss.NONE;
          patchedSegment = -1;
          nextSearchNs = shard.clock().monotonicNs();
          loadRepaired(
              () -> {
                long roomBytes = host.roomBytes();
                return shard
                    .disk()
                    .lane(shard.index())
                    .submit(
                        FileChange.work(
                            volume -> {
                              aside.make(volume);
                              aside.shrink(volume, sought.ownFromOffset(), roomBytes);
                            }))
                    .thenRun(() -> stored = new Stored(identity(), StartPoint.UNKNOWN, 0))
                    .thenCompose(_ -> host.checkpoint());
              });
        });
  }

  private Damage repaired(Damage sought) {
    return new Damage(
        sought.fault(), Finding.REPAIRED, shard.clock().wallMs(), null, ownEnd().offset());
  }

  private Quarantine quarantine(Damage repaired) {
    return new Quarantine(
        identity(),
        repaired.fault() instanceof Fault.Diverged
            ? Quarantine.Reason.DIVERGED
            : Quarantine.Reason.CORRUPT,
        repaired.foundMs());
  }

  /** Until {@link #loadRepaired} the log counts as one that can't be opened. */
  private CompletionStage<Void> endForRepair(
      Function<PartitionLog, CompletionStage<Void>> how, Supplier<CompletionStage<Void>> unopened) {
    String why = partition() + " is being repaired";
    stopRetrying();
    stored = stored();
    CompletionStage<Replica> old = Objects.requireNonNull(opening);
    CompletableFuture<Replica> none = new CompletableFuture<>();
    isBusy = true;
    replica = null;
    opening = none;
    soughtSegments = Set.of();
    lostStartNs = OptionalLong.empty();
    return end(old, false, why, how, _ -> unopened.get())
        .whenComplete((_, _) -> none.completeExceptionally(storageError(why)));
  }

  private void loadRepaired(Supplier<CompletionStage<?>> preparation) {
    isBusy = false;
    if (!isClosed()) {
      load(preparation);
    }
  }

  /** Repairs that began together have each counted on the same free space. */
  private void catchUp() {
    Damage repaired = Objects.requireNonNull(damage);
    if (refusedBytes >= 0) {
      Quarantine aside = quarantine(repaired);
      isBusy = true;
      Stages.whenDone(
          onLane(FileChange.work(volume -> aside.shrink(volume, repaired.ownFromOffset(), 0))),
          (_, _) -> isBusy = false);
    }
    endRepairIf(Peers.of(assignment(), self) == Peers.BEHIND);
  }

  private void endRepairIf(boolean isCaughtUp) {
    Damage done = damage;
    if (done == null
        || done.finding() != Finding.REPAIRED
        || replica == null
        || !(isCaughtUp || replica.log().writtenOffset() >= done.oldEndOffset())) {
      return;
    }
    damage = null;
    Quarantine aside = quarantine(done);
    LOG.info("Replica of {} is repaired; what was set aside is in {}", partition(), aside.folder());
    if (isReplaceable()) {
      Stages.watch(onLane(FileChange.work(aside::deleteEarlier)));
    }
    review();
  }

  // The end

  /** Closes the log; completes with whether that was clean. */
  public CompletionStage<Boolean> close() {
    return end(
        true,
        "the broker is shutting down",
        ReplicaLifecycle::closeLog,
        CompletableFuture::failedStage);
  }

  /** A log that has failed is let go, but what it leaves is not to be believed. */
  private static CompletionStage<Void> closeLog(PartitionLog log) {
    return log.unavailable()
        .map(CompletableFuture::<Void>failedStage)
        .orElseGet(log::close)
        .exceptionallyCompose(
            recovery(why -> log.close().thenCompose(_ -> CompletableFuture.failedStage(why))));
  }

  /** Deletes the log and its files; completes with whether that went well. */
  public CompletionStage<Boolean> delete() {
    published.ifPresent(_ -> host.onFault(Optional.empty()));
    return end(
        false,
        "the partition is deleted",
        PartitionLog::delete,
        _ -> PartitionLog.deleteUnopened(shard, identity(), host.journal()));
  }

  private CompletionStage<Boolean> end(
      boolean isShutdown,
      String why,
      Function<PartitionLog, CompletionStage<Void>> how,
      Function<Throwable, CompletionStage<Void>> unopened) {
    enter(new ReplicaState.Closed(why), why);
    if (download != null) {
      download.cancel();
    }
    stopRetrying();
    lastFetch = cancel(lastFetch);
    askWaiting();
    if (opening == null) {
      return CompletableFuture.completedStage(true);
    }
    return end(opening, isShutdown, why, how, unopened)
        .handle(
            outcome(
                (_, failure) -> {
                  if (failure != null) {
                    LOG.warn(
                        "Partition {} was not closed cleanly: {}",
                        partition(),
                        Fault.textOf(failure));
                  }
                  return failure == null;
                }));
  }

  private CompletionStage<Void> end(
      CompletionStage<Replica> attempt,
      boolean isShutdown,
      String why,
      Function<PartitionLog, CompletionStage<Void>> how,
      Function<Throwable, CompletionStage<Void>> unopened) {
    return host.release(isShutdown)
        .thenCompose(
            _ ->
                attempt.handle(
                    outcome(
                        (opened, failure) ->
                            opened == null
                                ? unopened.apply(failure)
                                : opened
                                    .end(goodbye(why))
                                    .thenCompose(_ -> how.apply(opened.log())))))
        .thenCompose(ended -> ended);
  }

  private static RefusedException goodbye(String why) {
    return new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, why);
  }
}
