package io.barnabas.replication.repair;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.partition.PartitionLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the records that a follower must truncate, if they may have been committed, or if it has
 * acknowledged them as leader. Confined to one shard.
 */
final class DivergedTail {
  private static final Logger LOG = LoggerFactory.getLogger(DivergedTail.class);
  private static final long RETRY_MS = 1_000;

  private final Shard shard;
  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final Evidence evidence;

  private boolean isCopying;

  /** The last copy, until the truncation that follows it. */
  private @Nullable Tail copied;

  private record Tail(long offset, LogEnd end) {}

  DivergedTail(ReplicaLifecycle life, ReplicaStorage storage, Evidence evidence) {
    this.shard = life.shard();
    this.life = life;
    this.storage = storage;
    this.evidence = evidence;
  }

  boolean isCopying() {
    return isCopying;
  }

  /** If this returns false, the follower's next fetch finds the divergence again. */
  boolean mayTruncate(PartitionLog log, long offset, boolean isAcknowledged) {
    Tail tail = new Tail(Math.max(offset, log.segments().first().baseOffset()), storage.ownEnd());
    boolean isCommitted = Math.max(offset, log.logStartOffset()) < log.highWatermark();
    if (isCommitted && !evidence.isLossAccepted()) {
      replaceLog(offset);
      return false;
    }
    boolean isPrecious = isCommitted || isAcknowledged || mayFollowUncleanElection(tail);
    if (!isPrecious || tail.equals(copied) || tail.offset() >= log.logEndOffset()) {
      copied = null;
      return true;
    }
    copy(log, tail, isCommitted ? Quarantine.Reason.DIVERGED : Quarantine.Reason.MAYBE_DIVERGED);
    return false;
  }

  /** The high watermark is no proof, as it lags on a follower and after a crash. */
  private boolean mayFollowUncleanElection(Tail tail) {
    return evidence.isLossAccepted()
        || life.assignment().eligibility().uncleanEpoch() > tail.end().epoch();
  }

  private void copy(PartitionLog log, Tail tail, Quarantine.Reason reason) {
    Quarantine aside = new Quarantine(log.identity(), reason, shard.clock().wallMs());
    isCopying = true;
    Stages.whenDone(
        Stages.attempt(log::flush)
            .thenCompose(_ -> storage.onLane(it -> aside.copyTail(it, tail.offset()))),
        (hasRoom, failure) -> {
          if (failure != null) {
            LOG.warn(
                "The truncation of {} waits, as its records can't be set aside: {}",
                life.partition(),
                Fault.textOf(failure));
            Stages.runAfter(Stages.after(shard, RETRY_MS), this::resume);
            return;
          }
          if (Boolean.TRUE.equals(hasRoom)) {
            copied = tail;
            LOG.warn(
                "Leader {} lacks the offsets {} to {} of {}, which {} acknowledged. They are kept in {}",
                life.assignment().leader(),
                tail.offset(),
                tail.end().offset() - 1,
                life.partition(),
                reason == Quarantine.Reason.DIVERGED ? "were" : "may have been",
                aside.folder());
          } else if (!life.isElected() && storage.ownEnd().equals(tail.end())) {
            replaceLog(tail.offset());
          }
          resume();
        });
  }

  private void resume() {
    isCopying = false;
    life.review();
  }

  /** The repair renames the log's folder, which takes no space, and fetches the log again. */
  private void replaceLog(long offset) {
    life.events()
        .onDiverged(
            new Fault.Diverged(
                offset,
                "leader %d lacks the offsets %d to %d, and committed records are never truncated"
                    .formatted(life.assignment().leader(), offset, storage.ownEnd().offset() - 1)));
  }
}
