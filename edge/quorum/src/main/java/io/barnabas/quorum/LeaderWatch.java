package io.barnabas.quorum;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;

/** Notices a quorum leader that leaves a fetch unanswered. To be used on the home shard. */
final class LeaderWatch {
  /** An idle leader holds a fetch for 500 ms; the rest is for its disk. */
  private static final long SILENCE_MS = 1_300;

  private final Shard home;
  private final Runnable giveUp;
  private IntPredicate watched = _ -> false;
  private int leader = -1;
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

  /** The last leader, if it has not answered since it was given up. */
  OptionalInt silentLeader() {
    return isSilent ? OptionalInt.of(leader) : OptionalInt.empty();
  }

  void onFetch(int node, CompletionStage<?> response) {
    if (node == leader && watched.test(node)) {
      Timer timer = home.timers().schedule(SILENCE_MS, () -> onSilence(node));
      response.whenComplete(
          (_, failure) -> {
            timer.cancel();
            if (failure == null && node == leader) {
              isSilent = false;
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
