package io.barnabas.network;

import io.barnabas.environment.Defects;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * An event loop that reports its tasks' exceptions as defects, without allocating a wrapper per
 * task.
 */
public final class GuardedLoop extends SingleThreadIoEventLoop {
  private final Runnable guard = this::runPolled;
  private @Nullable Runnable polled;

  public GuardedLoop(ThreadFactory threads, IoHandlerFactory handlers) {
    super(null, threads, handlers);
  }

  /** One guard can serve all tasks, because the loop runs each task before it polls the next. */
  @Override
  protected @Nullable Runnable pollTask() {
    polled = super.pollTask();
    return polled == null ? null : guard;
  }

  private void runPolled() {
    if (polled != null) {
      Defects.guard(polled);
    }
  }
}
