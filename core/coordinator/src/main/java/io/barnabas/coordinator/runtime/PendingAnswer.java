package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A decision whose asker waits until it, and all before it, is committed. */
final class PendingAnswer<T> {
  private final Decision<T> decision;
  private final CompletableFuture<T> answer = new CompletableFuture<>();
  private @Nullable RefusedException refusal;

  PendingAnswer(Decision<T> decision) {
    this.decision = decision;
  }

  CompletionStage<T> stage() {
    return answer;
  }

  /** The decision is not written; its asker hears why when all before it is committed. */
  void refuseAtCommit(RefusedException why) {
    refusal = why;
  }

  void commit() {
    if (refusal != null) {
      fail(refusal);
      return;
    }
    Defects.guard(decision.outcome()::committed);
    Stages.forward(decision.response(), answer);
  }

  void fail(RefusedException why) {
    Defects.guard(() -> decision.outcome().failed(why.error()));
    answer.completeExceptionally(why);
  }

  /** The asker waits no longer; what becomes of the decision is not known yet. */
  void giveUp(RefusedException why) {
    answer.completeExceptionally(why);
  }
}
