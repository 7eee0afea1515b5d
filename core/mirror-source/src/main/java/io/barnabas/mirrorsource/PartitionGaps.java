package io.barnabas.mirrorsource;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.replication.MirrorLog;
import io.barnabas.replication.MirrorPartitionMetadata;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The offsets that the source deleted before they were copied. A gap is stored before the leader
 * skips it, because the log keeps no trace of it. Confined to the partition's shard.
 */
final class PartitionGaps {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionGaps.class);

  /** How long a fetch response may wait for the controller. Other partitions need its memory. */
  private static final long MAX_HOLD_MS = 1_000;

  private static final String WAITING =
      "the source deleted records before they were copied, and the controller has not stored that gap yet";

  private final Shard shard;
  private final GapStore store;
  private final MirrorLog target;
  private final MirrorBackoff setbacks;
  private Gaps stored = Gaps.NONE;
  private String link = "";
  private boolean hasBegun;
  private boolean isStoring;

  PartitionGaps(Shard shard, GapStore store, MirrorLog target, MirrorBackoff setbacks) {
    this.shard = shard;
    this.store = store;
    this.target = target;
    this.setbacks = setbacks;
  }

  void update(MirrorPartitionMetadata terms) {
    link = terms.link();
    stored = stored.orLater(terms.gaps());
    hasBegun |= terms.hasBegun();
  }

  /** The mirror of an empty source has begun, even if the metadata does not say so yet. */
  void onCopied(long endOffset) {
    hasBegun |= endOffset == 0;
  }

  Gaps stored() {
    return stored;
  }

  boolean isStoring() {
    return isStoring;
  }

  /** Offsets that the source deleted before mirroring began are no gap. */
  boolean maySkip(long fromOffset, long toOffset) {
    return toOffset <= Math.max(fromOffset, stored.lastToOffset())
        || (fromOffset == 0 && !hasBegun);
  }

  /** Completes with true once the gap is stored, or with false if that fails or takes long. */
  CompletionStage<Boolean> store(long fromOffset, long toOffset) {
    Gaps next = stored.and(fromOffset, toOffset);
    isStoring = true;
    setbacks.note(WAITING);
    return Stages.attempt(() -> store.store(target.log().identity(), target.leaderEpoch(), next))
        .handle(outcome((_, failure) -> onStored(next, failure)))
        .applyToEither(Stages.after(shard, MAX_HOLD_MS).thenApply(_ -> false), it -> it);
  }

  private boolean onStored(Gaps next, @Nullable Throwable failure) {
    isStoring = false;
    if (failure != null) {
      setbacks.retry(WAITING + ": " + SourceLink.messageOf(failure));
      return false;
    }
    stored = stored.orLater(next);
    LOG.warn(
        "Mirror partition {} of link {} skips the offsets {} to {}: the source has deleted them",
        target.log().topicPartition(),
        link,
        next.lastFromOffset(),
        next.lastToOffset() - 1);
    return true;
  }
}
