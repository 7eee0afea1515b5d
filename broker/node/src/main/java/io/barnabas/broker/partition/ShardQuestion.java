package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A question from one shard to what belongs to another; the answer comes back on the asker's.
 *
 * @deprecated use {@link Stages#ask} and {@link Stages#askLater}
 */
@Deprecated
public final class ShardQuestion {
  private ShardQuestion() {}

  /** Asks at once where both are the same shard. To be called on the asker's. */
  public static <R> CompletionStage<R> ask(
      Shard asker, Shard owner, Supplier<CompletionStage<R>> question) {
    return Stages.ask(asker, owner, question);
  }

  /** Asks in a turn of its own, wherever both are. Any shard may call. */
  public static <R> CompletionStage<R> askLater(
      Shard asker, Shard owner, Supplier<CompletionStage<R>> question) {
    return Stages.askLater(asker, owner, question);
  }
}
