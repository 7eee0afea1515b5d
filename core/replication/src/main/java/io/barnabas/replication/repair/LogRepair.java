package io.barnabas.replication.repair;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogConfig;
import io.barnabas.log.StartPoint;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.repair.CopySearch.Result;
import io.barnabas.replication.repair.ReplicaLifecycle.Host;
import io.barnabas.replication.repair.ReplicaLifecycle.Stored;
import io.barnabas.replication.repair.Verdict.Finding;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link Verdict}: accepts a log as it is, or searches the peers for an intact copy
 * and patches or replaces the log with it. The {@link Damage} records how far a repair has come.
 * Confined to one shard.
 */
final class LogRepair {
  private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);
  private static final long NS_PER_MS = 1_000_000;

  /** After an unsuccessful search, the next one waits for this multiple of its duration. */
  private static final int SEARCH_REST_FACTOR = 20;

  /** Repairs that began together with a finished one may run so much longer. */
  private static final long SIBLING_REPAIRS_NS = 60_000 * NS_PER_MS;

  private final ReplicaWorld world;
  private final Shard shard;
  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final Evidence evidence;
  private final DiskHealth disk;
  private final Host host;

  /** The last patched segment. If it is corrupt again, another patch would not help. */
  private long patchedSegment = -1;

  /** The last repair, while its quarantine may still have to give way. */
  private @Nullable Damage finished;

  private long finishedNs;

  LogRepair(
      ReplicaWorld world,
      ReplicaLifecycle life,
      ReplicaStorage storage,
      Evidence evidence,
      DiskHealth disk,
      Host host) {
    this.world = world;
    this.shard = world.shard();
    this.life = life;
    this.storage = storage;
    this.evidence = evidence;
    this.disk = disk;
    this.host = host;
  }

  /** Called only while no step is running, and the log is neither opening nor closing. */
  void carryOut(Verdict verdict) {
    switch (verdict) {
      case SERVE -> makeRoomForSiblings();
      case WAIT -> {}
      case ACCEPT -> accept();
      case COMPARE -> {
        if (evidence.findsNoneBetter(storage.ownEnd(), storage.replica() != null)) {
          accept();
        }
      }
      case KEEP, REPAIR -> search();
      case CATCH_UP -> catchUp();
    }
  }

  /** Accepts the log as it is. Clears the doubt only after the checkpoints are lowered to match. */
  private void accept() {
    Damage compared = evidence.damage();
    storage.store(storage.current());
    life.step(
        life.isInDoubt() ? host::checkpoint : Stages::done,
        (_, failure) -> {
          if (failure == null) {
            evidence.onAccepted(compared);
            life.review();
          }
        });
  }

  private void search() {
    Damage sought = Objects.requireNonNull(evidence.damage());
    long beganNs = shard.clock().monotonicNs();
    boolean isKept = sought.finding() == Finding.KEPT;
    if (!evidence.isSearchDue() || (isKept && !sought.isAtStart() && !evidence.hasInSyncPeer())) {
      return;
    }
    Assignment asked = life.assignment();
    CopySearch search = new CopySearch(world, asked, ownLog(sought), () -> !life.isClosed());
    life.step(
        () -> (isKept ? Stages.done() : flushForRepair()).thenCompose(_ -> search.run()),
        (found, _) -> {
          Result result = Objects.requireNonNullElse(found, new Result.NotFound(false));
          long tookNs = shard.clock().monotonicNs() - beganNs;
          long restMs = Math.max(Evidence.SEARCH_PAUSE_MS, SEARCH_REST_FACTOR * tookNs / NS_PER_MS);
          boolean isUnanswered = result.equals(new Result.NotFound(false));
          if (asked.partitionEpoch() == life.assignment().partitionEpoch()) {
            evidence.searchIn((isUnanswered && !isKept ? 0 : restMs) + 1);
          }
          Damage damage = evidence.damage();
          if (!life.isClosed()
              && storage.isSettled()
              && asked.leaderEpoch() == life.assignment().leaderEpoch()
              && damage != null
              && damage.corruption().equals(sought.corruption())
              && life.verdict() == (isKept ? Verdict.KEEP : Verdict.REPAIR)) {
            onSearched(search, damage, result);
          }
          if (!isUnanswered) {
            life.review();
          }
        });
  }

  /** Flushes before closing: if a flush fails, only an open log can recover from the journal. */
  private CompletionStage<Void> flushForRepair() {
    Replica replica = storage.replica();
    return replica != null && isWorking() ? replica.log().flush() : Stages.done();
  }

  private CopySearch.Own ownLog(Damage sought) {
    Stored known = storage.current();
    LogConfig config = life.terms().logConfig();
    boolean isRepeated =
        sought.corruption() instanceof Corruption.InSegment(long base, String _)
            && base == patchedSegment;
    return new CopySearch.Own(
        storage.identity(),
        sought.corruption(),
        sought.isLocal(),
        storage.ownEpochs(),
        known.start().logStartOffset(),
        storage.ownEnd().offset(),
        known.highWatermark(),
        config.segments().bytes(),
        !config.retention().compact() && known.start().cleanedOffset() == 0 && !isRepeated);
  }

  private void onSearched(CopySearch search, Damage sought, Result result) {
    // Old segments may have been deleted to free space, so refetching may use only half of it.
    long neededBytes =
        result instanceof Result.Patchable found
            ? found.addedBytes() * (sought.isAtStart() ? 2 : 1)
            : 0;
    boolean hasRoom = neededBytes <= Math.max(0, host.roomBytes());
    if (result instanceof Result.StartIsGone || (!hasRoom && sought.isAtStart())) {
      acceptStart(
          hasRoom
              ? "no replica has its first segment"
              : "its disk has no space to fetch the missing segments");
    } else if (!hasRoom || result instanceof Result.NotFound) {
      boolean isDecided = !result.equals(new Result.NotFound(false));
      if (sought.corruption() instanceof Corruption.InSegment found) {
        evidence.onNotFound(found.baseOffset());
      }
      if (!hasRoom) {
        LOG.warn(
            "The repair of {} waits for {} bytes of disk space", life.partition(), neededBytes);
      }
      if (isDecided && sought.isLocal() && storage.replica() != null) {
        evidence.setDamage(sought.as(Finding.KEPT));
      } else if (isDecided) {
        search.reportEmpty();
      }
    } else if (sought.finding() == Finding.KEPT) {
      if (evidence.hasInSyncPeer()
          ? !sought.isAtStart() || isSpare() || blocksFollower()
          : sought.isAtStart()
              && result instanceof Result.Replaceable
              && evidence.yieldToEligible()) {
        evidence.setDamage(sought.as(Finding.DAMAGED));
        evidence.searchIn(0);
      }
    } else if (result instanceof Result.Patchable found && isWorking()) {
      patch(search, sought, found);
    } else {
      replace(sought);
    }
  }

  /** Whether the ISR can spare this replica, or is already complete so that waiting cannot help. */
  private boolean isSpare() {
    return life.assignment().isr().size() > life.terms().minInsyncReplicas()
        || life.assignment().isr().size() == life.assignment().replicas().size();
  }

  /**
   * Whether a follower may need the lost start to join the ISR. If so, waiting until the ISR can
   * spare this replica would never end.
   */
  private boolean blocksFollower() {
    return life.isElected()
        && life.assignment().replicas().stream()
            .filter(id -> world.brokers().isInService(id) && !life.assignment().isr().contains(id))
            .anyMatch(id -> !life.assignment().eligibility().isOffline(id));
  }

  private boolean isWorking() {
    Replica replica = storage.replica();
    return replica == null || replica.log().unavailable().isEmpty();
  }

  /**
   * Accepts the loss of the first segments, which Kafka does immediately. If the marker cannot be
   * deleted, the next start searches again.
   */
  void acceptStart(String why) {
    Replica replica = storage.replica();
    if (replica == null) {
      return; // the log failed to open after a patch; a later search decides
    }
    Path folder = storage.identity().folder();
    long offset = replica.log().logStartOffset();
    LOG.warn("Partition {} now starts at offset {}: {}", life.partition(), offset, why);
    evidence.onStartAccepted();
    Stages.whenDone(
        storage.change(volume -> MissingSegments.forget(volume, folder)), (_, _) -> life.review());
  }

  private void patch(CopySearch search, Damage sought, Result.Patchable found) {
    SegmentPatch.Range range = found.range();
    LOG.warn(
        "Fetching offsets {} to {} of {} again from broker {}",
        range.start(),
        range.end() - 1,
        life.partition(),
        found.peer());
    Damage repaired = sought.repaired(shard.clock().wallMs(), storage.ownEnd().offset());
    Quarantine aside = evidence.quarantine(repaired);
    long roomBytes = host.roomBytes() - found.addedBytes();
    life.step(
        () ->
            storage
                .closeForPatch()
                .thenCompose(_ -> storage.change(it -> aside.copy(it, range.start(), roomBytes)))
                .thenCompose(_ -> search.patch(found)),
        (_, failure) -> {
          if (failure != null) {
            LOG.warn("The repair of {} failed: {}", life.partition(), Fault.textOf(failure));
          } else {
            patchedSegment = range.start();
            evidence.setDamage(repaired);
            storePatched(range);
            evidence.searchIn(0);
          }
          boolean isEndReplaced = failure == null && range.place() == SegmentPatch.Place.LAST;
          storage.load(
              () -> storage.forgetJournal(isEndReplaced).thenCompose(_ -> host.checkpoint()));
        });
  }

  private void storePatched(SegmentPatch.Range range) {
    StartPoint start = storage.stored().start();
    long committed = storage.stored().highWatermark();
    switch (range.place()) {
      case BEFORE_START ->
          storage.store(new StartPoint(range.start(), start.recoveryPoint(), false), committed);
      case SEALED -> storage.store(start.afterCrash(), committed);
      case LAST ->
          storage.store(
              new StartPoint(start.logStartOffset(), range.start(), false),
              Math.min(committed, range.end()));
    }
  }

  /**
   * Quarantines the log to fetch it again. Resets its checkpoints only after the folder has moved.
   */
  private void replace(Damage sought) {
    Damage repaired = sought.repaired(shard.clock().wallMs(), storage.ownEnd().offset());
    Quarantine aside = evidence.quarantine(repaired);
    LOG.warn(
        "Moving {} to {}, to fetch it again from broker {}",
        storage.identity().folder(),
        aside.folder(),
        life.assignment().leader());

    storage.discard(
        () -> {
          evidence.setDamage(repaired);
          evidence.clearDoubt();
          patchedSegment = -1;
          evidence.searchIn(0);
          storage.load(() -> setAside(aside, sought.ownFromOffset()));
        });
  }

  private CompletionStage<Void> setAside(Quarantine aside, long ownFromOffset) {
    long roomBytes = host.roomBytes();
    FileChange move =
        volume -> {
          aside.make(volume);
          aside.shrink(volume, ownFromOffset, roomBytes);
        };
    return shard
        .disk()
        .of(storage.identity().directory())
        .lane(DiskUse.APPEND, shard.index())
        .submit(FileChange.work(move))
        .thenRun(() -> storage.store(StartPoint.UNKNOWN, 0))
        .thenCompose(_ -> host.checkpoint());
  }

  /** Shrinks the quarantine if the disk is full, as concurrent repairs count on the same space. */
  private void catchUp() {
    Damage repaired = Objects.requireNonNull(evidence.damage());
    if (disk.isFull()) {
      Quarantine aside = evidence.quarantine(repaired);
      life.step(
          () -> storage.change(it -> aside.shrink(it, repaired.ownFromOffset(), 0)), (_, _) -> {});
    }
    endIf(false);
  }

  private void makeRoomForSiblings() {
    Damage done = finished;
    if (done != null && disk.isFull()) {
      finished = null;
      if (shard.clock().monotonicNs() - finishedNs < SIBLING_REPAIRS_NS) {
        Quarantine aside = evidence.quarantine(done);
        Stages.watch(storage.change(it -> aside.shrink(it, done.ownFromOffset(), 0)));
      }
    }
  }

  /** Ends a repair if the log has caught up, or has regained its old length. */
  void endIf(boolean isCaughtUp) {
    Replica replica = storage.replica();
    Damage done =
        replica == null ? null : evidence.endRepair(isCaughtUp, replica.log().writtenOffset());
    if (done == null) {
      return;
    }
    Quarantine aside = evidence.quarantine(done);
    LOG.info(
        "Replica of {} is repaired; any replaced files are kept in {}",
        life.partition(),
        aside.folder());
    finished = done;
    finishedNs = shard.clock().monotonicNs();
    if (evidence.isReplaceable()) {
      Stages.watch(storage.change(aside::deleteEarlier));
    }
    life.review();
  }
}
