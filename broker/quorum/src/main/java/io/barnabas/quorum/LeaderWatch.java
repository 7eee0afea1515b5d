package io.barnabas.quorum;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;

/** Detects a quorum leader that does not respond to a fetch. Confined to the home shard. */
final class LeaderWatch {
  /** An idle leader holds a fetch for 500 ms. The remaining time allows for the leader's disk. */
  private static final long SILENCE_MS = 1_300;

  /** On a slow link, a fetch may take this much longer than the last one did. */
  private static final long MARGIN_MS = 800;

  private static final long MS_NS = 1_000_000;

  private final Shard home;
  private final Runnable giveUp;
  private IntPredicate watched = _ -> false;
  private int leader = -1;
  private long lastFetchMs;
  private boolean isSilent;

  LeaderWatch(Shard home, Runnable giveUp) {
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
      long patienceMs = Math.max(SILENCE_MS, lastFetchMs + MARGIN_MS);
      Timer timer = home.timers().schedule(patienceMs, () -> onSilence(node));
      Stages.whenDone(
          response,
          (_, failure) -> {
            timer.cancel();
            if (failure == null && node == leader) {
              isSilent = false;
              lastFetchMs = (home.clock().monotonicNs() - sentNs) / MS_NS;
            }
          });
    }
  }

  private void onSilence(int node) {
    if (node == leader) {
      isSilent = true;
      giveUp.run();
    }
  }
}
