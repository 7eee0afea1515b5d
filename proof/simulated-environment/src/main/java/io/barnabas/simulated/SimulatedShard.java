package io.barnabas.simulated;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Disk;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Supervisor;
import io.barnabas.environment.Timers;

/** An event loop of a simulated process. */
public final class SimulatedShard implements Shard {
  private final SimulatedProcess process;
  private final int index;
  private final SeededRandomness randomness;
  private final SimulatedDisk disk;
  private final OrderedWay inbox = new OrderedWay();
  private final ResourceBudget budget;
  private final Supervisor supervisor;
  private boolean current;

  SimulatedShard(SimulatedProcess process, int index) {
    this.process = process;
    this.index = index;
    supervisor = new Supervisor(process.clock());
    budget = process.world().budget();
    randomness = process.world().randomness().fork();
    disk = new SimulatedDisk(process, this);
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public boolean isCurrent() {
    return current;
  }

  @Override
  public void execute(Runnable task) {
    SimulatedWorld world = process.world();
    countIfFromOtherShard();
    if (process.nowNs() > world.nowNs()) {
      // It must not hold up what others hand over meanwhile.
      world.add(process.nowNs(), process, "task after a sync", () -> execute(task));
      return;
    }
    long delayNs = world.delays().task(world.randomness());
    executeAt(inbox.arrivalNs(world.nowNs(), delayNs), "task", task);
  }

  /** Among several shards, tasks that are given later may overtake this one. */
  @Override
  public void executeWhenQuiet(Runnable task) {
    if (process.shards().size() == 1) {
      execute(task);
    } else {
      countIfFromOtherShard();
      executeAt(process.quietAtNs(), "task when quiet", task);
    }
  }

  private void countIfFromOtherShard() {
    if (!current && process.isOnShard()) {
      process.world().countTaskBetweenShards();
    }
  }

  /** Has a task run on this shard at a time. */
  void executeAt(long dueNs, String what, Runnable task) {
    process.world().add(dueNs, process, what, () -> run(task));
  }

  private void run(Runnable task) {
    current = true;
    try {
      task.run();
    } finally {
      current = false;
    }
  }

  @Override
  public Clock clock() {
    return process.clock();
  }

  @Override
  public Timers timers() {
    return this::schedule;
  }

  private Timers.Timer schedule(long delayMs, Runnable task) {
    SimulatedTimer timer = new SimulatedTimer(task);
    // Settings say "never" with the largest number, which must not overflow into "now".
    long delayNs = Math.clamp(delayMs, 0, Long.MAX_VALUE / 4 / 1_000_000) * 1_000_000;
    executeAt(process.world().nowNs() + delayNs, "timer", timer::run);
    return timer;
  }

  /**
   * The disk takes very long: nothing that is asked of it from now on, on any lane of this shard,
   * is begun before so much time has passed. Meanwhile everything else goes on.
   */
  public void stallDisk(long durationNs) {
    disk.stallUntil(process.world().nowNs() + durationNs);
  }

  /** As {@link #stallDisk}, but the device is well: the work waits behind other work. */
  public void backlogDisk(long durationNs) {
    disk.backlogUntil(process.world().nowNs() + durationNs);
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public ResourceBudget budget() {
    return budget.withShards(process.shards().size());
  }

  @Override
  public StateMemory stateMemory() {
    return process.stateMemory();
  }

  @Override
  public Supervisor supervisor() {
    return supervisor;
  }
}
