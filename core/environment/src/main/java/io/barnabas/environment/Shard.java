package io.barnabas.environment;

import io.barnabas.environment.task.Supervisor;
import java.util.concurrent.Executor;

/**
 * One event loop and all that it owns (design rule 2): its connections, partitions and state
 * machines are touched by tasks of this shard only. Other shards reach them by {@link #execute},
 * the one method that may be called from any thread.
 */
public interface Shard extends Executor {
  /** This shard's place among the shards of the process, from 0. */
  int index();

  /** Whether the calling code runs as a task of this shard. */
  boolean isCurrent();

  /**
   * Runs the task on this shard later, never inside this call; tasks of one caller run in the order
   * they were given. Any thread.
   */
  @Override
  void execute(Runnable task);

  Clock clock();

  Timers timers();

  Randomness randomness();

  /** The disk, whose results come back on this shard. */
  Disk disk();

  /** The budget of the whole process. Any thread. */
  default ResourceBudget budget() {
    return ResourceBudget.DEFAULT;
  }

  /** The heap for state of the whole process; by default each caller has its own. Any thread. */
  @Internal
  default StateMemory stateMemory() {
    return new StateMemory(budget());
  }

  /** Knows this shard's background tasks; by default nobody keeps it. Any thread. */
  @Internal
  default Supervisor supervisor() {
    return new Supervisor(clock());
  }
}
