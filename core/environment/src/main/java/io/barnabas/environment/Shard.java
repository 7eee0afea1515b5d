package io.barnabas.environment;

import io.barnabas.environment.OutboundConnection.LentFrame;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A serial executor and all that it owns (design rule 2): its connections, partitions and state
 * machines are touched by tasks of this shard only. Its tasks run one at a time, but not always on
 * the same thread. Other shards reach them by {@link #execute}, which any thread may call.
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

  /**
   * Runs the task on this shard once the work that is ready on all shards has run, or after about a
   * millisecond. It gathers what one request or commit causes on several shards. Any thread.
   */
  default void executeWhenQuiet(Runnable task) {
    execute(task);
  }

  /**
   * As {@link #execute}, but the task may wait until the caller calls {@link #wake}. Tasks that are
   * posted to several shards before that cost one wake-up together. Any thread.
   */
  default void post(Runnable task) {
    execute(task);
  }

  /**
   * As {@link #execute}, but the task may wait until other work makes the shard run. Any thread.
   */
  default void executeLazily(Runnable task) {
    execute(task);
  }

  /** As {@link #executeWhenQuiet}, for a thread-safe action, which needs no turn of this shard. */
  default void signalWhenQuiet(Runnable action) {
    executeWhenQuiet(action);
  }

  /** Has the posted tasks run. Any thread. */
  default void wake() {}

  Clock clock();

  Timers timers();

  Randomness randomness();

  /** The disk, whose results come back on this shard. */
  Disk disk();

  /** The budget of the whole process. Any thread. */
  default ResourceBudget budget() {
    return ResourceBudget.DEFAULT;
  }

  /**
   * Allocates heap for stored batches of any size, and keeps room for one copy until the release.
   * Returns null if the heap is too full; the caller then tries again later. Any thread.
   */
  default @Nullable LentFrame tryAllocate(int bytes) {
    return LentFrame.owned(ByteBuffer.allocate(bytes));
  }

  /** The heap for state of the whole process; by default each caller has its own. Any thread. */
  default StateMemory stateMemory() {
    return new StateMemory(budget());
  }

  /** Knows this shard's background tasks; by default nobody keeps it. Any thread. */
  default Supervisor supervisor() {
    return new Supervisor(clock());
  }
}
