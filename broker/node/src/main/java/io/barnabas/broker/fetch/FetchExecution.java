package io.barnabas.broker.fetch;

import io.barnabas.broker.partition.PartitionBatch;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.log.TopicPartition;
import io.barnabas.replication.Subscription;
import io.barnabas.replication.fetch.FetchContext;
import io.barnabas.replication.fetch.SessionPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the partitions that are due in a fetch's session, and then those that have news, until
 * there is enough to answer, something that can't wait, or no more time. Every read is a reference
 * to a file, so reading more than will be sent costs nothing. To be used on the connection's shard.
 */
final class FetchExecution {
  /** Only the next fetch tries a late partition again. */
  private static final long LATE_WAIT_NS = 500_000_000;

  /** No subscription tells when remote storage has delivered. */
  private static final long POLL_MS = 10;

  private static final int POLLED_PER_MS = 8;

  /**
   * After so many, a consumer that gathers fetch.min.bytes polls, and no longer reads each commit.
   */
  private static final int MAX_WAKE_UPS = 16;

  private static final Comparator<FetchTarget> IN_TURN =
      Comparator.comparing(FetchTarget::entry, SessionPartition.IN_TURN);

  private final Partitions partitions;
  private final Shard shard;
  private final FetchLimits limits;
  private final FetchContext context;
  private final Function<SessionPartition, FetchTarget> resolver;
  private final Consumer<List<FetchTarget>> onDone;
  private final Map<SessionPartition, FetchTarget> targets = new LinkedHashMap<>();
  private long deadlineNs;
  private int readsUnderWay;
  private int wakeUps;

  /** Set while it waits, and only then. */
  private @Nullable Timer timer;

  private boolean stopped;

  /**
   * @param receivedNs when the request came, from which the time to wait counts
   * @param onDone called once, with the partitions that were read, in the order to serve them
   */
  FetchExecution(
      Partitions partitions,
      Shard shard,
      FetchLimits limits,
      FetchContext context,
      long receivedNs,
      Function<SessionPartition, FetchTarget> resolver,
      Consumer<List<FetchTarget>> onDone) {
    this.partitions = partitions;
    this.shard = shard;
    this.limits = limits;
    this.context = context;
    this.deadlineNs = receivedNs + TimeUnit.MILLISECONDS.toNanos(limits.maxWaitMs());
    this.resolver = resolver;
    this.onDone = onDone;
  }

  void start() {
    read(context.takeDue());
  }

  /** Waits no longer: nobody wants the answer, or another request waits for it. */
  void stop() {
    stopped = true;
    wake();
  }

  private void wake() {
    if (timer == null) {
      return;
    }
    timer.cancel();
    timer = null;
    List<SessionPartition> due =
        new ArrayList<>(context.isCurrent() ? context.takeDue() : List.of());
    wakeUps = due.isEmpty() ? 0 : wakeUps + 1;
    for (FetchTarget target : targets.values()) {
      if (isPolled(target)) {
        due.add(target.entry());
      }
    }
    read(due);
  }

  private boolean isPolled(FetchTarget target) {
    return !limits.reader().isFollower() && target.isPending();
  }

  private void read(List<SessionPartition> due) {
    // One more than there are, so that answers that come at once do not end the round early.
    readsUnderWay++;
    PartitionBatch batch = new PartitionBatch(partitions, shard);
    for (SessionPartition entry : due) {
      FetchTarget target = targets.computeIfAbsent(entry, resolver);
      if (target.partition() == null) {
        context.unsubscribe(entry);
      } else if (target.beginRead()) {
        readsUnderWay++;
        read(batch, target);
      }
    }
    batch.send();
    endOneRead();
  }

  private void read(PartitionBatch batch, FetchTarget target) {
    TopicPartition partition = Objects.requireNonNull(target.partition());
    Subscription subscription = context.subscribe(target.entry(), partitions.shardOf(partition));
    var question =
        new FetchPartitionRead(
            target.position(), target.followersHighWatermark(), limits, subscription);
    Stages.whenDone(
        target.inTime(
            batch.ask(partition, question), late -> FetchTarget.close(late.data().data())),
        (result, failure) -> {
          if (failure == null) {
            Subscription.Advice advice = question.advice(result);
            target.succeed(result, advice);
            if (advice == Subscription.Advice.RECHECK) {
              context.recheckSoon(target.entry());
            }
          } else {
            target.fail(failure);
          }
          onRead(target);
        });
  }

  private void onRead(FetchTarget target) {
    // Replicas copy every batch: an empty batch may carry a producer's state.
    CompletionStage<Boolean> skip =
        limits.reader().isReplica() ? null : target.skipToRecords(limits, shard);
    if (skip == null) {
      endOneRead();
      return;
    }
    Stages.whenDone(
        skip,
        (hasMoved, failure) -> {
          if (failure != null) {
            target.fail(failure);
            endOneRead();
          } else if (hasMoved) {
            shard.execute(() -> readAgain(target));
          } else {
            endOneRead();
          }
        });
  }

  private void readAgain(FetchTarget target) {
    PartitionBatch batch = new PartitionBatch(partitions, shard);
    read(batch, target);
    batch.send();
  }

  private void endOneRead() {
    readsUnderWay--;
    if (readsUnderWay == 0) {
      answerOrWait();
    }
  }

  private void answerOrWait() {
    long nowNs = shard.clock().monotonicNs();
    long bytes = 0;
    int polled = 0;
    boolean urgent = stopped || !context.isCurrent() || context.partitionCount() == 0;
    for (FetchTarget target : targets.values()) {
      target.endRead();
      bytes += target.readBytes();
      urgent |= target.isUrgent();
      polled += isPolled(target) ? 1 : 0;
      if (target.isLate()) {
        deadlineNs = Math.min(deadlineNs, nowNs + LATE_WAIT_NS);
      }
    }
    long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - nowNs);
    if (urgent || bytes >= limits.minBytes() || remainingMs <= 0) {
      List<FetchTarget> all = new ArrayList<>(targets.values());
      all.sort(IN_TURN);
      onDone.accept(all);
    } else if (wakeUps >= MAX_WAKE_UPS && bytes > 0 && !limits.reader().isFollower()) {
      timer = shard.timers().schedule(Math.min(remainingMs, POLL_MS), this::wake);
    } else {
      long pollMs = polled == 0 ? remainingMs : POLL_MS + polled / POLLED_PER_MS;
      timer = shard.timers().schedule(Math.min(remainingMs, pollMs), this::wake);
      // All partitions of one commit are to go into one response, whatever their shards.
      context.awaitNews(() -> shard.executeWhenQuiet(this::wake));
    }
  }
}
