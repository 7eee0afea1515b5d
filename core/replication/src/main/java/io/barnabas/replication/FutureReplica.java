package io.barnabas.replication;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.FutureEnd;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.StartPoint;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.LocalFetcher.Progress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Follows a replica from another log directory of the same broker, to take its place (KIP-113). It
 * is a {@link Replica} that follows like any other, but fetches without a network. When little is
 * missing, the source is held back until the rest is copied. To be used on the partition's shard.
 */
public final class FutureReplica {
  private static final long RETRY_MS = 100;
  private static final long REST_MS = 1;

  /** Stands for the source: the id of no broker. */
  private static final int LEADER = -2;

  /** No batch of the source has a later one. */
  private static final int LEADER_EPOCH = Integer.MAX_VALUE;

  private final Shard shard;
  private final Replica source;
  private final LogIdentity identity;
  private final Mover mover;
  private final LocalFetcher fetcher;
  private CompletionStage<?> opening = Replica.done();
  private @Nullable Replica copy;
  private long cleanedOffset;
  private boolean holdsBack;
  private boolean ended;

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
    after(opened, this::fetch);
  }

  /** While producers wait for the rest, it is not throttled. */
  private ReplicaTerms terms() {
    return new ReplicaTerms(
        Assignment.alone(LEADER, LEADER_EPOCH), 1, source.log().config(), false, !holdsBack, false);
  }

  private <T> void after(CompletionStage<T> step, Consumer<T> next) {
    Stages.whenDone(
        step,
        (result, failure) -> {
          if (ended) {
            return;
          }
          if (failure == null) {
            next.accept(result);
          } else {
            mover.onFailed(failure);
          }
        });
  }

  private void fetch(Replica follower) {
    if (!ended) {
      follower.apply(terms());
      after(fetcher.fetchFor(follower), progress -> onFetched(follower, progress));
    }
  }

  private void onFetched(Replica follower, Progress progress) {
    Runnable again = () -> fetch(follower);
    if (progress == Progress.WAITING) {
      holdBack(false);
      shard.timers().schedule(RETRY_MS, again);
    } else if (progress == Progress.BEHIND) {
      shard.execute(again);
    } else if (!holdsBack) {
      // What is synced while the source is still used need not be waited for afterwards.
      after(
          follower.log().flush(),
          _ -> {
            holdBack(true);
            again.run();
          });
    } else if (progress == Progress.LEVEL && isSourceAtRest()) {
      mover.onComplete();
    } else {
      shard.timers().schedule(REST_MS, again);
    }
  }

  private void holdBack(boolean isHeldBack) {
    if (holdsBack != isHeldBack) {
      holdsBack = isHeldBack;
      mover.holdBack(isHeldBack);
    }
  }

  private boolean isSourceAtRest() {
    return !source.isBeingCut() && source.log().writtenOffset() == source.log().logEndOffset();
  }

  /** Closes both logs, see {@link FutureEnd#close}. */
  public CompletionStage<StartPoint> finish() {
    ended = true;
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
    ended = true;
    RefusedException why =
        new RefusedException(ErrorCode.REPLICA_NOT_AVAILABLE, "the move has ended");
    return opening
        .handle(outcome((_, _) -> copy))
        .thenCompose(
            begun ->
                begun == null
                    ? Replica.done()
                    : begun.end(why).thenCompose(_ -> how.apply(begun.log())));
  }

  /** Keeps the copy out of checkpoints and journals: after a crash it is begun anew. */
  private static final class Unrecorded implements Replica.Owner {
    @Override
    public CompletionStage<Void> onCut() {
      return Replica.done();
    }

    @Override
    public void onRole(Replica replica) {}

    @Override
    public @Nullable ShardJournal journal() {
      return null;
    }
  }
}
