package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Pauses transaction commits while a restore point records the partitions' end offsets. No commit
 * is prepared meanwhile, so no marker appears that the restore point doesn't know about. No commit
 * is completed, so a committing producer can't start its next transaction. Confined to the
 * coordinator's shard.
 */
public final class CommitHold {
  /** The longest that a commit waits. */
  public static final long MAX_MS = 200;

  private final CoordinatorContext context;
  private final Registrations registrations;
  private final int coordinatorEpoch;
  private CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

  /**
   * The id of the last hold, if no commit has advanced since it began. The hold itself may have
   * timed out.
   */
  private OptionalLong unbroken = OptionalLong.empty();

  /**
   * The result of a hold, for the restore point.
   *
   * @param committing the partitions of each producer whose commit is prepared but not completed
   */
  public record Result(
      int coordinatorEpoch, boolean hasHeld, Map<Long, Set<Participant>> committing) {}

  CommitHold(CoordinatorContext context, Registrations registrations, int coordinatorEpoch) {
    this.context = context;
    this.registrations = registrations;
    this.coordinatorEpoch = coordinatorEpoch;
  }

  public void begin(long id) {
    release();
    CompletableFuture<Void> hold = new CompletableFuture<>();
    released = hold;
    unbroken = OptionalLong.of(id);
    context.timers().schedule(MAX_MS, () -> hold.complete(null));
  }

  /**
   * Resumes commits immediately. The response waits until the commit decisions that it lists are
   * durable.
   */
  public Decision<Result> end(long id) {
    Map<Long, Set<Participant>> committing = new TreeMap<>();
    for (Registration it : registrations.all()) {
      if (it.state() instanceof TransactionState.Ending ending && ending.committed()) {
        committing.put(it.producer().id(), new TreeSet<>(ending.participants()));
      }
    }
    var result = new Result(coordinatorEpoch, unbroken.equals(OptionalLong.of(id)), committing);
    release();
    return Decision.answer(result);
  }

  void release() {
    released.complete(null);
  }

  /** Runs a decision that may advance a commit, deferring it while a hold is active. */
  <T> Decision<T> pass(Supplier<Decision<T>> question) {
    if (!released.isDone()) {
      return Decision.later(released.thenCompose(_ -> context.ask(() -> pass(question))));
    }
    unbroken = OptionalLong.empty();
    return question.get();
  }
}
