package io.barnabas.replication.repair;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.replication.FetchedBatches;
import io.barnabas.replication.MirrorPartitionMetadata;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a replica that has lost records for leading: fills its folder from the bucket, if there
 * is one, and rewinds groups to the log's end. Also fills the folder after a restore. Confined to
 * one shard.
 */
final class Restore {
  private static final Logger LOG = LoggerFactory.getLogger(Restore.class);
  private static final Backoff RETRY = new Backoff(500, 10_000);
  private static final Backoff REWIND_RETRY = new Backoff(100, 1_000);

  /** How long to wait for the coordinators to rewind groups, if no record is known to be lost. */
  private static final long PATIENCE_NS = 10_000_000_000L;

  /** The same after a known loss, if there is no bucket. */
  private static final long LONG_PATIENCE_NS = 30_000_000_000L;

  private final ReplicaWorld world;
  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final Evidence evidence;
  private final ReplicaLifecycle.Host host;

  /** Non-null until the downloaded log is open. Requests fail meanwhile, as a download is slow. */
  private RemoteLogs.@Nullable Download download;

  /** Whether the partition may have records that the local log lacks. */
  private boolean isSuspect;

  /** Whether a loss is known. Otherwise the log is suspect only while it is empty. */
  private boolean hasLost;

  /**
   * Whether an unclean election has made this replica the leader, and groups are not rewound yet.
   */
  private boolean isBehind;

  /** The terms before the latest change. */
  private ReplicaTerms earlier;

  /** When the first rewind to the sealed offset failed. */
  private OptionalLong rewindFailedNs = OptionalLong.empty();

  /** The last leader epoch in which the operator has accepted a loss. */
  private int uncleanEpoch = -1;

  /** Whether a missing folder makes the log suspect. For a new partition it does not. */
  private boolean needsFolder;

  /** Persists the suspicion, because the next start would not detect the loss again. */
  private final FolderFlag marker;

  private boolean isRefilled;
  private @Nullable Task lookup;
  private @Nullable Sealed sealed;
  private @Nullable String cause;

  /** The offset at which the partition continues in a leader epoch. */
  private record Sealed(int epoch, long endOffset) {}

  Restore(
      ReplicaWorld world,
      ReplicaLifecycle life,
      ReplicaStorage storage,
      Evidence evidence,
      ReplicaLifecycle.Host host) {
    this.life = life;
    this.storage = storage;
    this.evidence = evidence;
    this.host = host;
    this.world = world;
    this.earlier = life.terms();
    this.marker = new FolderFlag(storage, "awaits-bucket");
  }

  void suspect(DataLoss loss) {
    isSuspect |= loss.isLikely();
    hasLost |= loss.isLikely();
    needsFolder |= !loss.isNone() || !isInSync();
  }

  void onTerms() {
    uncleanEpoch = allowsUnclean() ? life.assignment().leaderEpoch() : -1;
    isBehind = life.isElected() && (isBehind || (allowsUnclean() && !wasEligible()));
    earlier = life.terms();
  }

  /** A reassignment can add its new replica to the ISR and elect it in one step. */
  private boolean wasEligible() {
    int self = world.brokers().self();
    return earlier.assignment().isr().contains(self)
        || earlier.assignment().eligibility().eligible().contains(self)
        || (earlier.isArriving() && !life.terms().isArriving());
  }

  private boolean allowsUnclean() {
    return life.assignment().eligibility().allowsUnclean()
        || uncleanEpoch == life.assignment().leaderEpoch();
  }

  static boolean isMirror(ReplicaWorld world, LogIdentity log) {
    MirrorPartitionMetadata mirror = world.fetches().mirrors().termsOf(log);
    return mirror != null && mirror.state() != MirrorState.PROMOTED;
  }

  private boolean isKept() {
    RemoteLogs remote = host.remote();
    return remote != null && remote.mayHaveRecords(life.identity());
  }

  private boolean isInSync() {
    return life.assignment().isr().contains(world.brokers().self());
  }

  /** Whether the replica is elected, but must not lead yet. */
  boolean blocksLeader() {
    return (isSuspect || isRefilled || isBehind) && life.isElected();
  }

  /** The first rewind is quick, and an only replica has no follower whose fetch would wait. */
  boolean holdsRequests() {
    return blocksLeader() && !needsBucket() && evidence.isOnlyReplica() && rewindFailedNs.isEmpty();
  }

  /** An unclean election alone asks for the log as it is. */
  private boolean needsBucket() {
    return isKept() && (isSuspect || isRefilled);
  }

  Fault fault() {
    return new Fault.Incomplete(
        needsBucket()
            ? DataLoss.likely(
                "the bucket may have records that its log lacks: "
                    + Objects.requireNonNullElse(cause, "checking the bucket"))
            : DataLoss.possible(
                "its log may lack records that groups have read: "
                    + Objects.requireNonNullElse(cause, "resetting their offsets")));
  }

  void revise(PartitionLog log) {
    isSuspect &= hasLost || log.logEndOffset() == 0;
    marker.set(isSuspect && (marker.isSet() || !evidence.isReplaceable()));
  }

  void onCaughtUp() {
    isSuspect = false;
    marker.set(false);
  }

  /** Called once no peer has more records than the open log. */
  void start() {
    if (lookup == null) {
      lookup =
          life.tasks()
              .loop("restore of lost records", isKept() ? RETRY : REWIND_RETRY, this::lookUp)
              .mayTake(Long.MAX_VALUE);
    }
    if (!lookup.isActive()) {
      lookup.runIn(0);
    }
  }

  private CompletionStage<Long> lookUp() {
    PartitionLog log = life.replica().map(Replica::log).orElse(null);
    if (!blocksLeader() || log == null) {
      return completedStage(Task.IDLE);
    }
    int epoch = life.assignment().leaderEpoch();
    if (!mayChange(log, epoch)) {
      return completedStage(RETRY.firstMs());
    }
    MirrorPartitionMetadata mirror = world.fetches().mirrors().termsOf(life.identity());
    boolean isMirror = isMirror(world, life.identity());
    if (isMirror && Objects.requireNonNull(mirror).cutEpoch() >= 0) {
      // Skip the bucket: it may hold records that a failback truncated. The source has the rest.
      return completedStage(onAnswer(log, epoch, true));
    }
    return seal(log, epoch, isMirror)
        // A mirror needs no rewind, as it fetches the same records at the same offsets.
        .thenCompose(
            it -> (isMirror || !blocksLeader() ? Stages.done() : rewind(it)).thenApply(_ -> it))
        .thenCompose(it -> appendRest(log, it))
        .thenApply(isComplete -> onAnswer(log, epoch, isComplete));
  }

  private boolean mayChange(PartitionLog log, int epoch) {
    return blocksLeader()
        && epoch == life.assignment().leaderEpoch()
        && evidence.verdict(true).allowsRole()
        && life.isAtRest(log);
  }

  private CompletionStage<Sealed> seal(PartitionLog log, int epoch, boolean isMirror) {
    if (sealed != null && sealed.epoch() == epoch) {
      return completedStage(sealed);
    }
    rewindFailedNs = OptionalLong.empty();
    if (!needsBucket()) {
      sealed = new Sealed(epoch, log.logEndOffset());
      return completedStage(sealed);
    }
    return Objects.requireNonNull(host.remote())
        .seal(life.asLeader(storage.ownEnd()), isMirror)
        .exceptionallyCompose(
            recovery(it -> givesUp(it) ? completedStage(log.logEndOffset()) : failedStage(it)))
        .thenApply(
            endOffset -> {
              sealed = new Sealed(epoch, endOffset);
              return sealed;
            });
  }

  /** Completes with false if the log still lacks records, and must be downloaded as a whole. */
  private CompletionStage<Boolean> appendRest(PartitionLog log, Sealed end) {
    long endOffset = log.logEndOffset();
    if (!mayChange(log, end.epoch())) {
      return interrupted();
    }
    if (endOffset >= end.endOffset()) {
      return completedStage(true);
    }
    LOG.error(
        "Partition {} ends at offset {} on its best replica. It is restored from the bucket up to offset {}; any later records are lost",
        life.partition(),
        endOffset,
        end.endOffset());
    if (endOffset == 0) {
      return completedStage(false);
    }
    cause = "downloading up to offset " + end.endOffset();
    return Objects.requireNonNull(host.remote())
        .readRest(log, batches -> append(log, end.epoch(), batches))
        .whenComplete(
            (_, failure) -> {
              if (failure != null && Stages.causeOf(failure) instanceof LogException.Unavailable) {
                sealed = null;
              } else if (failure != null && givesUp(failure)) {
                sealed = new Sealed(end.epoch(), log.logEndOffset()); // the retry rewinds groups
              }
            });
  }

  private CompletionStage<Void> append(PartitionLog log, int epoch, ByteBuffer batches) {
    if (!mayChange(log, epoch)) {
      return interrupted();
    }
    if (!host.mayUseReserve() && !life.takeRoom(batches.remaining())) {
      return failedStage(
          new IOException("its restore needs more space in " + life.identity().directory()));
    }
    return FetchedBatches.append(
        batches, log.config(), it -> log.append(it, -1, AppendOrigin.REPLICATION));
  }

  private static <T> CompletionStage<T> interrupted() {
    return failedStage(new LogException.Unavailable("the restore was interrupted"));
  }

  /** Rewinds groups before the first write, or they would skip new records below their offsets. */
  private CompletionStage<Void> rewind(Sealed end) {
    return host.rewind(end.epoch(), end.endOffset())
        .exceptionallyCompose(recovery(failure -> onNoRewind(end, failure)));
  }

  private CompletionStage<Void> onNoRewind(Sealed end, Throwable failure) {
    rewindFailedNs = OptionalLong.of(rewindFailedNs.orElse(nowNs()));
    long waitedNs = nowNs() - rewindFailedNs.getAsLong();
    if (waitedNs >= patienceNs(end)) {
      LOG.error(
          "Partition {} continues at offset {}; groups with higher committed offsets will skip records: {}",
          life.partition(),
          end.endOffset(),
          failure.getMessage());
      return Stages.done();
    }
    cause =
        "group offsets must first be reset to %d, but %s. unclean.leader.election.enable=true on the topic ends the wait"
            .formatted(end.endOffset(), failure.getMessage());
    // The first attempt often fails only because a coordinator has not seen the election yet.
    if (waitedNs >= PATIENCE_NS && needsBucket()) {
      LOG.warn("Partition {} waits: {}", life.partition(), cause);
    }
    life.review();
    return failedStage(failure);
  }

  private long patienceNs(Sealed end) {
    if (allowsUnclean()) {
      return PATIENCE_NS;
    }
    if (needsBucket()) {
      return end.endOffset() == 0 ? PATIENCE_NS : Long.MAX_VALUE;
    }
    return hasLost ? LONG_PATIENCE_NS : PATIENCE_NS;
  }

  private long nowNs() {
    return world.shard().clock().monotonicNs();
  }

  /** Reports a failure, and returns whether to lead without the bucket's records. */
  private boolean givesUp(Throwable failure) {
    boolean goesOn = allowsUnclean();
    cause =
        Fault.textOf(failure)
            + (goesOn ? "" : ". unclean.leader.election.enable=true on the topic ends the wait");
    LOG.error(
        "Partition {} {}: {}",
        life.partition(),
        goesOn ? "continues without the bucket's records" : "waits for the bucket",
        cause);
    life.review();
    return goesOn;
  }

  private long onAnswer(PartitionLog log, int epoch, boolean isComplete) {
    sealed = null;
    if (!mayChange(log, epoch)) {
      return RETRY.firstMs();
    }
    isBehind = false;
    cause = null;
    if (!isComplete) {
      isRefilled = true;
      storage.discard(() -> storage.load(this::refill));
    } else {
      isSuspect = false;
      life.review();
    }
    return Task.IDLE;
  }

  CompletionStage<?> downloadIfDue() {
    RemoteLogs remote = host.remote();
    Path folder = life.identity().folder();
    // A loss is found at a restart, which ends the first leader epoch.
    boolean isNew = !isKept() && life.assignment().leaderEpoch() == 0;
    return (isNew ? Stages.done() : marker.load())
        .thenRun(() -> hasLost |= marker.isSet())
        .thenCompose(
            _ -> needsFolder ? storage.onLane(it -> it.exists(folder)) : completedStage(true))
        // A crash may take the folder of a partition that has never had a record.
        .thenAccept(exists -> isSuspect |= marker.isSet() || (!exists && isKept()))
        .thenCompose(
            _ -> remote != null && remote.isRestored(life.identity()) ? download() : Stages.done());
  }

  /**
   * The old log's journal entries and checkpoints must not be applied to the new one after a crash.
   */
  private CompletionStage<?> refill() {
    ShardJournal journal = host.journal();
    return (journal == null ? Stages.done() : journal.forgetDurably(life.identity()))
        .thenCompose(_ -> PartitionLog.deleteUnopened(world.shard(), life.identity(), null))
        .thenRun(() -> storage.store(StartPoint.UNKNOWN, 0))
        .thenCompose(_ -> host.checkpoint())
        .thenCompose(_ -> download());
  }

  /**
   * Returns false after a refill, so that the next review assigns the role and notifies the host.
   */
  boolean onOpened(PartitionLog log) {
    boolean takesRole = !isRefilled;
    isRefilled = false;
    revise(log);
    return takesRole;
  }

  private CompletionStage<Void> download() {
    if (life.tasks().isClosed()) {
      return interrupted();
    }
    RemoteLogs remote = Objects.requireNonNull(host.remote());
    download = remote.download(life.identity(), life.terms().logConfig(), host::roomBytes);
    CompletionStage<Optional<StartPoint>> downloaded = download.run();
    life.requests().askWaiting();
    return downloaded.thenAccept(start -> start.ifPresent(this::onDownloaded));
  }

  private void onDownloaded(StartPoint start) {
    isSuspect = false;
    storage.store(start, 0);
    if (!evidence.doubt().isLikely()) {
      evidence.clearDoubt(); // the restore explains the missing folder
    }
    host.onLogStartOffset();
  }

  boolean isUnderWay() {
    return download != null;
  }

  /** Called when the log has opened, or the replica is closed. */
  void end() {
    if (download != null) {
      download.cancel();
      download = null;
    }
  }
}
