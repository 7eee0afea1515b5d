package io.barnabas.replication.repair;

import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogException;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.repair.ReplicaLifecycle.Host;
import io.barnabas.replication.repair.ReplicaLifecycle.Stored;
import io.barnabas.replication.repair.Verdict.Finding;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what a log shows when it opens, and what the open log and its role report, as {@link
 * Evidence} or {@link DiskHealth}. Confined to one shard.
 */
final class ReplicaEvents implements Replica.Owner {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaEvents.class);

  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final Evidence evidence;
  private final DiskHealth disk;
  private final LogRepair repair;
  private final SnapshotCheck snapshotCheck;
  private final Host host;
  private final DivergedTail tail;

  ReplicaEvents(
      ReplicaLifecycle life,
      ReplicaStorage storage,
      Evidence evidence,
      DiskHealth disk,
      LogRepair repair,
      SnapshotCheck snapshotCheck,
      Host host) {
    this.life = life;
    this.storage = storage;
    this.evidence = evidence;
    this.disk = disk;
    this.repair = repair;
    this.snapshotCheck = snapshotCheck;
    this.host = host;
    this.tail = new DivergedTail(life, storage, evidence);
  }

  @Override
  public @Nullable RemoteLogs remote() {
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
  public CompletionStage<Void> checkpointStart() {
    return host.checkpointStart();
  }

  @Override
  public void onRole(Replica changed) {
    if (storage.replica() != null && !life.isClosed()) {
      host.onRole(changed);
    }
  }

  @Override
  public boolean takeRoom(long bytes) {
    return host.mayUseReserve() || life.takeRoom(bytes);
  }

  @Override
  public long roomBytes() {
    return host.roomBytes();
  }

  @Override
  public CompletionStage<Boolean> prepend(long startOffset, FileChange addSegments) {
    Replica replica = storage.replica();
    if (!life.isIdle() || replica == null || replica.isBeingCut()) {
      return CompletableFuture.completedStage(false);
    }
    life.holdBack(true);
    return replica
        .prepend(startOffset, addSegments)
        .whenComplete((_, _) -> life.holdBack(false))
        .thenApply(_ -> true);
  }

  @Override
  public void onReplicated(int bytes) {
    host.onReplicated(bytes);
  }

  @Override
  public void onLogStartOffset(PartitionLog log, long logStartOffset) {
    if (evidence.hasLostStart()) {
      repair.acceptStart("the records before it were deleted");
    }
    host.onLogStartOffset();
  }

  @Override
  public CompletionStage<Void> beforeUpload() {
    return snapshotCheck.result();
  }

  @Override
  public void onCaughtUp() {
    life.onCaughtUp();
  }

  @Override
  public boolean isReplaceable() {
    return evidence.isReplaceable() && evidence.finding() != Finding.KEPT;
  }

  @Override
  public boolean awaitsRepair() {
    return evidence.awaitsRepair();
  }

  @Override
  public boolean mayHaveLostStart() {
    return evidence.hasLostStart();
  }

  @Override
  public boolean awaitsLostStart() {
    return evidence.awaitsLostStart();
  }

  @Override
  public boolean mayTruncate(PartitionLog log, long offset, boolean isAcknowledged) {
    return tail.mayTruncate(log, offset, isAcknowledged);
  }

  @Override
  public boolean isCopyingTail() {
    return tail.isCopying();
  }

  void onDiverged(Fault.Diverged fault) {
    noteDamage(fault, null);
    life.review();
  }

  @Override
  public void onCorruption(PartitionLog log, Corruption found) {
    noteDamage(new Fault.Corrupt(found), null);
    life.review();
  }

  @Override
  public void onStartLeftToPeers(Corruption.MissingStart missing) {
    boolean wasIntact = evidence.damage() == null;
    noteDamage(new Fault.Corrupt(missing), null);
    if (wasIntact) {
      evidence.keepUntilSpare();
    }
    life.review();
  }

  @Override
  public void onReadFailure(PartitionLog log, Throwable failure) {
    if (disk.onReadFailure()) {
      String text = "reads keep failing: " + Fault.textOf(failure);
      noteDamage(new Fault.Corrupt(new Corruption.WholeLog(text)), null);
    }
    host.onStorageFailure();
    life.review();
  }

  @Override
  public void onStorageFailure(PartitionLog log, LogException.StorageFailure failure) {
    Replica replica = storage.replica();
    if (replica == null || life.isClosed()) {
      return;
    }
    LOG.error(
        "Partition {} is offline, and will be reopened. {}",
        life.partition(),
        failure.getMessage());
    replica.role().release(failure);
    host.onStorageFailure();
    storage.retryLater();
    disk.onStorageFailure();
    life.review();
  }

  /**
   * Handles a storage failure that happened during the opening, as the log will not report it
   * again.
   */
  void reviewOpened(PartitionLog log) {
    if (log.unavailable().orElse(null) instanceof LogException.StorageFailure failure) {
      onStorageFailure(log, failure);
    } else {
      life.review();
    }
  }

  /** Looks for lost records in a log that has just opened, and then lets it take a role. */
  void examine(Replica opened) {
    PartitionLog log = opened.log();
    onWorking();
    Stored stored = storage.stored();
    long durableOffset =
        Math.max(
            Math.max(stored.start().recoveryPoint(), log.flushedBeforeOpening()),
            log.config().flush().journaled() ? stored.highWatermark() : 0);
    if (log.logEndOffset() < durableOffset) {
      life.noteLoss(
          "%s ends at offset %d, but was durable up to %d"
              .formatted(life.identity().folder(), log.logEndOffset(), durableOffset));
    }
    int epoch = log.leaderEpochs().latest().orElse(-1);
    if (epoch > life.assignment().leaderEpoch() && life.assignment().replicas().size() > 1) {
      String text =
          "%s has epoch %d, which is above the current leader epoch"
              .formatted(LeaderEpochs.FILE_NAME, epoch);
      noteDamage(new Fault.Corrupt(new Corruption.EpochMismatch(log.logEndOffset(), text)), null);
    }
    life.assignRole(opened);
  }

  void onReopened(PartitionLog log) {
    onWorking();
    reviewOpened(log);
  }

  /** Clears any damage that kept the log from opening, since the operator has fixed the files. */
  private void onWorking() {
    disk.onOpened();
    Damage damage = evidence.damage();
    if (damage != null && damage.epochs() != null) {
      evidence.setDamage(null);
    }
  }

  void onUnopenable(Throwable failure, LeaderEpochs epochs) {
    Optional<Corruption> corruption = Corruption.in(failure);
    corruption.ifPresent(found -> noteDamage(new Fault.Corrupt(found), epochs));
    disk.onNotOpened(corruption.isPresent());
    life.review();
  }

  private void noteDamage(Fault fault, @Nullable LeaderEpochs epochs) {
    boolean isLeading = life.replica().map(Replica::leader).isPresent();
    if (evidence.noteDamage(fault, epochs, isLeading)) {
      host.onIncident();
    }
  }
}
