package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Disk;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers;

/** As much of a shard as tasks need, for a {@link CoordinatorContext} that brings none. */
record ContextShard(Clock clock, Timers timers, Randomness randomness) implements Shard {
  @Override
  public int index() {
    return 0;
  }

  @Override
  public boolean isCurrent() {
    return true;
  }

  @Override
  public void execute(Runnable task) {
    timers.schedule(0, task);
  }

  @Override
  public Disk disk() {
    throw new UnsupportedOperationException("a state machine has no disk");
  }
}
