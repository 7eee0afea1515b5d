package io.barnabas.network;

import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The shards' event loops, and the threads that run them. With epoll, the shards share a pool of
 * threads; otherwise each shard has its own thread.
 */
final class ShardThreads implements AutoCloseable {
  private static final int END_WITHIN_MS = 5_000;

  private final List<ShardLoop> loops = new ArrayList<>();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private @Nullable Shared shared;

  private record Shared(ShardScheduler scheduler, EpollPoller poller) {}

  ShardThreads(int count, IntFunction<String> names, boolean areDaemons) {
    if (count > 1 && EpollPoller.isAvailable()) {
      share(count, task -> newThread(task, names.apply(threads.size()), areDaemons));
      return;
    }
    for (int index = 0; index < count; index++) {
      String name = names.apply(index);
      // No EventLoopGroup is used: shutting one down starts Netty's global thread for a second.
      ThreadFactory own = task -> newThread(task, name, areDaemons);
      loops.add(new ThreadLoop(new GuardedLoop(own, SocketIo.best().handlers())));
    }
  }

  private void share(int count, ThreadFactory workers) {
    EpollPoller poller = new EpollPoller();
    var scheduler = new ShardScheduler(count, poller, workers, new WorkerLoad(count, this::cpuNs));
    for (int index = 0; index < count; index++) {
      loops.add(new ScheduledLoop(scheduler, poller));
    }
    shared = new Shared(scheduler, poller);
    scheduler.start();
    scheduler.startWatchdog();
  }

  private Thread newThread(Runnable task, String name, boolean isDaemon) {
    Thread thread = new FastThreadLocalThread(task, name);
    thread.setDaemon(isDaemon);
    threads.add(thread);
    return thread;
  }

  ShardLoop loop(int index) {
    return loops.get(index);
  }

  /** The total CPU time of the shard threads. May be called from any thread. */
  long cpuNs() {
    ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
    long sumNs = 0;
    for (Thread thread : threads) {
      sumNs += thread.isAlive() ? Math.max(0, jvm.getThreadCpuTime(thread.threadId())) : 0;
    }
    return sumNs;
  }

  @Override
  public synchronized void close() {
    List<Future<?>> ending = new ArrayList<>();
    for (ShardLoop loop : loops) {
      ending.add(loop.events().shutdownGracefully(0, END_WITHIN_MS, TimeUnit.MILLISECONDS));
    }
    ending.forEach(Future::awaitUninterruptibly);
    if (shared != null) {
      shared.scheduler().close();
      shared.poller().close();
      shared = null;
    }
  }
}
