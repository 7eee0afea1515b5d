package io.barnabas.network;

import io.netty.channel.IoEvent;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An epoll instance that watches the shards' epoll instances. It reports a ready shard only once.
 * The shard then polls its own sockets until it is idle, so busy shards do not contend here.
 */
final class EpollPoller implements ShardScheduler.Poller, IoHandlerContext, AutoCloseable {
  private static final int EPOLLONESHOT = 1 << 30;

  /**
   * Netty's private field for the epoll descriptor, which has no accessor. Null if this Netty
   * version lacks the field.
   */
  private static final @Nullable Field EPOLL_DESCRIPTOR = findDescriptor();

  private final EpollIoOps readableOnce = EpollIoOps.EPOLLIN.with(EpollIoOps.valueOf(EPOLLONESHOT));
  private final IoHandler handler = SocketIo.EPOLL.handlers().newHandler(new AnyThread());
  private volatile boolean isWoken;

  // The deadline of the current poll.
  private long untilNs;
  private List<ShardTurns> ready = List.of();

  static boolean isAvailable() {
    return SocketIo.best() == SocketIo.EPOLL && EPOLL_DESCRIPTOR != null;
  }

  private static @Nullable Field findDescriptor() {
    try {
      Field field = EpollIoHandler.class.getDeclaredField("epollFd");
      return field.getType() == FileDescriptor.class && field.trySetAccessible() ? field : null;
    } catch (NoSuchFieldException | LinkageError e) {
      return null;
    }
  }

  /** Starts watching a shard's sockets. Must be called before the first poll. */
  Sockets watch(IoHandler shardsHandler, ShardTurns turns) {
    try {
      var descriptor = (FileDescriptor) Objects.requireNonNull(EPOLL_DESCRIPTOR).get(shardsHandler);
      return new Sockets(descriptor, turns);
    } catch (Exception e) {
      throw new IllegalStateException("Can't watch the sockets of a shard", e);
    }
  }

  /** One shard's sockets. Closing the shard's epoll instance ends the watch. */
  final class Sockets implements EpollIoHandle {
    private final FileDescriptor descriptor;
    private final ShardTurns turns;
    private final IoRegistration registration;
    private volatile boolean isWatched;

    private Sockets(FileDescriptor descriptor, ShardTurns turns) throws Exception {
      this.descriptor = descriptor;
      this.turns = turns;
      registration = handler.register(this);
      watchAgain();
    }

    /** While this is false, the shard has to poll its sockets in each turn. */
    boolean isWatched() {
      return isWatched;
    }

    /**
     * Re-arms the watch, so sockets that are still ready are reported again. Called during the
     * shard's turn.
     */
    void watchAgain() {
      isWatched = true;
      registration.submit(readableOnce);
    }

    @Override
    public FileDescriptor fd() {
      return descriptor;
    }

    @Override
    public void handle(IoRegistration reported, IoEvent event) {
      isWatched = false;
      ready.add(turns);
    }

    @Override
    public void close() {}
  }

  @Override
  public void poll(long untilNs, List<ShardTurns> ready) {
    this.untilNs = untilNs;
    this.ready = ready;
    handler.run(this);
    isWoken = false;
  }

  @Override
  public void wake() {
    isWoken = true;
    handler.wakeup();
  }

  /** Netty calls this again after marking itself as about to block, so no {@link #wake} is lost. */
  @Override
  public boolean canBlock() {
    return !isWoken && untilNs > ShardScheduler.nowNs();
  }

  @Override
  public long delayNanos(long systemNs) {
    return Math.max(1, untilNs - ShardScheduler.nowNs());
  }

  @Override
  public long deadlineNanos() {
    return untilNs == ShardTurns.NEVER ? -1 : untilNs;
  }

  /** Must be called only after all threads have stopped polling. */
  @Override
  public void close() {
    handler.destroy();
  }

  /** No thread owns the handler, so Netty never skips a wake-up. */
  private static final class AnyThread implements ThreadAwareExecutor {
    @Override
    public boolean isExecutorThread(Thread thread) {
      return false;
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }
  }
}
