package io.barnabas.network;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Disk;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Supervisor;
import io.barnabas.environment.Timers;
import io.netty.channel.EventLoop;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A shard on a Netty event loop. A task given from another thread costs one queue entry while a
 * thread is at work; only otherwise is one woken.
 */
public final class NettyShard implements Shard {
  private final int index;
  private final ShardLoop loop;
  private final Clock clock;
  private final Randomness randomness;
  private final Timers timers;
  private final Supervisor supervisor;
  private final Disk disk;
  private final StateMemory stateMemory;
  final HeapFrames heap;

  NettyShard(
      int index,
      ShardLoop loop,
      Clock clock,
      Randomness randomness,
      Function<? super NettyShard, ? extends Disk> disks,
      HeapFrames heap,
      StateMemory stateMemory) {
    this.heap = heap;
    this.stateMemory = stateMemory;
    this.index = index;
    this.loop = loop;
    this.clock = clock;
    this.randomness = randomness;
    supervisor = new Supervisor(clock);
    timers = new LoopTimers(loop.events());
    disk = disks.apply(this);
  }

  EventLoop loop() {
    return loop.events();
  }

  /** See {@link ShardLoop#executeAtTurnEnd}. */
  void executeAtTurnEnd(Runnable task) {
    loop.executeAtTurnEnd(task);
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public boolean isCurrent() {
    return loop().inEventLoop();
  }

  /**
   * {@inheritDoc}
   *
   * @throws java.util.concurrent.RejectedExecutionException when the shard has ended
   */
  @Override
  public void execute(Runnable task) {
    loop().execute(task);
  }

  @Override
  public void executeWhenQuiet(Runnable task) {
    loop.executeWhenQuiet(task);
  }

  @Override
  public void post(Runnable task) {
    loop.post(task);
  }

  @Override
  public void wake() {
    loop.wake();
  }

  @Override
  public void executeLazily(Runnable task) {
    loop.executeLazily(task);
  }

  @Override
  public void signalWhenQuiet(Runnable action) {
    loop.signalWhenQuiet(action);
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Timers timers() {
    return timers;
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
    return heap.budget;
  }

  @Override
  public @Nullable LentFrame tryAllocate(int bytes) {
    return heap.tryAllocate(bytes);
  }

  @Override
  public StateMemory stateMemory() {
    return stateMemory;
  }

  @Override
  public Supervisor supervisor() {
    return supervisor;
  }
}
