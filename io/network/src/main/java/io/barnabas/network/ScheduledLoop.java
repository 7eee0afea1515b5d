package io.barnabas.network;

import io.barnabas.environment.Defects;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event loop without a thread: any worker of the {@link ShardScheduler} may take its next turn.
 * Netty's {@code ManualIoEventLoop} would not do, because its owning thread can't change.
 */
final class ScheduledLoop extends AbstractScheduledEventExecutor implements IoEventLoop, ShardLoop {
  private enum State {
    OPEN,
    CLOSING,
    /** Takes no more tasks. */
    CLOSED
  }

  private final ShardScheduler scheduler;
  private final ShardTurns turns;
  private final IoHandler handler;
  private final EpollPoller.Sockets sockets;
  private final IoHandlerContext withoutWaiting = new WithoutWaiting();

  /**
   * A linked queue, because many shards get only one task per turn. An array queue would then miss
   * the CPU cache on every turn.
   */
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  private final ArrayDeque<Runnable> atTurnEnd = new ArrayDeque<>();
  private final Promise<Void> ended =
      new DefaultPromise<>(ImmediateEventExecutor.INSTANCE) {
        @Override
        protected void checkDeadLock() {}
      };

  private volatile State state = State.OPEN;
  private volatile long closeByNs;

  /**
   * Need not be volatile: a thread only checks whether it is the worker, and always sees its own
   * writes.
   */
  private @Nullable Thread worker;

  ScheduledLoop(ShardScheduler scheduler, EpollPoller poller) {
    this.scheduler = scheduler;
    handler = SocketIo.EPOLL.handlers().newHandler(this);
    turns = scheduler.add(this::takeTurn);
    sockets = poller.watch(handler, turns);
  }

  private long takeTurn(long beganNs) {
    if (state == State.CLOSED) {
      return ShardTurns.NEVER;
    }
    worker = Thread.currentThread();
    try {
      return state == State.OPEN ? serve(beganNs) : closeDown();
    } finally {
      worker = null;
    }
  }

  private long serve(long beganNs) {
    // If a socket becomes ready during this turn, the poller schedules another turn to handle it.
    boolean polls = !sockets.isWatched();
    if (polls) {
      handler.run(withoutWaiting);
    }
    long firstTimerNs = nextScheduledTaskDeadlineNanos();
    if (firstTimerNs >= 0 && firstTimerNs <= beganNs) {
      fetchFromScheduledTaskQueue(tasks);
    }
    runTasks();
    if (!tasks.isEmpty()) {
      return ShardTurns.AT_ONCE;
    }
    if (polls) {
      sockets.watchAgain();
    }
    long dueNs = nextScheduledTaskDeadlineNanos();
    return dueNs < 0 ? ShardTurns.NEVER : dueNs;
  }

  /** Stops after about a quantum, so that tasks that queue more tasks do not starve the sockets. */
  private void runTasks() {
    long endNs = 0;
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      Defects.guard(task);
      if (tasks.isEmpty()) {
        break;
      }
      long nowNs = ShardScheduler.nowNs();
      endNs = endNs == 0 ? nowNs + ShardScheduler.QUANTUM_NS : endNs;
      if (nowNs >= endNs) {
        break;
      }
    }
    for (Runnable task = atTurnEnd.poll(); task != null; task = atTurnEnd.poll()) {
      Defects.guard(task);
    }
  }

  /**
   * Runs one step of the shutdown. Closing a channel queues more tasks, so this requests further
   * turns until the queue is empty or the timeout expires.
   */
  private long closeDown() {
    runTasks();
    Defects.guard(handler::prepareToDestroy);
    cancelScheduledTasks();
    if (!tasks.isEmpty() && ShardScheduler.nowNs() < closeByNs) {
      return ShardTurns.AT_ONCE;
    }
    state = State.CLOSED;
    do {
      runTasks();
    } while (!tasks.isEmpty());
    Defects.guard(handler::destroy);
    ended.setSuccess(null);
    return ShardTurns.NEVER;
  }

  @Override
  public EventLoop events() {
    return this;
  }

  @Override
  public void execute(Runnable task) {
    post(task);
    wake();
  }

  @Override
  public void post(Runnable task) {
    checkOpen();
    tasks.add(Objects.requireNonNull(task));
    if (!inEventLoop()) {
      turns.signal();
    }
  }

  @Override
  public void wake() {
    scheduler.wake();
  }

  @Override
  public void executeWhenQuiet(Runnable task) {
    checkOpen();
    scheduler.defer(
        () -> {
          tasks.add(task);
          turns.signal();
          wake();
        });
  }

  @Override
  public void executeLazily(Runnable task) {
    checkOpen();
    tasks.add(task);
  }

  @Override
  public void signalWhenQuiet(Runnable action) {
    if (inEventLoop()) {
      atTurnEnd.add(() -> scheduler.defer(action));
    } else {
      executeWhenQuiet(action);
    }
  }

  private void checkOpen() {
    if (state == State.CLOSED) {
      throw new RejectedExecutionException("event executor terminated");
    }
  }

  @Override
  public void executeAtTurnEnd(Runnable task) {
    atTurnEnd.add(task);
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean inEventLoop(Thread thread) {
    return worker == thread;
  }

  @Override
  public Future<IoRegistration> register(IoHandle handle) {
    Promise<IoRegistration> registered = newPromise();
    Runnable registration =
        () -> {
          try {
            registered.setSuccess(handler.register(handle));
          } catch (Exception e) {
            registered.setFailure(e);
          }
        };
    if (inEventLoop()) {
      registration.run();
    } else {
      execute(registration);
    }
    return registered;
  }

  @Override
  @SuppressWarnings("deprecation") // the interface demands it
  public ChannelFuture register(Channel channel) {
    return register(channel, new DefaultChannelPromise(channel, this));
  }

  @Override
  @SuppressWarnings("deprecation") // the interface demands it
  public ChannelFuture register(ChannelPromise promise) {
    return register(promise.channel(), promise);
  }

  @Override
  @SuppressWarnings("deprecation") // the interface demands it
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    channel.unsafe().register(this, promise);
    return promise;
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> handleType) {
    return handler.isCompatible(handleType);
  }

  @Override
  public boolean isIoType(Class<? extends IoHandler> handlerType) {
    return handlerType.isInstance(handler);
  }

  @Override
  public ScheduledLoop next() {
    return this;
  }

  @Override
  public @Nullable IoEventLoopGroup parent() {
    return null;
  }

  /** There is no quiet period: the loop ends when it has no task left. */
  @Override
  public synchronized Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    if (state == State.OPEN) {
      closeByNs = ShardScheduler.nowNs() + unit.toNanos(timeout);
      state = State.CLOSING;
      turns.signal();
      wake();
    }
    return ended;
  }

  @Override
  @SuppressWarnings("deprecation") // the interface demands it
  public void shutdown() {
    Future<?> _ = shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  @Override
  public Future<?> terminationFuture() {
    return ended;
  }

  @Override
  public boolean isShuttingDown() {
    return state != State.OPEN;
  }

  @Override
  public boolean isShutdown() {
    return state == State.CLOSED;
  }

  @Override
  public boolean isTerminated() {
    return ended.isDone();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return ended.await(timeout, unit);
  }

  private static final class WithoutWaiting implements IoHandlerContext {
    @Override
    public boolean canBlock() {
      return false;
    }

    @Override
    public long delayNanos(long systemNs) {
      return 0;
    }

    @Override
    public long deadlineNanos() {
      return -1;
    }
  }
}
