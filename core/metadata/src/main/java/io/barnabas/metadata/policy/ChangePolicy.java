package io.barnabas.metadata.policy;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Decides about proposals, away from the controller's shard. */
@FunctionalInterface
public interface ChangePolicy {
  /** Completes later, by {@code back}; fails with {@link RefusedException} to refuse. */
  CompletionStage<?> validate(Proposal proposal, Executor back);
}
