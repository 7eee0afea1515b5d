package io.barnabas.coordinator.runtime;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A decision whose asker waits until it, and all before it, is committed. */
final class PendingAnswer<T> {
  private static final Logger log = LoggerFactory.getLogger(PendingAnswer.class);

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
    tell(Decision.Outcome::committed);
    Stages.whenDone(decision.response(), this::complete);
  }

  void fail(RefusedException why) {
    tell(outcome -> outcome.failed(why.error()));
    answer.completeExceptionally(why);
  }

  /** The asker waits no longer; what becomes of the decision is not known yet. */
  void giveUp(RefusedException why) {
    answer.completeExceptionally(why);
  }

  /** Its defect must not keep the answers behind it from going out. */
  private void tell(Consumer<Decision.Outcome> message) {
    try {
      message.accept(decision.outcome());
    } catch (RuntimeException defect) {
      log.error("A coordinator's commit callback failed", defect);
    }
  }

  private void complete(T response, @Nullable Throwable failure) {
    if (failure == null) {
      answer.complete(response);
    } else {
      answer.completeExceptionally(failure);
    }
  }
}
