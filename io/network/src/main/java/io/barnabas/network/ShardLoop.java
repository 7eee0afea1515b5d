package io.barnabas.network;

import io.netty.channel.EventLoop;

/** The event loop of a shard, with or without a thread of its own. */
interface ShardLoop {
  /** The event loop to use for Netty's channels and timers. */
  EventLoop events();

  /**
   * Runs the task after the current turn has processed its events and tasks. Must be called on the
   * shard.
   */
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

  /** See {@link io.barnabas.environment.Shard#executeLazily}. */
  default void executeLazily(Runnable task) {
    events().execute(task);
  }

  /** See {@link io.barnabas.environment.Shard#signalWhenQuiet}. */
  default void signalWhenQuiet(Runnable action) {
    executeWhenQuiet(action);
  }
}
