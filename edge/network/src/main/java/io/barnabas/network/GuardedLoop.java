package io.barnabas.network;

import io.barnabas.environment.task.Defects;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** An event loop that reports what its tasks throw, without a wrapper for each of them. */
final class GuardedLoop extends SingleThreadIoEventLoop {
  private final Runnable guard = this::runPolled;
  private @Nullable Runnable polled;

  GuardedLoop(ThreadFactory threads) {
    super(null, threads, SocketIo.best().handlers());
  }

  /** The loop runs each task before it polls the next. */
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
