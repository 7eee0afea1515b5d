package io.barnabas.network;

import io.netty.channel.SingleThreadEventLoop;

/** A shard's loop on a thread of its own: for a single shard, and on systems without epoll. */
record ThreadLoop(SingleThreadEventLoop events) implements ShardLoop {
  @Override
  public void executeAtTurnEnd(Runnable task) {
    events.executeAfterEventLoopIteration(task);
  }
}
