package io.barnabas.replication.repair;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.log.Corruption;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.integrity.TailTruncation;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.MirrorPartitionMetadata;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.WholeLog;
import io.barnabas.replication.repair.Verdict.Finding;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates the records that a mirror's failback or recovery has invalidated (void records). The
 * truncation point in the metadata is called a cut. Confined to one shard.
 */
final class Failback {
  private static final Logger LOG = LoggerFactory.getLogger(Failback.class);
  private static final long RETRY_MS = 100;

  private final ReplicaWorld world;
  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final Evidence evidence;
  private final ReplicaLifecycle.Host host;

  /** A cut with a higher leader epoch than this is newer than every record in the log. */
  private int seenEpoch;

  private long openedEndOffset = -1;

  /** True from the start of a truncation until the log is open again. */
  private boolean isCutting;

  private @Nullable Task retry;

  Failback(
      ReplicaWorld world,
      ReplicaLifecycle life,
      ReplicaStorage storage,
      Evidence evidence,
      ReplicaLifecycle.Host host) {
    this.world = world;
    this.life = life;
    this.storage = storage;
    this.evidence = evidence;
    this.host = host;
    seenEpoch = life.assignment().leaderEpoch();
  }

  /** Returns whether the log may take its role before the next review. */
  boolean onOpened(Replica opened) {
    boolean wasCut = isCutting;
    isCutting = false;
    openedEndOffset = opened.log().logEndOffset();
    return !wasCut && !awaitsCut(opened);
  }

  /** The mirror's metadata if it has a cut whose leader epoch has begun; otherwise null. */
  private @Nullable MirrorPartitionMetadata cut() {
    MirrorPartitionMetadata mirror = world.fetches().mirrors().termsOf(life.identity());
    return mirror != null
            && mirror.cutEpoch() >= 0
            && mirror.cutEpoch() <= life.assignment().leaderEpoch()
        ? mirror
        : null;
  }

  /** Whether the log has records to truncate. A closed log is assumed to, if there is a cut. */
  boolean awaitsCut(@Nullable Replica open) {
    MirrorPartitionMetadata cut = cut();
    return cut != null && (open == null || hasVoidTail(open.whole(), cut));
  }

  private boolean hasVoidTail(WholeLog whole, MirrorPartitionMetadata cut) {
    PartitionLog log = whole.local();
    Damage damage = evidence.damage();
    boolean isLonger = log.logEndOffset() > cut.cutOffset();
    if (seenEpoch < cut.cutEpoch() && (isLonger || log.unavailable().isPresent())) {
      return true;
    }
    seenEpoch = Math.max(seenEpoch, cut.cutEpoch());
    // Leader epochs that contradict the batches cannot justify a truncation.
    if (!isLonger || (damage != null && damage.corruption() instanceof Corruption.EpochMismatch)) {
      return false;
    }
    OptionalInt epoch = whole.epochs().latest();
    if (epoch.isPresent() || log.logStartOffset() < log.logEndOffset()) {
      return epoch.orElse(-1) < cut.cutEpoch();
    }
    // An empty log has no epoch to show its age, so rewind it only if nothing depends on it.
    boolean isUnbegun = !cut.hasBegun() && (cut.isFetching() || cut.state() == MirrorState.PAUSED);
    Assignment assignment = life.assignment();
    int self = world.brokers().self();
    boolean isSpare =
        assignment.leader() != Assignment.NO_LEADER
            && !assignment.isr().contains(self)
            && !assignment.eligibility().eligible().contains(self);
    return log.logEndOffset() == openedEndOffset && (isUnbegun || isSpare);
  }

  /** Flushes before truncating, because the truncation drops the log's journal entries. */
  void cutIfDue(Replica open) {
    if (!awaitsCut(open)) {
      return;
    }
    retry = retry == null ? life.tasks().timer("failback", life::review) : retry;
    Task again = retry.runIn(RETRY_MS);
    PartitionLog log = open.log();
    if (!life.isAtRest(log)) {
      return;
    }
    long endOffset = log.logEndOffset();
    life.step(
        log::flush,
        (_, failure) -> {
          if (failure == null
              && life.isAtRest(log)
              && log.logEndOffset() == endOffset
              && awaitsCut(open)) {
            beginCut(open.whole(), Objects.requireNonNull(cut()).cutOffset());
          } else {
            again.runIn(RETRY_MS);
          }
        });
  }

  private void beginCut(WholeLog whole, long offset) {
    isCutting = true;
    storage.discard(
        () -> {
          long nowMs = world.shard().clock().wallMs();
          TailTruncation tail =
              new TailTruncation(life.identity(), nowMs, offset, restOf(whole, offset));
          storage.load(() -> storage.change(tail::begin).thenCompose(_ -> finishCut()));
        });
  }

  /** Finishes a truncation that a crash or failure interrupted. Runs before every open. */
  CompletionStage<?> finishCut() {
    LogIdentity log = life.identity();
    MirrorPartitionMetadata mirror = world.fetches().mirrors().termsOf(log);
    return mirror == null || mirror.cutEpoch() < 0
        ? Stages.done()
        : storage
            .onLane(volume -> TailTruncation.pending(volume, log))
            .thenCompose(found -> found.map(this::finish).orElseGet(Stages::done));
  }

  private CompletionStage<Void> finish(TailTruncation tail) {
    StartPoint before = storage.stored().start();
    Lane lane =
        world
            .shard()
            .disk()
            .of(life.identity().directory())
            .lane(DiskUse.REBUILD, life.partition().hashCode());
    return storage
        .forgetJournal(true)
        .thenCompose(_ -> lane.submit(volume -> tail.run(volume, before)))
        .thenAccept(result -> onTailCut(tail, result))
        .thenCompose(_ -> host.checkpoint())
        .thenCompose(_ -> storage.change(tail::finish))
        .thenAccept(_ -> {});
  }

  private void onTailCut(TailTruncation tail, TailTruncation.Result result) {
    LOG.warn(
        "Truncated mirror partition {} to offset {} for a failback or recovery; {}",
        life.partition(),
        result.endOffset(),
        result.hasTail()
            ? "the later records stay in " + tail.folder() + " until you delete them"
            : "it had no later records");
    storage.store(result.start(), Math.min(storage.stored().highWatermark(), result.endOffset()));
    Damage damage = evidence.damage();
    if (damage != null
        && damage.finding() != Finding.REPAIRED
        && (tail.rest() != TailTruncation.Rest.PREFIX || damage.liesFrom(tail.offset()))) {
      evidence.setDamage(null);
    }
  }

  private static TailTruncation.Rest restOf(WholeLog whole, long offset) {
    if (offset > 0 && offset >= whole.local().logStartOffset()) {
      // Compaction may have removed values that only the invalidated records superseded.
      return whole.local().cleanedOffset() > offset
          ? TailTruncation.Rest.LOST
          : TailTruncation.Rest.PREFIX;
    }
    // The producer state of an offloaded offset is not on this disk.
    return offset > whole.startOffset() ? TailTruncation.Rest.LOST : TailTruncation.Rest.EMPTY;
  }
}
