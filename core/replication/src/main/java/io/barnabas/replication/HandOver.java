package io.barnabas.replication;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a living leader's epoch without losing a record that it has acknowledged, at any {@code
 * acks}. New appends wait while the followers catch up. Once the controller is asked, the leader
 * acknowledges only what they all have. Confined to the partition's shard.
 */
public final class HandOver {
  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
  private static final long CHECK_MS = 250;

  /** How long appends may wait for a hand-over that can just as well happen later. */
  private static final long PAUSE_MS = 1_000;

  private static final long STOP_MS = 2_000;
  private static final long LAGGARDS_MS = 15_000;
  private static final long NO_PROGRESS_MS = 3_000;
  private static final long RETRY_NS = 2_000_000_000L;

  /** A producer with {@code acks=0} loses records at any leader change. */
  private static final long NO_ACKS_NS = 60_000_000_000L;

  /** The errors which say for sure that the leader is still the same. */
  private static final Set<ErrorCode> REFUSALS =
      EnumSet.of(
          ErrorCode.INELIGIBLE_REPLICA,
          ErrorCode.INVALID_REQUEST,
          ErrorCode.INVALID_UPDATE_VERSION,
          ErrorCode.OPERATION_NOT_ATTEMPTED);

  private final Replica replica;
  private final InSyncReplicas inSync;
  private final Shard shard;
  private final Runnable onSucceeded;

  /** Below it lies all that this leader, or one before it, may have acknowledged alone. */
  private long acknowledgedEnd;

  private long staysUntilNs;
  private long notBeforeNs;
  private long pauseMs;

  /** Null unless a hand-over is under way, because each partition has an instance. */
  private @Nullable Attempt attempt;

  private boolean isDone;
  private boolean hasExplained;

  private final class Attempt {
    final Tasks tasks = new Tasks(shard);
    final long targetOffset = replica.log().logEndOffset();
    final LongSupplier successorsEnd;
    final CompletableFuture<Void> drained = new CompletableFuture<>();

    /** In the order of arrival, on which idempotent producers depend. */
    final List<CompletableFuture<Void>> held = new ArrayList<>();

    boolean holds = true;
    boolean mayBeReplaced;
    long reachedOffset;
    long waitedMs;
    long idleMs;

    Attempt(LongSupplier successorsEnd) {
      this.successorsEnd = successorsEnd;
    }

    void release() {
      holds = false;
      List<CompletableFuture<Void>> all = List.copyOf(held);
      held.clear();
      all.forEach(it -> it.complete(null));
    }
  }

  HandOver(Replica replica, InSyncReplicas inSync, Runnable onSucceeded) {
    this.onSucceeded = onSucceeded;
    this.replica = replica;
    this.inSync = inSync;
    shard = replica.world().shard();
    acknowledgedEnd = replica.log().logEndOffset();
    staysUntilNs = shard.clock().monotonicNs();
    notBeforeNs = staysUntilNs;
  }

  /** Null if a producer's batch may be appended now. Otherwise completes when it may try again. */
  @Nullable CompletionStage<Void> turnOf(RequiredAcks acks) {
    if (acks == RequiredAcks.NONE) {
      staysUntilNs = shard.clock().monotonicNs() + NO_ACKS_NS;
      return null; // it would not be sent again
    }
    if (attempt == null || !attempt.holds) {
      return null;
    }
    attempt.held.add(new CompletableFuture<>());
    return attempt.held.getLast();
  }

  /** Whether a batch that is written here may be acknowledged without waiting for followers. */
  boolean acknowledgesAlone(long endOffset) {
    if (mayBeReplaced() && endOffset > followersEnd()) {
      return false;
    }
    acknowledgedEnd = Math.max(acknowledgedEnd, endOffset);
    return true;
  }

  long acknowledgedEnd() {
    return acknowledgedEnd;
  }

  private boolean mayBeReplaced() {
    return isDone
        || (attempt != null && attempt.mayBeReplaced)
        || (inSync.size() > 1
            && !inSync.isBelowMinimum()
            && replica.world().inSyncChanges().hasJustWoken());
  }

  /** Up to where all in-sync followers have the log on disk. -1 until each has fetched. */
  private long followersEnd() {
    return inSync.size() > 1 ? inSync.commonEnd(replica.log().logEndOffset()) : -1;
  }

  /** Whether a follower that could be elected may lack something that was acknowledged. */
  public boolean wouldLoseRecords() {
    return inSync.size() > 1 && lacksRecords(followersEnd());
  }

  private boolean lacksRecords(long endOffset) {
    return Math.max(endOffset, replica.log().highWatermark()) < acknowledgedEnd;
  }

  /** Whether another broker leads, although the metadata may not say so yet. */
  boolean isDone() {
    return isDone;
  }

  /**
   * Has another replica take over, if it gets all that this one has acknowledged. Completes with
   * the offset below which the successor has the log, or empty if this leader stays.
   *
   * <p>A follower that has never fetched in this epoch is no successor. So leadership does not go
   * round among brokers that are all cut off from each other.
   *
   * @param drains whether the writes that are under way may complete first
   */
  public CompletionStage<OptionalLong> begin(IsrChangeReason reason, boolean drains) {
    long nowNs = shard.clock().monotonicNs();
    boolean isReturn = reason == IsrChangeReason.RETURN;
    LongSupplier successorsEnd = isReturn ? inSync::preferredEnd : this::followersEnd;
    if (attempt != null
        || isDone
        || nowNs - notBeforeNs < 0
        || successorsEnd.getAsLong() < 0
        || (inSync.isBelowMinimum() && !isReturn)
        || !replica.world().inSyncChanges().mayPropose(reason)) {
      return CompletableFuture.completedStage(OptionalLong.empty());
    }
    if (!isReturn && nowNs - staysUntilNs < 0) {
      explain(reason, "a producer with acks=0 would lose records");
      return CompletableFuture.completedStage(OptionalLong.empty());
    }
    // A successor on a slow link never catches up within the same pause.
    boolean isRetry = isReturn && nowNs - notBeforeNs < 2 * RETRY_NS;
    pauseMs = isRetry ? Math.clamp(2 * pauseMs, PAUSE_MS, LAGGARDS_MS) : PAUSE_MS;
    Attempt begun = drain(drains ? pauseMs : 0, successorsEnd, PAUSE_MS);
    return begun
        .drained
        .thenCompose(
            _ ->
                inSync.size() > 1 && lacksRecords(successorsEnd.getAsLong())
                    ? Stages.done()
                    : propose(begun, reason))
        .handle(Stages.outcome((_, failure) -> conclude(begun, reason, failure)));
  }

  /**
   * The first step of a shutdown. Followers that lag get the acknowledged records, for as long as
   * they make progress. Only their partitions stay on hold meanwhile. One that does not get them
   * leaves the ISR, so that another is elected.
   */
  public CompletionStage<Void> awaitLaggards() {
    if (attempt != null || isDone || !wouldLoseRecords()) {
      return Stages.done();
    }
    Attempt begun = drain(LAGGARDS_MS, this::followersEnd, LAGGARDS_MS);
    return Stages.settled(
        begun.drained.thenCompose(
            _ -> {
              if (begun.waitedMs < PAUSE_MS) {
                close(begun);
                return Stages.done();
              }
              return Stages.within(
                      shard,
                      PAUSE_MS,
                      inSync.dropBehind(acknowledgedEnd).thenApply(_ -> true),
                      false)
                  .thenAccept(_ -> {});
            }));
  }

  /** The last step: holds appends for good, and completes once those under way are answered. */
  public CompletionStage<Void> beforeStop() {
    if (isDone || inSync.size() < 2) {
      return Stages.done();
    }
    Attempt last = attempt == null ? drain(STOP_MS, this::followersEnd, STOP_MS) : attempt;
    return Stages.settled(last.drained.thenRun(() -> last.mayBeReplaced = true));
  }

  /**
   * Holds new appends until all followers have those under way.
   *
   * @param forAllMs after this time, it is enough that the successors have what was acknowledged
   */
  private Attempt drain(long limitMs, LongSupplier successorsEnd, long forAllMs) {
    Attempt begun = new Attempt(successorsEnd);
    attempt = begun;
    if (limitMs == 0) {
      begun.drained.complete(null);
    }
    onProgress();
    if (!begun.drained.isDone()) {
      Task check =
          begun.tasks.every("leader hand-over", CHECK_MS, () -> check(begun, limitMs, forAllMs));
      Stages.runAfter(begun.drained, check::cancel);
    }
    return begun;
  }

  private void check(Attempt running, long limitMs, long forAllMs) {
    long endOffset = running.successorsEnd.getAsLong();
    running.waitedMs += CHECK_MS;
    running.idleMs = endOffset > running.reachedOffset ? 0 : running.idleMs + CHECK_MS;
    running.reachedOffset = endOffset;
    if (running.waitedMs >= limitMs
        || running.idleMs >= NO_PROGRESS_MS
        || (running.waitedMs >= forAllMs && !lacksRecords(endOffset))) {
      running.drained.complete(null);
    }
  }

  /** Called when the leader or a follower has written more, and the producers were told. */
  void onProgress() {
    if (attempt != null
        && inSync.commonEnd(replica.log().writtenOffset()) >= attempt.targetOffset) {
      attempt.drained.complete(null);
    }
  }

  /** Asks until the controller has decided. Appends don't wait that long. */
  private CompletionStage<Void> propose(Attempt running, IsrChangeReason reason) {
    running.mayBeReplaced = true;
    running.tasks.timer("leader hand-over", running::release).runIn(PAUSE_MS);
    InSyncChanges.Proposal proposal = inSync.handOver(reason);
    return running.tasks.retry(
        "leader hand-over",
        Backoff.fixed(CHECK_MS),
        Long.MAX_VALUE,
        cause -> !isReplacedBy(cause) && !REFUSALS.contains(InSyncReplicas.errorOf(cause)),
        () -> replica.world().inSyncChanges().propose(shard, proposal).thenAccept(_ -> {}));
  }

  private static boolean isReplacedBy(Throwable failure) {
    ErrorCode error = InSyncReplicas.errorOf(failure);
    return error == ErrorCode.NEW_LEADER_ELECTED || error == ErrorCode.FENCED_LEADER_EPOCH;
  }

  private OptionalLong conclude(
      Attempt ended, IsrChangeReason reason, @Nullable Throwable failure) {
    isDone |= failure != null && isReplacedBy(Stages.causeOf(failure));
    notBeforeNs = shard.clock().monotonicNs() + RETRY_NS;
    close(ended);
    if (!isDone || !ended.mayBeReplaced) {
      if (failure == null && !ended.mayBeReplaced) {
        explain(reason, "an in-sync follower lacks acknowledged records");
      }
      return OptionalLong.empty();
    }
    LOG.info("Handed over the leadership of {}: {}", replica.log().topicPartition(), reason.text());
    onSucceeded.run();
    return OptionalLong.of(followersEnd());
  }

  private void explain(IsrChangeReason reason, String obstacle) {
    if (!hasExplained) {
      hasExplained = true;
      LOG.info(
          "Keeping the leadership of {} although {}: {}",
          replica.log().topicPartition(),
          reason.text(),
          obstacle);
    }
  }

  /** Another broker leads, by whatever means. */
  void onReplaced() {
    isDone = true;
    end();
  }

  /** Lets the waiting appends go, to be refused. */
  void end() {
    if (attempt != null) {
      close(attempt);
    }
  }

  private void close(Attempt ended) {
    attempt = null;
    ended.drained.cancel(false);
    ended.tasks.close();
    ended.release();
  }
}
