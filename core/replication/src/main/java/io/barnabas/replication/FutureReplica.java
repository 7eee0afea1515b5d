package io.barnabas.replication;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.FutureEnd;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.LocalFetcher.Progress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows a replica from another log directory of the same broker, to take its place (KIP-113). It
 * is a {@link Replica} that follows like any other, but fetches without a network. When little is
 * missing, the source is held back until the rest is copied. To be used on the partition's shard.
 */
public final class FutureReplica {
  private static final long RETRY_MS = 100;
  private static final long REST_MS = 1;
  private static final long MAX_SYNC_MS = 3_600_000;

  /** Stands for the source: the id of no broker. */
  private static final int LEADER = -2;

  /** No batch of the source has a later one. */
  private static final int LEADER_EPOCH = Integer.MAX_VALUE;

  private final Shard shard;
  private final Replica source;
  private final LogIdentity identity;
  private final Mover mover;
  private final LocalFetcher fetcher;
  private final Tasks tasks;
  private CompletionStage<?> opening = Stages.done();
  private @Nullable Replica copy;
  private long cleanedOffset;
  private boolean holdsBack;

  /** Wants the partition moved. */
  public interface Mover {
    /** Whether appends to the source must wait from now on. */
    void holdBack(boolean isHeldBack);

    /** Takes room in a log directory; false where that would eat into the reserve. */
    boolean takeRoom(Path directory, long bytes);

    /** The copy has all of the log: {@link #finish} is due. */
    void onComplete();

    /** The copy can't be written: {@link #discard} is due. */
    void onFailed(Throwable failure);
  }

  /**
   * @param identity of the copy: its folder must not be there
   */
  public FutureReplica(Replica source, LogIdentity identity, Mover mover) {
    this.shard = source.world().shard();
    this.source = source;
    this.identity = identity;
    this.mover = mover;
    this.tasks = new Tasks(shard);
    this.fetcher = new LocalFetcher(source, bytes -> mover.takeRoom(identity.directory(), bytes));
  }

  public LogIdentity identity() {
    return identity;
  }

  /** How many offsets the copy is behind. */
  public long lag() {
    PartitionLog log = source.log();
    return log.logEndOffset() - (copy == null ? log.logStartOffset() : copy.log().logEndOffset());
  }

  /** Bytes of the copy's log files. */
  public long sizeBytes() {
    return copy == null ? 0 : copy.log().sizeBytes();
  }

  /** Begins to follow. */
  public void start() {
    long offset = source.log().logStartOffset();
    cleanedOffset = source.log().cleanedOffset();
    ReplicaWorld world = source.world().ofFutureReplica(fetcher);
    CompletionStage<Replica> opened =
        Replica.open(
                world,
                identity,
                new StartPoint(offset, offset, false),
                offset,
                terms(),
                new Unrecorded())
            .whenComplete((replica, _) -> copy = replica);
    opening = opened;
    Supplier<CompletionStage<Long>> step =
        () -> opened.thenCompose(this::fetch).exceptionally(recovery(this::onFailed));
    tasks.loop("log directory move", Backoff.fixed(RETRY_MS), step).mayTake(MAX_SYNC_MS).runNow();
  }

  /** While producers wait for the rest, it is not throttled. */
  private ReplicaTerms terms() {
    return new ReplicaTerms(
        Assignment.alone(LEADER, LEADER_EPOCH), 1, source.log().config(), false, !holdsBack, false);
  }

  private long onFailed(Throwable failure) {
    if (!tasks.isClosed()) {
      mover.onFailed(failure);
    }
    return Task.IDLE;
  }

  private CompletionStage<Long> fetch(Replica follower) {
    if (tasks.isClosed()) {
      return CompletableFuture.completedStage(Task.IDLE);
    }
    follower.apply(terms());
    return fetcher.fetchFor(follower).thenCompose(progress -> onFetched(follower, progress));
  }

  /** Completes with the pause before the next fetch. */
  private CompletionStage<Long> onFetched(Replica follower, Progress progress) {
    if (progress == Progress.BEHIND || tasks.isClosed()) {
      return CompletableFuture.completedStage(0L);
    }
    if (progress == Progress.WAITING) {
      holdBack(false);
      return CompletableFuture.completedStage(RETRY_MS);
    }
    if (!holdsBack) {
      // What is synced while the source is still used need not be waited for afterwards.
      return follower.log().flush().thenRun(() -> holdBack(true)).thenApply(_ -> 0L);
    }
    if (progress == Progress.LEVEL && isSourceAtRest()) {
      mover.onComplete();
      return CompletableFuture.completedStage(Task.IDLE);
    }
    return CompletableFuture.completedStage(REST_MS);
  }

  private void holdBack(boolean isHeldBack) {
    if (holdsBack != isHeldBack && !tasks.isClosed()) {
      holdsBack = isHeldBack;
      mover.holdBack(isHeldBack);
    }
  }

  private boolean isSourceAtRest() {
    return !source.isBeingCut() && source.log().writtenOffset() == source.log().logEndOffset();
  }

  /** Closes both logs, see {@link FutureEnd#close}. */
  public CompletionStage<StartPoint> finish() {
    tasks.close();
    return FutureEnd.close(shard, source.log(), Objects.requireNonNull(copy).log(), cleanedOffset);
  }

  /** Gives the copy up and deletes what there is of it. */
  public CompletionStage<Void> discard() {
    return end(PartitionLog::delete);
  }

  /** Lets the copy go, and leaves its folder for the next start to see that it was wanted. */
  public CompletionStage<Void> abandon() {
    return end(PartitionLog::close);
  }

  private CompletionStage<Void> end(Function<PartitionLog, CompletionStage<Void>> how) {
    tasks.close();
    RefusedException why =
        new RefusedException(ErrorCode.REPLICA_NOT_AVAILABLE, "the move has ended");
    return opening
        .handle(outcome((_, _) -> copy))
        .thenCompose(
            begun ->
                begun == null
                    ? Stages.done()
                    : begun.end(why).thenCompose(_ -> how.apply(begun.log())));
  }

  /** Keeps the copy out of checkpoints and journals: after a crash it is begun anew. */
  private static final class Unrecorded implements Replica.Owner {
    @Override
    public CompletionStage<Void> onCut() {
      return Stages.done();
    }

    @Override
    public void onRole(Replica replica) {}

    @Override
    public @Nullable ShardJournal journal() {
      return null;
    }
  }
}
