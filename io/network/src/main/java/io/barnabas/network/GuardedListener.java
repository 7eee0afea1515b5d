package io.barnabas.network;

import io.barnabas.environment.task.Defects;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;

/** Reports what it throws, which Netty would only log. No wrapper, so it stays one object. */
@FunctionalInterface
interface GuardedListener extends ChannelFutureListener {
  static void whenDone(ChannelFuture future, GuardedListener listener) {
    future.addListener(listener);
  }

  void done(ChannelFuture future);

  @Override
  default void operationComplete(ChannelFuture future) {
    try {
      done(future);
    } catch (Throwable e) {
      Defects.report(e);
    }
  }
}
