package io.barnabas.replication;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.InSyncChanges.Rival;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;

/**
 * Delays a read until it is proven that this broker was still the leader when the read arrived,
 * like Raft's ReadIndex. No clock is trusted. Confined to the partition's shard. Each of these is
 * proof:
 *
 * <ul>
 *   <li>Every electable replica has sent a fetch in this leader epoch after the read arrived. A
 *       fetch's arrival time proves nothing, because it may have waited in a socket. But a follower
 *       has one fetch in flight per connection, so each fetch was sent after the previous response.
 *   <li>No controller responds, and every electable replica has sent such a fetch or is found down
 *       after the read. No other broker leads either, to which one of them may have handed over
 *       before it stopped.
 *   <li>The controller has accepted an AlterPartition request sent after the read arrived.
 * </ul>
 */
final class LeadershipProof {
  /** How long a read waits before the controller is asked, which costs a metadata write. */
  private static final long CHECK_MS = 250;

  private static final long TIMEOUT_NS = 5_000_000_000L;

  private final Shard shard;
  private final InSyncChanges controller;
  private final InSyncReplicas inSync;
  private final TopicPartition partition;
  private final Runnable endFetchWaits;
  private final Runnable onRivalFound;
  private final ArrayDeque<Read> reads = new ArrayDeque<>(1);

  /** The latest fetch of each follower. Kept only while reads are waiting. */
  private final Map<Integer, Seen> fetches = new HashMap<>();

  /** For each follower found down, the last read before that. Kept only while reads are waiting. */
  private final Map<Integer, Long> downAfter = new HashMap<>();

  /** Reads are numbered from 1. */
  private long lastRead;

  private long lastProbedRead;

  /** The last read after which no broker other than the electable replicas was found to lead. */
  private long unrivalledAfter;

  private boolean isWatching;
  private boolean asksController;
  private boolean asksFollowers;

  private record Read(long number, long cameNs, CompletableFuture<Void> proven) {}

  /**
   * A follower's fetch, ordered against the reads.
   *
   * @param answeredAfter the last read that arrived before this fetch's response
   * @param sentAfter the last read known to have arrived before the follower sent this fetch
   */
  private record Seen(FetchOrigin fetch, long answeredAfter, long sentAfter) {}

  LeadershipProof(
      ReplicaWorld world,
      TopicPartition partition,
      InSyncReplicas inSync,
      Runnable endFetchWaits,
      Runnable onRivalFound) {
    this.onRivalFound = onRivalFound;
    this.endFetchWaits = endFetchWaits;
    this.shard = world.shard();
    this.controller = world.inSyncChanges();
    this.inSync = inSync;
    this.partition = partition;
  }

  /** Implements {@link PartitionLeader#confirmLeadership}. */
  CompletionStage<Void> await() {
    if (inSync.isAlone() || inSync.successors().findAny().isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    Read read = new Read(++lastRead, shard.clock().monotonicNs(), new CompletableFuture<>());
    reads.add(read);
    if (inSync.hasAbsentSuccessor()) {
      askController();
    }
    watch();
    endFetchWaits.run();
    return read.proven();
  }

  /** Whether to respond to a follower at once, because a read is waiting for its next fetch. */
  boolean awaits(int follower) {
    return !reads.isEmpty() && sentAfter(follower) < lastRead && inSync.maySucceed(follower);
  }

  /** Called when a follower's fetch in this leader epoch is about to read the partition. */
  void onFetch(int follower, FetchOrigin fetch) {
    if (reads.isEmpty()) {
      return;
    }
    Seen before = fetches.get(follower);
    long sentAfter =
        before != null && fetch.follows(before.fetch())
            ? before.answeredAfter()
            : sentAfter(follower);
    fetches.put(follower, new Seen(fetch, lastRead, sentAfter));
    settle();
  }

  private long sentAfter(int follower) {
    Seen seen = fetches.get(follower);
    return seen == null ? 0 : seen.sentAfter();
  }

  private long confirmed(int follower) {
    return Math.max(sentAfter(follower), downAfter.getOrDefault(follower, 0L));
  }

  /** Completes the reads that the followers have confirmed. */
  void settle() {
    if (!reads.isEmpty()) {
      long byFetches = inSync.successors().mapToLong(this::sentAfter).min().orElse(lastRead);
      long withProbes = inSync.successors().mapToLong(this::confirmed).min().orElse(lastRead);
      proveUpTo(Math.max(byFetches, Math.min(withProbes, unrivalledAfter)));
    }
  }

  private void proveUpTo(long number) {
    while (!reads.isEmpty() && reads.element().number() <= number) {
      take().complete(null);
    }
  }

  private CompletableFuture<Void> take() {
    Read first = reads.remove();
    if (reads.isEmpty()) {
      fetches.clear();
      downAfter.clear();
    }
    return first.proven();
  }

  private void askController() {
    if (asksController) {
      return;
    }
    asksController = true;
    long number = lastRead;
    Stages.whenDone(
        Stages.attempt(inSync::proposeUnchanged),
        (_, refusal) -> {
          asksController = false;
          if (refusal == null) {
            proveUpTo(number);
            if (!reads.isEmpty() && inSync.hasAbsentSuccessor()) {
              askController();
            }
          }
        });
  }

  private void probeSilentFollowers() {
    long number = lastRead;
    lastProbedRead = number;
    List<Integer> successors = inSync.successors().toList();
    settleIf(
        findRival(it -> !successors.contains(it)).thenApply(Rival.NONE::equals),
        () -> unrivalledAfter = Math.max(unrivalledAfter, number));
    for (int follower : successors) {
      if (confirmed(follower) < number) {
        settleIf(
            controller.isDown(shard, follower), () -> downAfter.merge(follower, number, Math::max));
      }
    }
  }

  /** A leader that has lost only the controller can learn from a follower that it was replaced. */
  void askFollowersForRival() {
    if (!asksFollowers) {
      asksFollowers = true;
      Stages.runAfter(
          findRival(inSync.followers().toList()::contains), () -> asksFollowers = false);
    }
  }

  private CompletionStage<Rival> findRival(IntPredicate brokers) {
    return controller
        .findRival(shard, partition, inSync.leaderEpoch(), brokers)
        .thenApply(
            rival -> {
              if (rival == Rival.FOUND) {
                onRivalFound.run();
              }
              return rival;
            });
  }

  private void settleIf(CompletionStage<Boolean> finding, Runnable note) {
    Stages.onSuccess(
        finding,
        holds -> {
          if (holds && !reads.isEmpty()) {
            note.run();
            settle();
          }
        });
  }

  private void watch() {
    if (!isWatching && !reads.isEmpty()) {
      isWatching = true;
      new Watch().start();
    }
  }

  /** The periodic check. It exists only while reads wait: an idle partition has no task. */
  private final class Watch {
    private final Tasks tasks = new Tasks(shard);

    /** The last read that came before the current period. */
    private long lastEarlierRead = lastRead;

    void start() {
      tasks.every("leadership check", CHECK_MS, this::check);
    }

    private void check() {
      long overdue = lastEarlierRead;
      lastEarlierRead = lastRead;
      if (reads.isEmpty()) {
        isWatching = false;
        tasks.close();
      } else if (reads.element().number() <= overdue) {
        onOverdue();
      }
    }
  }

  private void onOverdue() {
    askController();
    if (controller.isOutOfTouch() && lastProbedRead < lastRead) {
      probeSilentFollowers();
    }
    long nowNs = shard.clock().monotonicNs();
    while (!reads.isEmpty() && nowNs - reads.element().cameNs() > TIMEOUT_NS) {
      take()
          .completeExceptionally(
              new RefusedException(
                  ErrorCode.NOT_LEADER_OR_FOLLOWER,
                  "neither the followers nor the controller confirm that this broker leads"));
    }
  }

  void fail(RuntimeException why) {
    for (long last = lastRead; !reads.isEmpty() && reads.element().number() <= last; ) {
      take().completeExceptionally(why);
    }
  }
}
