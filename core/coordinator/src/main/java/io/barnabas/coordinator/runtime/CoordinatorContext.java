package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.Supervisor;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Timers;
import io.barnabas.protocol.ErrorCode;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Gives a state machine its share of the world. To be used on the partition's shard. */
public interface CoordinatorContext {
  Clock clock();

  /** Tasks run on the shard; one that wants to change the state does it through {@link #decide}. */
  Timers timers();

  /** For the machine's loops and retries. The runtime ends them when it unloads the machine. */
  default Tasks tasks() {
    return new Tasks(clock(), timers(), randomness(), new Supervisor(clock()));
  }

  Randomness randomness();

  /** Where the machine's tracked collections note how to undo a change. */
  UndoLog undoLog();

  /** Where the machine counts its state. By default nobody reads it. */
  default HeapAccount heap() {
    return new HeapAccount();
  }

  /**
   * Admits a request that makes the state larger by some bytes; none or fewer always pass.
   *
   * @throws io.barnabas.protocol.RefusedException with this error where they exceed the budget
   */
  default void requireHeap(StateBudget.Demand demand, long bytes, ErrorCode error) {}

  /**
   * Admits an answer that the asker acts on even if it writes nothing, such as an assignment.
   *
   * @throws io.barnabas.protocol.RefusedException while records that were undone here may still be
   *     committed
   */
  default void requireCommittedEnd() {}

  /**
   * Has a decision taken that no client asked for, such as a timer's. Its failure is told to its
   * outcome only. If the machine has been unloaded meanwhile, nothing is decided.
   */
  void decide(Supplier<Decision<Void>> decision);

  /**
   * Has a decision taken for an asker who was told to wait, with {@link Decision#later}, until
   * something has happened. Completes and fails as an answer to a client does; with NOT_COORDINATOR
   * if the machine has been unloaded meanwhile.
   */
  <T> CompletionStage<T> ask(Supplier<Decision<T>> question);
}
