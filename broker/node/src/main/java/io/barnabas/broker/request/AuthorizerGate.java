package io.barnabas.broker.request;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.plugin.ExternalAuthorizer;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Holds a connection's requests until an authorizer plugin has decided on them, and releases them
 * in order, because an idempotent producer's batches must not be reordered. Waiting requests go to
 * the plugin in batches, one batch at a time. Confined to the connection's shard.
 */
final class AuthorizerGate {
  private final ExternalAuthorizer authorizer;
  private final Shard shard;
  private List<Held> waiting = new ArrayList<>();
  private boolean isBusy;

  /** Set when a batch has missed its deadline, which closes the connection. */
  private @Nullable Throwable failure;

  private record Held(Call<?> call, Runnable handling) {}

  AuthorizerGate(ExternalAuthorizer authorizer, Shard shard) {
    this.authorizer = authorizer;
    this.shard = shard;
  }

  void add(Call<?> call, Runnable handling) {
    call.metrics().onQueued(1);
    waiting.add(new Held(call, handling));
    if (!isBusy) {
      isBusy = true;
      shard.execute(this::consult);
    }
  }

  private void consult() {
    List<Held> batch = waiting;
    waiting = new ArrayList<>();
    CompletionStage<List<@Nullable RefusedException>> decided =
        failure == null
            ? authorizer.consult(shard, () -> prepare(batch))
            : CompletableFuture.failedStage(failure);
    Stages.whenDone(
        decided,
        (refusals, thrown) -> {
          failure = thrown;
          if (thrown != null) {
            batch.getFirst().call().connection().close(String.valueOf(thrown.getMessage()));
          }
          for (int i = 0; i < batch.size(); i++) {
            release(batch.get(i), thrown == null ? refusals.get(i) : thrown);
          }
          isBusy = !waiting.isEmpty();
          if (isBusy) {
            consult();
          }
        });
  }

  /** An exception from the plugin fails only the request that was being authorized. */
  private static List<@Nullable RefusedException> prepare(List<Held> batch) {
    List<@Nullable RefusedException> refusals = new ArrayList<>(batch.size());
    for (Held held : batch) {
      try {
        held.call().prepareRights();
        refusals.add(null);
      } catch (RefusedException e) {
        if (e.error() == ErrorCode.REQUEST_TIMED_OUT) {
          throw e;
        }
        refusals.add(e);
      }
    }
    return refusals;
  }

  private static void release(Held held, @Nullable Throwable refusal) {
    held.call().metrics().onQueued(-1);
    held.call().onAdmitted();
    if (refusal == null) {
      Defects.guard(held.handling());
    } else {
      held.call().fail(refusal);
    }
  }
}
