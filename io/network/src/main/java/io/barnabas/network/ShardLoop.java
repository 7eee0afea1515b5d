package io.barnabas.network;

import io.netty.channel.EventLoop;

/** The event loop of a shard, with or without a thread of its own. */
interface ShardLoop {
  /** What Netty's channels and timers are given. */
  EventLoop events();

  /** Runs the task when the current turn has worked through its events and tasks. On the shard. */
  void executeAtTurnEnd(Runnable task);

  /** See {@link io.barnabas.environment.Shard#executeWhenQuiet}. */
  default void executeWhenQuiet(Runnable task) {
    events().execute(task);
  }

  /** See {@link io.barnabas.environment.Shard#post}. */
  default void post(Runnable task) {
    events().execute(task);
  }

  /** See {@link io.barnabas.environment.Shard#wake}. */
  default void wake() {}
}
