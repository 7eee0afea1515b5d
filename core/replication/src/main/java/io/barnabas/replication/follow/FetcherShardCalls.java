package io.barnabas.replication.follow;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.replication.follow.ShardFollowers.Changes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A fetcher's calls to other shards. A call that the other shard has not started in time is
 * withdrawn, so that one slow shard does not stall replication for the rest. Confined to the
 * fetcher's shard.
 */
final class FetcherShardCalls {
  private static final long LATE_MS = 50;

  /**
   * A second wait. After a pause of the whole process, all shards seem late although none is slow.
   */
  private static final long GRACE_MS = 20;

  private final Shard shard;
  private final DeadlineTimer timer;
  private final Set<Question> open = new LinkedHashSet<>();

  /** The shards that have not yet learned that their call was withdrawn. */
  private final Set<ShardFollowers> late = new HashSet<>();

  FetcherShardCalls(Shard shard) {
    this.shard = shard;
    timer = new DeadlineTimer(shard, this::withdrawLate);
  }

  private static final class Question {
    final ShardFollowers asked;
    long dueNs;
    boolean isInGrace;
    final CompletableFuture<Optional<Changes>> answer = new CompletableFuture<>();

    /** Set by whichever comes first: the shard starting the call, or the fetcher withdrawing it. */
    private final AtomicBoolean isClaimed = new AtomicBoolean();

    Question(ShardFollowers asked, long dueNs) {
      this.asked = asked;
      this.dueNs = dueNs;
    }

    boolean claim() {
      return isClaimed.compareAndSet(false, true);
    }
  }

  /** Whether the shard was dropped from this fetcher's session, but does not know yet. */
  boolean isLate(ShardFollowers followers) {
    return late.contains(followers);
  }

  /** Completes empty if the call was withdrawn, in which case the work never runs. */
  CompletionStage<Optional<Changes>> ask(
      ShardFollowers followers, Supplier<CompletionStage<Changes>> work) {
    if (followers.shard().equals(shard)) {
      return Stages.attempt(work).thenApply(Optional::of);
    }
    Question question = new Question(followers, timer.after(LATE_MS));
    open.add(question);
    timer.watch(question.dueNs);
    Stages.whenDone(
        Stages.askLater(
            shard, followers.shard(), () -> question.claim() ? work.get() : followers.onLate()),
        (changes, failure) -> {
          open.remove(question);
          late.remove(followers);
          Stages.complete(question.answer, Optional.ofNullable(changes), failure);
        });
    return question.answer;
  }

  private long withdrawLate(long nowNs) {
    List<Question> due = new ArrayList<>(open);
    due.removeIf(it -> it.dueNs > nowNs);
    for (Question question : due) {
      if (!question.isInGrace) {
        question.isInGrace = true;
        question.dueNs = timer.after(GRACE_MS);
      } else if (open.remove(question) && question.claim()) {
        late.add(question.asked);
        question.answer.complete(Optional.empty());
      }
    }
    return open.stream().mapToLong(it -> it.dueNs).min().orElse(DeadlineTimer.NONE);
  }
}
