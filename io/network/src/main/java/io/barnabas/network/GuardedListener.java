package io.barnabas.network;

import io.barnabas.environment.Defects;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;

/**
 * A listener whose exceptions are reported as defects; Netty would only log them. It is an
 * interface, not a wrapper, to avoid a second allocation.
 */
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
