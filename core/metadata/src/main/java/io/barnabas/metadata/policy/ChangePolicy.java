package io.barnabas.metadata.policy;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Validates proposed changes off the controller's shard. */
@FunctionalInterface
public interface ChangePolicy {
  /**
   * Completes asynchronously on {@code back}. Fails with {@link RefusedException} to reject the
   * proposal.
   */
  CompletionStage<?> validate(Proposal proposal, Executor back);
}
