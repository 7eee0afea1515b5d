package io.barnabas.metadata.policy;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The policy's verdicts on one command. The controller can't wait, so it decides on trial: while
 * that leaves proposals open, it drops the result, has them reviewed, and decides again. What is
 * committed is thus exactly what was reviewed, whatever happened meanwhile. One shard.
 */
public final class PolicyReview {
  /** Bounds the queue behind a slow policy, which clients fill with retries after this time. */
  private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

  private final Optional<ChangePolicy> policy;
  private final Map<Proposal, Optional<RefusedException>> verdicts = new HashMap<>();
  private final Queue<Proposal> open = new ArrayDeque<>();

  /** After one missed deadline, the rest of the command does not wait for more. */
  private @Nullable RefusedException timeout;

  /**
   * @param waitedNs how long the command has waited behind others
   */
  public PolicyReview(Optional<ChangePolicy> policy, long waitedNs) {
    this.policy = policy;
    if (waitedNs > MAX_WAIT_NS) {
      timeout =
          new RefusedException(
              ErrorCode.REQUEST_TIMED_OUT, "The policy is busy with earlier changes");
    }
  }

  /** Throws the policy's refusal; false while the proposal is open. */
  public boolean check(Proposal proposal) {
    Optional<RefusedException> verdict =
        verdicts.getOrDefault(proposal, Optional.ofNullable(timeout));
    if (verdict.isPresent()) {
      throw verdict.get();
    }
    if (policy.isEmpty() || verdicts.containsKey(proposal)) {
      return true;
    }
    open.add(proposal);
    return false;
  }

  public boolean isOpen() {
    return !open.isEmpty();
  }

  /** Asks about the open proposals, one after the other. */
  public void settle(Shard shard, Runnable then) {
    Proposal next = open.poll();
    if (next == null) {
      then.run();
      return;
    }
    Stages.whenDone(
        policy.orElseThrow().validate(next, shard),
        (_, failure) -> {
          verdicts.put(next, Optional.ofNullable(failure).map(PolicyReview::refusalOf));
          if (failure instanceof RefusedException e && e.error() == ErrorCode.REQUEST_TIMED_OUT) {
            timeout = e;
            open.clear();
          }
          settle(shard, then);
        });
  }

  private static RefusedException refusalOf(Throwable failure) {
    return failure instanceof RefusedException e
        ? e
        : new RefusedException(ErrorCode.UNKNOWN_SERVER_ERROR, failure.toString());
  }
}
