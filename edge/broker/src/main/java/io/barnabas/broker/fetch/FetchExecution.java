package io.barnabas.broker.fetch;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the partitions of one fetch, wherever they are, and goes on until there is enough to
 * answer, something that can't wait, or no more time. Every read is a reference to a file, so
 * reading more than will be sent costs nothing. To be used on the connection's shard.
 */
final class FetchExecution {
  /** Only the next fetch tries a late partition again. */
  private static final long LATE_WAIT_NS = 500_000_000;

  private final Partitions partitions;
  private final Shard shard;
  private final FetchLimits limits;
  private final List<FetchTarget> targets;
  private final Runnable onDone;
  private long deadlineNs;
  private int readsUnderWay;
  private @Nullable DataWait wait;
  private boolean stopped;

  /**
   * @param receivedNs when the request came, from which the time to wait counts
   * @param onDone called once, when all targets hold what is to be answered
   */
  FetchExecution(
      Partitions partitions,
      Shard shard,
      FetchLimits limits,
      List<FetchTarget> targets,
      long receivedNs,
      Runnable onDone) {
    this.partitions = partitions;
    this.shard = shard;
    this.limits = limits;
    this.targets = targets;
    this.deadlineNs = receivedNs + TimeUnit.MILLISECONDS.toNanos(limits.maxWaitMs());
    this.onDone = onDone;
  }

  void start() {
    read(targets);
  }

  /** Waits no longer: nobody wants the answer, or another request waits for it. */
  void stop() {
    stopped = true;
    if (wait != null) {
      wait.end();
    }
  }

  private void read(Collection<FetchTarget> some) {
    // One more than there are, so that answers that come at once do not end the round early.
    readsUnderWay = some.size() + 1;
    for (FetchTarget target : some) {
      read(target, target.wanted());
    }
    endOneRead();
  }

  private void read(FetchTarget target, FetchPartition wanted) {
    TopicPartition partition = target.partition();
    if (partition == null || target.isLate()) {
      readsUnderWay--;
    } else {
      Stages.whenDone(
          target.inTime(
              partitions.<ReplicaRead>ask(
                  shard,
                  partition,
                  new ReadQuestion(wanted, target.followersHighWatermark(), limits)),
              it -> it.data().data()),
          (result, failure) -> onRead(target, result, failure));
    }
  }

  private void onRead(FetchTarget target, ReplicaRead result, @Nullable Throwable failure) {
    if (failure == null) {
      target.succeed(result);
    } else {
      target.fail(failure);
    }
    // Old formats have no markers, so their consumer would ask for the same offset forever.
    FetchPartition behind = limits.isConverted() ? target.behindMarkers() : null;
    if (behind == null) {
      endOneRead();
    } else {
      target.release();
      shard.execute(() -> read(target, behind));
    }
  }

  private void endOneRead() {
    readsUnderWay--;
    if (readsUnderWay == 0) {
      answerOrWait();
    }
  }

  private void answerOrWait() {
    long bytes = 0;
    // A follower's wait also ends when there are no records but other news.
    boolean hasNews = wait != null && limits.reader().isFollower();
    boolean urgent = stopped || hasNews || targets.isEmpty();
    for (FetchTarget target : targets) {
      bytes += target.readBytes();
      urgent |= target.isUrgent();
      if (target.isLate()) {
        deadlineNs = Math.min(deadlineNs, shard.clock().monotonicNs() + LATE_WAIT_NS);
      }
    }
    long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - shard.clock().monotonicNs());
    if (urgent || bytes >= limits.minBytes() || remainingMs <= 0) {
      onDone.run();
    } else {
      wait =
          new DataWait(partitions, shard, limits.reader(), limits.minBytes() - bytes, this::read);
      wait.start(targets, remainingMs);
    }
  }
}
