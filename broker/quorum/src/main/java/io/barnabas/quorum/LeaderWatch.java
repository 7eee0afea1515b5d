package io.barnabas.quorum;

import io.barnabas.environment.EarlyVerdict;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;

/**
 * Detects a quorum leader that does not respond to a fetch. Raft's pre-vote makes sure that a
 * majority agrees. Confined to the home shard.
 */
final class LeaderWatch {
  /** How much later than an idle leader's a response may be. That allows for the leader's disk. */
  private static final long MARGIN_MS = 800;

  private static final long MS_NS = 1_000_000;

  private final Shard home;
  private final Runnable giveUp;
  private final EarlyVerdict verdict;
  private IntPredicate watched = _ -> false;
  private int leader = -1;

  private boolean isSilent;

  LeaderWatch(Shard home, long fetchTimeoutMs, Runnable giveUp) {
    this.verdict = new EarlyVerdict(home.clock(), MARGIN_MS, fetchTimeoutMs);
    this.home = home;
    this.giveUp = giveUp;
  }

  void watchOnly(IntPredicate nodes) {
    watched = nodes;
  }

  void onLeader(int node) {
    leader = node;
    isSilent = false;
  }

  /** Returns the last leader if it timed out and has not responded since. */
  OptionalInt silentLeader() {
    return isSilent ? OptionalInt.of(leader) : OptionalInt.empty();
  }

  void onFetch(int node, CompletionStage<?> response) {
    if (node == leader && watched.test(node)) {
      long sentNs = home.clock().monotonicNs();
      long patienceMs = RaftNode.FETCH_MAX_WAIT_MS + verdict.timeoutMs();
      Timer timer =
          home.timers().schedule(patienceMs, () -> onSilence(node, msSince(sentNs) - patienceMs));
      Stages.whenDone(
          response,
          (_, failure) -> {
            timer.cancel();
            if (failure == null && node == leader) {
              isSilent = false;
              verdict.onRecovery(msSince(sentNs) - RaftNode.FETCH_MAX_WAIT_MS);
            }
          });
    }
  }

  private long msSince(long timeNs) {
    return (home.clock().monotonicNs() - timeNs) / MS_NS;
  }

  private void onSilence(int node, long lateMs) {
    if (lateMs >= EarlyVerdict.LATE_JUDGE_MS) {
      verdict.onJudgeInDoubt();
    } else if (node == leader) {
      isSilent = true;
      giveUp.run();
    }
  }
}
