package io.barnabas.network;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Disk;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.StateMemory;
import io.netty.util.ResourceLeakDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The shards of a process, which run from the start until {@link #close}. Any thread. */
public final class NettyShards implements AutoCloseable {
  private static final String LEAK_DETECTION = "io.netty.leakDetection.level";

  private final List<NettyShard> shards;
  private final ShardThreads threads;

  private NettyShards(List<NettyShard> shards, ShardThreads threads) {
    this.shards = shards;
    this.threads = threads;
  }

  /** Starts as many shards as a budget is for. Their threads are daemons if the caller is one. */
  public static NettyShards start(
      ResourceBudget budget,
      Clock clock,
      IntFunction<? extends Randomness> randomness,
      Function<? super NettyShard, ? extends Disk> disks) {
    int count = budget.shards();
    if (System.getProperty(LEAK_DETECTION) == null) {
      ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }
    StateMemory memory = new StateMemory(budget);
    HeapFrames heap = new HeapFrames(budget, clock);
    ShardThreads threads =
        new ShardThreads(count, index -> "shard-" + index, Thread.currentThread().isDaemon());
    List<NettyShard> shards = new ArrayList<>(count);
    for (int index = 0; index < count; index++) {
      ShardLoop loop = threads.loop(index);
      shards.add(new NettyShard(index, loop, clock, randomness.apply(index), disks, heap, memory));
    }
    return new NettyShards(List.copyOf(shards), threads);
  }

  /** All shards, each at the place of its index. */
  public List<NettyShard> all() {
    return shards;
  }

  /** The processor time that the shards have used so far. Any thread. */
  public long cpuNs() {
    return threads.cpuNs();
  }

  /** Runs the tasks that wait, closes what connections are left, and ends the threads. */
  @Override
  public void close() {
    threads.close();
  }
}
