package io.barnabas.metadata.policy;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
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
 * The policy's verdicts for one command. The controller can't block, so it runs the command
 * tentatively. If that produces unreviewed proposals, it discards the result, has them reviewed,
 * and runs the command again. Only reviewed changes are committed, even if the cluster changed in
 * between. Confined to one shard.
 */
public final class PolicyReview {
  /**
   * Bounds the queue behind a slow policy. After this long, clients would fill the queue with
   * retries.
   */
  private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

  private final Optional<ChangePolicy> policy;
  private final Map<Proposal, Optional<RefusedException>> verdicts = new HashMap<>();
  private final Queue<Proposal> open = new ArrayDeque<>();

  /** Set after a timeout, so that the command's remaining proposals fail without waiting. */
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

  /** Returns false if the proposal still needs review, and throws if the policy rejected it. */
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

  /** Submits the unreviewed proposals to the policy, one at a time. */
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
